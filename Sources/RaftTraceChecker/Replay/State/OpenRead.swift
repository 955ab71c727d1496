/// A read that a leader has accepted and not answered yet.
struct OpenRead {
  let call: Cited<ClientOperation>
  let term: Term
  /// The leader's commit index at the call.
  let commitIndex: LogIndex?
  /// Those that the leader may have been using at the call and at each reply.
  var configurations: [ConfigurationID]
  /// The servers that were sent a message since the call; nil if any may have been.
  var asked: Set<ServerID>?
  var supporters: [Supporter] = []

  func isRequest(of other: ClientOperation) -> Bool {
    call.value.client == other.client && call.value.request == other.request
  }
}
