import RaftModel
package import RaftTraceChecker
package import TraceFormat
package import TraceWording

/// A minimization with everything that its report needs: how it ended, and the check of the written trace.
package struct MinimizationSummary {
  /// Why the search stopped.
  package enum Ending: String, Sendable {
    case finished
    /// The limit on time or on candidates was reached.
    case budget
    case interrupted
  }

  @Indirect package var minimization: Minimization
  /// The symbols of the original trace.
  package var symbols: TraceSymbols
  /// The check of the written result, so that its positions refer to that file.
  package var report: CheckReport
  /// The symbols and the file of that check.
  package var context: ReportContext
  package var ending: Ending
  /// The running time; nil if it is not reported.
  package var seconds: Double?
  /// The written excerpt as it is read back, with the symbols of `context`.
  package var writtenExcerpt: RecordedTrace?
  /// How the original was read, if it has printed states.
  package var printedStates: PrintedStateNotes?

  package init(
    _ minimization: Minimization, symbols: TraceSymbols, report: CheckReport, context: ReportContext,
    ending: Ending, seconds: Double? = nil
  ) {
    self.minimization = minimization
    self.symbols = symbols
    self.report = report
    self.context = context
    self.ending = ending
    self.seconds = seconds
  }

  /// Whether the result is verified to be 1-minimal, and the check of the written trace confirms the result.
  var isVerified: Bool { minimization.isOneMinimal && minimization.isConfirmed(by: report) }

  /// The written result, if it is a model's states.
  var account: BehaviorAccount? { BehaviorAccount(report, context: context) }

  /// The steps of that result; those of an excerpt are described from the original, which has the state before each.
  func table(_ account: BehaviorAccount) -> StepTable {
    var words = account.words
    if account.behavior.origin == .excerpt, let original { words = original }
    let steps = account.behavior.states.dropFirst().map(\.number).filter {
      !minimization.contextStates.contains($0)
    }
    return StepTable(words: words, states: steps, marked: account.markedState)
  }

  /// Which of the input's behaviors was minimized; nil if there is one.
  var choice: String? {
    minimization.counterexample.flatMap {
      BehaviorAccount.choice(of: $0.group, among: minimization.originalBehaviors)
    }
  }

  /// The behavior that was minimized.
  var original: BehaviorSentences? {
    minimization.counterexample.flatMap { minimization.originalBehaviors[$0.group] }.map {
      BehaviorSentences($0, sentences: Sentences(symbols: symbols))
    }
  }

  /// The servers that were renamed in the result, with their original names.
  var renamed: [(name: String, original: String)] {
    guard case .rerun(let rerun) = minimization.method else { return [] }
    let names = UniqueNames(symbols)
    return rerun.servers.enumerated().map { i, server in ("n\(i + 1)", names[server]) }
      .filter { $0.name != $0.original }
  }

  /// The steps of the result, in words.
  var steps: [(words: String, isDeviation: Bool)] {
    guard case .rerun(let rerun) = minimization.method else { return [] }
    return rerun.steps.map { step in
      let words = ActionWords.words(step.action) { server in
        let number = Int(server.rawValue)
        return number < rerun.names.count ? rerun.names[number] : server.modelName
      }
      return (words, step.isDeviation)
    }
  }

  var summaryCount: Int { minimization.result.lines.count { $0.event.summarizes != nil } }

  /// Whether `check` of the result leads with the target.
  var tellsStoryOfCheck: Bool { ViolationTarget.all(of: report).first == minimization.target }

  /// The report whose story is that of the target.
  var toldReport: CheckReport {
    if tellsStoryOfCheck { return report }
    var told = targetReport
    guard let refutation = told.leadingRefutation else { return told }
    told.violations = report.consequences(of: refutation).map(\.violation)
    told.lead(with: refutation)
    return told
  }

  /// The report restricted to the target, without other properties or the other checking layer.
  private var targetReport: CheckReport {
    var report = report
    switch minimization.target {
    case .property(let property, let kind):
      report = report.restricted(to: [property])
      report.conformance = nil
      report.violations.removeAll { $0.values.name != kind }
    case .step(let requirement):
      report.violations = []
      report.conformance?.refutations.removeAll { $0.rule != requirement }
    }
    return report
  }
}
