import TraceEvents
import TraceIO
import TraceReading

/// Transcribes the records of one server.
///
/// Any steps and restarts may lie between two records, so each is an observation and no step is derived from it.
/// A value stays unknown only if its notation is open; whether it may follow the earlier ones is for the checker to judge.
/// Tested by `PrintedStateTests`.
struct PrintedServer {
  private(set) var record = StateRecord()
  /// The event of that record, unless it marks a start.
  var event: TraceEvent?
  private var log = ServerLog()
  /// The latest commit index that could be read, in the paper's numbering.
  private var commit = 0

  /// What a record shows.
  struct Reading {
    var observation = Observation()
    var log: ObservedLog?
    var hasUnplacedLog = false
    var hasUnreadLog = false
    var hidesCommands = false
    /// Whether a leader's new commit index was not read, because it is wrong only if it counts from 1.
    var hasAmbiguousCommit = false
  }

  /// Whether a record differs from the latest one only in its time and its event.
  func isRepeated(by new: StateRecord) -> Bool {
    guard record.role == new.role, record.fields.count == new.fields.count else { return false }
    guard record[.commitIndex] == new[.commitIndex], record.value(.log) == new.value(.log) else {
      return false
    }
    guard record.hasSameSupplements(as: new) else { return false }
    return new.fields.allSatisfy { field in
      let mayChange = field.meaning == .time || field.meaning == .event
      return mayChange || record.value(field.meaning) == field.value
    }
  }

  mutating func read(_ new: StateRecord, _ states: PrintedStates, _ names: ServerAliases) -> Reading {
    // The log of an earlier term does not continue the latest one, so that one gives it no indices.
    if record[.term].isKnownAbove(new[.term] ?? 0) { self = PrintedServer() }
    var reading = Reading()
    reading.observation.currentTerm = Observed(new[.term].map(Term.init(printed:)))
    reading.observation.role = Observed(new.role)
    reading.observation.votedFor = Self.vote(in: new, states, names)
    log.read(new, highestCommit: commit, states, names.symbols, into: &reading)
    readIndices(of: new, states.numbering, into: &reading)
    record = new
    return reading
  }

  private static func vote(in record: StateRecord, _ states: PrintedStates, _ names: ServerAliases)
    -> Observed<ServerID?>
  {
    guard let printed = record.value(.vote) else { return .unknown }
    guard let name = printed.serverName else { return .known(nil) }
    guard let server = states.server(called: name) else {
      return printed.number == -1 ? .known(nil) : .unknown
    }
    // Term 0 has no election, so a name there is the field's initial value.
    return record[.term].isKnownAbove(0) ? .known(names.server(server)) : .unknown
  }

  private mutating func readIndices(
    of new: StateRecord, _ numbering: LogNumbering, into reading: inout Reading
  ) {
    guard let index = numbering.index(.commitIndex, of: new) else { return }
    commit = index
    // A program that counts from 0 has committed one more entry than its number says.
    let mayBeOneAhead = new.role == .leader && numbering.isCommitOpen
    if mayBeOneAhead, Self.precedesOwnEntry(index, in: reading) {
      let keepsOffice = record.role == .leader && new[.term] == record[.term]
      reading.hasAmbiguousCommit = keepsOffice && new[.commitIndex] != record[.commitIndex]
      return
    }
    reading.observation.commitIndex = .known(LogIndex(printed: index))
    let isCountedLikeCommit = numbering.shift(of: .appliedIndex) == numbering.shift(of: .commitIndex)
    guard isCountedLikeCommit, let applied = numbering.index(.appliedIndex, of: new) else { return }
    reading.observation.lastApplied = .known(LogIndex(printed: applied))
  }

  /// Whether the entry at a commit index is of an older term, and the next one is the leader's own.
  ///
  /// This breaks Raft §5.4.2 if the program counts from 1, and is correct if it counts from 0:
  ///
  ///     role=leader term=3 log=[{term: 1}, {term: 3}] commitIndex=1
  private static func precedesOwnEntry(_ commit: Int, in reading: Reading) -> Bool {
    guard commit > 0, let entries = reading.log?.entries else { return false }
    let terms = entries.drop { $0.index < LogIndex(printed: commit) }.prefix(2).map(\.term)
    let own = reading.observation.currentTerm
    return terms.first != own && terms.contains(own)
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
