/// The votes of a group that two lines show for different candidates.
struct SecondVotes {
  typealias Ballot = GroupTerms.ServerTerm

  /// One for each ballot, preferably from the voter's own lines.
  var proven: [Ballot: Finding] = [:]
  /// Those of different incarnations; the first is proven stored only if its candidate has counted it.
  var suspected: [(ballot: Ballot, first: ServerID, finding: Finding)] = []

  mutating func prove(_ finding: Finding, _ ballot: Ballot) {
    if proven[ballot]?.firstUnexplained == nil { proven[ballot] = finding }
  }

  /// By term and by the second vote's line, so that the order of the files does not matter.
  func findings(in group: GroupTerms, _ symbols: TraceSymbols) -> [Finding] {
    var all = self
    var doubted: [Finding] = []
    for (ballot, first, var finding) in suspected {
      if let delivery = group[ballot.server, ballot.term].deliveredVote, delivery.server == first {
        finding.witnesses.insert(delivery.countingVote(of: ballot.server, in: ballot.term), at: 1)
        all.prove(finding, ballot)
      } else {
        doubted.append(finding.doubted(needing: .delivery))
      }
    }
    func order(_ ballot: Ballot, _ finding: Finding) -> (Term, String, SourcePosition, ServerID) {
      let second = finding.step.position
      return (ballot.term, symbols[second.file], second, ballot.server)
    }
    return all.proven.sorted { order($0.key, $0.value) < order($1.key, $1.value) }.map(\.value) + doubted
  }
}
