/// Reads the behavior that TLC leaves in a module of TLA+: `Spec_TTrace_….tla` beside each counterexample, and what `-dumpTrace tla`
/// writes.
///
/// The first defines `trace == <<state, …>>`, without the names of the steps; the second `CounterExample == [action |-> {<<<<1, state>>,
/// [name |-> …], <<2, state>>>>, …}, state |-> {<<1, state>>, …}]`. It also reads the Toolbox's export of an error trace.
public struct TLAModuleReader: TraceReader {
  public private(set) var tally = ReadingTally()
  public var dialect: SourceDialect { interpreter.dialect }

  private let lines: LineReader
  private let file: FileID
  private var interpreter: StateInterpreter
  private var hasEnded = false

  /// Interns names in `symbols`, which all readers of an input share.
  public init(_ lines: LineReader, mapping: SpecMapping, symbols: TraceSymbols) {
    self.lines = lines
    file = symbols.file(lines.name)
    interpreter = StateInterpreter(mapping: mapping, symbols: symbols)
  }

  /// Whether the bytes begin a module in which TLC leaves a counterexample.
  package static func recognizes(_ prefix: Span<UInt8>) -> Bool {
    guard prefix.matches("---- MODULE ") else { return isExport(prefix) }
    let text = prefix.extracting(first: 4096).decoded
    return text.contains("\nCounterExample ==") || text.contains("_TETrace") || isExport(prefix)
  }

  /// Whether the first bytes hold a Toolbox export that no ShiViz expression (`(?<host>…)`) precedes.
  private static func isExport(_ prefix: Span<UInt8>) -> Bool {
    let head = prefix.extracting(first: 8192)
    guard let start = ToolboxExport.start(in: head) else { return false }
    return !head.extracting(first: start).decoded.contains("(?<")
  }

  public mutating func read(into events: inout [TraceEvent]) throws(ReadingError) -> Bool {
    if hasEnded { return false }
    hasEnded = true
    let countBefore = events.count
    defer { tally.events += events.count - countBefore }
    let document = try StateDocument(lines, tally: &tally)
    do throws(ReadingError) {
      for state in try states(document) { try interpreter.append(state, of: lines.name, to: &events) }
    } catch {
      tally.badLines += 1
      throw error
    }
    return false
  }

  private func states(_ document: StateDocument) throws(ReadingError) -> [SpecState] {
    let bytes = document.bytes.span
    guard let start = Self.definition(in: bytes) ?? ToolboxExport.start(in: bytes) else {
      throw ReadingError(
        file: lines.name,
        kind: .malformed(found: "no counterexample", expected: "trace == <<…>> or CounterExample == […]"))
    }
    var scanner = TLAValueScanner(position: start)
    let value: SpecValue
    do {
      value = try scanner.value(bytes)
    } catch {
      throw ReadingError(file: lines.name, line: document.line(at: error.offset), kind: error.kind)
    }
    var states = numbered(value, line: document.line(at: start))
    let offsets = ToolboxExport.stateOffsets(in: bytes, from: start)
    for k in states.indices {
      guard let step = states[k].variables.removeValue(forKey: ToolboxExport.actionField) else { continue }
      if k > 0 { states[k].action = step["name"]?.name }
      guard offsets.count >= states.count else { continue }
      states[k].position = SourcePosition(file: file, line: UInt32(clamping: document.line(at: offsets[k])))
    }
    return states
  }

  /// The offset of the value of the definition that holds the states.
  private static func definition(in bytes: Span<UInt8>) -> Int? {
    var start = 0
    while start < bytes.count {
      let end = bytes.offset(of: "\n", from: start) ?? bytes.count
      let line = bytes.extracting(start..<end)
      if line.matches("CounterExample ==") { return start + 17 }
      // A module may also define `trace` as read from a file, so the value must be a literal sequence.
      if line.matches("trace =="), bytes.byte(bytes.skipping(from: start + 8) { $0 <= 0x20 }).is("<") {
        return start + 8
      }
      start = end + 1
    }
    return nil
  }

  /// The states in order, each with the step that leads to it if steps are given.
  private func numbered(_ value: SpecValue, line: Int) -> [SpecState] {
    if case .sequence(let states) = value {
      return states.enumerated().compactMap { state($1, number: $0 + 1, action: nil, line) }
    }
    var states: [Int64: SpecState] = [:]
    for step in value["action"]?.elements ?? [] {
      guard case .sequence(let parts) = step, parts.count == 3 else { continue }
      for (part, action) in [(parts[0], nil), (parts[2], parts[1])] {
        guard case .sequence(let pair) = part, pair.count == 2, case .integer(let number) = pair[0] else {
          continue
        }
        if states[number]?.action == nil {
          states[number] = state(pair[1], number: Int(clamping: number), action: action, line)
        }
      }
    }
    for numbered in value["state"]?.elements ?? [] {
      guard case .sequence(let pair) = numbered, pair.count == 2, case .integer(let number) = pair[0] else {
        continue
      }
      if states[number] == nil {
        states[number] = state(pair[1], number: Int(clamping: number), action: nil, line)
      }
    }
    return states.sorted { $0.key < $1.key }.map(\.value)
  }

  private func state(_ value: SpecValue, number: Int, action: SpecValue?, _ line: Int) -> SpecState? {
    guard case .function(let pairs) = value else { return nil }
    var variables: [String: SpecValue] = [:]
    for pair in pairs { if let name = pair.key.name { variables[name] = pair.value } }
    return SpecState(
      variables: variables, action: action?["name"]?.name,
      position: SourcePosition(file: file, line: UInt32(clamping: line), state: UInt32(clamping: number)))
  }
}
