package import TraceEvents

/// Finds the step that is due when a run ends and does not happen, in the states, events or messages of one group.
///
/// Every entry passes five steps: elect, copy, commit, learn and apply. `DueSteps` follows which of them are due, and
/// `RunEnd` names the first one for which a server has waited too long. `MessageWatch` refines that answer.
///
/// A deployed cluster's logs show too little for this, and only yield the standstills that their lines state.
package struct ProgressWatch {
  /// What the watch has found.
  package struct Outcome {
    /// The missing steps of a recording of every message; nil for any other trace.
    package var recordedFailures: [ProgressFailure]?
    /// In any other trace, the first step that is due, once for each server that waits for it.
    package var stalls: [ProgressFailure] = []
    /// The followers that kept rejecting requests, the overdue commits and the stalled state machines.
    package var standstills: [ProgressFailure] = []
    /// The last leader's latest entry, if the test of a recording failed for lack of agreement.
    package var latestEntry: LatestEntry?
    /// The first line of a recording after which messages are missing.
    package var firstPartialLine: SourcePosition?
  }

  /// Nil unless a test or a simulator may have recorded the run.
  private var steps: DueSteps?
  /// Nil before the first line that it needs; most groups of a fleet have none.
  private var boxedMessages: Indirect<MessageWatch>?
  private var messages: MessageWatch? { boxedMessages?.wrappedValue }
  /// Whether the first lines already show that one did.
  private var isOwnRun = false

  package init() {}

  /// Whether a group needs a watch from this line on; most logs never show replication.
  package static func begins(with event: TraceEvent, _ dialect: SourceDialect, _ symbols: TraceSymbols)
    -> Bool
  {
    mayBeOwnRun(event, dialect, symbols) || MessageWatch.begins(with: event, dialect, symbols)
  }

  /// Whether a line may be of an implementer's own run, and show how it ends.
  private static func mayBeOwnRun(_ event: TraceEvent, _ dialect: SourceDialect, _ symbols: TraceSymbols)
    -> Bool
  {
    if MessageWatch.isRecording(dialect, symbols) { return true }
    let kind = symbols.run.kind
    let isDeployed = dialect.isFromDeployedSystem || kind == .cluster && symbols.run.declaresKind
    guard !isDeployed, !dialect.isExcerpt, kind != .model else { return false }
    // A guess misses too many steps, unless each line has a state.
    if dialect.isGuess { return kind == .test && event.showsState }
    return kind == .test || !symbols.hasServerLogs || symbols.run.hasUnknownSystem
  }

  /// - Parameter configuration: the one that the event's server has shown last.
  package mutating func consider(
    _ event: TraceEvent, _ configuration: ConfigurationID?, _ dialect: SourceDialect, _ symbols: TraceSymbols
  ) {
    if steps == nil, boxedMessages == nil, Self.mayBeOwnRun(event, dialect, symbols) {
      steps = DueSteps(dialect, symbols)
      // The kind of an unknown program's log is decided at its end.
      isOwnRun =
        symbols.run.kind == .test || !symbols.hasServerLogs || MessageWatch.isRecording(dialect, symbols)
    }
    steps?.consider(event, configuration, symbols)
    if boxedMessages == nil, MessageWatch.begins(with: event, dialect, symbols, readsStates: !isOwnRun) {
      boxedMessages = Indirect(wrappedValue: MessageWatch(readsStates: !isOwnRun))
    }
    boxedMessages?.wrappedValue.consider(event, configuration, dialect, symbols)
  }

  /// - Parameters:
  ///   - test: what the tester has done and said.
  ///   - hasFailed: whether the failure in `test` is that of this group.
  ///   - hasPassed: whether its test has passed, so that the tester has meant any step to be missing.
  ///   - isTest: whether the whole input has turned out to be a test's.
  /// - Returns: the steps that are missing.
  package func outcome(_ test: TestNotes, hasFailed: Bool, hasPassed: Bool, isTest: Bool)
    -> Outcome
  {
    let ending = isOwnRun || isTest ? steps.map { RunEnd($0, test) } : nil
    let end = hasPassed ? nil : ending
    let unapplied = end?.lastingStalls(at: .apply) ?? []
    var outcome = Outcome(standstills: (messages?.standstills ?? []) + (isOwnRun ? unapplied : []))
    // No tester means a lock to stay held.
    var stalls = ending?.heldLocks ?? []
    if stalls.isEmpty { stalls = end?.lastingStalls ?? [] }
    outcome.latestEntry = messages?.latestEntry(test)
    if stalls.isEmpty, hasFailed, test.mayHaveTimedOut, outcome.latestEntry == nil {
      stalls = (end?.probableStalls ?? []).filter { $0.count > 0 || test.speaksOfWaiting }
    }
    guard let messages, messages.isRecording == true else {
      outcome.stalls = stalls
      return outcome
    }
    outcome.recordedFailures = messages.failures(test, refining: stalls, unapplied: unapplied)
    outcome.firstPartialLine = messages.firstPartialLine
    return outcome
  }
}

extension TestNotes {
  /// The messages of Go and of the lab's tester about something that did happen.
  private static let otherFailures = [
    "(>1) leaders", "apply error", "apply out of order", "committed values", "wrong value", "no majority",
    "expected no leader", "disagree on term", "term changed", "RPC", "Log size", "DATA RACE", "race detected",
    "panic: ",
  ]

  /// Whether the tester gives no reason, or one that explains a step which had no time to happen.
  fileprivate var speaksOfWaiting: Bool {
    guard let reason = failure?.reason?.lowercased() else { return true }
    return ["time", "agreement", "leader", "wait", "deadline", "eventually", "never", "commit", "appl"]
      .contains {
        reason.contains($0)
      }
  }

  /// Whether the test may have failed because it timed out.
  fileprivate var mayHaveTimedOut: Bool {
    guard let reason = failure?.reason, !reason.contains("timed out") else { return true }
    return !Self.otherFailures.contains { reason.contains($0) }
  }
}
