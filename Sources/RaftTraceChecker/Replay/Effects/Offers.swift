/// Widens the upper bound of a server's log by what its messages bring.
///
/// Raft §5.3.
final class Offers: EventReader {
  let current: CurrentEvent
  private let possibleEntries: PossibleEntries
  @ReadOnly private var recording: ServerRecording
  @Writable @Indirect private var offered: OfferedEntries
  @Writable @Indirect private var commitBounds: CommitBounds
  @Writable private var openRequests: PendingRequests<RequestArrival>
  @Writable private var group: GroupTerms

  init(_ wiring: Wiring) {
    current = wiring.state.current
    possibleEntries = wiring.possibleEntries
    _recording = ReadOnly(wiring.state.server.recording)
    _offered = Writable(wiring.state.server.offered)
    _commitBounds = Writable(wiring.state.server.commitBounds)
    _openRequests = Writable(wiring.state.process.openRequests)
    _group = Writable(wiring.state.group.record)
  }

  func limitInitialTerm(to term: Term) {
    if recording.hasEveryMessage, !recording.mayHaveUnseenRequest {
      offered.initialTerm = min(offered.initialTerm, term)
    }
  }

  /// Takes in the end of a log that its server shows before term 1 can have a leader.
  func noteFounding(_ last: LogPosition?) {
    if let last, last.term == Term(1) { group.lastFoundingIndex = max(group.lastFoundingIndex, last.index) }
  }

  /// Lowers `firstNewIndex` to the first entry that was created during the trace.
  func noteNewEntries(of request: AppendEntriesRequest) {
    for entry in request.entries.entries {
      guard entry.index < commitBounds.firstNewIndex else { return }
      if let term = entry.term.value, !possibleEntries.mayPredate(term) {
        commitBounds.firstNewIndex = entry.index
      }
    }
  }

  /// Adds the entries of every open request that the server may accept, in any order.
  func offerOpenRequests() {
    var hasGrown = false
    for i in openRequests.open.indices where !openRequests.open[i].value.isOffered {
      let message = openRequests.open[i].message
      if let previous = message.body.append?.prevLog.value, !possibleEntries.mayHold(previous) { continue }
      openRequests.open[i].value.isOffered = true
      guard message.body.isReplication else { continue }
      offered.add(message)
      hasGrown = true
    }
    if hasGrown { offerOpenRequests() }
  }
}
