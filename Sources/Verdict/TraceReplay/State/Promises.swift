import TraceCore

/// What a server has promised or stored, by index and term; nothing else is assumed to survive its crash.
///
/// Raft Figure 2: persistent state is updated on stable storage before responding. A response may be logged while it waits
/// for its write, so a promise is known to be stored only once another server has received it.
struct Promises {
  struct Vote {
    var term: Term
    var candidate: ServerID
    var witness: Witness
    var incarnation: UInt32
    var isStored: Bool
    /// Whether it only follows from the server becoming a candidate.
    var isImplied: Bool
    /// The line that proves it stored, if that is not its own.
    var storage: Witness?
    /// The response that promises it.
    var response: Witness?
    /// Whether a step against it was already reported.
    var isBroken = false
  }

  /// A claim that the server's log matches the log of a term's leader up to an index.
  struct Entry {
    enum Kind {
      /// A leader has sent it, and need not have stored it yet.
      case sent
      case acknowledged
      /// A leader has counted its own copy toward a commit, or a start has shown it.
      case stored
    }

    var term: Term
    var index: LogIndex
    /// The term of the entry at `index`, if that is known.
    var entryTerm: Term?
    var witness: Witness
    var kind = Kind.acknowledged
    /// The restart since then, unless that has shown the entry.
    var restart: Witness?

    var position: LogPosition? { entryTerm.map { LogPosition(term: $0, index: index) } }
  }

  /// The latest term that is known to be on disk.
  var term: (value: Term, witness: Witness)?
  /// The latest term in which the running process has voted or acknowledged, or else an earlier process.
  var consent: (term: Term, witness: Witness)?
  /// The first term that the running process has shown after a restart.
  @Indirect var recovered: (term: Term, witness: Witness)?
  /// By ascending term.
  var votes: [Vote] = []
  /// The latest term whose vote was reported as forgotten.
  var forgottenVote: Term?
  /// The last entry that the log holds for certain; a request of a later term may remove it.
  @Indirect var held: Entry?
  /// The highest acknowledgement in the latest term that has one.
  @Indirect var acknowledged: Entry?
  /// The latest entry that it has committed as leader by counting its own copy.
  @Indirect var counted: Entry?
  /// The highest index that was committed and on its disk.
  @Indirect var committed: Cited<LogIndex>?
  @Indirect var disk = DiskState()

  subscript(term: Term) -> Vote? {
    get {
      let place = place(of: term)
      return place < votes.count && votes[place].term == term ? votes[place] : nil
    }
    set {
      let place = place(of: term)
      votes.replaceSubrange(place..<place + (self[term] == nil ? 0 : 1), with: newValue.map { [$0] } ?? [])
    }
  }

  private func place(of term: Term) -> Int {
    guard !votes.isEmpty, votes[votes.count - 1].term >= term else { return votes.count }
    return votes[votes.count - 1].term == term ? votes.count - 1 : votes.partitioningIndex { $0.term >= term }
  }

  mutating func forgetEntries() {
    held = nil
    acknowledged = nil
  }

  /// Keeps only what may have been on disk.
  mutating func outlast(_ restart: Witness) {
    if held?.kind == .sent { held = nil }
    if let own = counted.take(), own.term >= held?.term ?? .zero { held = own }
    recovered = nil
    held?.restart = restart
    acknowledged?.restart = restart
  }
}

/// Keeps the promises.
extension Step {
  var storesAtOnce: Bool { dialect.durability == .atOnce }

  func promise(_ term: Term, in response: Message) {
    // The delivery of this response would pass for that of one before the restart.
    if server.restart != nil {
      withdrawFindings { $0.condition?.isMet(by: response, in: term) == true }
    }
    guard keepsPromises, !isCorrected, response.body.isPositive == true,
      term > server.promises.consent?.term ?? .zero
    else { return }
    server.promises.consent = (term, event.witness(sentStatement))
  }

