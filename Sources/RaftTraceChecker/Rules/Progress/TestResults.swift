import TraceFormat

/// Assigns what a tester has reported to the runs of an input.
struct TestResults {
  /// What the tester has done and said in one run.
  struct Outcome {
    var notes: TestNotes
    /// Whether the failure in `notes` is that of this run.
    var hasFailed: Bool
    /// Whether its test has passed, so that the tester has meant any step to be missing.
    var hasPassed: Bool
  }

  private let failures: [RunnerResults.Failure]
  private let notes: TestNotes
  private let passedCount: Int
  private let runCount: Int
  private let symbols: TraceSymbols

  init(_ recording: Recording, runCount: Int, _ symbols: TraceSymbols) {
    failures = recording.failedTests
    passedCount = recording.runnerResults.passedCount
    notes = recording.test
    self.runCount = runCount
    self.symbols = symbols
  }

  func outcome(of group: GroupID) -> Outcome {
    let source = symbols.source(of: group)
    // A failure that names no group may be that of any run in the input.
    let own = failures.first { $0.group == TraceSymbols.defaultGroup ? runCount == 1 : $0.group == source }
    var notes = notes
    let hasFailed = own != nil || notes.failure != nil && runCount == 1
    if let failed = own ?? failures.first {
      notes.failure = (failed.test, failed.message ?? notes.failure?.reason)
    }
    let showsPass = notes.hasPassed || passedCount >= runCount
    return Outcome(notes: notes, hasFailed: hasFailed, hasPassed: notes.failure == nil && showsPass)
  }
}

extension TestNotes {
  /// The messages of Go and of the lab's tester about something that did happen.
  private static let otherFailures = [
    "(>1) leaders", "apply error", "apply out of order", "committed values", "wrong value", "no majority",
    "expected no leader", "disagree on term", "term changed", "RPC", "Log size", "DATA RACE", "race detected",
    "panic: ",
  ]
  private static let wordsOfWaiting = [
    "time", "agreement", "leader", "wait", "deadline", "eventually", "never", "commit", "appl",
  ]

  /// Whether the tester gives no reason, or one that explains a step which had no time to happen.
  var speaksOfWaiting: Bool {
    guard let reason = failure?.reason?.lowercased() else { return true }
    return Self.wordsOfWaiting.contains { reason.contains($0) }
  }

  /// Whether the test may have failed because it timed out.
  var mayHaveTimedOut: Bool {
    guard let reason = failure?.reason, !reason.contains("timed out") else { return true }
    return !Self.otherFailures.contains { reason.contains($0) }
  }

  /// Whether the tester timed out before a command was applied; nil if it gave no reason.
  var lacksAgreement: Bool? {
    failure?.reason.map { $0.contains("reach agreement") || $0.contains("decided for index") }
  }
}
