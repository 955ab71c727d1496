import RaftTraceChecker
import TraceFormat

/// A violation or a warning in the report's words, with the lines that it cites.
struct ViewerFinding {
  /// A cited line.
  struct Mark {
    var position: SourcePosition
    var server: ServerID?
    /// What the line is cited for, which selects one of its events.
    var statement: Statement?
    var part: String
    /// Zero for context.
    var number = 0
    var text: String
  }

  var isViolation = true
  var name: String
  var headline: String
  var details: [(label: String, text: String)]
  var group: GroupID
  var marks: [Mark]

  /// The page lists at most this many violations, and as many warnings.
  static let maximum = 100
  /// The page cites at most this many lines for one warning.
  private static let evidenceMaximum = 12

  /// The violation that leads the report, the first one of each other property, the remaining ones, and the warnings.
  static func all(in report: CheckReport, context: ReportContext) -> [ViewerFinding] {
    let diagnosis = context.diagnosis(of: report)
    let words = StatisticsSentences(context)
    var violations = report.violations
    var refutations = report.conformance?.refutations ?? []
    switch diagnosis.story?.subject {
    case .violation(let first)?: violations.removeAll { $0 == first }
    case .refutation(let first)?: refutations.removeAll { $0 == first }
    case nil: break
    }
    var seen: Set<PropertyName> = []
    let isFirst = violations.map { seen.insert($0.property).inserted }
    let rest: [ReportedViolation] =
      zip(violations, isFirst).filter(\.1).map { .property($0.0) } + refutations.map { .step($0) }
      + zip(violations, isFirst).filter { !$0.1 }.map { .property($0.0) }
    let lead = diagnosis.story.map { [ViewerFinding($0, context, words)] } ?? []
    return lead + rest.prefix(maximum - lead.count).map { ViewerFinding($0, context, words.sentences) }
      + diagnosis.warnings.prefix(maximum).map { ViewerFinding($0, words) }
  }

  private init(_ violation: ReportedViolation, _ context: ReportContext, _ sentences: Sentences) {
    (name, group) = (violation.rule, violation.group)
    marks = violation.witnesses.enumerated().map { i, witness in
      Mark(
        position: witness.position, server: witness.server, statement: witness.statement, part: "proof",
        number: i + 1, text: sentences.sentence(witness.statement, of: witness.server))
    }
    switch violation {
    case .property(let violation):
      let rule = context.describe(violation.property)
      headline = sentences.sentence(violation.clash)
      details = [("Rule:", "\(rule.sentence) (\(rule.reference)).")]
    case .step(let refutation):
      headline =
        sentences.sentence(refutation.shown, of: refutation.server) + ", which Raft does not allow here"
      details = refutation.nearMisses.prefix(2).map { nearMiss in
        let requirement = nearMiss.requirement
        let server =
          requirement.formula.contains("(i") ? ", where i is \(sentences.name(refutation.server))" : ""
        let contrast = sentences.contrast(nearMiss)
        return (
          "Rule:",
          "\(requirement.step.rawValue) requires \(requirement.formula)\(server) (\(requirement.reference))"
            + (contrast.isEmpty ? "." : ": \(contrast).")
        )
      }
    }
  }

  private init(_ story: ViolationStory, _ context: ReportContext, _ words: StatisticsSentences) {
    switch story.subject {
    case .refutation(let refutation): self.init(.step(refutation), context, words.sentences)
    case .violation(let violation):
      self.init(.property(violation), context, words.sentences)
      let cause = words.cause(of: story)
      details.insert(
        (
          cause?.label ?? "Cause:",
          cause?.text ?? "the trace proves the violation but does not show its cause."
        ),
        at: 0)
    }
    var number = 0
    marks = story.steps.map { step in
      var mark = Mark(
        position: step.position, server: step.server, part: step.part.rawValue, text: words.sentence(step))
      if case .restarts = story.cause, step.part == .cause { mark.part = "suspect" }
      switch step.content {
      case .statement(let statement): mark.statement = statement
      case .restart(let recovered): mark.statement = .started(recovered)
      case .finding: break
      }
      if step.part != .context {
        number += 1
        mark.number = number
      }
      return mark
    }
  }

  private init(_ warning: ClusterWarning, _ words: StatisticsSentences) {
    let explanation = WarningWords(warning.name)
    isViolation = false
    (name, group, headline) = (warning.name.rawValue, warning.group, words.title(warning))
    details = [("Evidence:", words.sentence(warning.findings[0])), ("Background:", explanation.causes)]
    let shown = warning.findings.prefix(Self.evidenceMaximum)
    let main = shown.compactMap { finding in finding.line.map { ($0, words.sentence(finding)) } }
    marks = main.enumerated().map {
      Mark(position: $1.0, part: "evidence", number: $0 + 1, text: $1.1)
    }
    marks += shown.flatMap(\.evidence).filter { line in !main.contains { $0.0 == line } }
      .prefix(Self.evidenceMaximum).map { Mark(position: $0, part: "context", text: "") }
  }
}
