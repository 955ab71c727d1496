/// Turns the records of one server into events.
///
/// Any steps and restarts may lie between two records, so each is an observation and no step is derived from it.
struct PrintedServer {
  private(set) var record = StateRecord()
  private var entries: [EntryLayout.Entry] = []
  /// Whether the indices of those entries are known.
  private var isPlaced = false
  /// Whether it prints the role of a candidate, but may only be asking for pre-votes.
  private var mayPreVote = false
  private var highestCommit = 0
  private var highestApplied = 0
  private var lastIndex = LogIndex.zero
  /// Whether its latest record has a lower term or commit index, which a repetition shows to be no late print.
  private var hasJustFallen = false
  private var ballot = PrintedBallot()
  /// The number of elections and commits that the file had shown at its latest event.
  var decisionCount = 0

  /// What a record shows.
  struct Reading {
    var observation = Observation()
    var log: ObservedLog?
    var withheld = WithheldValues()
    /// Whether the server has lost state that only a restart may lose.
    var needsRestart = false
    /// Whether its commit index is back where a restart puts it, although it has lost nothing else.
    var seemsRestarted = false
    /// Whether a new term has cleared its vote.
    var dropsOldVote = false
    var hasUnplacedLog = false
    var hasUnreadLog = false
    var hidesCommands = false
    var mayPreVote = false
    /// Whether a commit was left out that is wrong only if the index counts from 1.
    var withholdsCommit = false
  }

  /// The server after a restart that a line marks.
  func restarted(into new: StateRecord) -> PrintedServer {
    var next = PrintedServer()
    next.ballot = ballot.restarted(from: record, into: new)
    return next
  }

  func isRepeated(by new: StateRecord) -> Bool {
    !hasJustFallen && record.role == new.role && record.fields.count == new.fields.count
      && record[.commitIndex] == new[.commitIndex] && record.value(.log) == new.value(.log)
      && record.hasSameSupplements(as: new)
      && new.fields.allSatisfy {
        $0.meaning == .time || $0.meaning == .event || record.value($0.meaning) == $0.value
      }
  }

  /// Whether a record shows an election, or a leader's commit.
  func decides(in new: StateRecord) -> Bool {
    new.role == .leader && (record.role != .leader || new[.commitIndex] != record[.commitIndex])
  }

  /// - Parameter campaigns: whether the server of a name is known to be a candidate in the record's term.
  mutating func read(
    _ printed: StateRecord, _ states: PrintedStates, _ names: ServerAliases, campaigns: (String) -> Bool
  ) -> Reading {
    var new = printed
    var reading = Reading()
    if new[.term] ?? 0 < record[.term] ?? .min {
      self = PrintedServer()
      reading.needsRestart = true
    }
    reading.observation.moment = .after
    reading.observation.currentTerm = Observed(new[.term].map(Term.init(printed:)))
    readLog(new, states, names.symbols, &reading)
    mayPreVote = new.role == .candidate && mayBePreVote(new, states)
    reading.mayPreVote = mayPreVote
    if mayPreVote { new.role = nil }
    reading.observation.role = Observed(new.role)
    readCommit(new, states.numbering, &reading)
    readVote(new, states, names, campaigns, &reading)
    lastIndex = reading.observation.lastLogIndex.value ?? .zero
    hasJustFallen = reading.needsRestart || printed[.commitIndex] ?? .max < record[.commitIndex] ?? .min
    record = printed
    return reading
  }

  /// A candidate raises its term and votes for itself; a server that has not is asking for pre-votes (dissertation §9.6).
  private func mayBePreVote(_ new: StateRecord, _ states: PrintedStates) -> Bool {
    func votesForItself(_ record: StateRecord) -> Bool {
      record.value(.vote)?.serverName.flatMap(states.server) == new.server
    }
    let keepsTerm = new[.term] == record[.term]
    let wasNoCandidate = record.role != .candidate || mayPreVote
    if new[.term] == 0 || keepsTerm && wasNoCandidate && (votesForItself(record) || !votesForItself(new)) {
      if record.role != .candidate { states.printsPreVotes = true }
      return true
    }
    let hasLeader = entries.last?.term == new[.term]
    return !keepsTerm && states.printsPreVotes && (hasLeader || !votesForItself(new))
  }

