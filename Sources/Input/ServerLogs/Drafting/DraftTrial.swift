/// Reads a log with a drafted mapping and finds rules that contradict each other.
///
/// A term or commit index never decreases within one incarnation. If one does, a rule captures another server's value or the rule
/// for restarts is missing. Contradictions between servers are left to the checker.
struct DraftTrial {
  /// A decrease of a value that must be monotonic.
  struct Fall: Hashable {
    let field: String
    let from: UInt64
    let to: UInt64
    let file: String
    let line: UInt32
    /// The mapping line numbers of the rules that captured the lower value and the preceding value.
    var rule: Int
    let earlierRule: Int
  }

  /// The latest value of a field, and the mapping line number of the rule that captured it.
  private struct Shown {
    var value: UInt64
    var rule: Int
  }

  /// Enough decreases to identify the faulty rule.
  private static let fallCountMaximum = 1000
  private static let lineCountMaximum = 500_000

  private(set) var falls: [Fall] = []
  private var shown: [LineOwner: [String: Shown]] = [:]

  mutating func read(
    _ lines: LineReader, _ mapping: LogMapping, _ symbols: TraceSymbols, _ names: ServerAliases
  ) {
    var reader = TextLogReader(lines, mapping: mapping, symbols: symbols, names: names)
    var events: [TraceEvent] = []
    // The reader may hold an event back until a later line, so the rule is looked up by the event's own line.
    reader.interpreter.rulesByLine = [:]
    var count = 0
    while count < Self.lineCountMaximum, falls.count < Self.fallCountMaximum {
      count += 1
      do throws(ReadingError) {
        guard try reader.readLine(into: &events) else { break }
      } catch {
        guard error.linesBehindAreReadable else { break }
        continue
      }
      for event in events {
        consider(event, rule: reader.interpreter.rulesByLine?[Int(event.position.line)], lines.name)
      }
      events.removeAll(keepingCapacity: true)
    }
  }

  private mutating func consider(_ event: TraceEvent, rule: Int?, _ file: String) {
    let owner = LineOwner(server: event.server, group: event.group)
    if event.kind == .start { shown[owner] = nil }
    guard let rule else { return }
    func note(_ field: String, _ value: UInt64?, isStrict: Bool = false) {
      guard let value else { return }
      if let before = shown[owner]?[field], value < before.value || (isStrict && value == before.value) {
        falls.append(
          Fall(
            field: isStrict ? "currentTerm" : field, from: before.value, to: value, file: file,
            line: event.position.line, rule: rule, earlierRule: before.rule))
      }
      shown[owner, default: [:]][field] = Shown(value: value, rule: rule)
    }
    let term = event.observation.currentTerm.value?.rawValue
    note("currentTerm", term)
    note("commitIndex", event.observation.commitIndex.value?.rawValue)
    note("lastApplied", event.observation.lastApplied.value?.rawValue)
    // A server wins a term only once per group, so a second win belongs to another group.
    if event.kind == .roleChanged(.leader) { note("leads by \(rule)", term, isStrict: true) }
    if case .committed(let commit) = event.kind { note("index", commit.index.rawValue) }
  }

  /// A decrease of the rule involved in the most decreases; on a tie, the later rule in the mapping.
  var worst: Fall? {
    var counts: [Int: Int] = [:]
    for fall in falls {
      for rule in Set([fall.rule, fall.earlierRule]) { counts[rule, default: 0] += 1 }
    }
    let worst = counts.max { ($0.value, $0.key) < ($1.value, $1.key) }?.key
    guard var fall = falls.first(where: { $0.rule == worst || $0.earlierRule == worst }), let worst else {
      return nil
    }
    fall.rule = worst
    return fall
  }
}
