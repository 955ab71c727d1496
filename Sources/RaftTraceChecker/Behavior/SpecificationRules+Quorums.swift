extension SpecificationRules {
  /// Whether the specification may have defined a quorum in a way that the states do not show, so that only damage refutes it.
  func mayHaveOwnQuorum(_ finding: Finding) -> Bool {
    guard writers(behind: finding).isEmpty else { return false }
    let hasPairs = index.adoptions.keys.contains { index.configurations[$0]?.isJoint == true }
    if !index.configurationEntries.isEmpty || hasPairs { return true }
    guard finding.isRecorded else { return false }
    // The voters may be a constant that leaves out the idle servers.
    let active = Set(index.changes.dropFirst().joined().map(\.id)).count
    func isMajorityOfActive(_ tally: Values.Tally) -> Bool {
      tally.supporters.count > 1 && tally.supporters.count >= Quorum.majority(of: active)
    }
    switch finding.values {
    case .fewVotes(let tally), .countsFewVotes(let tally): return isMajorityOfActive(tally)
    case .fewCopies(_, let tally):
      // Flexible quorums need only overlap those of elections.
      let holders = tally.supporters.count
      let election = index.election(of: finding.server, in: finding.term, through: index.step(of: finding))
      let electors = election.map { holders > 1 ? index.supporters(of: $0).count : awaitedVotes(in: $0) } ?? 0
      return holders + electors > tally.voterCount || isMajorityOfActive(tally)
    default: return false
    }
  }

  /// Whether a candidate has won without counting this vote.
  func isSpareVote(_ step: Finding) -> Bool {
    switch step.values {
    case .votesForStaleLog(let candidate, _, _), .votesTwice(_, let candidate):
      let election = index.elections[step.term]?.first { $0.server == candidate }
      return election.map { !index.supporters(of: $0).contains(step.step.server) } ?? false
    default: return false
    }
  }

  /// The votes that a new leader is shown to have had: those it counted, or those of an atomic election.
  private func awaitedVotes(in election: Act) -> Int {
    let counted = index[election]?.countedVotes ?? []
    return Set(index.changes[election.step].map(\.id)).union(counted).count
  }
}
