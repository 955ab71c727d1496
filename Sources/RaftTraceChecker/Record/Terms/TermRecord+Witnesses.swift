import SafetyRules

/// Cites recorded states by what their own lines say (law 4).
extension TermRecord {
  func witness(_ statement: Statement, at place: Place) -> Witness {
    Witness(position: self[place].position, server: server(at: place), statement: statement)
  }

  func roleWitness(at place: Place) -> Witness {
    let state = self[place]
    switch state.role {
    case .leader?:
      return witness(state.deed == .wins ? .becameLeader(state.term) : .leads(state.term), at: place)
    case .candidate?: return witness(.becameCandidate(state.term), at: place)
    case let role?: return witness(.roleIs(role, .known(state.term)), at: place)
    case nil: return voteWitness(at: place)
    }
  }

  func voteWitness(at place: Place) -> Witness {
    let state = self[place]
    if state.seeksOffice, state.votedFor ?? server(at: place) == server(at: place) {
      return roleWitness(at: place)
    }
    guard let vote = state.vote.value else { return witness(.inTerm(state.term), at: place) }
    return witness(vote.map { .voted(candidate: $0, state.term) } ?? .votedForNobody(state.term), at: place)
  }

  func commitWitness(at place: Place) -> Witness {
    let state = self[place]
    let term = state.deed == .commits ? state.quoted?.term : nil
    return witness(
      .committed(state.commitIndex, entryTerm: Observed(term ?? state.log.term(at: state.commitIndex))),
      at: place)
  }

  func startWitness(at place: Place) -> Witness {
    let state = self[place]
    var shown = Observation()
    shown.currentTerm = state.statesTerm ? .known(state.term) : .unknown
    shown.votedFor = state.vote
    if state.statesLog {
      shown.lastLogIndex = Observed(state.log.end)
      shown.lastLogTerm = Observed(state.log.last?.term)
    }
    return witness(.started(Recovered(shown)), at: place)
  }

  /// What a state's line says about the log; nil if it says nothing.
  func logWitness(at place: Place) -> Witness? {
    let state = self[place]
    let last = LogEntry(index: state.log.reach, term: Observed(state.log.term(at: state.log.reach)))
    switch state.deed {
    case .appends: return last.index > .zero ? witness(.appended(last), at: place) : nil
    case .truncates: return witness(.truncated(from: last.index.next), at: place)
    case .sendsAcknowledgement: return state.quoted.map { witness(.acknowledged($0.index), at: place) }
    case .starts where state.statesLog: return startWitness(at: place)
    case .installs where !state.statesLog:
      return witness(
        .installedSnapshot(Snapshot(lastIncludedIndex: last.index, lastIncludedTerm: last.term)), at: place)
    default:
      return state.statesLog
        ? witness(.logEnd(LogEnd(index: .known(last.index), term: last.term)), at: place) : nil
    }
  }

  /// The line that gave a state's log its end.
  func originOfLog(at place: Place) -> Witness? {
    let log = self[place].log
    let same = sequence(first: place, next: \.previous).prefix(RecordJudge.lookaround).prefix {
      self[$0].log.reach == log.reach && self[$0].log.lastKnown == log.lastKnown
    }
    return same.reversed().lazy.compactMap(logWitness).first
  }
}

extension RecordedState {
  var statesLog: Bool { logBasis == .stated || logBasis == .statedEnd }
}
