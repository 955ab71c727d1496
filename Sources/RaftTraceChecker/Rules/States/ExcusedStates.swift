import SafetyRules

/// The states that would be wrong, but for a habit that no line rules out; a report mentions them (law 2).
package struct ExcusedStates: Sendable {
  private static let restartMaximum = 20

  /// The first states in which a server has lost its term or committed entries, as it may in a restart that has no line.
  package private(set) var losses: [SourcePosition] = []
  /// The first other state with a lower commit index.
  package private(set) var commitFall: SourcePosition?
  /// Whether a candidate was taken to ask for pre-votes.
  package private(set) var hasPreCandidates = false

  mutating func consider(_ record: TermRecord) {
    if record.habits.isShown(.callsPreCandidateCandidate) { hasPreCandidates = true }
    guard record.mayHideRestarts else { return }
    for history in record.histories {
      for (index, state) in history.states.enumerated() where state.isState {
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
