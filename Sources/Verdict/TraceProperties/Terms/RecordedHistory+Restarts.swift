import SafetyRules
import TraceCore

/// Tells what a state that goes back may stand for.
extension RecordedHistory {
  /// How many states after a restart may be those of the killed process.
  private static let overlapLength = 8

  /// The last state of the earlier process, if this is the first state that shows the values of a new one.
  func stateBeforeRestart(shownAt index: Int) -> RecordedState? {
    guard index > 0 else { return nil }
    if states[index].isRestart { return states[index].statesTerm ? states[index - 1] : nil }
    let followsBareStart = states[index - 1].isRestart && !states[index - 1].statesTerm
    return followsBareStart && index > 1 ? states[index - 2] : nil
  }

  /// Whether one line that was printed late explains a state.
  ///
  /// Such a line repeats an earlier state once, and the next one goes on from the state before it. A killed process may also
  /// print among the first lines of the new one.
  func mayBeLatePrint(at index: Int) -> Bool {
    let state = states[index]
    guard index > 0, state.deed == .shows, states[index - 1].deed != .starts else { return false }
    let past = states[..<index].suffix(RecordJudge.lookaround)
    if past.suffix(Self.overlapLength).contains(where: { $0.deed == .starts && $0.term > .zero }) {
      return true
    }
    let isPrintedOnce = state.lastRank == state.rank
    guard isPrintedOnce, past.contains(where: state.isPrintedLike) else { return false }
    let before = stateBeforeRestart(shownAt: index) ?? states[index - 1]
    guard let next = states[(index + 1)...].first(where: { $0.deed != .mayStart }) else { return true }
    let resumesVote = next.term > before.term || next.printedVote == before.printedVote
    return next.term >= before.term && next.commitIndex >= before.commitIndex && resumesVote
      && next.log.lastKnown >= before.log.lastKnown
  }
}

extension RecordedState {
  fileprivate func isPrintedLike(_ other: RecordedState) -> Bool {
    term == other.term && role == other.role && printedVote == other.printedVote
      && commitIndex == other.commitIndex && log == other.log
  }
}
