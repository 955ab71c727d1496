import RaftModel
import TraceFormat

/// The earlier events at a server that its state does not record but that may explain a wrong decision.
struct ServerPast {
  /// A response, and the server's term when it arrived.
  struct Response {
    var packet: Packet
    var termAtArrival: Term
  }

  /// The responses to vote and pre-vote requests since the server was last a follower or a leader.
  private(set) var votes: [Response] = []
  /// The latest responses to AppendEntries and InstallSnapshot requests since the server last started.
  private(set) var acknowledgements: [Response] = []
  /// The configuration that the server used before its current one.
  private(set) var previousMembership: Membership?
  private(set) var hasRestartedInTerm = false

  /// The most responses of each kind that are kept.
  private static let responseMaximum = 256

  /// Records the message that a step handles.
  mutating func receive(_ packet: Packet?, in term: Term) {
    guard let packet else { return }
    let response = Response(packet: packet, termAtArrival: term)
    switch packet.kind {
    case .requestVoteResponse, .preVoteResponse: Self.append(response, to: &votes)
    case .appendEntriesResponse, .installSnapshotResponse: Self.append(response, to: &acknowledgements)
    case .requestVoteRequest, .preVoteRequest, .appendEntriesRequest, .installSnapshotRequest, .timeoutNow:
      break
    }
  }

  /// Records a whole step.
  mutating func record(_ action: Action, from before: ServerState, to after: ServerState) {
    receive(action.received, in: before.currentTerm)
    if after.role != .candidate, after.role != .preCandidate { votes.removeAll() }
    if after.membership != before.membership { previousMembership = before.membership }
    if after.currentTerm != before.currentTerm { hasRestartedInTerm = false }
    guard case .restart = action else { return }
    acknowledgements.removeAll()
    hasRestartedInTerm = true
  }

  private static func append(_ response: Response, to responses: inout [Response]) {
    if responses.count == responseMaximum { responses.removeFirst() }
    responses.append(response)
  }
}
