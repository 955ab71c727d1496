import SafetyRules
import TraceEvents

/// Asks the six rules about a step of the search, and adds no condition of its own.
struct SearchJudge {
  /// When a candidate's vote for itself counts.
  enum OwnVote {
    /// Once it is cast, like any other, so that rule 1 forbids another vote before it and after it.
    case cast
    case assumed
    case assumedWithoutEarlierVote
  }

  private static let names = [ServerID(0), ServerID(1), ServerID(2)]
  private static let voters = Voters.count(3, among: names)

  var waived: Clause?
  var ownVote = OwnVote.cast

  func allows(_ step: SearchStep, at i: Int, in state: SearchState) -> Bool {
    let server = state.servers[i]
    return switch step {
    case .enter(let term), .enterTogether(let term): allowsEntering(term, by: server)
    case .vote(let candidate): allowsVote(for: candidate, by: server, in: state)
    case .takeOffice: allowsLeading(by: server, numbered: i)
    case .stepDown: true
    case .append(let term): allowsAppending(term, by: server, in: state)
    case .remove(let index): allowsRemoving(from: index, by: server, in: state)
    case .commit(let index):
      allowsLearning(index, by: server, in: state) || allowsDeciding(index, by: server, in: state)
    }
  }

  func allowsEntering(_ term: Int, by server: SearchServer) -> Bool {
    passes(.risingTerm, OneVote.judge(term: Term(number: term), after: Term(number: server.term)))
  }

  private func allowsVote(for candidate: Int?, by voter: SearchServer, in state: SearchState) -> Bool {
    guard passes(.singleVote, OneVote.judge(vote: name(candidate), after: name(voter.vote))) else {
      return false
    }
    guard let candidate else { return true }
    // Rule 2 takes the candidate's log in the term of the vote. A vote for one that has left it elects nobody.
    let other = state.servers[candidate]
    let last = other.term == voter.term ? other.log.known.last : nil
    return passes(.upToDateVote, UpToDateVote.judge(candidate: last, voter: voter.log.known.last))
  }

  private func allowsLeading(by server: SearchServer, numbered i: Int) -> Bool {
    var votes = server.votesReceived
    if assumesVote(of: server) { votes[i] = 1 }
    return passes(.electionQuorum, ElectionQuorum.judge(among: Self.voters) { votes[Int($0.rawValue)] == 1 })
  }

  private func assumesVote(of candidate: SearchServer) -> Bool {
    switch ownVote {
    case .cast: false
    case .assumed: true
    case .assumedWithoutEarlierVote: candidate.vote == nil
    }
  }

  private func allowsAppending(_ term: Int, by server: SearchServer, in state: SearchState) -> Bool {
    let log = server.log.appending(term).known
    if server.isLeader { return passes(.leaderAddition, judge(log, ofLeader: server)) }
    let leader = state.terms[server.term].leader(of: server.term)
    return passes(.followerAddition, LeadersEntries.judge(addingFrom: log.reach, to: log, leaders: [leader]))
  }

  private func allowsRemoving(from index: Int, by server: SearchServer, in state: SearchState) -> Bool {
    if server.isLeader {
      return passes(.leaderRemoval, judge(server.log.prefix(index - 1).known, ofLeader: server))
    }
    let leader = state.terms[server.term].leader(of: server.term)
    let entry = server.log.position(at: index)
    return passes(.followerRemoval, LeadersEntries.judge(removingFrom: entry, leaders: [leader]))
  }

  private func judge(_ log: KnownLog, ofLeader server: SearchServer) -> Support {
    LeadersEntries.judge(leadersLog: log, after: server.log.known, in: Term(number: server.term))
  }

  private func allowsLearning(_ index: Int, by server: SearchServer, in state: SearchState) -> Bool {
    let position = server.log.position(at: index)
    let entry = LogEntry(index: position.index, term: .known(position.term))
    let leaders = state.terms.indices.map { state.terms[$0].leader(of: $0) }
    let support = LearnedCommit.judge(entry, in: Term(number: server.term), leaders: leaders)
    // To waive this for a leader would waive rule 6 too.
    return server.isLeader ? support == .supported : passes(.learnedCommit, support)
  }

  private func allowsDeciding(_ index: Int, by server: SearchServer, in state: SearchState) -> Bool {
    guard server.isLeader else { return false }
    let term = Term(number: server.term)
    let ownTerm = LeaderCommit.judge(entryTerm: server.log.position(at: index).term, in: term)
    let quorum = LeaderCommit.judge(among: Self.voters, in: term) { name in
      let j = Int(name.rawValue)
      if server.copies[j] >= index { return .stored(in: term) }
      let holdsItNow = state.servers[j].log.term(at: index) == server.log.term(at: index)
      return holdsItNow ? .stored(in: Term(number: state.servers[j].term)) : .absent
    }
    return passes(.ownTermCommit, ownTerm) && passes(.commitQuorum, quorum)
  }

  private func passes(_ clause: Clause, _ support: Support) -> Bool {
    support == .supported || clause == waived
  }

  private func name(_ server: Int?) -> ServerID? { server.map { Self.names[$0] } }
}
