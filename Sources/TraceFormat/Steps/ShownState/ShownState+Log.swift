/// Takes the end of the log from a `CarriedLog`, and turns it and the commit index into bounds once they may have changed.
extension ShownState {
  /// Takes the server's next event, together with its log.
  ///
  /// - Parameter carriesLog: whether the log changes only at its lines.
  package mutating func follow(
    _ event: TraceEvent, with log: inout CarriedLog, carriesLog: Bool = false, dialect: SourceDialect,
    symbols: TraceSymbols?
  ) {
    let earlierTerm = term.lowerBound
    follow(event, dialect: dialect, symbols: symbols)
    log.follow(event, dialect: dialect, isWhole: carriesLog)
    takeEnd(of: log.shown, isCurrent: carriesLog && log.doubt == nil, event)
    takeCommit(of: event)
    // The leader of another term may have removed entries.
    let mayHaveShrunk = !dialect.isComplete && term.lowerBound != earlierTerm && !lastLogIndex.isExact
    if mayHaveShrunk { lastLogIndex = commitIndex.asBound }
  }

  /// Begins another line of a source that does not show every step; only committed entries are certain to remain.
  mutating func ageLog() {
    // The leader of a term never removes an entry of that term.
    let onlyGrows = lastRole == .known(.leader) || (lastLogTerm.isKnown && lastLogTerm == term.exact)
    commitIndex = commitIndex.asBound
    lastLogIndex = onlyGrows ? lastLogIndex.asBound : commitIndex
    lastLogTerm = .unknown
  }

  private mutating func takeEnd(of log: ShownLog, isCurrent: Bool, _ event: TraceEvent) {
    let changesLog = event.kind.changesLog
    let stated =
      changesLog && event.observation.moment == .before
      ? nil : event.statedEnd(notBefore: lastLogIndex.lowerBound)
    if let stated, let last = stated.index.value {
      let known = lastLogIndex == .exactly(last) ? lastLogTerm : .unknown
      lastLogTerm = stated.term.or(isCurrent || changesLog ? log[last].term : known)
      lastLogIndex = .exactly(last)
    } else if isCurrent || changesLog, let last = log.end.value {
      lastLogIndex = .exactly(last)
      lastLogTerm = last == .zero ? .known(.zero) : log[last].term
    } else if changesLog {
      let last = log.lastKnownIndex
      lastLogIndex = last > .zero && !event.kind.hidesEntries ? .atLeast(last) : commitIndex.asBound
      lastLogTerm = .unknown
    } else if let term = stated?.term, term.isKnown {
      if !lastLogTerm.agrees(with: term) { lastLogIndex = commitIndex.asBound }
      lastLogTerm = term
    } else if log.lastKnownIndex > lastLogIndex.value ?? LogIndex(.max), event.message != nil {
      // A message shows entries whose append has no line.
      lastLogIndex = .atLeast(log.lastKnownIndex)
      lastLogTerm = .unknown
    }
  }

  private mutating func takeCommit(of event: TraceEvent) {
    let showsResult = event.observation.moment == .after
    var held = showsResult ? event.observation.commitIndex.value ?? event.shownCommit : event.shownCommit
    if let held { commitIndex = .exactly(held) }
    if case .applied(let entry) = event.kind, !showsResult || held == nil {
      commitIndex.reach(entry.index)
      held = entry.index
    }
    // A server has what it commits, unless the line says otherwise.
    guard let held, held > lastLogIndex.lowerBound ?? .zero, !event.observation.lastLogIndex.isKnown else {
      return
    }
    if lastLogIndex.isExact { lastLogTerm = .unknown }
    lastLogIndex = .atLeast(held)
  }
}

extension EventKind {
  fileprivate var changesLog: Bool {
    switch self {
    case .entriesAppended(let batch): batch.count != .known(0)
    case .logTruncated, .snapshotInstalled: true
    default: false
    }
  }

  fileprivate var hidesEntries: Bool {
    if case .entriesAppended(let batch) = self { batch.entries.isEmpty } else { false }
  }
}

extension TraceEvent {
  /// The end of the log in the state, or in a vote request; one before the known end says nothing, because the request may be old.
  fileprivate func statedEnd(notBefore known: LogIndex?) -> LogEnd {
    guard case .messageSent(let message) = kind, message.source == server else { return observation.logEnd }
    guard let claim = message.body.candidateLogEnd, let last = claim.index.value, last >= known ?? .zero,
      observation.lastLogIndex.agrees(with: claim.index)
    else {
      return observation.logEnd
    }
    return LogEnd(index: claim.index, term: observation.lastLogTerm.or(claim.term))
  }
}
