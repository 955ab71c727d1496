import RaftModel

/// AppendEntries does not reset the election timer.
struct TimerNotReset: ProgressMutation {
  let options: ModelOptions

  var resetsTimerOnAppendEntries: Bool { false }
}
