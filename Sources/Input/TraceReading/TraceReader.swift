// TraceReading is the contract between the readers and `TraceInput`, which drives them. A `TraceReader` turns
// one file into batches of `TraceEvent`, declares its `SourceDialect`, and counts what it could not use in a
// `ReadingTally`. Start with that protocol. `TesterOutput` follows a test runner's lines in a log.

package import TraceEvents
package import TraceIO

/// Reads the events of one file, one batch at a time.
///
/// A reader holds a window of its input, never the file. It stamps each event with the line it came from.
package protocol TraceReader {
  /// The assumptions that the checker may make about the source; final once the first batch has been read.
  var dialect: SourceDialect { get }

  /// What the reader saw of its input so far.
  var tally: ReadingTally { get }

  /// The producer that the trace's header names, if any.
  var producer: String? { get }

  /// Appends the next events, at most a few hundred, to `events`.
  ///
  /// - Returns: false when the input has ended.
  /// - Throws: the error in a line, after appending the events before it. Reading can continue with the next line if
  ///   `ReadingError.linesBehindAreReadable`.
  mutating func read(into events: inout [TraceEvent]) throws(ReadingError) -> Bool

  /// Appends the events that are still held back, when reading stops before the end of the input.
  mutating func release(into events: inout [TraceEvent])

  /// Removes and returns the declarations, gaps and notes that belong to the events which were read last.
  mutating func takeItems() -> [TraceItem]

  /// The behaviors from which the events so far were derived, if the file holds the states of a specification.
  var behaviors: [GroupID: CheckedBehavior] { get }
}

extension TraceReader {
  package var producer: String? { nil }

  package var behaviors: [GroupID: CheckedBehavior] { [:] }

  /// Most readers hold nothing back.
  package mutating func release(into events: inout [TraceEvent]) {}

  package mutating func takeItems() -> [TraceItem] { [] }
}

/// Counts the lines that a reader has seen, by what became of them.
package struct ReadingTally: Hashable, Sendable {
  package var lines = 0
  package var events = 0
  /// Lines without a Raft event: other subsystems, blank lines, comments.
  package var linesWithoutEvents = 0
  /// Skipped lines about Raft that name no server, in a file that several servers share.
  package var linesWithoutServer = 0
  /// Lines that should be an event and could not be read.
  package var badLines = 0
  /// Those of them that a recorder has marked as missing.
  package var gaps = 0
  /// Lines that were skipped because a value in them may be truncated.
  package var cutLines = 0
  /// The first twenty lines at which a restart was inferred from a reset term or commit index.
  package var assumedStarts: [Int] = []
  /// The lines about elections among those that were skipped, by their lines in the file.
  package var unreadElectionLines = UnreadElectionLines()
  /// The first failure that the input reports itself.
  package private(set) var statedVerdict: StatedVerdict?

  /// The tests that the input reports.
  package var tests = TesterOutput()
  /// The results that a conversion has stored.
  package var storedResults = RunnerResults()
  /// The first run that was told from the one before it only by the servers' states.
  package var unmarkedRun: UnmarkedRun?
  /// The lines about applying, committing or voting that a user's mapping does not read.
  package var unreadSteps = UnreadSteps()
  /// The positions at which the order of a server's lines is in doubt, in this file and those that it continues.
  package var orderDoubts = OrderDoubts()
  /// The lines that repeat those of an earlier file or piece of the log, and count once.
  package var repeatedLines = 0
  /// The lines about Raft that were skipped because an earlier file covers their period, although it does not have them.
  package var linesOnlyInCopy = 0
  /// The lines that were skipped because their process is not the one that their server started last.
  package var linesOfOtherProcesses = 0
  /// The first line that a guess reads as a leader's, to be named if a user's mapping reads no leader.
  package var skippedLeaderLine: Int?
  /// The first line whose term or index is below an earlier one and was left out, because it may be printed late.
  package var ignoredDecreaseLine: Int?
  /// The fields of structured lines that were read by their names.
  package var namedFields: [NamedField] = []
  /// The fields and the records of a program's own that were not read.
  package var unreadRecords = UnreadRecords()
  /// What was added to the indices of a guessed log, so that they count from 1.
  package var indexShift = 0
  /// The language that a guessed log shows.
  package var languages = LanguageSurvey()
  /// Whether a collector has named the host, pod or service of a guessed log's lines.
  package var isFromCollector = false
  /// How the steps that decide a verdict were read from a program's prints.
  package var stepSamples: [StepSample.Kind: StepSample] = [:]
  /// Nil unless the file has printed states.
  package var printedStates: PrintedStateNotes?

  package static let assumedStartMaximum = 20

  /// Whether `noteRemark` may need a line before any test has begun.
  package static func mayBeRemark(_ bytes: Span<UInt8>) -> Bool {
    TesterOutput.mayBeginTest(bytes) || StatedVerdict.mayBeStated(in: bytes)
  }

  /// Examines a line for a stated verdict or a tester's output.
  package mutating func noteRemark(_ bytes: Span<UInt8>, line: Int) {
    tests.consider(bytes, line: line)
    if StatedVerdict.mayBeStated(in: bytes), statedVerdict == nil {
      statedVerdict = StatedVerdict(bytes, line: line)
    }
  }

  package init() {}
}
