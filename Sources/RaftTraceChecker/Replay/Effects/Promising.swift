/// Notes what a server's responses promise, and when a later leader releases it.
///
/// Raft Figure 2 (persistent state).
struct Promising: StepReader {
  let step: ReplayedStep

  func promise(_ term: Term, in response: Message) {
    // The delivery of this response would pass for that of one before the restart.
    if lasting.recording.restart != nil {
      recorder.withdrawFindings { $0.condition?.isMet(by: response, in: term) == true }
    }
    guard keepsPromises, !isCorrected, response.body.isPositive == true,
      term > lasting.promises.consent?.term ?? .zero
    else { return }
    lasting.promises.consent = (term, event.witness(sentStatement))
  }

  /// Raises the entry that the log holds for certain, unless a leader of a later term may have removed it since.
  func hold(_ entry: Promises.Entry) {
    guard entry.term >= lasting.following.term, !rollsBack else { return }
    guard let held = lasting.promises.held, held.restart == nil || entry.kind == .sent else {
      return lasting.promises.held = entry
    }
    let isLater =
      (entry.entryTerm ?? held.entryTerm ?? .zero, entry.index) > (held.entryTerm ?? .zero, held.index)
    if isLater { lasting.promises.held = entry }
  }

  /// A leader of a later term may replace the entries that a server has promised to an earlier one.
  func releasePromise(to request: AppendEntriesRequest?, in term: Term) {
    if isCorrected { return lasting.promises.forgetEntries() }
    guard let held = lasting.promises.held, term > held.term else { return }
    let isNamed = held.position.map { own in
      request?.prevLog == .known(own)
        || request?.entries.entries.contains { $0.position == .known(own) } == true
    }
    let isKept = process.handling.pending.map { $0.isAcceptable == true && $0.floor >= held.index }
    if isNamed != true, isKept != true { lasting.promises.held = nil }
  }
}
