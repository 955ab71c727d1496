package import TraceEvents
package import TraceIO
package import TraceReading

/// Reads the NDJSON traces that CCF's consensus driver writes, with or without its runner's preprocessing.
///
/// Only lines with the tag `raft_trace` are events. `github.com/microsoft/CCF`: `src/consensus/aft/raft.h`,
/// `tla/consensus/Traceccfraft.tla`, `tests/raft_scenarios_runner.py`.
///
/// All servers write to one file in the order of one clock. The trace is complete until a line cannot be read, with these limits:
/// - Most versions log a vote response only when it arrives or is dropped, and do not log sending the message that makes a
///   successor campaign.
/// - No line shows which candidate a server voted for.
/// - Only signatures (entries that sign the log before them) can be committed, so a leader may correctly
///   leave an entry uncommitted although a quorum holds it.
/// - A truncation shows only in the next line.
///
/// CCF differs from the paper in these details:
///
/// - Signatures. Only signature entries can be committed, so a server can safely drop the entries after the last signature.
///   Truncating at a step-down does not violate LeaderAppendOnly, but truncating while leading does.
/// - Votes. No event shows the voter's last committable entry, so VoteUpToDate uses its last committed entry as a lower
///   bound.
/// - Some messages are ignored, even if they have a later term (`mayIgnoreAnswers`): AppendEntries responses at a server
///   that is not leader, vote responses from an unknown member, and TimeoutNow from another term.
/// - Some requests get no response: those that begin or end before the commit index, and those that conflict with a log that
///   was not truncated when the term began.
/// - Followers commit their own signatures up to the leader's commit index. In versions with a known bug, this could go
///   beyond the end of the request. StateMachineSafety still detects the consequences.
/// - Memberships are active from their entry until a later one is committed. Several are read as a joint configuration of
///   the oldest and the newest.
/// - A removed server keeps voting and may lead until the entry that records its committed removal is itself committed.
package struct CCFTraceReader: TraceReader, TaggedLineReader {
  /// Incomplete once a line could not be read, and unordered once the clock went backwards.
  package private(set) var dialect: SourceDialect
  package internal(set) var tally = ReadingTally()

  let lines: LineReader
  let file: FileID
  var scanner: CCFLineScanner
  private var interpreter: CCFInterpreter
  private var clock: UInt64 = 0

  /// Interns names in `symbols`, which all readers of an input share.
  package init(_ lines: LineReader, symbols: TraceSymbols) {
    self.lines = lines
    file = symbols.file(lines.name)
    scanner = CCFLineScanner(symbols: symbols)
    interpreter = CCFInterpreter(symbols: symbols)
    dialect = SourceDialect()
    dialect.durability = .onEvidence
    dialect.configurationUse = .onAppend
    dialect.isComplete = true
    dialect.isOrdered = true
    dialect.showsMessages = true
    dialect.divergences = DivergenceSet(
      .rollsBackAtElection, .rollsBackAtStepDown, .comparesCommittableLogs, .commitsByOwnLog,
      .quorumsInEveryConfiguration, .untracedVoteAnswers, .refusesInTermOfMatch, .mayIgnoreAnswers,
      .preVoteRaisesTerm,
      .firstLeaderUnelected)
  }

  /// Whether a line of the first bytes has the tag, a known function and a server ID.
  package static func recognizes(_ prefix: Span<UInt8>) -> Bool {
    CCFLineScanner.recognizes(prefix, byKey: #""function""#)
  }

  package mutating func read(into events: inout [TraceEvent]) throws(ReadingError) -> Bool {
    try readBatch(into: &events)
  }

  mutating func append(
    _ line: CCFLine, at position: SourcePosition, to events: inout [TraceEvent]
  ) throws(MissingField) {
    noteTime(line)
    try interpreter.append(line, at: position, to: &events)
  }

  private mutating func noteTime(_ line: CCFLine) {
    guard let time = line.time else { return }
    if time < clock { dialect.isOrdered = false }
    clock = max(clock, time)
  }

  /// The lost line may have been any server's, so all remembered state is discarded.
  mutating func forgetAfterLoss() {
    dialect.isComplete = false
    interpreter.forgetServers()
  }
}
