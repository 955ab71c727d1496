package import TraceEvents
import TraceHistory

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
}
