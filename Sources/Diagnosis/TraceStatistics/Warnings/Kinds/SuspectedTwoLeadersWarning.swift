extension WarningKind {
  /// A term may have had two leaders.
  public static let suspectedTwoLeaders = WarningKind(
    name: "SuspectedTwoLeaders", category: .suspectedViolation,
    summary: "a term may have had two leaders",
    meaning: "Several servers seem to have been leader in one term, but the lines do not prove it.",
    causes:
      "This violates ElectionSafety, unless lines are missing or the leaders belong to different clusters.",
    remedy: "Check the complete logs, without filtering, and check each cluster separately.",
    holdsForGuess: true,
    title: { warning, words in
      (warning.facts[0] as? Contradiction).map {
        "\(words.names($0.servers)) both appear to lead \(words.term($0.term))"
      }
    },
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
