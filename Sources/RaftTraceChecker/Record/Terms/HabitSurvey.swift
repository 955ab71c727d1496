import SafetyRules

/// Asks the states of a run how its program treats votes, roles and restarts.
///
/// The habits belong to the program, so all groups of the run answer together.
struct HabitSurvey {
  /// The restarts that had a value to lose, and those that lost it.
  private struct Losses {
    var occasions = 0
    var lines: [SourcePosition] = []
  }

  private struct Candidacy: Hashable {
    let server: ServerID
    let term: Term
  }

  /// One loss may be bad luck.
  private static let lossMinimum = 2

  private var found = Habits()
  private var losses: [Habit: Losses] = [:]
  // These two are about the current group.
  private var elections: [Term: (leader: ServerID, line: SourcePosition)] = [:]
  private var candidacies: Set<Candidacy> = []

  var habits: Habits {
    var all = found
    for (habit, loss) in losses where loss.lines.count == loss.occasions && loss.occasions >= Self.lossMinimum
    {
      all.ruleOut(habit, by: loss.lines[0], occasions: loss.occasions)
    }
    return all
  }

  /// Takes in the histories of one group.
  mutating func consider(_ histories: [RecordedHistory], _ kinds: RecordedKinds) {
    elections = [:]
    candidacies = []
    for history in histories {
      for state in history.states where state.seeksOffice {
        candidacies.insert(Candidacy(server: history.server, term: state.term))
        if state.leads, elections[state.term] == nil {
          elections[state.term] = (history.server, state.position)
        }
      }
    }
    for history in histories {
      for index in history.states.indices {
        considerRole(in: history.states[index])
        considerVote(at: index, of: history)
        considerRestart(at: index, of: history, kinds)
      }
    }
  }

  private mutating func considerRole(in state: RecordedState) {
    if state.mayPreVote, state.role == nil { found.show(.callsPreCandidateCandidate, by: state.position) }
  }

  private mutating func considerVote(at index: Int, of history: RecordedHistory) {
    let state = history.states[index]
    guard index > 0, state.showsStanding, state.role == .follower, case .known(let vote) = state.vote
    else { return }
    let before = history.states[index - 1]
    if state.mayBeLeftover, let vote, !candidacies.contains(Candidacy(server: vote, term: state.term)) {
      found.show(.keepsVoteInNewTerm, by: state.position)
    }
    let entersTerm = state.term > before.term && !before.isRestart
    if entersTerm, vote == nil, case .known(_?) = before.vote {
      found.ruleOut(.keepsVoteInNewTerm, by: state.position)
    }
    guard let election = elections[state.term] else { return }
    let hasHeardLeader = state.log.lastKnown.term == state.term
    guard vote != election.leader else {
      // A server with an entry of this term is ahead of every request for a vote in it.
      let isNew =
        before.term == state.term && before.vote.isKnown && before.vote != state.vote
      guard isNew, before.log.lastKnown.term == state.term else { return }
      for habit in [Habit.followerNamesLeader, .namesLeaderInNewTerm, .candidateNamesLeader] {
        found.show(habit, by: state.position)
      }
      return
    }
    let followsElection = election.line.file != state.position.file || election.line < state.position
    let yields = before.role == .candidate && before.term == state.term && followsElection
    guard hasHeardLeader || yields, !history.names(election.leader, inTermOf: index) else { return }
    found.ruleOut(.followerNamesLeader, by: state.position)
    if yields { found.ruleOut(.candidateNamesLeader, by: state.position) }
    if hasHeardLeader, entersTerm { found.ruleOut(.namesLeaderInNewTerm, by: state.position) }
  }

  private mutating func considerRestart(at index: Int, of history: RecordedHistory, _ kinds: RecordedKinds) {
    let state = history.states[index]
    if state.deed == .starts { found.ruleOut(.restartsWithoutMark, by: state.position) }
    // The servers of an earlier test may still print among guessed records.
    guard kinds.statesShow(.standing), kinds.needs.grants(.wording) else { return }
    guard let before = history.stateBeforeRestart(shownAt: index) else { return }
    guard !history.mayBeLatePrint(at: index) else { return }
    if before.commitIndex > .zero, state.showsCommit {
      if state.commitIndex == .zero { found.ruleOut(.keepsCommitInRestart, by: state.position) }
      let isMarked = state.deed == .starts || history.states[index - 1].deed == .starts
      if isMarked, state.commitIndex >= before.commitIndex {
        found.show(.keepsCommitInRestart, by: state.position)
      }
    }
    if before.term > .zero, before.role != .candidate {
      count(.losesUnsentTerm, isLost: state.term < before.term, at: state)
    }
    if state.term == before.term, case .known(_?) = before.vote, state.vote.isKnown {
      count(.losesUnsentVote, isLost: state.vote == .known(nil), at: state)
    }
    if before.statesLog, before.log.reach > .zero, state.statesLog, !state.mayHideSnapshot {
      // A leader may print a new entry before it saves it.
      let needed = before.leads && state.log.reach > .zero ? before.commitIndex : before.log.reach
      count(.losesUnsentEntries, isLost: state.log.reach < needed, at: state)
    }
  }

  private mutating func count(_ habit: Habit, isLost: Bool, at state: RecordedState) {
    losses[habit, default: Losses()].occasions += 1
    if isLost { losses[habit]?.lines.append(state.position) }
  }
}

extension RecordedHistory {
  /// Whether any state of the same term has a server as its vote.
  fileprivate func names(_ server: ServerID, inTermOf index: Int) -> Bool {
    func isOfTerm(_ state: RecordedState) -> Bool { state.term == states[index].term }
    func isNaming(_ state: RecordedState) -> Bool { state.vote == .known(server) }
    return states[index...].prefix(while: isOfTerm).contains(where: isNaming)
      || states[..<index].reversed().prefix(while: isOfTerm).contains(where: isNaming)
  }
}
