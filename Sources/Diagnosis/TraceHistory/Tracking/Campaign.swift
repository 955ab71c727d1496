package import TraceEvents

/// One attempt of a server to become leader, or to learn by pre-votes whether it could.
package struct Campaign {
  package enum Outcome {
    case won
    case another(leader: ServerID)
    case higherTerm(by: ServerID?)
    /// The server began another campaign.
    case again
    case restarted
    case stopped
    /// The server became a follower or a learner again.
    case gaveUp
    /// The server's log ends during the campaign.
    case open
  }

  package var server: ServerID
  package var isPreVote: Bool
  /// The term of the election; for a pre-vote, the server's current term.
  package var term: Term?
  package var begin: Stamp
  package var end: Stamp?
  package var outcome = Outcome.open
  package var asked: [ServerID] = []
  /// The end of the candidate's log, as its requests state it.
  package var log: LogEnd?
  package var granted: [ServerID] = []
  package var refused: [(voter: ServerID, at: Stamp)] = []
  package var answered: [ServerID] = []
  /// The leader that sent TimeoutNow.
  package var transferredBy: ServerID?
  package var configuration: ConfigurationID?

  package init(server: ServerID, isPreVote: Bool, term: Term? = nil, begin: Stamp) {
    self.server = server
    self.isPreVote = isPreVote
    self.term = term
    self.begin = begin
  }

  static func all(_ servers: [ServerRecord]) -> [Campaign] {
    servers.flatMap { history in
      var builder = CampaignBuilder(server: history.server)
      for milestone in history.milestones { builder.consider(milestone) }
      var own = builder.finished
      for i in own.indices.dropLast() where own[i].isApart(from: own[i + 1]) {
        own[i].outcome = .open
        own[i].end = nil
      }
      return own
    }
  }

  /// Whether the next campaign ends this one but skips terms, so that the lines with the real outcome are missing.
  private func isApart(from next: Campaign) -> Bool {
    guard case .again = outcome, !isPreVote, let term, let later = next.term else { return false }
    return later > term.next
  }

  /// The campaigns that only voters' lines show, for servers that log none themselves.
  static func heardOf(_ servers: [ServerRecord], besides own: [Campaign]) -> [Campaign] {
    let known = Set(own.map(\.server))
    var terms: [ServerID: Set<Term>] = [:]
    var campaigns: [Campaign] = []
    for history in servers {
      for milestone in history.milestones {
        guard let (candidate, term) = milestone.request, candidate != history.server,
          !known.contains(candidate),
          let term, terms[candidate, default: []].insert(term).inserted
        else { continue }
        campaigns.append(Campaign(server: candidate, isPreVote: false, term: term, begin: milestone.stamp))
      }
    }
    return campaigns
  }
}

extension Milestone {
  /// The candidate and the term of a vote request that the server received.
  package var request: (candidate: ServerID, term: Term?)? {
    switch kind {
    case .decided(let vote, _) where !vote.isPreVote: (vote.candidate, vote.term.value)
    case .heard(let candidate, isPreVote: false, let term, _): (candidate, term.value)
    default: nil
    }
  }
}
