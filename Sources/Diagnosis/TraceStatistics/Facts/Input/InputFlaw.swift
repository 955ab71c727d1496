package import TraceEvents
import TraceHistory

/// A flaw of a file, or of one server's lines, that limits the answers.
package struct InputFlaw: Fact {
  package enum Kind: Hashable {
    /// No line was recognized.
    case withoutEvents(FileID)
    /// Lines about Raft name no server, in a file that several servers share.
    case unattributed(FileID, count: Int)
    case split(files: Int)
    /// Lines are dated before the preceding line.
    case backwardTimes(count: Int, largestStep: Duration)
    case wholeSeconds
    case withoutTimes
  }

  package var kind: Kind
  package var subject: ServerID?
  package var lines: [SourcePosition] = []

  package var isNotable: Bool {
    if case .backwardTimes(_, let step) = kind { step >= Thresholds.drift } else { true }
  }
}
