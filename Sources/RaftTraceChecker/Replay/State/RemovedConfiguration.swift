/// A configuration whose entry a server's log has lost.
struct RemovedConfiguration {
  let entry: GroupMembership.Entry
  /// The term in which it was removed; a later leader may bring it back.
  let term: Term
  /// The state that held it, and the request that replaced it.
  let lines: [Witness]
  /// The finding at the first state after the removal, if any, which the line about the configuration may still follow.
  var findings: [PendingRefutation] = []
  /// Whether a state has followed the lines with which the handler changed the log.
  var hasStateAfterChange = false
}