  private mutating func readLog(
    _ new: StateRecord, _ states: PrintedStates, _ symbols: TraceSymbols, _ reading: inout Reading
  ) {
    guard let log = states.logs.entries(of: new, symbols) else {
      reading.hasUnreadLog = new.has(.log)
      let last =
        states.numbering.index(.lastIndex, of: new)
        ?? new[.logLength].map { states.countsSentinel ? $0 - 1 : $0 }
      reading.observation.lastLogIndex = Observed(last.map(LogIndex.init(printed:)))
      let term = last == 0 ? 0 : new[.lastTerm].flatMap { $0 > 0 ? $0 : nil }
      reading.observation.lastLogTerm = Observed(term.map(Term.init(printed:)))
      return
    }
    reading.hasUnreadLog = states.logs.form == .lengths && !log.isEmpty
    let first = firstIndex(of: log, in: new, states, symbols)
    isPlaced = first != nil
    reading.hidesCommands = log.last.map { $0.hidesCommand && !$0.mayBeSentinel } ?? false
    entries = log
    guard let first else {
      let lacksCommitted =
        states.numbering.index(.commitIndex, of: new).isKnownAbove(0) && !new.has(.logOffset)
      return reading.hasUnplacedLog = lacksCommitted || !log.allSatisfy(\.mayBeSentinel)
    }
    // After a compaction, the sentinel stands for the snapshot, and need not have its term or its command.
    let skipped = min(first <= 0 ? 1 - first : states.numbering.hasSentinel ? 1 : 0, log.count)
    let base = LogIndex(printed: first + skipped - 1)
    let listed = (skipped..<log.count).map { i in
      LogEntry(
        index: LogIndex(printed: first + i),
        term: Observed(log[i].term.flatMap { $0 > 0 ? Term(printed: $0) : nil }),
        payload: log[i].payload)
    }
    let baseTerm = states.snapshots.term(at: base, head: skipped == 1 ? log.first : nil, in: new, states)
    let observed = ObservedLog(base: LogEntry(index: base, term: baseTerm), entries: listed)
    reading.log = observed
    reading.observation.lastLogIndex = .known((listed.last ?? observed.base).index)
    reading.observation.lastLogTerm = (listed.last ?? observed.base).term
    if base == .zero || listed.isEmpty { reading.observation.snapshotIndex = .known(base) }
  }

  private func firstIndex(
    of log: [EntryLayout.Entry], in new: StateRecord, _ states: PrintedStates, _ symbols: TraceSymbols
  ) -> Int? {
    let numbering = states.numbering
    if states.placement.isOpen, new.has(.logOffset) || new.has(.lastIndex) {
      states.placement.learn(from: new, log, numbering)
      states.placement.narrow()
    }
    let stated = log.last?.index == nil ? [] : log.drop(while: \.mayBeSentinel).compactMap(\.index)
    guard zip(stated, stated.dropFirst()).allSatisfy({ $0 + 1 == $1 }) else { return nil }
    if stated.isEmpty, new[.logOffset] ?? new[.lastIndex] == nil {
      let commit =
        numbering.index(.commitIndex, of: new) ?? (new.isUnreadable(.commitIndex) ? highestCommit : 0)
      let mayBeCompacted = LogPlacement.mayBeCompacted(log, after: entries, commit: commit)
      let own = log.drop(while: \.mayBeSentinel)
      let isShort = mayBeCompacted || commit > own.count
      if isShort, new.role != .leader, !states.hidesCompaction,
        symbols.run.habits.isRuledOut(.compactsSilently)
      {
        return states.placement.firstIndex(of: log, in: new, numbering)
      }
      if mayBeCompacted { states.hidesCompaction = true }
      let keepsFirstCommand = own.first?.command != nil && own.first == entries.first { !$0.mayBeSentinel }
      // Another server's compaction does not move a log that still begins as it did.
      let staysInPlace = isPlaced && keepsFirstCommand && !mayBeCompacted
      if states.hidesCompaction && !staysInPlace || commit > own.count && !keepsFirstCommand { return nil }
    }
    return states.placement.firstIndex(of: log, in: new, numbering)
  }

