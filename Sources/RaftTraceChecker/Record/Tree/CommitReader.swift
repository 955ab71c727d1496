/// Adds the commits of one server's lines to the tree, and bounds the term in which each happened.
///
/// A leader commits in its own term, and any server that learns of the commit is in that term or a later one. So the term that a
/// server shows together with a commit, or else the next that it shows, is such a bound. If no line is missing, so is
/// its carried term, unless the tree has a later leader from which it may have learned of the commit.
///
/// It runs for every event. A bound that is too low would demand the entry of a leader that may lack it, which is a false alarm; one that
/// is too high only checks less. `EntryTreeTests` and `LeaderCompletenessTests` test it.
struct CommitReader {
  /// The commits that wait for a bound: the highest, the highest whose entry is known, and the highest whose line states that entry.
  @Indirect private var unbounded: (highest: Commit?, known: Commit?, stated: Commit?) = (nil, nil, nil)
  private var highestTerm = Term.zero
  /// The term that the server has lost, and its last index then; it may know such a commit from that term.
  @Indirect private var lostTerm: (term: Term, through: LogIndex)?
  /// The latest term of a snapshot that the server was given; a faulty server may keep older entries behind it.
  private var snapshotTerm = Term.zero
  /// The highest term in its messages.
  private var messageTerm = Term.zero
  private var leadsMessageTerm = false
  /// The last entry that it has sent as leader.
  private var lastSent = LogIndex.zero
  // What was added last, which most lines only repeat.
  @Indirect private var latestState: (index: LogIndex, lastTerm: Observed<Term>, isLast: Bool)?
  private var latestAnnounced = LogPosition.zero

  mutating func read(_ event: TraceEvent, _ context: EventContext, into tree: inout EntryTree) {
    // A start need not show the term.
    let before = context.state.before.term
    let mayLowerTerm = before == nil || before.isKnownAbove(context.state.after.term ?? .zero)
    if event.isStart {
      restart(event)
    } else if mayLowerTerm {
      noteLostTerm(event)
    }
    if case .snapshotInstalled(let snapshot) = event.kind { note(snapshot) }
    let isBefore = event.observation.moment == .before
    if !isBefore { addEffect(of: event, context, &tree) }
    addState(of: event, context, &tree)
    if let term = event.observation.currentTerm.value { bound(by: term, &tree) }
    // What the event does comes after the state that it shows, and may happen in a later term.
    if isBefore { addEffect(of: event, context, &tree) }
    if let message = event.message { add(message, event, &tree) }
    if case .clientReturned(let answer) = event.kind { add(answer, event, context, &tree) }
  }

  /// Notes the highest write that a leader has answered in its term, which it must have committed.
  private func add(
    _ answer: ClientOperation, _ event: TraceEvent, _ context: EventContext, _ tree: inout EntryTree
  ) {
    guard let led = ledTerm(after: event, context), answer.outcome == .known(.succeeded) else { return }
    guard answer.action == .known(.write) || answer.isAppend, let index = answer.index.value else { return }
    // A deposed leader may pass on the result of a write that it has forwarded.
    let own = max(event.observation.lastHeldIndex ?? context.state.log.shown.lastKnownIndex, lastSent)
    guard index <= own else { return }
    let statesOffice = event.termAfter == led || context.state.ledTerm(after: event) == nil
    let statesEntry = index <= max(event.observation.lastHeldIndex ?? .zero, lastSent)
    let isCarried = !context.state.premises.isEmpty && !(statesOffice && statesEntry)
    tree.add(Cited(answer, by: event), in: led, isCarried: isCarried)
  }

  /// The term that the server leads, by its state or else by its messages.
  private func ledTerm(after event: TraceEvent, _ context: EventContext) -> Term? {
    if let led = context.state.ledTerm(after: event) { return led }
    guard context.dialect.showsMessages, context.dialect.showsEveryOperation else { return nil }
    return leadsMessageTerm ? messageTerm : nil
  }

  // MARK: - Restarts and snapshots

