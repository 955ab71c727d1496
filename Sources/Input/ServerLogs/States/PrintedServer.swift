/// Turns the records of one server into events.
///
/// Any steps and restarts may lie between two records, so each is an observation and no step is derived from it.
struct PrintedServer {
  private(set) var record = StateRecord()
  private var entries: [EntryLayout.Entry] = []
  private var digests: [Observed<PayloadHash>] = []
  private var highestCommit = 0
  private var highestApplied = 0
  private var lastIndex = LogIndex.zero
  /// A vote that the program did not clear when its term ended.
  private var oldVote: PrintedValue?
  private var vote: String?
  /// The number of elections and commits that the file had shown at its latest event.
  var decisionCount = 0

  /// What a record shows.
  struct Reading {
    var observation = Observation()
    var log: ObservedLog?
    /// Whether the server has lost state that only a restart may lose.
    var needsRestart = false
    var ignoresDecrease = false
    var ignoresVote = false
    var hasUnplacedLog = false
    var hidesCommands = false
  }

  func isRepeated(by new: StateRecord) -> Bool {
    StateField.allCases.allSatisfy { [.time, .event].contains($0) || record.values[$0] == new.values[$0] }
  }

  /// Whether a record shows an election, or a leader's commit.
  func decides(in new: StateRecord) -> Bool {
    new.role == .leader && (record.role != .leader || new[.commit] != record[.commit])
  }

  /// - Parameter campaigns: whether the server of a name is known to be a candidate in the record's term.
  mutating func read(
    _ new: StateRecord, _ states: PrintedStates, _ names: ServerAliases, campaigns: (String) -> Bool
  ) -> Reading {
    var reading = Reading()
    if new[.term] ?? 0 < record[.term] ?? .min {
      self = PrintedServer()
      reading.needsRestart = true
    }
    reading.observation.moment = .after
    reading.observation.currentTerm = Observed(new[.term].map(Term.init(printed:)))
    reading.observation.role = Observed(new.role)
    readLog(new, states, names.symbols, &reading)
    readCommit(new, states.numbering, &reading)
    readVote(new, states, names, campaigns, &reading)
    lastIndex = reading.observation.lastLogIndex.value ?? .zero
    record = new
    return reading
  }

  private mutating func readLog(
    _ new: StateRecord, _ states: PrintedStates, _ symbols: TraceSymbols, _ reading: inout Reading
  ) {
    guard let log = states.logs.entries(of: new) else {
      let last = states.numbering.index(.lastIndex, of: new)
      reading.observation.lastLogIndex = Observed(last.map(LogIndex.init(printed:)))
      let term = last == 0 ? 0 : new[.lastTerm].flatMap { $0 > 0 ? $0 : nil }
      reading.observation.lastLogTerm = Observed(term.map(Term.init(printed:)))
      return
    }
    let first = firstIndex(of: log, in: new, states)
    let common = zip(log, entries).prefix { $0 == $1 }.count
    digests =
      digests[..<common]
      + log[common...].map { entry in
        Observed(entry.command.map { symbols.payloadTexts.digest(command: Array($0.utf8).span) })
      }
    reading.hidesCommands = log.last.map { $0.hidesCommand && !$0.mayBeSentinel } ?? false
    entries = log
    guard let first else { return reading.hasUnplacedLog = !log.allSatisfy(\.mayBeSentinel) }
    // After a compaction, the sentinel stands for the snapshot, and need not have its term or its command.
    let skipped = min(first <= 0 ? 1 - first : states.numbering.hasSentinel ? 1 : 0, log.count)
    let base = LogIndex(printed: first + skipped - 1)
    let listed = log.indices.dropFirst(skipped).map { i in
      LogEntry(
        index: LogIndex(printed: first + i), term: Observed(log[i].term.map(Term.init(printed:))),
        payload: digests[i])
    }
    let observed = ObservedLog(
      base: LogEntry(index: base, term: base == .zero ? .known(.zero) : .unknown), entries: listed)
    reading.log = observed
    reading.observation.lastLogIndex = .known((listed.last ?? observed.base).index)
    reading.observation.lastLogTerm = (listed.last ?? observed.base).term
    if base == .zero || listed.isEmpty { reading.observation.snapshotIndex = .known(base) }
  }

