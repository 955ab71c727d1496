import RaftTraceChecker
import TraceFormat

extension CheckReport.Reservation {
  /// The clause after the verdict.
  var reason: String {
    switch self {
    case .unreadElectionLines(let count, _, _):
      "\(Numerals.count(count, "election line")) could not be checked"
    case .unknownOrder: "the order of some events is unknown"
    }
  }

  /// The place, the cause and what to do about it.
  ///
  /// - Parameter name: makes a file's path fit for display.
  func explanation(name: (String) -> String) -> String {
    switch self {
    case .unreadElectionLines(_, let file, let lines):
      "\(name(file)):\(lines.firstLine) \(Self.advice(lines.firstCause))"
    case .unknownOrder(let file):
      "\(name(file)) does not determine the order of its events, and a violation appears in the order that was tried. "
        + "Export the oldest line first, or check the original files."
    }
  }

  private static func advice(_ cause: UnreadElectionLines.Cause) -> String {
    switch cause {
    case .noServer:
      "names no server, and the file seems to hold several servers' logs. "
        + "Pass one file per server, or keep the pod or host name on each line."
    case .truncated: "may be truncated. Pass the whole log, including its final newline."
    case .unparsed: "is malformed. Repair the line, or copy the log again."
    case .lostInConversion:
      "records that the conversion could not read such lines. Check the original logs to see why."
    case .unknownFormat:
      "has an election message in an unknown wrapper or line format. Pass the log as the server wrote it."
    }
  }
}
