import TraceFormat

/// Servers that a membership change has removed: one of the same name that comes back with nothing is a new one.
///
/// Raft §6: whoever replaces a dead server removes it, and often gives its number to the next. Only lines that say so count: a
/// membership that is shorter than one before may be an old one that a restart reads again.
struct RemovedServers {
  private(set) var members: Set<GroupMember> = []

  /// Takes note of a line that tells of a member that left; an entry that asks for it may have been refused.
  mutating func consider(_ event: TraceEvent) {
    guard case .troubleReported(let report) = event.kind, report.trouble == .memberRemoved,
      !report.index.isKnown
    else { return }
    members.insert(GroupMember(group: event.group, server: report.peer.value ?? event.server))
  }
}
