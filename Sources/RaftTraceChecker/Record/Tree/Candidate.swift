/// What the lines show of the log with which one server campaigned for a term, or won it.
struct Candidate {
  let server: ServerID
  /// From the lines of other servers.
  var heard = CampaignLog()
  /// From its own lines, by slot, because its lines in different files have no order.
  var own: [Int: CampaignLog] = [:]
  /// Whether a restart undid a campaign, and the process that campaigned again has won.
  var hasWonAfterRestart = false
  /// From its earlier appends.
  var carried: CarriedLog.End?
  /// From its first state as leader that shows the length of its log, but not its last term.
  var bound: ElectedLog?
  /// The last entry of an earlier term that its requests name; its vote requests may have understated its log.
  var inherited: LogPosition?
  /// The first entry that it created as leader.
  var firstOwn: ShownEntry?
  /// Whether its log may have lost entries between its campaign and its first own entry.
  private(set) var mayHaveRolledBack = false
  /// Whether the lines show that without a carried value.
  private var statesRollback = false

  init(server: ServerID) { self.server = server }

  /// What is known of it without a carried value; `logs` leaves out the carried log by itself.
  var stated: Candidate {
    var candidate = self
    candidate.firstOwn = firstOwn?.stated
    candidate.mayHaveRolledBack = statesRollback
    return candidate
  }

  mutating func noteRollback(isCarried: Bool) {
    mayHaveRolledBack = true
    if !isCarried { statesRollback = true }
  }

  /// The accounts of the log at its election, the most direct first.
  func logs(in branch: Branch, carriesLogs: Bool) -> [ElectedLog] {
    var logs: [ElectedLog] = []
    for case var log? in [statedLog, carriesLogs ? carriedLog : nil, logBeforeFirstEntry(of: branch.term)] {
      log.isPath = log.isPath && fits(log, branch)
      log.beginsBranch = log.isPath && log.isExact && !mayHaveRolledBack
      logs.append(log)
      if log.isPath, log.isExact, log.end.index.isKnown, log.end.term.isKnown { break }
    }
    return logs
  }

  /// Whether the leader's entries and requests agree with an account.
  private func fits(_ log: ElectedLog, _ branch: Branch) -> Bool {
    guard let index = log.end.index.value, log.end.term.value ?? .zero < branch.term else { return false }
    if let inherited {
      let endsElsewhere = inherited.index == index && !log.end.term.agrees(with: .known(inherited.term))
      if inherited.index > index || endsElsewhere { return false }
    }
    guard log.isExact, let firstOwn else { return true }
    guard let parent = firstOwn.parent, parent.term != branch.term else {
      return index < firstOwn.entry.index
    }
    return index == parent.index && log.end.term.agrees(with: .known(parent.term))
  }

  private var statedLog: ElectedLog? {
    var log = CampaignLog()
    for slot in own.keys.sorted() { own[slot].map { log.take($0) } }
    // Other servers may have heard of the log that the restart took.
    let isDecided = hasWonAfterRestart && log.index != nil && log.term != nil
    if !isDecided { log.take(heard) }
    guard log.index != nil || log.term != nil else { return nil }
    return ElectedLog(
      end: LogEnd(index: Observed(log.index?.last), term: Observed(log.term?.last)), isExact: true,
      isPath: log.isUnanimous, indexProof: [log.index?.witness].compactMap(\.self),
      termProof: [log.term?.witness].compactMap(\.self))
  }

  private var carriedLog: ElectedLog? {
    guard let carried else { return nil }
    return ElectedLog(
      end: LogEnd(index: .known(carried.entry.index), term: carried.entry.term), isExact: carried.isExact,
      indexProof: carried.proof, termProof: carried.proof, lastPayload: carried.entry.payload)
  }

  /// The entries with which a cluster is founded have term 1, although no leader created them.
  private func logBeforeFirstEntry(of term: Term) -> ElectedLog? {
    guard let firstOwn, term > Term(1), !mayHaveRolledBack else { return nil }
    if let parent = firstOwn.parent, parent.term < term {
      let proof = firstOwn.proofOfParent
      return ElectedLog(end: LogEnd(parent), isExact: true, indexProof: proof, termProof: proof)
    }
    let end = LogEnd(index: .known(firstOwn.entry.index.previous), term: .unknown)
    return ElectedLog(end: end, isExact: false, indexProof: [firstOwn.witness], termProof: [])
  }
}

/// The log with which a leader was elected.
struct ElectedLog {
  var end: LogEnd
  /// If false, the log is a prefix of the one with that end.
  var isExact: Bool
  /// Whether no line contradicts the end, so that the tree can give the entries before it.
  var isPath = true
  /// Whether the leader's own entries follow the end directly.
  var beginsBranch = false
  var indexProof: [Witness]
  var termProof: [Witness]
  var lastPayload: Observed<PayloadHash> = .unknown
}

/// The last index and last term of a candidate's log, each with the line that shows it.
struct CampaignLog {
  private(set) var index: (last: LogIndex, witness: Witness)?
  private(set) var term: (last: Term, witness: Witness)?
  private(set) var isUnanimous = true

  mutating func take(_ end: LogEnd, _ witness: Witness) {
    take(
      CampaignLog(index: end.index.value.map { ($0, witness) }, term: end.term.value.map { ($0, witness) }))
  }

  /// Of different values the greater one is kept.
  ///
  /// A campaign that a crash undid may have been repeated in the same term, and either may have won. The better log accuses nobody wrongly.
  mutating func take(_ other: CampaignLog) {
    let indicesAgree = Observed(index?.last).agrees(with: Observed(other.index?.last))
    let termsAgree = Observed(term?.last).agrees(with: Observed(other.term?.last))
    isUnanimous = isUnanimous && other.isUnanimous && indicesAgree && termsAgree
    if let shown = other.index, index.map({ $0.last < shown.last }) ?? true { index = shown }
    if let shown = other.term, term.map({ $0.last < shown.last }) ?? true { term = shown }
  }
}
