package import TraceCore

/// How many elections, pre-vote rounds and leaders the logs show.
package struct ElectionCount: Fact {
  package var leaders: Int
  /// Nil if the logs show only attempts, without their terms.
  package var elections: Int?
  package var preVoteRounds: Int
  package var lines: [SourcePosition] = []

  package func sentence(_ words: any Wording) -> String {
    let parts = [
      elections.flatMap { $0 > 0 ? words.count($0, "election") : nil },
      preVoteRounds > 0 ? words.count(preVoteRounds, "pre-vote round") : nil,
    ].compactMap { $0 }
    guard !parts.isEmpty || leaders > 0 else { return "No election is logged." }
    return
      "The logs show \(words.list(parts + [leaders == 0 ? "no leader" : words.count(leaders, "leader")], "and"))."
  }
}
