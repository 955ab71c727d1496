package import TraceCore

/// How often a server ran for leader, and with what result.
package struct CandidateActivity: ServerFact {
  package var server: ServerID
  package var elections: Int
  package var preVoteRounds: Int
  package var wins: Int
  package var rejections: Int
  package var lines: [SourcePosition] = []

  var losses: Int { elections - wins }
  package var isNotable: Bool { losses >= 3 }

  package func sentence(_ words: any Wording) -> String {
    let rounds = preVoteRounds > 0 ? " and \(words.count(preVoteRounds, "pre-vote round"))," : ""
    let rejected = rejections > 0 ? " It received \(words.count(rejections, "rejection"))." : ""
    return
      "\(words.name(server)) started \(words.count(elections, "election"))\(rounds) and won \(words.grouped(wins)).\(rejected)"
  }
}
