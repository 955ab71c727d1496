import RaftModel
import TraceEvents

/// A voter refuses a candidate whose log equals its own.
struct VoteNeedsLongerLog: ProgressMutation {
  let options: ModelOptions

  func isUpToDate(_ candidate: LogPosition, comparedWith voter: LogPosition) -> Bool {
    candidate > voter
  }
}
