/// A server keeps the entries that it has acknowledged, also across a restart.
///
/// Raft §5.3 and Figure 2 (persistent state) · dissertation §3.8.
struct PromisedEntries: StepReader {
  let step: ReplayedStep
  private var knownPromises: KnownPromises { KnownPromises(step: step) }

  func missOfLoss(_ promised: ReplayValue, _ found: ReplayValue?) -> Values {
    Values.breaks(
      isComplete && event.isStart ? .restartKeepsLog : .acknowledgedEntryIsKept, expected: promised,
      found: found)
  }

  /// Compares the end of the log in a state with the last entry that the server has promised, by index and term.
  func checkPromisedEntry() {
    guard let last = state.lastHeldIndex, lasting.promises.held?.kind != .sent,
      let held = lasting.promises.held
    else { return }
    // The request of a later leader may have no line.
    guard lasting.recording.showsEachPromise(dialect) || state.currentTerm == .known(held.term) else {
      return
    }
    recorder.tested()
    var shown: Statement {
      isComplete && event.isStart ? event.startWitness.statement : .logEnd(state.logEnd)
    }
    if last < held.index { return reportLoss(of: held, endingAt: last, shown) }
    guard held.restart != nil, let promised = held.position, let end = state.lastLog.value, end.index == last,
      end.term > .zero
    else { return }
    if end.term < promised.term || end.index == promised.index && end.term != promised.term {
      let found = recorder.finding(
        shown, missOfLoss(.position(promised), .position(end)), because: [held.witness, held.restart])
      recorder.record(found.provided(knownPromises.storage(of: held, through: held.index)))
      return lasting.promises.forgetEntries()
    }
    // The entry has survived, so the restart explains no later loss.
    guard end.term == promised.term else { return }
    lasting.promises.held?.restart = nil
    if lasting.promises.acknowledged?.index == held.index { lasting.promises.acknowledged?.restart = nil }
  }

  func reportLoss(of held: Promises.Entry, endingAt last: LogIndex, _ shown: Statement) {
    let request = held.restart == nil ? shortRequest(before: held.index, in: held.term) : nil
    let found = recorder.finding(
      shown, missOfLoss(.index(held.index), .index(last)), because: [held.witness, held.restart])
    recorder.record(
      found.triggered(by: request).provided(knownPromises.storage(of: held, through: last.next)))
    lasting.promises.forgetEntries()
  }

  /// The request after which a faulty follower may have removed an entry.
  private func shortRequest(before index: LogIndex, in term: Term) -> Witness? {
    lasting.following.shortRequest.flatMap {
      lasting.following.term == term && $0.reach < index ? $0.witness : nil
    }
  }

  /// A request that ends before an acknowledged entry cannot have brought it back after a truncation.
  func checkTruncation(during request: OpenRequest, in term: Term) {
    guard let cut = process.truncation.take(), let held = lasting.promises.held, held.kind == .acknowledged,
      held.restart == nil
    else { return }
    let isShort = answered.allSatisfy { $0.term == term && ($0.append?.reach).isKnownBelow(held.index) }
    let isInHandler = request.line.position < cut.position && held.witness.position < request.line.position
    guard isShort, isInHandler, held.term == term, cut.value <= held.index else { return }
    let refutation = Finding(
      group: event.group,
      step: Witness(position: cut.position, server: event.server, statement: .truncated(from: cut.value)),
      values: missOfLoss(.index(held.index), .index(cut.value.previous)), causes: [held.witness])
    recorder.record(PendingRefutation(refutation: refutation).triggered(by: request.line.receipt))
    lasting.promises.forgetEntries()
  }

  /// A rejection in the request's term says that the log lacks the preceding entry.
  ///
  /// Correct followers also reject a request that begins within their snapshot or that is outdated, and a stopping server
  /// may reject anything. So the request must be none of these, and the loss must have a visible cause or be shown twice.
  func checkRejection(_ response: AppendEntriesResponse, in term: Term) {
    guard let request = answered.last, let promise = request.acknowledged, promise.term == term,
      let previous = request.append?.prevLogIndex.value, lasting.promises.acknowledged != nil
    else { return }
    recorder.tested()
    guard answered.allSatisfy({ hadToAccept($0, response, in: term) }) else { return }
    let cause = promise.restart ?? shortRequest(before: previous, in: term)
    guard cause != nil || lasting.following.hasRejected else { return lasting.following.hasRejected = true }
    let condition = knownPromises.storage(of: promise, through: previous)
    let causes = [promise.witness, cause, request.line.receipt]
    recorder.record(
      recorder.finding(sentStatement, missOfLoss(.index(previous), nil), because: causes).provided(condition))
    if condition == nil { lasting.promises.forgetEntries() }
  }

  private func hadToAccept(_ open: OpenRequest, _ response: AppendEntriesResponse, in term: Term) -> Bool {
    guard open.term == term, let promise = open.acknowledged, promise.term == term, let request = open.append,
      let previous = request.prevLogIndex.value, let reach = request.reach
    else { return false }
    let coversPromise = previous > .zero && previous <= promise.index && reach >= promise.index
    let namesEntry = request.prevLogTerm.agrees(
      with: Observed(previous == promise.index ? promise.entryTerm : nil))
    // Some followers reject a request that a later one has overtaken, as its lower commit index shows.
    let isOvertaken = request.leaderCommit.value ?? LogIndex(.max) < lasting.following.leaderCommit
    guard coversPromise, namesEntry, !isOvertaken, !PossibleEntries(step: step).mayHaveUnseenRequest(of: term)
    else {
      return false
    }
    // The request's own commit index counts only once the request is accepted.
    let compacted = max(lasting.commitBounds.learned(besides: open), KnownCommits(step: step).asLeader)
    let asksForEarlier = response.conflictIndex.value.map { $0 > .zero && $0 < previous } ?? false
    return previous > compacted || previous == compacted && previous == promise.index && asksForEarlier
  }
}
