/// Says which promises bind a server, and what proves that they were on disk.
///
/// Raft Figure 2 (persistent state).
struct KnownPromises: StepReader {
  let step: ReplayedStep

  /// The number of the process that the event belongs to.
  var incarnation: UInt32 { carried.after.incarnation + (event.isStart ? 1 : 0) }

  /// The highest term that the server's messages prove it to have reached.
  var provenTerm: EnteredTerm? {
    guard lasting.recording.hasEveryMessage, lasting.recording.restart != nil, let delivered = deliveredTerm,
      delivered.value > process.enteredTerm?.term ?? .zero
    else { return process.enteredTerm }
    return EnteredTerm(term: delivered.value, witness: delivered.witness, isFromEarlierProcess: true)
  }

  /// The latest term in which an earlier line shows a vote or an acknowledgement of the server arriving.
  var deliveredTerm: (value: Term, witness: Witness)? {
    guard dialect.isOrdered, let delivery = group.deliveredTerms[event.server] else { return nil }
    return delivery.input == input ? (delivery.term, delivery.witness) : nil
  }

  /// The vote of a term by which a step is judged, with its line and the restart since then.
  func bindingVote(in term: Term) -> (vote: Promises.Vote, line: Witness, restart: Witness?)? {
    guard let vote = lasting.promises[term], !vote.isBroken else { return nil }
    let isOfThisProcess = vote.incarnation == incarnation
    guard let line = vote.isStored && isComplete ? vote.witness : vote.response,
      isOfThisProcess || lasting.recording.restart != nil
    else { return nil }
    return (vote, line, isOfThisProcess ? nil : lasting.recording.restart)
  }

  /// Whether the line's term is 0, which may only mean that the server has not read its disk yet.
  var isTermProvisional: Bool {
    guard !event.isStart else { return false }
    return state.currentTerm.value.map { $0 == .zero && carried.after.term == nil }
      ?? carried.after.isTermProvisional
  }

  /// What proves that a promise from before a restart was on disk; nil if nothing is needed.
  func storage(of entry: Promises.Entry, through index: LogIndex) -> PendingRefutation.Condition? {
    let isCertain = entry.restart == nil || entry.kind == .stored || storesAtOnce
    return isCertain ? nil : .acknowledgementDelivered(entry.term, index)
  }

  func storage(of vote: Promises.Vote) -> PendingRefutation.Condition? {
    vote.incarnation == incarnation || vote.isStored ? nil : .voteDelivered(vote.term, vote.candidate)
  }
}