  private mutating func readCommit(_ new: StateRecord, _ numbering: LogNumbering, _ reading: inout Reading) {
    guard let commit = numbering.index(.commitIndex, of: new) else { return }
    let keepsOffice = new.role == .leader && record.role == .leader && new[.term] == record[.term]
    let fallsInOffice = keepsOffice && numbering.index(.commitIndex, of: record) == highestCommit
    if commit < highestCommit, !fallsInOffice {
      let last = reading.observation.lastLogIndex.value
      // Without a restart, a server keeps its committed entries, and a former leader all of them until its term ends.
      let leavesOffice = record.role == .leader && new.role == .follower && new[.term] == record[.term]
      let kept = max(LogIndex(printed: highestCommit), leavesOffice ? lastIndex : .zero)
      if last.map({ $0 < kept }) == true {
        reading.needsRestart = true
      } else if isReset(commit, in: new, numbering, reading) {
        reading.seemsRestarted = true
      } else {
        let mayBeOneAhead = numbering.isCommitOpen && new.role == .leader
        if !mayBeOneAhead { reading.withheld.commitIndex = .known(LogIndex(printed: commit)) }
        return
      }
      highestApplied = 0
    }
    highestCommit = commit
    // A leader's next entry may be the one that it has committed.
    if numbering.isCommitOpen, new.role == .leader, commit > 0 {
      let terms = (reading.log?.entries ?? []).drop { $0.index < LogIndex(printed: commit) }.prefix(2).map(
        \.term)
      let own = reading.observation.currentTerm
      if terms.first != own, terms.contains(own) {
        return reading.withholdsCommit = keepsOffice && new[.commitIndex] != record[.commitIndex]
      }
    }
    reading.observation.commitIndex = .known(LogIndex(printed: commit))
    guard let applied = numbering.index(.appliedIndex, of: new), applied >= highestApplied,
      numbering.shift(of: .appliedIndex) == numbering.shift(of: .commitIndex)
    else { return }
    highestApplied = applied
    reading.observation.lastApplied = .known(LogIndex(printed: applied))
  }

  /// Whether the commit index and the applied index are those of a server that has just loaded its snapshot, if it has one.
  private func isReset(_ commit: Int, in new: StateRecord, _ numbering: LogNumbering, _ reading: Reading)
    -> Bool
  {
    let snapshot = reading.log?.base.index ?? LogIndex(printed: numbering.offset(of: new) ?? 0)
    let applied = LogIndex(printed: numbering.index(.appliedIndex, of: new) ?? 0)
    let leadsAgain = new.role == .leader && new[.term] == record[.term]
    return LogIndex(printed: commit) <= snapshot && applied <= snapshot && !leadsAgain
  }

  private mutating func readVote(
    _ new: StateRecord, _ states: PrintedStates, _ names: ServerAliases, _ campaigns: (String) -> Bool,
    _ reading: inout Reading
  ) {
    switch ballot.read(new, after: record, states, names.symbols.run.habits, campaigns: campaigns) {
    case .unknown: break
    case .none(let dropsOldVote):
      reading.observation.votedFor = .known(nil)
      reading.dropsOldVote = dropsOldVote
    case .given(let name): reading.observation.votedFor = .known(names.server(name))
    case .repeated(let name):
      reading.withheld.votedFor = .known(names.server(name))
      reading.withheld.repeatsOldVote = true
    case .cleared: reading.withheld.votedFor = .known(nil)
    case .changed(let name): reading.withheld.votedFor = .known(names.server(name))
    }
  }
}

extension Term {
  fileprivate init(printed: Int) { self.init(UInt64(clamping: printed)) }
}

extension LogIndex {
  fileprivate init(printed: Int) { self.init(UInt64(clamping: printed)) }
}
