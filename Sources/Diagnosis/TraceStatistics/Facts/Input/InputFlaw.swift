import TraceCore

/// A flaw of a file, or of one server's lines, that limits the answers.
struct InputFlaw: Fact {
  enum Kind: Hashable {
    /// No line was recognized.
    case withoutEvents(FileID)
    /// Lines about Raft name no server, in a file that several servers share.
    case unattributed(FileID, count: Int)
    case split(files: Int)
    /// Lines are dated before the preceding line; the step is in nanoseconds.
    case backwardTimes(count: Int, largestStep: Int64)
    case wholeSeconds
    case withoutTimes
  }

  var kind: Kind
  var subject: ServerID?
  var lines: [SourcePosition] = []

  var isNotable: Bool {
    if case .backwardTimes(_, let step) = kind { step >= Thresholds.drift } else { true }
  }

  func sentence(_ words: any Wording) -> String {
    let name = subject.map { words.name($0) } ?? ""
    return switch kind {
    case .withoutEvents(let file): "\(words.name(file)) has no recognized Raft events."
    case .unattributed(let file, let count):
      "\(words.name(file)) has \(words.count(count, "line")) about Raft without a server name. They were skipped, "
        + "because the file may hold several servers' logs. Pass each server's log as a separate file."
    case .split(let files):
      "\(name)'s lines are in \(files) files: either one log is split, or two servers have the same name."
    case .backwardTimes(let count, let step):
      "\(name)'s timestamps go backwards \(words.times(count)), by at most \(words.duration(atMost: step))."
    case .wholeSeconds: "\(name)'s timestamps are whole seconds, so its durations are rounded."
    case .withoutTimes: "\(name)'s lines have no timestamps, so its durations are unknown."
    }
  }
}
