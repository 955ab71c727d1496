import SafetyRules

/// A step of another server on which a step depends.
///
/// In a trace of events, the first line that shows its result may be written long after it.
enum SupportingStep {
  case vote(Term)
  case election(Term)
  case copy(LogPosition)
  case commit(LogIndex)

  /// The variable that it changes.
  var variable: StateVariables {
    switch self {
    case .vote: .vote
    case .election: .role
    case .copy: .log
    case .commit: .commit
    }
  }

  /// Whether the lines of a state say that the step is still to come.
  func isDenied(at place: TermRecord.Place, by judge: RecordJudge) -> Bool {
    let state = judge.record[place]
    switch self {
    case .vote(let term), .election(let term): return state.isTermExact && state.term < term
    case .copy(let entry): return state.statesLog && judge.log(at: place).holds(entry) == false
    case .commit: return false
    }
  }

  /// Whether a message shows the step, so that the replay judges its time.
  func isShownByMessage(from supporter: ServerID, to receiver: ServerID, in record: TermRecord) -> Bool {
    switch self {
    case .vote(let term): return record.hasReply(of: supporter, to: receiver, in: term)
    case .copy(let entry):
      return record.hasReply(of: supporter, to: receiver, in: entry.term, reaching: entry.index)
    case .election, .commit: return record.kinds.hasReplies && !record.kinds.statesShow(variable)
    }
  }

  /// Whether the line of a state records the step itself.
  func isTaken(at place: TermRecord.Place, by judge: RecordJudge) -> Bool {
    guard let earlier = place.previous else { return false }
    let deed = judge.record[place].deed
    switch self {
    case .vote(let term):
      let hasVoteWithoutTerm = judge.record.histories[place.history].replies.first?.term == .zero
      return deed == .votes && !hasVoteWithoutTerm && term >= judge.record.coverage.firstWholeTerm
    case .election: return deed == .wins
    case .copy(let entry):
      return (deed == .appends || deed == .installs) && judge.log(at: earlier).holds(entry) == false
    case .commit(let index): return deed == .commits && judge.record[earlier].commitIndex < index
    }
  }
}
