import TraceEvents
import TraceIO
import TraceReading

/// Turns the records of one server into events.
///
/// Any steps and restarts may lie between two records, so each is an observation and no step is derived from it.
/// A value that a correct program could have printed with another meaning stays unknown, or is withheld (law 1).
/// Tested by `PrintedStateTests`.
struct PrintedServer {
  private(set) var record = StateRecord()
  private var log = ServerLog()
  private var commits = ServerCommits()
  private var ballot = PrintedBallot()
  /// Whether it prints the role of a candidate, but may only be asking for pre-votes.
  private var mayPreVote = false
  /// Whether its latest record has a lower term or commit index, which a repetition shows to be no late print.
  private var hasJustFallen = false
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

  /// Whether a record differs from the latest one only in its time and its event.
  func isRepeated(by new: StateRecord) -> Bool {
    guard !hasJustFallen, record.role == new.role, record.fields.count == new.fields.count else {
      return false
    }
    guard record[.commitIndex] == new[.commitIndex], record.value(.log) == new.value(.log) else {
      return false
    }
    guard record.hasSameSupplements(as: new) else { return false }
    return new.fields.allSatisfy { field in
      let mayChange = field.meaning == .time || field.meaning == .event
      return mayChange || record.value(field.meaning) == field.value
    }
  }

  /// Whether a record shows an election, or a leader's commit.
  func decides(in new: StateRecord) -> Bool {
    guard new.role == .leader else { return false }
    return record.role != .leader || new[.commitIndex] != record[.commitIndex]
  }

  /// - Parameter campaigns: whether the server of a name is known to be a candidate in the record's term.
  mutating func read(
    _ printed: StateRecord, _ states: PrintedStates, _ names: ServerAliases, campaigns: (String) -> Bool
  ) -> Reading {
    var new = printed
    var reading = Reading()
    let losesTerm = record[.term].isKnownAbove(new[.term] ?? 0)
    if losesTerm {
      self = PrintedServer()
      reading.needsRestart = true
    }
    reading.observation.moment = .after
    reading.observation.currentTerm = Observed(new[.term].map(Term.init(printed:)))
    log.read(new, highestCommit: commits.highest, states, names.symbols, into: &reading)

    mayPreVote = new.role == .candidate && mayBePreVote(new, states)
    reading.mayPreVote = mayPreVote
    if mayPreVote { new.role = nil }
    reading.observation.role = Observed(new.role)

    commits.read(new, after: record, states.numbering, into: &reading)
    readVote(new, states, names, campaigns, &reading)
    let losesCommit = printed[.commitIndex].map(record[.commitIndex].isKnownAbove) == true
    hasJustFallen = reading.needsRestart || losesCommit
    record = printed
    return reading
  }

  /// A candidate raises its term and votes for itself; a server that has not is asking for pre-votes (dissertation §9.6).
  ///
  ///     node=n1 term=3 role=follower  votedFor=n2
  ///     node=n1 term=3 role=candidate votedFor=n2
  private func mayBePreVote(_ new: StateRecord, _ states: PrintedStates) -> Bool {
    func votesForItself(_ record: StateRecord) -> Bool {
      record.value(.vote)?.serverName.flatMap(states.server) == new.server
    }
    let keepsTerm = new[.term] == record[.term]
    let wasNoCandidate = record.role != .candidate || mayPreVote
    var castsOwnVote: Bool { !votesForItself(record) && votesForItself(new) }
    let campaignsInOldTerm = keepsTerm && wasNoCandidate && !castsOwnVote
    if new[.term] == 0 || campaignsInOldTerm {
      if record.role != .candidate { states.printsPreVotes = true }
      return true
    }
    guard !keepsTerm, states.printsPreVotes else { return false }
    // The server may have followed a leader of the new term between the two records.
    let termHasLeader = log.lastEntryTerm == new[.term]
    return termHasLeader || !votesForItself(new)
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
  /// A negative number, which a program prints for "none", becomes 0.
  init(printed: Int) { self.init(UInt64(clamping: printed)) }
}

extension LogIndex {
  /// A negative number, which a program prints for "none", becomes 0.
  init(printed: Int) { self.init(UInt64(clamping: printed)) }
}
