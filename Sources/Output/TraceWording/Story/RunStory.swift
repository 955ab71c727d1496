package import RaftTraceChecker
import TraceFormat

/// A violation, or the outcome of a test, as one story: what went wrong, the lines in order, the cause and the rule.
package struct RunStory {
  /// One cited line.
  package struct Step {
    package var line: SourcePosition?
    /// Whole sentences, without the place in the source code.
    package var sentence: String
    package var isWrong = false
    /// Steps of a higher rank are the first to be left out.
    package var rank = 0
    /// Whether the story is proven without this step.
    package var isContext = false
    /// Whether it gives a state in place of steps that `minimize` has removed.
    package var isSummary = false

    package static func plain(_ sentence: String, at line: SourcePosition) -> Step {
      Step(line: line, sentence: sentence)
    }
  }

  /// Without the last full stop.
  package internal(set) var headline = ""
  /// What the tester says about each failed test.
  package internal(set) var failures: [Step] = []
  package internal(set) var steps: [Step] = []
  /// Nil if the trace does not show it, or if the headline says all.
  package internal(set) var cause: StatisticsSentences.CauseWords?
  package internal(set) var rule: String?
  /// Whether the run shows damage, and if not, how to accept the departure; nil for a cluster.
  package var damage: String?
  /// The violation that the fault has led to; nil if the headline states it.
  package private(set) var harm: String?
  /// Where an implementer should look.
  package internal(set) var advice: String?
  /// Sentences that qualify the steps.
  package var remarks: [String] = []
  /// The step that is missing at the end, as a clause to follow "safe, but".
  var stall: String?
  /// The faults that the tester had not undone when the trace ends.
  package internal(set) var testerFaults: String?
  /// The names of the other violated properties, those with the same cause first.
  package var alsoViolated: [String] = []
  package let alsoViolatedLabel: String
  /// One sentence for each warning or deviation that the story is not about.
  package internal(set) var alsoSeen: [String] = []
  /// The deviation or the unproven wrong step that the steps show, if nothing is violated.
  package internal(set) var blamed: Finding?
  /// Whether the blamed step is wrong only under assumptions that the trace does not declare.
  package internal(set) var isSuspicion = false
  /// The story of the violation, or of `blamed`.
  package internal(set) var told: Story?
  /// The warning that the steps show.
  package internal(set) var warning: ClusterWarning?

  /// The chapters of a test with one group and no violation.
  @Indirect package private(set) var chapters: Chapters?
  /// Whether only the chapters suggest that the run is a test's.
  private(set) var isUndeclaredTest = false

  /// Nil for a cluster without a violation, and for a test of which there is nothing to say.
  package init?(_ report: CheckReport, context: ReportContext) {
    let diagnosis = context.diagnosis(of: report)
    let words = StatisticsSentences(context)
    alsoViolatedLabel = report.alsoViolatedLabel
    var failed = diagnosis.warnings.filter { $0.kind == .testFailed }
    // A short report has room only for the first failures.
    if let group = diagnosis.story?.group {
      failed = failed.filter { $0.group == group } + failed.filter { $0.group != group }
    }
    failures = failed.map { warning in
      let isInHeadline = failed.count == 1 && diagnosis.story == nil && report.suspicion == nil
      return Step(
        line: warning.facts[0].mainLine,
        sentence: (isInHeadline ? "" : warning.sentence(words) + " ") + warning.testerQuotation(words))
    }
    if let story = diagnosis.story {
      describe(story, in: report, warnings: diagnosis.warnings, words)
      if report.isConditional {
        cause = cause.map { .init(text: $0.text, isCertain: false) }
      } else if !context.isFromLogs, context.recording.kind != .cluster || report.recording.changes.areAssumed
      {
        damage = Self.damage(in: report, story)
      }
      harm = story.harm.map(words.sentences.sentence(ofDamage:))
    } else if let suspicion = report.suspicion {
      describe(suspicion, in: report, words.sentences)
    } else {
      let group = report.groups == 1 ? report.chapters.keys.first : nil
      chapters = group.flatMap { report.chaptersOfTest(in: $0) }
      isUndeclaredTest = failed.isEmpty && !Self.isTest(report, diagnosis, context)
      let isStalled = diagnosis.warnings.contains { $0.missingStep != nil }
      if !isUndeclaredTest || chapters != nil || isStalled {
        describeTest(report, diagnosis, failed: failed, context)
      }
    }
    if headline.isEmpty { return nil }
    remarks += told.flatMap(words.sentences.writer(ofLostStateIn:)).asList
  }

  /// Whether the reader is an implementer; a trace that does not declare its kind may show a recorder or a tester.
  private static func isTest(_ report: CheckReport, _ diagnosis: Diagnosis, _ context: ReportContext) -> Bool
  {
    context.recording.kind == .test || diagnosis.cluster == nil && !report.deviations.isEmpty
      || !report.recordings.isEmpty
      || context.inputs.contains(where: \.tally.tests.isLabOutput)
      || report.isGuess && context.recording.runnerResults.passedCount > 0
  }

  /// The steps that matter most, in order.
  package func steps(atMost count: Int, withContext: Bool = true) -> [Step] {
    steps.indices.filter { withContext || !steps[$0].isContext }.reversed()
      .sorted { steps[$0].rank < steps[$1].rank }.prefix(count).sorted().map { steps[$0] }
  }
}

extension ClusterWarning {
  var testerMessage: String? { (facts[0] as? TestFailure)?.test.message }

  package func testerQuotation(_ words: StatisticsSentences) -> String {
    testerMessage.map { "The tester says “\(words.escaped($0))”." } ?? "The tester gives no reason."
  }
}
