import SafetyRules

/// The states that would be wrong, but for a habit that no line rules out; a report mentions them (law 2).
package struct ExcusedStates: Sendable {
  private static let restartMaximum = 20

  /// The first states in which a server has lost its term or committed entries, as it may in a restart that has no line.
  package private(set) var losses: [SourcePosition] = []
  /// The states with a lower term that may have been printed late.
  package private(set) var lateLines: Set<SourcePosition> = []
  /// The first other state with a lower commit index.
  private var commitFall: SourcePosition?
  /// Whether a candidate was taken to ask for pre-votes.
  package private(set) var hasPreCandidates = false
  /// The first state of a candidate that still shows its vote of an earlier term.
  package private(set) var oldVote: SourcePosition?

  /// The first state with a lower term or commit index that is not taken for a restart.
  package var firstFall: SourcePosition? { (commitFall.asList + lateLines).min() }

  mutating func consider(_ record: TermRecord) {
    if record.habits.isShown(.callsPreCandidateCandidate) { hasPreCandidates = true }
    oldVote = (oldVote.asList + record.histories.compactMap(\.firstOldVoteOfCandidate)).min()
    lateLines.formUnion(record.lateLines)
    guard record.mayHideRestarts else { return }
    for history in record.histories {
      for (index, state) in history.states.enumerated() where state.isState {
        if lateLines.contains(state.position) { continue }
        let earlier = history.stateBeforeRestart(shownAt: index)
        let losesTerm = (earlier?.term).isKnownAbove(state.term)
        let losesEntries = state.lowersCommit && state.log.end.isKnownBelow(earlier?.commitIndex ?? .zero)
        if index > 0, history.states[index - 1].deed == .mayStart, losesTerm || losesEntries {
          losses.append(state.position)
        } else if state.lowersCommit {
          commitFall = min(commitFall ?? state.position, state.position)
        }
      }
    }
    losses = Array(losses.sorted().prefix(Self.restartMaximum))
  }
}
