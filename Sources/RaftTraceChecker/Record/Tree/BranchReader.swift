/// Adds the leaders, campaigns and entries of one server's lines to the tree.
///
/// A crash can undo a campaign. If the server restarts in a lower or unknown term, it may have campaigned again with another log,
/// so its own earlier lines are discarded unless that incarnation won. A request that another server received counts
/// until the lines show that a later incarnation campaigned in that term and won.
struct BranchReader {
  /// The terms in which the current incarnation campaigned without a known win.
  private var openTerms: [Term] = []
  /// The latest terms whose campaigns a restart has undone.
  private var undoneTerms: [Term] = []
  /// The term of an election whose line shows none, until a line of the leader shows one.
  private var presumedTerm: Term?
  // What was added last, which most lines only repeat.
  private var latestLeadership: Leadership?
  private var latestOwnLog: (term: Term, end: LogEnd)?

  private static let undoneTermMaximum = 16
  private static let rollbacks = DivergenceSet(.rollsBackAtElection, .comparesCommittableLogs)

  mutating func read(_ event: TraceEvent, _ context: EventContext, into tree: inout EntryTree) {
    if event.isStart { undoCampaigns(event, context, &tree) }
    if let log = event.candidateLog { add(log, event, context, &tree) }
    addLeadersLog(event, context, &tree)
    if event.name == .observed { addLeadersLength(event, &tree) }
    event.forEachLeadership { add($0, event, context, &tree) }
    if presumedTerm != nil { testPresumedTerm(event, &tree) }
    if let won = context.state.wonCandidacy {
      presumedTerm = won.value
      add(Leadership(leader: event.server, term: won.value, directness: .won), event, context, &tree)
    }
    noteRemoval(event, context, &tree)
    context.forEachEntry(of: event) { add($0, context, &tree) }
    if event.name == .messageSent, let message = event.message { addInheritedEntry(in: message, &tree) }
  }

  /// A candidate may have campaigned again without a line, because that changes no role.
  private mutating func testPresumedTerm(_ event: TraceEvent, _ tree: inout EntryTree) {
    guard event.name != .roleChanged else { return presumedTerm = nil }
    var shown = event.termAfter ?? event.message?.term.value
    if case .entriesAppended(let batch) = event.kind { shown = batch.entries.last?.term.value ?? shown }
    guard let shown, let presumed = presumedTerm.take(), shown > presumed else { return }
    tree[presumed].withdraw(leader: event.server)
  }

  private mutating func undoCampaigns(_ event: TraceEvent, _ context: EventContext, _ tree: inout EntryTree) {
    let recovered = event.observation.currentTerm.value ?? .zero
    let lost = openTerms.filter { $0 > recovered }
    for term in lost { tree[term][event.server].own[context.slot] = nil }
    let undone = (undoneTerms + lost).suffix(Self.undoneTermMaximum)
    self = BranchReader()
    undoneTerms = Array(undone)
  }

  private mutating func add(
    _ log: CandidateLog, _ event: TraceEvent, _ context: EventContext, _ tree: inout EntryTree
  ) {
    guard log.end.index.isKnown || log.end.term.isKnown else { return }
    let witness = event.witness(.candidateLog(candidate: log.candidate, log.term, log.end))
    guard event.server == log.candidate else {
      // Another server of that name may have asked.
      if !context.dialect.reusesIdentities { tree[log.term][log.candidate].heard.take(log.end, witness) }
      return
    }
    // A dropped or duplicated request may come from an earlier incarnation.
    guard event.name != .messageDropped, event.name != .messageDuplicated else { return }
    tree[log.term][log.candidate].own[context.slot, default: CampaignLog()].take(log.end, witness)
    if openTerms.last != log.term { openTerms.append(log.term) }
  }

  /// A leader whose last entry is of an earlier term still has the log that it was elected with.
  private mutating func addLeadersLog(_ event: TraceEvent, _ context: EventContext, _ tree: inout EntryTree) {
    let end = event.observation.logEnd
    let led = event.shownRole == .leader ? event.termAfter : nil
    guard let term = led ?? (event.isElection ? event.candidateTerm : nil), let last = end.term.value,
      last < term,
      latestOwnLog.map({ $0 != (term, end) }) ?? true
    else { return }
    latestOwnLog = (term, end)
    tree[term][event.server].own[context.slot, default: CampaignLog()].take(end, event.witness(.logEnd(end)))
  }

