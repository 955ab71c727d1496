import SafetyRules

/// Asks one group's record about the order of its lines, and about its members.
extension TermRecord {
  /// The habits of the run, with what only this group's lines can say.
  func habits(adding known: Habits) -> Habits {
    var all = known
    for (number, history) in histories.enumerated() {
      if !kinds.isOrdered { surveyOrder(ofHistory: number, &all) }
      if isSpare(history), let first = history.states.first {
        all.show(.changesMembersSilently, by: first.position)
      }
    }
    return all
  }

  /// Whether neither a declaration nor a line speaks against a restart that has no line.
  var mayHideRestarts: Bool {
    // The servers of an earlier test may still print among guessed records.
    let isRuledOut = habits.isRuledOut(.restartsWithoutMark) && kinds.needs.grants(.wording)
    return !kinds.needs.grants(.everyRestart) && !isRuledOut
  }

  /// The lines with a lower term that may be earlier states which were printed late, so that they suggest no restart.
  var lateLines: Set<SourcePosition> {
    guard !kinds.needs.grants(.ownOrder), !kinds.isComplete else { return [] }
    var lines: Set<SourcePosition> = []
    for history in histories {
      for (index, state) in history.states.enumerated().dropFirst() where state.isState {
        guard history.states[index - 1].deed == .mayStart else { continue }
        let losesTerm = (history.stateBeforeRestart(shownAt: index)?.term).isKnownAbove(state.term)
        if losesTerm, history.mayBeLatePrint(at: index) { lines.insert(state.position) }
      }
    }
    return lines
  }

  /// The fewest lines between the creation of an entry and a server's copy of it; nil if no copy follows its entry.
  func quickestCopy(inHistory number: Int) -> UInt32? {
    let states = histories[number].states
    return zip(states, states.dropFirst()).compactMap { before, state in
      guard let origin = creation(ofEntryIn: state, after: before), origin.rank < state.rank else {
        return nil
      }
      return state.position.line - origin.position.line
    }.min()
  }

  private func surveyOrder(ofHistory number: Int, _ all: inout Habits) {
    let history = histories[number]
    for (before, state) in zip(history.states, history.states.dropFirst()) where !state.isSummary {
      if !all.isShown(.mixesUpLines), let origin = creation(ofEntryIn: state, after: before) {
        if state.rank < origin.rank {
          all.show(.mixesUpLines, by: state.position)
          all.show(.printsLate, by: state.position)
        }
        all.ruleOut(.printsLate, by: state.position)
      }
      if let candidacy = candidacy(ofVoteIn: state, after: before), state.rank < candidacy.rank {
        all.show(.printsLate, by: state.position)
      }
    }
  }

  /// The state, in the same file, in which a leader creates the last entry that a follower has just stored.
  private func creation(ofEntryIn state: RecordedState, after before: RecordedState) -> RecordedState? {
    let entry = state.log.lastKnown
    guard !state.leads, entry > before.log.lastKnown, let office = offices(in: entry.term...entry.term).sole,
      let origin = copy(of: entry, at: office.server).map({ self[$0] }), !origin.followsDropped
    else { return nil }
    return origin.position.file == state.position.file ? origin : nil
  }

  /// The state, in the same file, in which the campaign begins for which a server has just voted.
  private func candidacy(ofVoteIn state: RecordedState, after before: RecordedState) -> RecordedState? {
    let isNew = state.term != before.term || state.vote != before.vote
    guard isNew, !state.seeksOffice, let candidate = state.votedFor,
      let first = places(of: candidate, in: state.term).first.map({ self[$0] }), first.role == .candidate
    else { return nil }
    return first.position.file == state.position.file ? first : nil
  }

  /// Whether a server neither votes nor campaigns until a second leader is elected, as one does that waits to be added.
  private func isSpare(_ history: RecordedHistory) -> Bool {
    guard coverage.showsVotes, let second = offices.dropFirst().first else { return false }
    return !history.states.contains { $0.term <= second.term && ($0.votedFor != nil || $0.seeksOffice) }
  }
}