  private mutating func restart(_ event: TraceEvent) {
    if unbounded.highest != nil { unbounded = (nil, nil, nil) }
    latestState = nil
    leadsMessageTerm = false
    noteLostTerm(event)
  }

  private mutating func noteLostTerm(_ event: TraceEvent) {
    guard let shown = event.observation.currentTerm.value, shown < highestTerm else { return }
    let last = event.observation.lastHeldIndex ?? event.observation.commitIndex.value
    lostTerm = (term: highestTerm, through: last ?? .zero)
  }

  private mutating func note(_ snapshot: Snapshot) {
    snapshotTerm = max(snapshotTerm, snapshot.lastIncludedTerm.value ?? .zero)
  }

  // MARK: - Commits in states and events

  /// Adds the commit index that a line shows as a part of its state.
  private mutating func addState(of event: TraceEvent, _ context: EventContext, _ tree: inout EntryTree) {
    guard let index = event.observation.commitIndex.value, index > .zero else { return }
    let state = (index, event.observation.lastLogTerm, event.observation.lastLogIndex == .known(index))
    if let latestState, latestState == state, event.observedLog == nil { return }
    latestState = state
    let isAfter = event.observation.moment == .after
    // `addEffect` has added this commit.
    if isAfter, event.committedEntry?.index == index { return }
    let held = isAfter ? context.state.entry(at: index, after: event) : event.statedEntry(at: index)
    let commit = commit(
      of: LogEntry(index: index, term: .unknown), isApplied: false, held: held, showsEnd: true, event)
    if !event.observation.currentTerm.isKnown { addInCarriedTerm(commit, event, context, &tree) }
    add(commit, shownIn: event.observation.currentTerm.value, &tree)
  }

  /// Adds the entry that an event commits or applies.
  private mutating func addEffect(of event: TraceEvent, _ context: EventContext, _ tree: inout EntryTree) {
    guard let entry = event.committedEntry, entry.index > .zero else { return }
    var commit = commit(
      of: entry, isApplied: event.showsAppliedEntry,
      held: entry.term.isKnown ? nil : context.state.entry(at: entry.index, after: event),
      showsEnd: event.observation.moment == .after, event)
    if event.termAfter == nil {
      addInCarriedTerm(commit, event, context, &tree)
    } else if event.name == .committed, let led = context.state.ledTerm(after: event) {
      let isBeyondLog = event.observation.lastLogIndex.value.isKnownBelow(entry.index)
      if !isBeyondLog, commit.sort.place == .unknown { commit.sort.place = .inLeadersLog(led) }
      if !isBeyondLog, commit.statedEntry?.place == .unknown {
        commit.statedEntry?.place = .inLeadersLog(led)
      }
    }
    add(commit, shownIn: event.termAfter, &tree)
  }

  /// Bounds a commit whose line has no term by the term of earlier lines, and says so in its `basis`.
  private mutating func addInCarriedTerm(
    _ commit: Commit, _ event: TraceEvent, _ context: EventContext, _ tree: inout EntryTree
  ) {
    let isCommitOfWholeTrace = context.state.isWhole && event.name == .committed
    guard isCommitOfWholeTrace || context.state.knowsLog else { return }
    var commit = commit
    commit.isBoundCarried = !context.state.premises.isEmpty
    if let office = context.state.after.office, office.isHeld {
      commit.sort.basis = .office
      commit.office = office.witness
      add(commit, shownIn: office.term, &tree)
    } else if context.state.knowsLog, let own = commit.ownTerm {
      commit.sort.basis = .earlierTerm
      let stored = context.state.log.shown.runs.last?.term ?? own
      add(commit, shownIn: max(highestTerm, own, stored), &tree)
    }
  }

  /// A server's own log outranks the tree, because a faulty run is the one in which they differ.
  private func commit(
    of entry: LogEntry, isApplied: Bool, held: HeldEntry?, showsEnd: Bool, _ event: TraceEvent
  ) -> Commit {
    var all = commit(placing: entry, isApplied: isApplied, held: held, showsEnd: showsEnd, event)
    guard let held, held.isTermCarried || held.isPayloadCarried else { return all }
    let shown = event.observation.moment == .after ? event.statedEntry(at: entry.index) : nil
    let stated = commit(placing: entry, isApplied: isApplied, held: shown, showsEnd: showsEnd, event)
    all.statedEntry = (stated.sort.place, stated.origin)
    return all
  }

