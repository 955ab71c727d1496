import SafetyRules

/// A request that must have reached a server, because its state could not have changed otherwise.
///
/// It may stand for several requests. No reply, loss or delay is implied.
package struct ImpliedRequest: Hashable, Sendable {
  package enum Content: Hashable, Sendable {
    case vote
    case entries(ClosedRange<LogIndex>)
    case snapshot(through: LogIndex)
  }

  package let sender: ServerID
  package let receiver: ServerID
  package let term: Term
  package var content: Content

  /// Nil for a vote or a snapshot.
  package var entries: ClosedRange<LogIndex>? {
    if case .entries(let range) = content { range } else { nil }
  }

  /// One request for this one and a later one that continues it; otherwise the later one.
  func followed(by later: ImpliedRequest) -> ImpliedRequest {
    guard sender == later.sender, term == later.term, let own = entries, let next = later.entries,
      own.upperBound.next == next.lowerBound
    else { return later }
    var joined = self
    joined.content = .entries(own.lowerBound...next.upperBound)
    return joined
  }
}

extension ImpliedRequest {
  /// The request for a vote that a server casts between two states.
  init?(forVoteOf server: ServerID, from before: RecordedState, to after: RecordedState) {
    guard let candidate = after.votedFor, candidate != server, after.isStep else { return nil }
    let isNew = after.vote != before.vote || after.term != before.term
    // Some programs print their leader in place of the vote.
    let followsLeader = after.log.lastKnown.term == after.term && after.deed != .votes
    guard isNew, !followsLeader else { return nil }
    self.init(sender: candidate, receiver: server, term: after.term, content: .vote)
  }

  /// The request by which a leader brings a follower the entries that are new between two states.
  init?(
    fromLeader leader: TermRecord.Office, to server: ServerID, from before: RecordedState,
    to after: RecordedState
  ) {
    guard after.isStep, !after.seeksOffice, leader.server != server else { return nil }
    let last = after.log.reach
    var first = before.log.firstEntry(missingFrom: after.log)?.index ?? before.log.reach.next
    guard first <= last else { return nil }
    guard after.deed != .installs else {
      self.init(sender: leader.server, receiver: server, term: leader.term, content: .snapshot(through: last))
      return
    }
    // Between two terms, or after a log of unknown length, only the leader's own entries are known to come from it.
    if before.term != after.term || before.log.end == nil {
      guard let own = after.log.runs(from: last).last, own.term == leader.term else { return nil }
      first = max(first, own.first)
    }
    self.init(sender: leader.server, receiver: server, term: leader.term, content: .entries(first...last))
  }
}

extension RecordedState {
  /// Whether the server has reached this state from the previous one by its own steps.
  var isStep: Bool { !isRestart && !isSummary && deed != .skips }
}
