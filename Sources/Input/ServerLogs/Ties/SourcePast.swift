import TraceEvents

/// What the earlier lines of a source have shown, which decides how its next tied lines are ordered.
///
/// `TieOrder` advances it past each line, and gives it to `TiedSteps`. Tested by `TiedExportTests`.
struct SourcePast {
  /// Whether a process has logged Raft events and has not ended.
  private(set) var isRunning = false
  private(set) var ledGroups: Set<GroupID?> = []
  /// The latest configuration of the running process in each group.
  private(set) var members: [GroupID?: MemberLists] = [:]
  private(set) var sequence: UInt64 = 0
  private(set) var process: LoggedProcessID?

  mutating func advance(past step: LineStep) {
    switch step.kind {
    case .start:
      ledGroups.remove(step.group)
      members[step.group] = nil
    case .stop, .end: self = SourcePast()
    case .leader: ledGroups.insert(step.group)
    case .follower, .candidate: ledGroups.remove(step.group)
    case .configuration: members[step.group] = step.members
    default: break
    }
    let needsRunningProcess = step.kind.isRaftEvent && !step.mayPrecedeStart
    if step.kind == .start || needsRunningProcess { isRunning = true }
    if let number = step.sequence { sequence = number }
    if let id = step.process { process = id }
  }
}
