import TraceCore

/// Evidence that an entry was committed in a term no higher than `bound`.
struct CommitFact {
  var index: LogIndex
  /// The entry's own term, which may be older than the term in which it was committed.
  var entryTerm: Observed<Term>
  var bound: Term
  var witness: Witness
  /// The lines that prove the entry's term, where the commit's own does not show it.
  var support: [Witness] = []
  /// The end of the server's log, where the line of the commit shows both its index and its term.
  var logEnd: LogPosition?

  /// Whether the entry is from a term before the bound, so that the leader of the bound cannot have created it.
  var isOlderThanBound: Bool {
    if let term = entryTerm.value { return term < bound }
    // Some servers show term 0 for an entry that they have compacted.
    guard let logEnd, logEnd.term > .zero else { return false }
    return index <= logEnd.index && logEnd.term < bound
  }
}

/// Gathers what servers show of commits, and bounds the term in which each happened.
///
/// A leader commits in its own term, and any server that learns of the commit is in that term or a later one. So the term that a
/// server shows together with a commit, or else the next that it shows, is no lower than the term of the commit. Until a term is
/// shown only the highest index and the latest entry term are kept; a restart drops them.
struct CommitLedger {
  /// The commits that wait for their server to show a term.
  private struct Pending {
    var highest: (index: LogIndex, entryTerm: Observed<Term>, witness: Witness)?
    var latest: (term: Term, index: LogIndex, witness: Witness)?
  }

  /// All that a state shows about commits.
  private struct State: Equatable {
    var term: Term
    var commitIndex: Observed<LogIndex>
    var logEnd: LogEnd
  }

  private var pending = SlotArray<Pending>(Pending())
  /// The state on each server's previous line, if its commits came from that state alone.
  private var settled = SlotArray<State?>(nil)

  /// The highest term that each server has shown.
  private var highestTerms = SlotArray<Term>(.zero)
  /// The term that a restart lost, and the last index that the server recovered; it may know such a commit from that term.
  private var lostTerms = SlotArray<(term: Term, through: LogIndex)?>(nil)

  /// The commits whose term an event bounds: the one with the highest index, and the one with the latest entry term.
  struct Bounded {
    var highest: CommitFact?
    var latest: CommitFact?
  }

  /// Whether an event shows only the commits that its server's previous line showed; otherwise `consider` must take it in.
  func repeats(_ event: TraceEvent, _ context: EventContext) -> Bool {
    guard let state = Self.state(of: event) else { return false }
    return state == settled[context.slot]
  }

  /// The event's state; nil if the event shows no term or commits an entry itself.
  private static func state(of event: TraceEvent) -> State? {
    guard let term = event.observation.currentTerm.value, event.committedEntry == nil else { return nil }
    return State(term: term, commitIndex: event.observation.commitIndex, logEnd: event.observation.logEnd)
  }

  /// Takes in an event.
  mutating func consider(_ event: TraceEvent, _ context: EventContext) -> Bounded {
    if event.isStart { pending[context.slot] = Pending() }
    let isPending = pending[context.slot].highest != nil || pending[context.slot].latest != nil
    settled[context.slot] = isPending ? nil : Self.state(of: event)
    note(event.observation.commitIndex.value, event, context)
    note(event.observation.committedLast, event, context)
    guard event.observation.moment == .before else {
      note(event.committedEntry, event, context)
      return settle(event, context)
    }
    // What the event does comes after the state that it shows, and may happen in a later term.
    let bounded = settle(event, context)
    note(event.committedEntry, event, context)
    return bounded
  }

  private mutating func note(_ commit: LogIndex?, _ event: TraceEvent, _ context: EventContext) {
    guard let commit, commit > pending[context.slot].highest?.index ?? .zero else { return }
    pending[context.slot].highest = (commit, .unknown, event.witness(ofCommit: commit))
  }

  private mutating func note(_ entry: LogEntry?, _ event: TraceEvent, _ context: EventContext) {
    guard let entry else { return }
    let witness = event.witness(
      event.showsAppliedEntry ? .applied(entry) : .committed(entry.index, entryTerm: entry.term))
    if entry.index >= pending[context.slot].highest?.index ?? .zero {
      pending[context.slot].highest = (entry.index, entry.term, witness)
    }
    if let term = entry.term.value, term > pending[context.slot].latest?.term ?? .zero {
      pending[context.slot].latest = (term, entry.index, witness)
    }
  }

  private mutating func settle(_ event: TraceEvent, _ context: EventContext) -> Bounded {
    guard let shown = event.observation.currentTerm.value else { return Bounded() }
    if event.isStart, shown < highestTerms[context.slot] {
      let recovered = event.observation.lastHeldIndex ?? event.observation.commitIndex.value ?? .zero
      lostTerms[context.slot] = (highestTerms[context.slot], recovered)
    }
    highestTerms[context.slot] = max(highestTerms[context.slot], shown)
    let lost = lostTerms[context.slot]
    func bound(_ index: LogIndex) -> Term {
      lost.map { index <= $0.through ? max($0.term, shown) : shown } ?? shown
    }
    defer { pending[context.slot] = Pending() }
    var bounded = Bounded()
    if let (index, entryTerm, witness) = pending[context.slot].highest {
      bounded.highest = CommitFact(index: index, entryTerm: entryTerm, bound: bound(index), witness: witness)
      if witness.position == event.position { bounded.highest?.logEnd = event.observation.lastLog.value }
    }
    if let (term, index, witness) = pending[context.slot].latest {
      bounded.latest = CommitFact(
        index: index, entryTerm: .known(term), bound: bound(index), witness: witness)
    }
    return bounded
  }
}

extension Observation {
  /// The last entry of the log, with its term, where the server shows that it is committed.
  var committedLast: LogEntry? {
    guard let commit = commitIndex.value, commit > .zero, lastLogIndex == .known(commit), lastLogTerm.isKnown
    else { return nil }
    return LogEntry(index: commit, term: lastLogTerm)
  }
}

extension TraceEvent {
  /// The leaderCommit of an AppendEntries request, which was committed in the request's term at the latest.
  func commitOfLeader(unless isKnown: (LogIndex, Term) -> Bool) -> CommitFact? {
    guard let message, case .appendEntriesRequest(let request) = message.body,
      let index = request.leaderCommit.value, index > .zero, let term = message.term.value,
      !isKnown(index, term)
    else { return nil }
    let isOwn = message.source == server
    return CommitFact(
      index: index, entryTerm: .unknown, bound: term,
      witness: witness(isOwn ? .sent(message) : .received(message)))
  }

  /// The entry that the event itself shows to be committed, with its own term where that is known.
  var committedEntry: LogEntry? {
    switch kind {
    case .applied(let entry): entry
    case .committed(let commit): LogEntry(index: commit.index, term: commit.entryTerm)
    case .snapshotTaken(let snapshot), .snapshotInstalled(let snapshot):
      LogEntry(index: snapshot.lastIncludedIndex, term: snapshot.lastIncludedTerm)
    default: nil
    }
  }

  /// Whether the event's `committedEntry` has also reached the state machine.
  var showsAppliedEntry: Bool {
    switch kind {
    case .applied, .snapshotTaken, .snapshotInstalled: true
    default: false
    }
  }
}