  /// A leader only appends, so it was elected with no more entries than it has.
  private func addLeadersLength(_ event: TraceEvent, _ tree: inout EntryTree) {
    let end = event.observation.logEnd
    guard end.index.isKnown, !end.term.isKnown, event.shownRole == .leader, let term = event.termAfter,
      tree[term][event.server].bound == nil
    else { return }
    // A log that is shorter than its own commit index is probably compacted.
    guard event.observation.commitIndex.value ?? .zero <= end.index.value ?? .zero else { return }
    tree[term][event.server].bound = ElectedLog(
      end: end, isExact: false, isPath: false, indexProof: [event.witness(.logEnd(end))], termProof: [])
  }

  private mutating func add(
    _ leadership: Leadership, _ event: TraceEvent, _ context: EventContext, _ tree: inout EntryTree
  ) {
    let leader = leadership.leader
    let term = leadership.term
    if leader == event.server, openTerms.contains(term) {
      openTerms.removeAll { $0 == term }
      if undoneTerms.contains(term) { tree[term][leader].hasWonAfterRestart = true }
    }
    guard !leadership.repeats(latestLeadership) else { return }
    let isCarried = context.state.wonCandidacy != nil && !context.state.premises.isEmpty
    if !isCarried { latestLeadership = leadership }
    tree[term].add(
      Branch.Leader(
        server: leader, directness: leadership.directness,
        witness: event.witness(leadership.statement(on: event)),
        candidacy: context.state.wonCandidacy?.witness(.becameCandidate(term)),
        hasUntouchedLog: event.isElection && context.state.isWhole && context.state.log.isBlank,
        isCarried: isCarried))
    if !context.dialect.divergences.isDisjoint(with: Self.rollbacks) {
      tree[term][leader].noteRollback(isCarried: false)
    }
    guard leader == event.server, let last = context.state.log.last,
      last.entry.term.value ?? .zero < term,
      event.isElection || event.shownRole == .leader && event.name == .observed
    else { return }
    tree[term][leader].carried = tree[term][leader].carried ?? last
  }

  private func noteRemoval(_ event: TraceEvent, _ context: EventContext, _ tree: inout EntryTree) {
    let replaces = event.name == .entriesAppended && context.state.log.change.replaced != nil
    guard replaces || event.name == .logTruncated, let term = context.state.after.office?.term else { return }
    let isInOffice = context.state.ledTerm(after: event) != nil
    let hasNoOwnEntry = tree[term][event.server].firstOwn == nil
    guard isInOffice || hasNoOwnEntry else { return }
    let isStated = !replaces && (event.termAfter == term || hasNoOwnEntry)
    tree[term][event.server].noteRollback(isCarried: !isStated && !context.state.premises.isEmpty)
  }

  private func add(_ shown: ShownEntry, _ context: EventContext, _ tree: inout EntryTree) {
    guard let term = shown.entry.term.value, term > .zero, shown.entry.index > .zero else { return }
    var creator = context.state.after.office?.term == term ? shown.line.server : nil
    if case .request(let sender, let sent) = shown.line.value {
      creator = sent == .known(term) ? sender : nil
    }
    func add(to branch: inout Branch) {
      branch.add(shown)
      if let creator { branch[creator].noteOwn(shown) }
    }
    add(to: &tree[term])
  }

  private func addInheritedEntry(in message: Message, _ tree: inout EntryTree) {
    let entry: LogPosition? =
      switch message.body {
      case .appendEntriesRequest(let request): request.prevLog.value
      case .installSnapshotRequest(let request):
        request.snapshot.lastIncludedTerm.value.map {
          LogPosition(term: $0, index: request.snapshot.lastIncludedIndex)
        }
      default: nil
      }
    guard let entry, entry.index != .zero, let term = message.term.value, entry.term < term else { return }
    tree[term][message.source].noteInherited(entry)
  }
}

extension Candidate {
  mutating func noteOwn(_ shown: ShownEntry) {
    let known = firstOwn?.entry.index ?? LogIndex(.max)
    let hasBetterParent =
      firstOwn?.parent == nil || firstOwn?.isParentCarried == true && !shown.isParentCarried
    let addsParent = shown.entry.index == known && shown.parent != nil && hasBetterParent
    if shown.entry.index < known || addsParent { firstOwn = shown }
  }

  fileprivate mutating func noteInherited(_ entry: LogPosition) { inherited = max(inherited ?? entry, entry) }
}

extension Leadership {
  /// Whether an earlier line showed the same leadership at least as directly.
  fileprivate func repeats(_ known: Leadership?) -> Bool {
    guard let known else { return false }
    return known.leader == leader && known.term == term && known.directness >= directness
  }

  /// The statement that the line makes about this leadership.
  fileprivate func statement(on event: TraceEvent) -> Statement {
    guard leader == event.server else { return .followsLeader(leader, term) }
    return directness == .won ? .becameLeader(term) : .leads(term)
  }
}
