package import RaftTraceChecker
import TraceFormat

/// The report as Markdown for an issue: the first screen, a sequence diagram, and the rest in a collapsed section.
package struct ReportMarkdown {
  @Indirect private var report: CheckReport
  @Indirect private var context: ReportContext
  private let diagram: SequenceDiagram?
  private let sentences: Sentences

  /// The most steps or past incidents in a table; the collapsed report has all.
  static let witnessMaximum = 12

  /// - Parameter diagram: what happened around the violation; GitHub and GitLab draw it.
  package init(_ report: CheckReport, context: ReportContext, diagram: SequenceDiagram? = nil) {
    self.report = report
    self.context = context
    var untitled = diagram
    untitled?.title = nil
    self.diagram = untitled
    sentences = Sentences(symbols: context.symbols)
  }

  /// The document, ended by a newline.
  package var text: String {
    let headline = Headline(report, context: context)
    let word = ([headline.word] + headline.name.asList).joined(separator: " ")
    var blocks = ["**\(word)** – \(MarkdownText.escaped(headline.opening))"]
    if let behavior = headline.behavior {
      blocks += self.blocks(of: behavior)
    } else {
      let cluster = headline.cluster ?? headline.violatedCluster
      blocks += cluster.map(self.blocks(of:)) ?? paragraphs(headline.finding.asList) + precaution
      blocks += headline.story.map(self.blocks(of:)) ?? []
      blocks += [warnings(besides: headline.story?.warning)] + paragraphs(caveats)
    }
    blocks += diagram.map { block($0.mermaid(), language: "mermaid") }.asList
    blocks += ["<details><summary>Full report</summary>", whole, "</details>"]
    return blocks.filter { !$0.isEmpty }.joined(separator: "\n\n") + "\n"
  }

  private func blocks(of account: ClusterAccount) -> [String] {
    let words = StatisticsSentences(context)
    var blocks = [labelled(account.state.word, account.paragraph)]
    if !account.rows.isEmpty { blocks += paragraphs(account.rowsTitle.asList) }
    let servers = account.rows.map { paragraphs([$0.servers, $0.condition, $0.reason]) + [place($0.line)] }
    blocks.append(table(["server", "condition", "reason", "line"], servers))
    for says in account.current.map({ IncidentSentences($0, words) }) {
      blocks += says.dataAtRisk.map { labelled(IncidentSentences.dataLabel, $0) }.asList
      blocks += says.cause.map { labelled("\(says.label):", $0) }.asList
      blocks += says.decidingLine.map { "> \(MarkdownText.escaped($0.text)) (\(place($0.position)))" }.asList
      blocks += says.fullAdvice.map {
        "**\($0.label)** \(MarkdownText.advice($0.text, link: says.incident.plan.source))"
      }
    }
    blocks += (account.group.situation?.survivor).map { labelled("To recover:", words.sentence($0)) }.asList
    let past = account.earlier(atMost: Self.witnessMaximum).map {
      paragraphs([$0.age, $0.sentence]) + [place($0.line)]
    }
    blocks.append(table(["earlier", "incident", "line"], past))
    return blocks + [omission(account.earlier.count - past.count, "more incident")]
  }

  /// The data at risk and what to do first, for logs that leave the cluster's state open.
  private var precaution: [String] {
    guard case .undecidedRestart? = report.reservation,
      let incident = context.diagnosis(of: report).incidents.first(where: \.endangersData)
    else { return [] }
    let says = IncidentSentences(incident, StatisticsSentences(context))
    let first = says.precaution.map {
      "**\(IncidentSentences.precautionLabel)** \(MarkdownText.advice($0, link: nil))"
    }
    return says.dataAtRisk.map { labelled(IncidentSentences.dataLabel, $0) }.asList + first.asList
  }

  private func blocks(of story: RunStory) -> [String] {
    let steps = story.steps(atMost: Self.witnessMaximum)
    let rows = (story.failures + steps).map { step in
      let text =
        step.line.flatMap(context.quotation(ofLine:)).map { "<br>" + MarkdownText.escaped($0) } ?? ""
      let event = MarkdownText.escaped(step.sentence) + (step.isWrong ? " **(wrong)**" : "")
      return [place(step.line), event + text]
    }
    var blocks = [table(["line", "event"], rows), omission(story.steps.count - steps.count, "more line")]
    if story.told == nil, let told = story.chapters.map({ ChapterWords($0, sentences) }) {
      blocks.append(
        table(["line", "event"], told.steps.map { [place($0.line)] + paragraphs([$0.sentence]) }))
      blocks += paragraphs([told.conclusion])
    }
    blocks += paragraphs(story.remarks)
    blocks += story.cause.map { labelled($0.label, $0.text) }.asList
    blocks += story.rule.map { labelled("Rule:", $0) }.asList + paragraphs(story.advice.asList)
    blocks += story.damage.map { labelled("Damage:", $0) }.asList
    guard !story.alsoViolated.isEmpty else { return blocks }
    return blocks + [labelled(story.alsoViolatedLabel, story.alsoViolated.joined(separator: ", "))]
  }

  private func blocks(of account: BehaviorAccount) -> [String] {
    let rows = account.steps.compactMap { account.words[$0] }.map { state in
      let number =
        state.number == account.markedState ? "**\(state.number) (wrong)**" : "\(state.number)"
      return [number] + paragraphs([account.words.label(of: state) ?? "", account.words.effect(of: state)])
    }
    var blocks = [MarkdownText.escaped(account.opening), table(["state", "action", "effect"], rows)]
    blocks += (account.findings + account.asides).map {
      $0.label.isEmpty ? MarkdownText.escaped($0.text) : labelled($0.label, $0.text)
    }
    return blocks + paragraphs([account.ending, account.coverage()])
  }

  /// The deviations, and the warnings that neither an incident nor the story covers.
  private func warnings(besides told: ClusterWarning?) -> String {
    let diagnosis = context.diagnosis(of: report)
    let open = Set(diagnosis.unexplainedWarnings.map(\.kind)).subtracting([.testFailed] + (told?.kind).asList)
    let others = diagnosis.warnings.filter { open.contains($0.kind) || context.fails(on: $0) }
    let deviations = DeviationSentences.all(in: report, sentences).flatMap { words -> [String] in
      let lines = words.deviation.lines.map {
        "\(MarkdownText.escaped(words.sentence($0))) (\(place($0.position)))"
      }
      let remarks = [words.remainder(after: lines.count), words.reason, words.advice].compactMap { $0 }
      return ["- **warning:** \(MarkdownText.escaped(words.title)) (`\(words.name)`)"]
        + (lines + paragraphs(remarks)).map { "  - \($0)" }
    }
    return (StatisticsSentences(context).markdown(others).dropLast() + deviations).joined(separator: "\n")
  }

  /// What the input could not show.
  private var caveats: [String] {
    let input = InputAccount(report, context: context)
    let reason = InconclusiveReason(report, context: context)?.explanation()
    let doubts: [String] = reason.asList + input.qualifications + input.caveats()
    return doubts.uniqued + [input.failure, input.period, input.coverage].compactMap { $0 }
  }

  private var whole: String {
    var options = TextOptions()
    options.isDetailed = true
    return block(ReportText(report, context: context, options: options).text, language: "text")
  }

  private func paragraphs(_ texts: [String]) -> [String] { texts.map(MarkdownText.escaped) }

  private func labelled(_ label: String, _ text: String) -> String {
    "**\(label)** \(MarkdownText.escaped(text))"
  }

  private func place(_ line: SourcePosition?) -> String {
    line.map { MarkdownText.code(sentences.location($0).replacing("|", with: "\\|")) } ?? ""
  }

  private func omission(_ count: Int, _ noun: String) -> String {
    count > 0 ? "and \(Numerals.count(count, noun))" : ""
  }

  private func block(_ text: String, language: String) -> String {
    MarkdownText.block(text, language: language).joined(separator: "\n")
  }

  /// Empty without rows.
  private func table(_ headings: [String], _ rows: [[String]]) -> String {
    guard !rows.isEmpty else { return "" }
    var lines = ([headings] + rows).map { "| \($0.joined(separator: " | ")) |" }
    lines.insert("|" + String(repeating: "---|", count: headings.count), at: 1)
    return lines.joined(separator: "\n")
  }
}
