import SafetyRules

/// The changes that `HistoryReader` makes to a state as it reads a line.
extension RecordedState {
  /// Keeps the values, and drops what belongs to the previous line.
  mutating func begin(at line: SourcePosition) {
    position = line
    lastRank = line.rank
    deed = .shows
    quoted = nil
    statesTerm = false
    isTermExact = false
    statesConfiguration = false
    followsDropped = false
    isSummary = false
    isPinned = false
    isEvidence = false
    announcedRank = .max
    isPartOfStep = false
    followsOwnState = false
    isState = false
    lowersCommit = false
    lowersApplied = false
  }

  /// Takes from the earlier lines of its step what only they can say: that a vote was decided, or a log truncated.
  mutating func inherit(from parts: [RecordedState], after before: RecordedState?) {
    followsDropped = parts.contains(where: \.followsDropped)
    isPinned = parts.contains(where: \.isPinned)
    isEvidence = parts.contains(where: \.isEvidence)
    guard deed == .shows, let before else { return }
    let givesVote = term != before.term || vote != before.vote
    for part in parts where part.term == term && part.log.reach == log.reach {
      let isVote = part.deed == .votes || part.deed == .sendsVote
      if isVote, givesVote, part.vote == vote, log == before.log {
        deed = .votes
        quoted = part.quoted
      }
      if part.deed == .truncates, log.reach < before.log.reach { deed = .truncates }
    }
  }

  /// Whether no state can stand for its line: entries came in a snapshot, or went to the leader of an earlier term.
  var saysMoreThanState: Bool {
    let answersEarlierTerm = deed == .sendsAcknowledgement && (quoted?.term).isKnownBelow(term)
    return answersEarlierTerm || deed == .installs
  }

  mutating func show(vote new: Observed<ServerID?>) {
    vote = new
    mayBeLeftover = false
  }

  mutating func assume(_ new: Role?) {
    if new != role, deed != .commits { showsCommit = false }
    role = new
    mayPreVote = false
  }

  mutating func commit(_ index: LogIndex) {
    commitIndex = index
    showsCommit = true
  }
}
