package import LoggedErrors
package import TraceEvents

/// The lines about the life of one server's processes that the table of causes finds, and that are no events of Raft.
package struct ProcessLines {
  /// The first lines of processes that start Raft only later, in order.
  package private(set) var launches: [Stamp] = []
  /// The lines that show a process ready to serve, or with a leader, in order.
  private(set) var readiness: [Stamp] = []
  /// In order.
  private(set) var failures: [FailureLine] = []
  /// Whether the log has lines below level warning, and so would show a process that worked.
  private(set) var hasRoutineLines = false

  /// The last line with a timestamp in each file.
  private var lastDatedLines: [SourcePosition] = []

  package init() {}

  /// - Parameter errors: all that one server logged.
  /// - Parameter files: the logs that they come from.
  package init(_ errors: [ErrorGroup], in files: [FileErrors] = []) {
    hasRoutineLines = files.contains(where: \.hasRoutineLines)
    lastDatedLines = files.compactMap(\.last?.position).filter { $0.time != nil }
    for error in errors {
      switch error.match?.cause.effect {
      case .started: launches += error.stamps
      case .ready, .led: readiness += error.stamps
      default: failures += FailureLine.all(in: error)
      }
    }
    launches.sort { $0.isBeforeInLog($1) }
    readiness.sort { $0.isBeforeInLog($1) }
    failures.sort { $0.stamp.isBeforeInLog($1.stamp) }
    for i in failures.indices where failures[i].precedesBufferedLines { takeBufferedLines(after: i) }
  }

  /// The time of each fatal line, which an undated one takes from the lines around it.
  package var timesOfFailures: [(line: SourcePosition, time: WallTime?)] {
    failures.filter(\.isFatal).map { ($0.stamp.position, $0.stamp.time.value) }
  }

  /// Whether no line with a timestamp follows one.
  func isAtEnd(_ line: SourcePosition) -> Bool {
    !lastDatedLines.contains { $0.file == line.file && $0 > line }
  }

  /// A process that buffers its log until it has started writes its first lines after the error that ends it.
  private mutating func takeBufferedLines(after place: Int) {
    let failure = failures[place]
    func isBuffered(_ launch: Stamp) -> Bool { failure.precedes(buffered: launch.position) }
    guard let first = launches.first(where: isBuffered) else { return }
    failures[place].stamp.time = first.time
    failures[place].isBeforeAnyWork = true
    launches.removeAll(where: isBuffered)
  }
}

extension ErrorGroup {
  /// The first and the last line of each burst.
  fileprivate var stamps: [Stamp] { bursts.flatMap { [$0.first.stamp, $0.last.stamp].uniqued } }
}

extension ErrorGroup.Line {
  var stamp: Stamp { Stamp(position: position, time: time.map(Observed.known) ?? .unknown) }
}
