import TraceEvents
import TraceHistory

/// The offset between the clocks of two servers, found by pairing the lines that may show the same event.
///
/// Clocks nearly always agree or differ by a time zone, so one event suffices to show that. Any other offset must fit the lines
/// better than all the rest, and neither a late line nor two different events may explain it.
struct ClockRelation {
  /// Lines of two servers with equal keys may show the same event.
  enum Key: Hashable {
    case connection(ServerID, ServerID)
    case arrival(ServerID)
    case departure(ServerID)
    case leadership(GroupID, ServerID, Term?)
    case term(GroupID, Term)
    /// A vote, and the election that it decides.
    case vote(GroupID, ServerID, Term)
    case configuration(GroupID, ConfigurationID)
  }

  /// A line with a timestamp.
  struct Line: Hashable, Comparable {
    let time: WallTime
    let position: SourcePosition

    static func < (a: Line, b: Line) -> Bool { (a.time, a.position) < (b.time, b.position) }
  }

  /// The lines of one server that others may share, each list in order.
  struct Events {
    let server: ServerID
    let lines: [Key: [Line]]
    /// Whether its log begins with its first start, so that the first line of a kind shows the first such event.
    let isFromFirstStart: Bool
    /// Whether it began the cluster alone, so that it saw each other server arrive.
    let isFounder: Bool

    /// Whether it logs an event as it happens: a connection, or, as the founder, the arrival of another server.
    fileprivate func logsPromptly(_ key: Key, with other: Events) -> Bool {
      switch key {
      case .connection: true
      case .arrival(let server): isFounder && server == other.server
      default: false
      }
    }
  }

  private struct Pairing {
    let key: Key
    let first: Line
    let second: Line
    let offset: Duration
    /// Whether both lines are about the first event of their kind.
    let isAboutFirstEvent: Bool

    /// How much later than their timestamps the lines may have been written.
    var rounding: Duration {
      max(Stamp(at: first.position).delayMaximum, Stamp(at: second.position).delayMaximum)
    }

    func coincides(at candidate: Duration) -> Bool {
      (offset - candidate).magnitude <= Thresholds.coincidence + rounding
    }
  }

  private struct Candidate {
    let offset: Duration
    /// The pairings that coincide under the offset.
    let exact: [Pairing]
    /// The number of separate moments among them.
    let moments: Int
    /// Each moment counts twice, and once if its lines are only close.
    let score: Int

    init(at offset: Duration, among pairings: [Pairing]) {
      let begin = pairings.partitioningIndex { $0.offset >= offset - Thresholds.reaction }
      let near = Array(pairings[begin...].prefix { $0.offset <= offset + Thresholds.reaction })
      self.offset = offset
      exact = near.filter { $0.coincides(at: offset) }
      moments = Self.moments(of: exact)
      score = moments + Self.moments(of: near)
    }

    private static func moments(of pairings: [Pairing]) -> Int {
      let times = pairings.map(\.first.time).sorted()
      return times.isEmpty ? 0 : 1 + zip(times, times.dropFirst()).count { $1 - $0 > Thresholds.reaction }
    }

    /// Zero, or the difference between two time zones, if the offset is close to that.
    var zone: Duration? {
      let steps = (offset / Thresholds.zoneStep).rounded()
      guard steps == 0 || 4...104 ~= steps.magnitude, case let zone = Thresholds.zoneStep * Int(steps)
      else { return nil }
      return (offset - zone).magnitude <= Thresholds.jitter + exact.map(\.rounding).reduce(.zero, max)
        ? zone : nil
    }

    func isApart(from other: Candidate) -> Bool { (offset - other.offset).magnitude > Thresholds.reaction }

    /// Whether it is a different offset that fits at least as well.
    func rivals(_ other: Candidate) -> Bool { isApart(from: other) && score >= other.score }

    var hasVote: Bool { exact.contains { if case .vote = $0.key { true } else { false } } }

    /// Whether the lines are certainly about the same events: the first of their kind, or elections, which their terms identify.
    ///
    /// A server that was cut off logs an election late, but it is not equally late twice.
    var isUnmistakable: Bool {
      let hasTerm = hasVote || exact.contains { if case .term = $0.key { true } else { false } }
      return exact.contains(where: \.isAboutFirstEvent) || hasTerm && moments > 1
    }
  }

  let first: ServerID
  let second: ServerID
  /// The second clock minus the first.
  let offset: Duration
  let score: Int
  /// Whether another offset fits the connections as well, or an unusual offset rests on a single connection.
  ///
  /// A server that lost its data logs a first start too.
  let isGuess: Bool
  /// One line of each server about the same event.
  let lines: [SourcePosition]

  /// Nil if the lines support no offset, or several.
  init?(_ first: Events, _ second: Events) {
    let pairings = Self.pairings(first, second)
    var tried: [Duration] = []
    for pairing in pairings {
      if let last = tried.last, pairing.offset - last <= Thresholds.coincidence / 2 { continue }
      tried.append(pairing.offset)
    }
    let candidates = tried.map { Candidate(at: $0, among: pairings) }
    guard let best = Self.best(of: candidates) else { return nil }
    self.first = first.server
    self.second = second.server
    offset = best.zone ?? best.offset
    score = best.score
    let times = best.exact.map(\.first.time)
    let hasRival = !best.isUnmistakable && candidates.contains { $0.rivals(best) }
    let isSingle = best.zone == nil && !(Interval(spanning: times)?.length).isOver(Thresholds.coincidence)
    isGuess = !best.hasVote && (hasRival || isSingle)
    lines = best.exact.prefix(1).flatMap { [$0.first.position, $0.second.position] }
  }

  /// The usual offset unless another fits better, or else an unusual one that fits clearly best.
  private static func best(of candidates: [Candidate]) -> Candidate? {
    let usual = candidates.filter { $0.zone != nil }.max { $0.score < $1.score }
    let others = candidates.filter { $0.zone == nil && $0.isUnmistakable }
    if let usual, !others.contains(where: { $0.isApart(from: usual) && $0.score > usual.score }) {
      return usual
    }
    guard let unusual = others.max(by: { ($0.score, $0.exact.count) < ($1.score, $1.exact.count) }) else {
      return nil
    }
    if let usual, unusual.score <= usual.score + 1 { return nil }
    return others.contains { $0.rivals(unusual) } ? nil : unusual
  }

  /// In the order of their offsets.
  private static func pairings(_ first: Events, _ second: Events) -> [Pairing] {
    /// A server logs its arrival in several lines.
    func isFirst(_ line: Line, of lines: [Line]) -> Bool {
      line.time - lines[0].time <= Thresholds.startup
    }
    let areFromFirstStarts = first.isFromFirstStart && second.isFromFirstStart
    var pairings: [Pairing] = []
    for (key, lines) in first.lines {
      guard let others = second.lines[key] else { continue }
      let isPrompt = first.logsPromptly(key, with: second) || second.logsPromptly(key, with: first)
      let showsFirstEvent = isPrompt && areFromFirstStarts
      for other in others {
        pairings += lines.map { line in
          Pairing(
            key: key, first: line, second: other,
            offset: other.time - line.time,
            isAboutFirstEvent: showsFirstEvent
              && isFirst(line, of: lines)
              && isFirst(other, of: others))
        }
      }
    }
    return pairings.sorted {
      ($0.offset, $0.first.position, $0.second.position) < ($1.offset, $1.first.position, $1.second.position)
    }
  }
}