  private func firstIndex(of log: [EntryLayout.Entry], in new: StateRecord, _ states: PrintedStates) -> Int? {
    let numbering = states.numbering
    if states.placement.isOpen {
      states.placement.learn(from: new, log, numbering)
      states.placement.narrow()
    }
    let stated = log.drop(while: \.mayBeSentinel).compactMap(\.index)
    guard zip(stated, stated.dropFirst()).allSatisfy({ $0 + 1 == $1 }) else { return nil }
    if stated.isEmpty, new[.offset] ?? new[.lastIndex] == nil {
      let commit = numbering.index(.commit, of: new) ?? 0
      if LogPlacement.mayBeCompacted(log, after: entries, commit: commit) { states.hidesCompaction = true }
      let own = log.drop(while: \.mayBeSentinel)
      let keepsFirstCommand = own.first?.command != nil && own.first == entries.first { !$0.mayBeSentinel }
      if states.hidesCompaction || commit > own.count && !keepsFirstCommand { return nil }
    }
    return states.placement.firstIndex(of: log, in: new, numbering)
  }

  private mutating func readCommit(_ new: StateRecord, _ numbering: LogNumbering, _ reading: inout Reading) {
    guard let commit = numbering.index(.commit, of: new) else { return }
    let keepsOffice = new.role == .leader && record.role == .leader && new[.term] == record[.term]
    let fallsInOffice = keepsOffice && numbering.index(.commit, of: record) == highestCommit
    if commit < highestCommit, !fallsInOffice {
      let last = reading.observation.lastLogIndex.value
      // Without a restart, a server keeps its committed entries, and a former leader all of them until its term ends.
      let leavesOffice = record.role == .leader && new.role == .follower && new[.term] == record[.term]
      let kept = max(LogIndex(printed: highestCommit), leavesOffice ? lastIndex : .zero)
      // The commit index is volatile, so its fall proves neither a fault nor a restart.
      guard last.map({ $0 < kept }) == true else {
        return reading.ignoresDecrease = true
      }
      reading.needsRestart = true
      highestApplied = 0
    }
    highestCommit = commit
    // A leader's next entry may be the one that it has committed.
    let terms = (reading.log?.entries ?? []).lazy.drop { $0.index < LogIndex(printed: commit) }.prefix(2).map(
      \.term)
    let own = reading.observation.currentTerm
    if numbering.isCommitOpen, new.role == .leader, commit > 0, terms.first != own, terms.contains(own) {
      return
    }
    reading.observation.commitIndex = .known(LogIndex(printed: commit))
    guard let applied = numbering.index(.applied, of: new), applied >= highestApplied,
      numbering.shift(of: .applied) == numbering.shift(of: .commit)
    else { return }
    highestApplied = applied
    reading.observation.lastApplied = .known(LogIndex(printed: applied))
  }

  private mutating func readVote(
    _ new: StateRecord, _ states: PrintedStates, _ names: ServerAliases, _ campaigns: (String) -> Bool,
    _ reading: inout Reading
  ) {
    if new[.term] != record[.term] {
      oldVote = record.values[.vote]
      vote = nil
    }
    if new.role == .candidate || new.role == .leader { vote = vote ?? new.server }
    if vote == nil, let printed = new.values[.vote], printed.isNothing || printed.number == -1 {
      reading.observation.votedFor = .known(nil)
      let dropsVote = new[.term] != record[.term] && oldVote.map { states.servers.contains($0.text) } == true
      if dropsVote { states.clearsVotes = true }
    }
    guard let printed = new.values[.vote] else { return }
    let isGivenAgain =
      states.clearsVotes && new[.term] != record[.term] && vote == nil && campaigns(printed.text)
    guard printed != oldVote || isGivenAgain else { return }
    oldVote = nil
    guard states.servers.contains(printed.text), new[.term] ?? 0 > 0 else { return }
    let electsRival =
      new[.term].flatMap { states.leaders[$0] }?.isSuperset(of: [vote ?? "", printed.text]) == true
    // Some programs keep the name of their leader in this field.
    guard vote ?? printed.text == printed.text || campaigns(printed.text) || electsRival else {
      return reading.ignoresVote = true
    }
    vote = printed.text
    reading.observation.votedFor = .known(names.server(printed.text))
  }
}

extension Term {
  fileprivate init(printed: Int) { self.init(UInt64(clamping: printed)) }
}

extension LogIndex {
  fileprivate init(printed: Int) { self.init(UInt64(clamping: printed)) }
}
