/// Says which entries a server's log may hold, by the messages that have reached it.
///
/// Raft §5.3.
struct PossibleEntries: StepReader {
  let step: ReplayedStep

  func mayHold(_ entry: LogPosition) -> Bool {
    let mayBeBootstrap =
      entry.term == Term(1) && (entry.index <= group.lastFoundingIndex || !group.hasVoteInFirstTerm)
    return entry.index <= lasting.offered.unlistedIndex || mayHaveListed(entry) || mayBeBootstrap
      || Configurations(step: step).ofServer.mayHaveLedAlone(entry.term)
  }

  /// Whether the server may have had an entry other than through a snapshot.
  func mayHaveHeld(_ entry: LogPosition) -> Bool {
    lasting.offered.hasUnlistedEntries || mayHaveListed(entry)
  }

  private func mayHaveListed(_ entry: LogPosition) -> Bool {
    let end = lasting.offered.summarized
    let isSummarized = end.index > .zero && entry.index <= end.index && entry.term <= end.term
    return isSummarized || lasting.offered.hasSeen(entry) || lasting.offered.ledTerms.contains(entry.term)
      || mayPredate(entry.term)
  }

  /// Whether the server may have got messages of a term before the trace began or resumed.
  func mayPredate(_ term: Term) -> Bool {
    guard term <= lasting.offered.initialTerm else { return false }
    guard let beginning = lasting.recording.beginning, let election = group[term].election else {
      return true
    }
    return election.input != beginning.input || election.count < beginning.count
  }

  /// Whether a request of a term may have reached the running process in a gap.
  func mayHaveUnseenRequest(of term: Term) -> Bool { lasting.recording.followsGap && mayPredate(term) }
}
