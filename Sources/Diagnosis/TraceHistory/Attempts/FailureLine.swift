import LoggedErrors
import TraceEvents

/// A line with which a process may have ended: a fatal error, or the rejection of a setting or a file.
struct FailureLine {
  /// A line without a timestamp has the time of an earlier one.
  var stamp: Stamp
  /// The line itself, if `stamp` is that of the start which its process logged after it.
  var earlierPosition: SourcePosition?
  /// False for an error that a running server may survive, as when it reloads its settings.
  var isFatal = true
  /// Whether a mapping reads it as a panic.
  var isPanic = false
  /// Whether only a process that has not begun its work logs it.
  var isBeforeAnyWork = false
  /// Whether the program may write the start of its log after it.
  var precedesBufferedLines = false
  var cause: Cause?
  /// Equal for the lines of one wording; nil if only a mapping knows the line.
  var wording: String?
  /// The lines of this wording that were only counted, and the line after which they begin.
  var omitted: (count: Int, after: SourcePosition)?

  var position: SourcePosition { earlierPosition ?? stamp.position }
  var hasOwnTime: Bool { position.time != nil }

  /// The line without those that were only counted.
  var alone: FailureLine {
    var line = self
    line.omitted = nil
    return line
  }

  /// Whether a line lies among those that were only counted.
  func omits(_ line: SourcePosition) -> Bool {
    guard let omitted, line.file == position.file else { return false }
    return omitted.after < line && line < position
  }

  /// Whether it has the words of an earlier line, and was written in the same way.
  func repeats(_ other: FailureLine) -> Bool {
    wording != nil && wording == other.wording && isFatal == other.isFatal && hasOwnTime == other.hasOwnTime
  }

  /// Whether a later line is among the few that a process had buffered when it printed this one.
  func precedes(buffered line: SourcePosition) -> Bool {
    precedesBufferedLines && line.file == position.file && line > position
      && line.line - position.line <= Thresholds.bufferedLines
  }

  /// Whether it says more than that the process ends.
  var namesCause: Bool { cause.map { $0.name != "FatalError" } ?? false }

  /// The lines of a group of errors; empty unless a process may end with them.
  static func all(in error: ErrorGroup) -> [FailureLine] {
    let isFatal = error.level == .fatal
    guard isFatal || error.mayRejectStart else { return [] }
    func line(_ source: ErrorGroup.Line) -> FailureLine {
      var line = FailureLine(stamp: source.stamp, isFatal: isFatal)
      line.cause = error.match?.cause
      line.wording = error.form
      line.isBeforeAnyWork = isFatal && error.rejectsSetting
      line.precedesBufferedLines = isFatal && error.match?.endsProcess == true && !line.hasOwnTime
      return line
    }
    return error.bursts.flatMap { burst in
      guard burst.count > 1 else { return [line(burst.first)] }
      var last = line(burst.last)
      last.omitted = (burst.count - 2, burst.first.position)
      return [line(burst.first), last]
    }
  }
}

extension ErrorGroup {
  /// What kubectl appends to a log that it fails to copy.
  private static let collectorErrors = [
    "unable to retrieve container logs", "an error occurred when try to find container",
    "http2: client connection lost", "Error from server",
  ]

  /// The text without the words that contain a digit, so that messages with different numbers compare equal.
  fileprivate var form: String {
    text.split(separator: " ").filter { !$0.contains(where: \.isNumber) }.joined(separator: " ")
  }

  fileprivate var rejectsSetting: Bool { match?.cause.name == "InvalidConfiguration" }

  /// Whether it rejects a setting, or is what a program prints without its logger when it cannot start.
  ///
  ///     ==> Error loading configuration from n1.json: unexpected keys max_conections
  ///     nats-server: open n1.conf: no such file or directory
  ///
  /// The lines of a stack trace have no timestamps either, but they belong to the error above them.
  fileprivate var mayRejectStart: Bool {
    if rejectsSetting { return true }
    guard first.position.time == nil, first.time != nil else { return false }
    if Self.collectorErrors.contains(where: text.includes) { return false }
    if level == .routine { return match?.cause.effect == .stops }
    return level == .error && !text.contains("Exception") && !text.hasPrefix("Caused by")
  }
}
