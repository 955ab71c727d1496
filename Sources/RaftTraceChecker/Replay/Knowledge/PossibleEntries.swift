/// Says which entries a server's log may hold, by the messages that have reached it.
///
/// Raft §5.3.
final class PossibleEntries: EventReader {
  let current: CurrentEvent
  private let configurations: Configurations
  @ReadOnly private var recording: ServerRecording
  @ReadOnly @Indirect private var offered: OfferedEntries
  @ReadOnly private var group: GroupTerms

  init(_ wiring: Wiring) {
    current = wiring.state.current
    configurations = wiring.configurations
    _recording = ReadOnly(wiring.state.server.recording)
    _offered = ReadOnly(wiring.state.server.offered)
    _group = ReadOnly(wiring.state.group.record)
  }

  func mayHold(_ entry: LogPosition) -> Bool {
    let mayBeBootstrap =
      entry.term == Term(1) && (entry.index <= group.lastFoundingIndex || !group.hasVoteInFirstTerm)
    return entry.index <= offered.unlistedIndex || mayHaveListed(entry) || mayBeBootstrap
      || configurations.ofServer.mayHaveLedAlone(entry.term)
  }

  /// Whether the server may have had an entry other than through a snapshot.
  func mayHaveHeld(_ entry: LogPosition) -> Bool { offered.hasUnlistedEntries || mayHaveListed(entry) }

  private func mayHaveListed(_ entry: LogPosition) -> Bool {
    let end = offered.summarized
    let isSummarized = end.index > .zero && entry.index <= end.index && entry.term <= end.term
    return isSummarized || offered.hasSeen(entry) || offered.ledTerms.contains(entry.term)
      || mayPredate(entry.term)
  }

  /// Whether the server may have got messages of a term before the trace began or resumed.
  func mayPredate(_ term: Term) -> Bool {
    guard term <= offered.initialTerm else { return false }
    guard let beginning = recording.beginning, let election = group[term].election else { return true }
    return election.input != beginning.input || election.count < beginning.count
  }

  /// Whether a request of a term may have reached the running process in a gap.
  func mayHaveUnseenRequest(of term: Term) -> Bool { recording.followsGap && mayPredate(term) }
}
