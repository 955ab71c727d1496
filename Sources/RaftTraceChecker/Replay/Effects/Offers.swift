/// Widens the upper bound of a server's log by what its messages bring.
///
/// Raft §5.3.
struct Offers: StepReader {
  let step: ReplayedStep

  func limitInitialTerm(to term: Term) {
    if lasting.recording.hasEveryMessage, !lasting.recording.mayHaveUnseenRequest {
      lasting.offered.initialTerm = min(lasting.offered.initialTerm, term)
    }
  }

  /// Takes in the end of a log that its server shows before term 1 can have a leader.
  func noteFounding(_ last: LogPosition?) {
    if let last, last.term == Term(1) { group.lastFoundingIndex = max(group.lastFoundingIndex, last.index) }
  }

  /// Lowers `firstNewIndex` to the first entry that was created during the trace.
  func noteNewEntries(of request: AppendEntriesRequest) {
    for entry in request.entries.entries {
      guard entry.index < lasting.commitBounds.firstNewIndex else { return }
      if let term = entry.term.value, !PossibleEntries(step: step).mayPredate(term) {
        lasting.commitBounds.firstNewIndex = entry.index
      }
    }
  }

  /// Adds the entries of every open request that the server may accept, in any order.
  func offerOpenRequests() {
    var hasGrown = false
    for i in process.openRequests.open.indices where !process.openRequests.open[i].value.isOffered {
      let message = process.openRequests.open[i].message
      if let previous = message.body.append?.prevLog.value, !PossibleEntries(step: step).mayHold(previous) {
        continue
      }
      process.openRequests.open[i].value.isOffered = true
      guard message.body.isReplication else { continue }
      lasting.offered.add(message)
      hasGrown = true
    }
    if hasGrown { offerOpenRequests() }
  }
}
