extension WarningKind {
  /// A term may have had two leaders.
  ///
  /// A leader's line has no term, and the term of an earlier line is another leader's. Or a guess shows two leaders in one
  /// term.
  public static let suspectedTwoLeaders = WarningKind(
    name: "SuspectedTwoLeaders", category: .suspectedViolation,
    summary: "a term may have had two leaders",
    holdsForGuess: true,
    rule: { evidence in
      let elections = evidence.group.leaderTerms.filter {
        $0.showsElection && evidence.group.history(of: $0.leader)?.isGuess == true
      }
      return Contradiction.all(
        among: elections.map {
          Witness(position: $0.begin.position, server: $0.leader, statement: .becameLeader($0.term))
        })
    })
}
