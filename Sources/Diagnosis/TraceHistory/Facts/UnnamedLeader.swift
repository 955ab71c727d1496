package import TraceCore
package import TraceEvidence

/// A leader that is known only because its follower ignored a vote request (dissertation §4.2.3).
package struct UnnamedLeader: ServerFact {
  /// The follower.
  package var server: ServerID
  package var term: Term
  package var candidate: ServerID?
  /// Whether the follower then started an election itself.
  package var campaignedNext = false
  /// The time from the last growth of its log to that election.
  package var sinceLastEntry: DurationBounds?
  package var lines: [SourcePosition] = []

  package func sentence(_ words: any Wording) -> String {
    let other = candidate.map { words.name($0) } ?? "another server"
    let known =
      "Term \(term) had a leader that the logs do not name: "
      + "\(words.name(server)) ignored \(other)'s vote request because it still had a leader."
    guard campaignedNext else { return known }
    let since = sinceLastEntry.flatMap { words.duration($0) }.map { ", \($0) after its log last grew" } ?? ""
    return "\(known) It then started an election itself\(since), so that leader probably failed."
  }
}
