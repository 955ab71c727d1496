import TraceStatistics

/// The order in which a story lists its lines; timestamps interleave different logs, for display only.
struct StepOrder {
  typealias Line = (position: SourcePosition, server: ServerID?)

  /// Within one timestamp, an election comes after the votes of other servers.
  private typealias Instant = (time: WallTime, phase: Int)

  /// Lines that a file lists in the order in which they happened.
  struct Log: Hashable {
    var file: FileID
    var server: ServerID?
  }

  private let lineOrder: LineOrder
  /// Whether one file may hold several servers' logs, one after the other, and so shows no order between them.
  private let mayJoinLogs: Bool

  init(_ report: CheckReport, _ statistics: StatisticsReport? = nil) {
    lineOrder = report.lineOrder
    mayJoinLogs = statistics?.clusters.isEmpty == false
  }

  func log(of line: Line) -> Log {
    Log(file: line.position.file, server: mayJoinLogs ? line.server : nil)
  }

  /// Compares lines of different logs by their timestamps, and otherwise by their order in a file; false if there is neither.
  func isNotAfter(_ line: Line, _ other: Line) -> Bool {
    let a = line.position
    let b = other.position
    if log(of: line) != log(of: other), let time = a.time, let otherTime = b.time { return time <= otherTime }
    return a.file == b.file && lineOrder.rank(a) <= lineOrder.rank(b)
  }

  static func canOrder(_ lines: [SourcePosition]) -> Bool {
    lines.allSatisfy { $0.time != nil } || lines.allSatisfy { $0.file == lines[0].file }
  }

  /// Merges the logs by timestamp and keeps each log's lines in order; without timestamps, the proof keeps its own order.
  func sorted(_ steps: [ViolationStory.Step]) -> [ViolationStory.Step] {
    guard Self.canOrder(steps.map(\.position)) else { return steps }
    var latest: [Log: Instant] = [:]
    let byLine = steps.sorted { lineOrder.rank($0.position) < lineOrder.rank($1.position) }
    guard steps.allSatisfy({ $0.position.time != nil }) else { return byLine }
    let keyed = byLine.map { step -> (time: Instant, step: ViolationStory.Step) in
      let isElection = if case .becameLeader? = step.statement { true } else { false }
      let own: Instant = (step.position.time ?? WallTime(nanoseconds: 0), isElection ? 1 : 0)
      let log = log(of: (step.position, step.server))
      let time = latest[log].flatMap { $0 > own ? $0 : nil } ?? own
      latest[log] = time
      return (time, step)
    }
    return keyed.sorted { $0.time < $1.time }.map(\.step)
  }
}

extension Witness {
  var line: StepOrder.Line { (position, server) }
}

extension ViolationStory.Step {
  var line: StepOrder.Line { (position, server) }
}
