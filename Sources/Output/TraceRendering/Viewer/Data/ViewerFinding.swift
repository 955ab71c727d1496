import RaftTraceChecker
import TraceFormat

/// A violation or a warning in the report's words, with the lines that it cites.
struct ViewerFinding {
  var isViolation = true
  /// The name in the report's heading.
  var name: String
  /// The name in the list of properties.
  var property: String?
  var headline: String
  var details: [(label: String, text: String)]
  var group: GroupID
  var marks: [StoryMark]
  /// Nil for a violation, whose proof is in the marks.
  var derivation: Derivation?
  /// The states that explain the result of a model checker; nil for other inputs.
  var states: [SourcePosition]?

  /// The group of the test, if the finding is that it failed.
  var failedTest: GroupID? { name == WarningKind.testFailed.name ? group : nil }

  /// The page lists at most this many violations, and as many warnings.
  static let maximum = 100
  /// The page cites at most this many lines for one warning.
  private static let evidenceMaximum = 12

  /// The violation that leads the report, the first one of each other property, the remaining ones, and the warnings.
  static func all(in result: CheckResult) -> [ViewerFinding] {
    let report = result.report
    let diagnosis = result.diagnosis
    let context = ReportContext(result)
    let words = StatisticsSentences(forDiagrams: context.symbols, context.recording)
    let marks = StoryMarks(result)
    let subject = diagnosis.story?.subject
    let violations = report.violations.filter { $0 != subject }
    let refutations = (report.conformance?.refutations ?? []).filter { $0 != subject }
    var seen: Set<PropertyKind?> = []
    let firsts = violations.filter { seen.insert($0.property).inserted }
    let rest = firsts + refutations + violations.filter { !firsts.contains($0) }
    let lead = subject.asList
      .map {
        ViewerFinding(leading: $0, Headline(report, context: context), marks, words.sentences)
      }
    return lead
      + rest.prefix(maximum - lead.count).map { ViewerFinding($0, words.sentences).qualified(by: report) }
      + diagnosis.ownWarnings.prefix(maximum).map {
        ViewerFinding($0, in: diagnosis.statistics?.groups ?? [], marks, words)
      }
  }

  /// The story of a model checker's behavior, and the first violation of each property.
  static func all(in behavior: DrawnBehavior, _ result: CheckResult) -> [ViewerFinding] {
    let sentences = Sentences(forDiagrams: result.symbols)
    var seen: Set<PropertyKind?> = []
    var story = ViewerFinding(behavior, StoryMarks(result, behavior: behavior))
    let refuted = result.report.conformance?.refutations ?? []
    story.property =
      refuted.first { $0.position == story.marks.first { $0.part == .cause }?.position }?.checkName
    return [story]
      + result.report.violations.filter { seen.insert($0.property).inserted }.map { violation in
        var finding = ViewerFinding(violation, sentences)
        let states = result.report.recording.behaviors[violation.group]?.states ?? []
        for (i, mark) in finding.marks.enumerated() {
          finding.marks[i].number = states.first { $0.position == mark.position }?.number
        }
        return finding
      }
  }

  private func qualified(by report: CheckReport) -> ViewerFinding {
    var finding = self
    finding.headline = report.qualified(headline)
    return finding
  }

  private init(_ behavior: DrawnBehavior, _ cited: StoryMarks) {
    name = cited.property ?? ""
    headline = behavior.headline
    group = behavior.group
    marks = cited.all
    details = behavior.explanation
    isViolation = cited.isViolation
    states = cited.all.map(\.position)
  }

  private init(_ violation: Finding, _ sentences: Sentences) {
    name = violation.displayName
    property = violation.checkName
    group = violation.group
    marks = []
    for witness in violation.witnesses {
      let sentence = sentences.sentence(witness.statement, of: witness.server)
      if let same = marks.firstIndex(where: { $0.position == witness.position && $0.server == witness.server }
      ) {
        marks[same].sentences = (marks[same].sentences + [sentence]).uniqued
        continue
      }
      marks.append(
        StoryMark(
          position: witness.position, server: witness.server, part: .proof, number: marks.count + 1,
          word: "proof",
          sentences: [sentence], location: sentences.location(witness.position),
          statements: [witness.statement]))
    }
    let says: RuleSentences
    details = []
    says = sentences.explanation(of: violation)
    details = sentences.alternatives(to: violation).map { [("Values:", $0)] } ?? []
    headline = says.headline
    if let cause = says.cause { details.insert(("Cause:", cause), at: 0) }
    details.append(("Rule:", says.rule))
  }

  private init(
    leading violation: Finding, _ report: Headline, _ cited: StoryMarks,
    _ sentences: Sentences
  ) {
    self.init(violation, sentences)
    headline = report.sentence
    if let harm = report.story?.harm, let rule = report.story?.rule {
      details = details.filter { $0.label != "Rule:" } + [("Rule:", rule), ("Damage:", harm)]
    }
    if let cause = report.story?.cause {
      details = [(cause.label, cause.text)] + details.filter { $0.label != "Cause:" }
    }
    marks = cited.all.filter { $0.part != .consequence }
  }

  /// A warning's lines have the numbers that the static diagrams give them, if those show the warning.
  private init(
    _ warning: ClusterWarning, in groups: [StatisticsReport.Group], _ cited: StoryMarks,
    _ words: StatisticsSentences
  ) {
    var builder = DerivationBuilder(words)
    derivation = builder.derive(warning, facts: Self.evidenceMaximum, in: groups)
    isViolation = false
    name = warning.kind.name
    group = warning.group
    headline = words.title(warning)
    details = [
      ("Evidence:", words.sentence(warning.facts[0])),
      ("Background:", warning.kind.background(isTest: words.recording.kind == .test)),
    ]
    marks = []
    let shown = warning.facts.prefix(Self.evidenceMaximum)
    let isNumbered = !cited.isViolation && shown.contains { $0.mainLine.flatMap(cited.mark) != nil }
    for finding in shown {
      guard let line = finding.mainLine, !marks.contains(where: { $0.position == line }) else { continue }
      marks.append(
        StoryMark(
          position: line, server: finding.subject, part: .warning,
          number: isNumbered ? cited.mark(at: line)?.number : marks.count + 1, word: "warning",
          sentences: [words.sentence(finding)], location: words.sentences.location(line)))
    }
    let main = Set(marks.map(\.position))
    marks += shown.flatMap { $0.lines }.uniqued.filter { !main.contains($0) }.prefix(Self.evidenceMaximum).map
    {
      StoryMark(
        position: $0, part: .context, word: "context", sentences: [], location: words.sentences.location($0))
    }
  }
}