  private func commit(
    placing entry: LogEntry, isApplied: Bool, held: HeldEntry?, showsEnd: Bool, _ event: TraceEvent
  ) -> Commit {
    var entry = entry
    entry.term = entry.term.or(held?.entry.term ?? .unknown)
    let line = event.witness(isApplied ? .applied(entry) : .committed(entry.index, entryTerm: entry.term))
    var commit = Commit(index: entry.index, sort: Commit.Sort(place: .unknown), line: line)
    if let term = entry.term.value, term > .zero {
      commit.sort.place = .onBranch(term)
      if !showsEnd || event.statedEntry(at: entry.index) == nil { commit.origin = held }
    } else if showsEnd, let end = event.observation.lastLog.value, canPlace(entry.index, below: end) {
      commit.sort.place = .belowEnd(end.term)
      commit.origin = event.statedEntry(at: end.index)
    } else {
      commit.origin = held
    }
    return commit
  }

  /// Whether the last entry of a log tells on which path an earlier index lies.
  private func canPlace(_ index: LogIndex, below end: LogPosition) -> Bool {
    guard end.index >= index, end.term > .zero else { return false }
    return end.term >= snapshotTerm
  }

  /// - Parameter term: nil if the commit must wait for the next term that a line shows.
  private mutating func add(_ commit: Commit, shownIn term: Term?, _ tree: inout EntryTree) {
    guard let term else {
      if commit.sort.place != .unknown { tree.add(commit) }
      if commit.index > unbounded.highest?.index ?? .zero { unbounded.highest = commit }
      if commit.ownTerm != nil, commit.index > unbounded.known?.index ?? .zero { unbounded.known = commit }
      if commit.statesOwnTerm, commit.index > unbounded.stated?.index ?? .zero { unbounded.stated = commit }
      return
    }
    var commit = commit
    commit.sort.bound = term
    if let lostTerm, commit.index <= lostTerm.through { commit.sort.bound = max(lostTerm.term, term) }
    tree.add(commit)
  }

  private mutating func bound(by term: Term, _ tree: inout EntryTree) {
    highestTerm = max(highestTerm, term)
    guard unbounded.highest != nil else { return }
    if let commit = unbounded.highest.take() { add(commit, shownIn: term, &tree) }
    if let commit = unbounded.known.take() { add(commit, shownIn: term, &tree) }
    if let commit = unbounded.stated.take() { add(commit, shownIn: term, &tree) }
  }

  // MARK: - Commits in messages

  /// Keeps the highest term in the server's messages, and what it has sent as the leader of that term.
  @inline(__always)
  private mutating func noteTerm(of message: Message, _ event: TraceEvent) {
    guard let term = message.term.value, term >= messageTerm else { return }
    if term > messageTerm { leadsMessageTerm = false }
    messageTerm = term
    guard message.source == event.server, message.body.comesFromLeader else { return }
    let reached = message.body.reachedIndex ?? .zero
    lastSent = leadsMessageTerm ? max(lastSent, reached) : reached
    leadsMessageTerm = true
  }

  /// The leaderCommit of a request was committed in the request's term at the latest.
  private mutating func add(_ message: Message, _ event: TraceEvent, _ tree: inout EntryTree) {
    noteTerm(of: message, event)
    if case .installSnapshotRequest(let request) = message.body { return note(request.snapshot) }
    guard case .appendEntriesRequest(let request) = message.body else { return }
    guard let index = request.leaderCommit.value, index > .zero, let term = message.term.value else { return }
    let isRepeated = term == latestAnnounced.term && index <= latestAnnounced.index
    guard !isRepeated else { return }
    latestAnnounced = LogPosition(term: term, index: index)
    let line = event.witness(message.source == event.server ? .sent(message) : .received(message))
    tree.add(Commit(index: index, sort: Commit.Sort(place: .inLeadersLog(term), bound: term), line: line))
  }
}
