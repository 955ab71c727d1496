package import TraceEvents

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
}
