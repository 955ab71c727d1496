/// The servers on which a leadership, a commit or a read rests.
///
/// Raft §5.2 and §5.4.3: each rests on a quorum, and any two quorums share a server.
package struct Backing: Hashable, Sendable {
  package enum Decision: Hashable, Sendable {
    case leadership
    case commit(LogIndex)
    case read
  }

  package let decision: Decision
  package let group: GroupID
  package let server: ServerID
  package let term: Term
  /// The line that shows the decision.
  package let position: SourcePosition
  /// Those that the server may have been using; empty if they are unknown.
  package let configurations: [ConfigurationID]
  /// The other servers whose votes or acknowledgements the trace shows to have arrived.
  package let supporters: [Supporter]

  package init(
    _ decision: Decision, at event: TraceEvent, in term: Term, configurations: [ConfigurationID],
    supporters: [Supporter]
  ) {
    self.decision = decision
    self.term = term
    self.configurations = configurations
    self.supporters = supporters
    group = event.group
    server = event.server
    position = event.position
  }

  /// Whether a server supports the decision; the one that makes it needs no message.
  package func includes(_ voter: ServerID) -> Bool {
    voter == server || supporters.contains { $0.server == voter }
  }
}

/// A server that voted, or acknowledged entries, with the line in which its reply arrived.
package struct Supporter: Hashable, Sendable {
  package var server: ServerID
  package var index: LogIndex
  package var position: SourcePosition

  package init(server: ServerID, index: LogIndex = .zero, position: SourcePosition) {
    self.server = server
    self.index = index
    self.position = position
  }

  /// The line in which a candidate receives the vote.
  package func vote(for candidate: ServerID, in term: Term) -> Witness {
    Witness(position: position, server: candidate, statement: .countedVote(voter: server, term))
  }

  /// The line in which a leader receives the acknowledgement.
  package func acknowledgement(to leader: ServerID) -> Witness {
    Witness(position: position, server: leader, statement: .hearsAcknowledgement(from: server, index))
  }
}
