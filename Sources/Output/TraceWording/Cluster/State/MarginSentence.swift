import RaftTraceChecker
import TraceFormat

/// The sentence of a `StateParagraph` that says how many voters a faulty cluster needs, or how many more it may lose.
///
/// It takes the ledger's claims about quorums. `ClusterStateTests` tests it, and the fixtures are in `Diagnosis/LostQuorums`.
struct MarginSentence: ParagraphPart {
  let facts: ParagraphFacts

  /// The first of the four forms that applies.
  var sentence: ClaimedSentence? {
    guard !hasOtherSides, !phase.isShutDown else { return nil }
    if let neededVoters { return neededVoters }
    if let votesOfCandidate { return votesOfCandidate }
    if let bareMajority { return bareMajority }
    return unreachableSecondVoter
  }

  /// "A leader needs 2 of the 3 voters.", if the cluster has no quorum, or only a minority without a leader is known.
  private var neededVoters: ClaimedSentence? {
    let isLeaderless = [.unknown, .nobody].contains(phase.leader)
    let minorities = ledger.current(.cutOff).filter { isLeaderless && $0.says.count != nil }
    guard let claim = (ledger.current(.noQuorum) + minorities).first, let voters = claim.says.count else {
      return nil
    }
    switch voters {
    case 1: return ClaimedSentence("The cluster has no other voter.", [claim])
    case 2: return ClaimedSentence("A leader needs both voters.", [claim])
    default:
      let probably = Grammar.probably(if: phase.voters == nil)
      let quorum = Quorum.majority(of: voters)
      return ClaimedSentence("A leader \(probably)needs \(quorum) of the \(voters) voters.", [claim])
    }
  }

  /// The votes that a server counted, if it still has no leader.
  private var votesOfCandidate: ClaimedSentence? {
    guard group.leader == nil else { return nil }
    let tally = ledger.all(.tally).first { !ledger.current(.lacksLeader, about: $0.subject).isEmpty }
    return tally.map(sentence(stating:))
  }

  /// The margin is an upper bound, so without a leader in office the cluster may have stopped already.
  private var bareMajority: ClaimedSentence? {
    guard phase.state != .outage, let claim = ledger.current(.bareMajority).first else { return nil }
    let isLeaderCertain = group.leader?.isGuess == false
    guard isLeaderCertain else { return votersLeft(claim) }
    // A server that only the leader misses may still form a quorum with the others.
    let isOneLink = ledger.premises(of: claim).contains {
      $0.kind == .unreachable && $0.says.others.count < 2
    }
    guard isOneLink else { return sentence(stating: claim) }
    return ClaimedSentence("One more failure can stop the cluster.", [claim])
  }

  private func votersLeft(_ claim: Claim) -> ClaimedSentence {
    let voters = claim.says.count ?? 0
    let left = voters - claim.says.subjects.count
    let atMost = claim.isGuess ? "Probably at most" : "At most"
    let are = Grammar.form(for: left, "is", "are")
    return ClaimedSentence("\(atMost) \(left) of \(voters) voters \(are) left.", [claim])
  }

  /// The voters are unknown, and a leader that elected itself misses one peer, as in `second-voter-absent-called-degraded`.
  private var unreachableSecondVoter: ClaimedSentence? {
    guard phase.voters == nil, group.situation?.isLeaderElectedAlone == true else { return nil }
    guard let peer = ledger.current(.unreachable).sole?.subject else { return nil }
    return ClaimedSentence(
      "The leader was elected by its own vote, so \(words.name(peer)) was probably added later. "
        + "If it is the only other voter, the cluster has no quorum.")
  }
}
