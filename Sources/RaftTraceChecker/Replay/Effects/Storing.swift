/// Notes what the lines prove to be on a server's disk.
///
/// Raft Figure 2 (persistent state).
struct Storing: StepReader {
  let step: ReplayedStep

  /// Takes in what a line proves to be on disk: a start, a completed write, or a request that a peer has granted.
  func noteStored() {
    if isComplete, !storesAtOnce { DiskWrites(step: step).followDisk() }
    let write: Persistence? =
      if event.name == .persisted, case .persisted(let write) = event.kind { write } else { nil }
    if write != nil { lasting.promises.disk.logsWrites = true }
    let isStored = event.isStart || storesAtOnce
    let earlier = event.isStart ? nil : carried.after.term
    if let term = state.currentTerm.value ?? earlier {
      let isWritten = isStored || write?.coversTermAndVote == true
      let isAnswered = !dialect.reusesIdentities && event.answeredTerm == term
      let isNews = term != lasting.promises.storedTerm || event.isStart
      if isWritten || isAnswered, isNews, !KnownPromises(step: step).isTermProvisional {
        let witness = term == earlier ? carried.after.termWitness : nil
        lasting.promises.term = (term, witness ?? event.witness(ofTerm: term))
      }
    }
    guard isStored || write != nil else { return }
    let highestCommit = max(carried.after.highestCommit?.value ?? .zero, event.shownCommit ?? .zero)
    guard highestCommit > lasting.promises.committedIndex else { return }
    var commit = event.isStart ? nil : carried.after.highestCommit
    if let shown = event.shownCommit, shown > commit?.value ?? .zero { commit = Cited(shown, by: event) }
    guard let commit else { return }
    let isWritten = write?.lastLogIndex.value ?? .zero >= commit.value
    if isStored || isWritten { lasting.promises.raiseCommitted(to: commit) }
  }

  /// Takes in a vote or an acknowledgement that arrives, and that its sender has therefore stored.
  func noteDelivery(of message: Message, through index: LogIndex) {
    guard lasting.recording.showsEachPromise(dialect) || keepsPromises, message.body.isConsent,
      let term = message.term.value,
      case let sender = message.source, sender != event.server, !dialect.reusesIdentities
    else { return }
    var witness: Witness { event.witness(.received(message)) }
    if term > group.deliveredTerms[sender]?.term ?? .zero {
      group.deliveredTerms[sender] = (term, witness, input)
    }
    if !storesAtOnce, group[sender, term].deliveredConsent == nil {
      group[sender, term].deliveredConsent = witness
    }
    if message.body.type == .requestVoteResponse {
      if term == Term(1) { group.hasVoteInFirstTerm = true }
    } else if !storesAtOnce, index > group[sender, term].deliveredEntry?.index ?? .zero {
      group[sender, term].deliveredEntry = (index, witness)
      DiskWrites(step: step).checkStored(through: index, by: sender, in: term, witness)
    }
  }
}
