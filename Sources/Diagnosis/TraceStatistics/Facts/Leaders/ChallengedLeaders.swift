package import TraceCore
package import TraceEvidence

/// Leaders whose followers started an election soon after accepting them.
package struct ChallengedLeaders: Fact {
  package var count: Int
  package var total: Int
  /// The shortest and the longest time from accepting a leader to starting an election.
  package var duration: DurationBounds
  package var lines: [SourcePosition] = []

  package func sentence(_ words: any Wording) -> String {
    "\(count) of \(total) leaders were challenged by a follower only \(words.duration(duration) ?? "moments") after it had "
      + "accepted them. Their heartbeats probably did not arrive in time."
  }
}
