import SafetyRules
import TraceCore

/// Tells what a state that goes back may stand for.
extension RecordedHistory {
  /// How many of its server's states a late line may have fallen behind.
  private static let delayMaximum = 8

  /// The last state of the earlier process, if this is the first state that shows the values of a new one.
  func stateBeforeRestart(shownAt index: Int) -> RecordedState? {
    guard index > 0 else { return nil }
    if states[index].isRestart { return states[index].statesTerm ? states[index - 1] : nil }
    let followsBareStart = states[index - 1].isRestart && !states[index - 1].statesTerm
    return followsBareStart && index > 1 ? states[index - 2] : nil
  }

  /// Whether one line that was printed at the wrong time explains a state.
  ///
  /// A late line has one of the server's recent states, and the next one goes on from the state before it. A killed process
  /// may also print among the first lines of the new one, and a start may be printed before the state is loaded.
  func mayBeLatePrint(at index: Int) -> Bool {
    guard index > 0, states[index - 1].deed != .starts || states[index].deed == .starts else { return false }
    let state = states[index]
    let before = stateBeforeRestart(shownAt: index) ?? states[index - 1]
    let next = states[(index + 1)...].first { $0.deed != .mayStart }
    if state.deed == .starts {
      return state.term == .zero
        && next.map { $0.hasStoredValues(of: before) && $0.commitIndex == .zero } == true
    }
    guard state.deed == .shows else { return false }
    let past = states[..<index].suffix(Self.delayMaximum)
    if past.contains(where: { $0.deed == .starts && $0.term > .zero }) { return true }
    let isPrintedOnce = state.lastRank == state.rank
    let wasOwnLog = state.term < before.term || before.log.holds(state.log.lastKnown) != false
    let isRecent = past.contains { !$0.isRestart && state.hasReached($0) }
    let following = next ?? state
    let keepsVote = following.term > before.term || following.printedVote == before.printedVote
    return isPrintedOnce && wasOwnLog && isRecent && keepsVote && next?.hasReached(before) != false
  }
}

extension RecordedState {
  fileprivate func hasReached(_ other: RecordedState) -> Bool {
    term >= other.term && commitIndex >= other.commitIndex && log.lastKnown >= other.log.lastKnown
  }

  fileprivate func hasStoredValues(of other: RecordedState) -> Bool {
    term == other.term && printedVote == other.printedVote && log.lastKnown == other.log.lastKnown
  }
}