  /// The vote of a term by which a step is judged, with its line and the restart since then.
  func bindingVote(in term: Term) -> (vote: Promises.Vote, line: Witness, restart: Witness?)? {
    guard let vote = server.promises[term], !vote.isBroken else { return nil }
    let isOfThisProcess = vote.incarnation == incarnation
    guard let line = vote.isStored && isComplete ? vote.witness : vote.response,
      isOfThisProcess || server.restart != nil
    else { return nil }
    return (vote, line, isOfThisProcess ? nil : server.restart)
  }

  /// Raises the entry that the log holds for certain, unless a leader of a later term may have removed it since.
  func hold(_ entry: Promises.Entry) {
    guard entry.term >= server.following.term, !rollsBack else { return }
    guard let held = server.promises.held, held.restart == nil || entry.kind == .sent else {
      return server.promises.held = entry
    }
    let isLater =
      (entry.entryTerm ?? held.entryTerm ?? .zero, entry.index) > (held.entryTerm ?? .zero, held.index)
    if isLater { server.promises.held = entry }
  }

  /// A leader of a later term may replace the entries that a server has promised to an earlier one.
  func releasePromise(to request: AppendEntriesRequest?, in term: Term) {
    if isCorrected { return server.promises.forgetEntries() }
    guard let held = server.promises.held, term > held.term else { return }
    let isNamed = held.position.map { own in
      request?.prevLog == .known(own)
        || request?.entries.entries.contains { $0.position == .known(own) } == true
    }
    let isKept = process.pending.map { $0.isAcceptable == true && $0.floor >= held.index }
    if isNamed != true, isKept != true { server.promises.held = nil }
  }

  /// Takes in what a line proves to be on disk: a start, a completed write, or a request that a peer has granted.
  func noteStored() {
    if isComplete, !storesAtOnce { followDisk() }
    let write: Persistence? = if case .persisted(let write) = event.kind { write } else { nil }
    if write != nil { server.promises.disk.logsWrites = true }
    let isStored = event.isStart || storesAtOnce
    let earlier = event.isStart ? nil : carried.after.term
    if let term = state.currentTerm.value ?? earlier {
      let isWritten = isStored || write?.coversTermAndVote == true
      let isAnswered = !dialect.reusesIdentities && event.answeredTerm == term
      if isWritten || isAnswered, term != server.promises.term?.value || event.isStart, !isTermProvisional {
        let witness = term == earlier ? carried.after.termWitness : nil
        server.promises.term = (term, witness ?? event.witness(ofTerm: term))
      }
    }
    guard isStored || write != nil else { return }
    var commit = event.isStart ? nil : carried.after.highestCommit
    if let shown = event.shownCommit, shown > commit?.value ?? .zero { commit = Cited(shown, by: event) }
    guard let commit, commit.value > server.promises.committed?.value ?? .zero else { return }
    if isStored || write?.lastLogIndex.value ?? .zero >= commit.value { server.promises.committed = commit }
  }

  /// Whether the line's term is 0, which may only mean that the server has not read its disk yet.
  var isTermProvisional: Bool {
    guard !event.isStart else { return false }
    return state.currentTerm.value.map { $0 == .zero && carried.after.term == nil }
      ?? carried.after.isTermProvisional
  }

  /// Takes in a vote or an acknowledgement that arrives, and that its sender has therefore stored.
  func noteDelivery(of message: Message, through index: LogIndex) {
    guard showsEachPromise || keepsPromises, message.body.isConsent, let term = message.term.value,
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
      checkStored(through: index, by: sender, in: term, witness)
    }
  }

  /// What proves that a promise from before a restart was on disk; nil if nothing is needed.
  func storage(of entry: Promises.Entry, through index: LogIndex) -> Finding.Condition? {
    let isCertain = entry.restart == nil || entry.kind == .stored || storesAtOnce
    return isCertain ? nil : .acknowledgementDelivered(entry.term, index)
  }

  func storage(of vote: Promises.Vote) -> Finding.Condition? {
    vote.incarnation == incarnation || vote.isStored ? nil : .voteDelivered(vote.term, vote.candidate)
  }
}
