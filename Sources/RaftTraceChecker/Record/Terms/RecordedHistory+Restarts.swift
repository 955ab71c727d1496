import SafetyRules

/// Tells what a state that goes back may stand for.
///
/// A state with a lower term, a shorter log or a lower commit index is a fault, a restart, or a line that was printed at the wrong time.
/// `RecordedStep.isInTime` asks here before a rule blames such a state, so a `true` can only hide a finding, and a `false` can raise one.
extension RecordedHistory {
  /// How many of its server's states a late line may have fallen behind.
  private static let delayMaximum = 8

  /// The last state of the earlier process, if this is the first state that shows the values of a new one.
  func stateBeforeRestart(shownAt index: Int) -> RecordedState? {
    guard index > 0 else { return nil }
    if states[index].isRestart { return states[index].statesTerm ? states[index - 1] : nil }
    // A start without a term leaves the new values to the next state.
    let followsBareStart = states[index - 1].isRestart && !states[index - 1].statesTerm
    guard followsBareStart, index > 1 else { return nil }
    return states[index - 2]
  }

  /// Whether one line that was printed at the wrong time explains a state.
  ///
  /// A late line has one of the server's recent states, and the next one goes on from the state before it. A killed process
  /// may also print among the first lines of the new one, and a start may be printed before the state is loaded.
  func mayBeLatePrint(at index: Int) -> Bool {
    guard index > 0 else { return false }
    let state = states[index]
    // The first state after a start shows what the process has loaded.
    if states[index - 1].deed == .starts, state.deed != .starts { return false }
    let before = stateBeforeRestart(shownAt: index) ?? states[index - 1]
    let next = states[(index + 1)...].first { $0.deed != .mayStart }
    switch state.showsStanding ? .shows : state.deed {
    case .starts: return state.precedesLoading(of: before, shownBy: next)
    case .shows:
      let past = states[..<index].suffix(Self.delayMaximum)
      let mayBeOfKilledProcess = past.contains { $0.deed == .starts && $0.term > .zero }
      return mayBeOfKilledProcess || state.mayBeOneOf(past, between: before, and: next)
    default: return false
    }
  }
}

extension RecordedState {
  /// Whether this start is blank, and the next state has all that the earlier process had stored.
  fileprivate func precedesLoading(of stored: RecordedState, shownBy next: RecordedState?) -> Bool {
    guard term == .zero, let next else { return false }
    return next.hasStoredValues(of: stored) && next.commitIndex == .zero
  }

  /// Whether this may be a recent state that was printed once, late, while its server went on from `before` to `next`.
  fileprivate func mayBeOneOf(
    _ past: ArraySlice<RecordedState>, between before: RecordedState, and next: RecordedState?
  ) -> Bool {
    let isPrintedOnce = lastRank == rank
    let wasOwnLog = term < before.term || before.log.holds(log.lastKnown) != false
    let isRecent = past.contains { !$0.isRestart && hasReached($0) }
    guard isPrintedOnce, wasOwnLog, isRecent else { return false }
    if let next, !next.hasReached(before) { return false }
    let following = next ?? self
    let keepsVote = following.vote == before.vote
    return keepsVote || following.term > before.term
  }

  fileprivate func hasReached(_ other: RecordedState) -> Bool {
    term >= other.term && commitIndex >= other.commitIndex && log.lastKnown >= other.log.lastKnown
  }

  fileprivate func hasStoredValues(of other: RecordedState) -> Bool {
    term == other.term && vote == other.vote && log.lastKnown == other.log.lastKnown
  }
}
