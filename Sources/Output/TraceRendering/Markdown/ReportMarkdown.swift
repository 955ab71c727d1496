public import RaftTraceChecker
import TraceFormat

/// The report as Markdown for an issue: the verdict, its proof, a sequence diagram, and the rest in a collapsed section.
///
/// Nothing is collapsed if there is no violation, because the warnings and unobservable properties qualify that verdict.
public struct ReportMarkdown {
  private let report: CheckReport
  private let context: ReportContext
  private let diagram: SequenceDiagram?
  private let sentences: Sentences

  /// The most lines of a proof in the table; a longer proof appears in full only in the collapsed report.
  static let witnessMaximum = 12

  /// - Parameter diagram: what happened around the violation; GitHub and GitLab draw it.
  public init(_ report: CheckReport, context: ReportContext, diagram: SequenceDiagram? = nil) {
    self.report = report
    self.context = context
    self.diagram = diagram
    sentences = Sentences(symbols: context.symbols)
  }

  /// The document, ended by a newline.
  public var text: String {
    if let account = BehaviorAccount(report, context: context) {
      return (self.lines(of: account) + picture + folded(whole)).joined(separator: "\n") + "\n"
    }
    let violations = ReportedViolation.all(in: report)
    var lines = violations.first.map(proof) ?? []
    let (diagnosis, words) = (context.diagnosis(of: report), StatisticsSentences(context))
    if let cause = diagnosis.story.flatMap(words.cause) {
      lines = ["**\(cause.label)** \(MarkdownText.escaped(cause.text))", ""] + lines
    }
    lines += diagnosis.statistics?.clusters.flatMap(words.markdown(situationOf:)) ?? []
    lines += words.markdown(diagnosis.warnings) + deviations
    lines += picture
    lines += report.verdict == .violates ? folded(whole) : whole
    return (heading(violations.first) + lines).joined(separator: "\n") + "\n"
  }

  private var picture: [String] {
    diagram.map { MarkdownText.block($0.mermaid(), language: "mermaid") + [""] } ?? []
  }

  private func lines(of account: BehaviorAccount) -> [String] {
    let verdict = report.verdict.rawValue.uppercased() + (account.violation.map { " \($0.name)" } ?? "")
    let rows = account.steps.compactMap { account.words[$0] }.map { state in
      let number =
        state.number == account.wrongStep?.state ? "**\(state.number) (wrong)**" : "\(state.number)"
      let cells = [account.words.label(of: state) ?? "", account.words.effect(of: state)]
      return "| \(number) | \(cells.map(MarkdownText.escaped).joined(separator: " | ")) |"
    }
    var blocks = [
      "**\(verdict)** – \(MarkdownText.escaped(account.headline))", MarkdownText.escaped(account.opening),
    ]
    if !rows.isEmpty {
      blocks.append((["| state | action | effect |", "|--:|---|---|"] + rows).joined(separator: "\n"))
    }
    blocks += (account.findings + account.asides).map { "**\($0.label)** \(MarkdownText.escaped($0.text))" }
    blocks += [account.ending, account.coverage()].map(MarkdownText.escaped)
    return blocks.filter { !$0.isEmpty }.flatMap { [$0, ""] }
  }

  private func heading(_ violation: ReportedViolation?) -> [String] {
    switch (report.verdict, violation) {
    case (.violates, .property(let violation)?):
      let description = context.describe(violation.property)
      return [
        "**VIOLATES \(violation.property.rawValue)** – \(MarkdownText.escaped(description.sentence)) (\(description.reference))",
        "",
      ]
    case (.violates, .step(let refutation)?):
      return [
        "**VIOLATES Raft** – \(MarkdownText.escaped(sentences.fault(refutation)))",
        "",
      ]
    case (.violates, nil): return ["**VIOLATES Raft**", ""]
    case (.conforms, _):
      let incident = context.diagnosis?.leadingIncident?.headline(StatisticsSentences(context))
      return [
        "**CONFORMS** – no safety violation" + (incident.map { ", but \(MarkdownText.escaped($0))" } ?? ""),
        "",
      ]
    case (.inconclusive, _):
      guard let reason = InconclusiveReason(report, context: context) else { return [] }
      let explanation = reason.explanation().map { [MarkdownText.escaped($0), ""] } ?? []
      return ["**INCONCLUSIVE** – \(MarkdownText.escaped(reason.clause))", ""] + explanation
    }
  }

  private func proof(_ violation: ReportedViolation) -> [String] {
    let group = report.groups > 1 ? "group \(sentences.name(violation.group)): " : ""
    let shown = violation.witnesses.prefix(Self.witnessMaximum)
    var lines = [
      MarkdownText.escaped(group + violation.sentence(by: sentences)), "", "| line | event |", "|---|---|",
    ]
    for witness in shown {
      let place = MarkdownText.code(sentences.location(witness.position).replacing("|", with: "\\|"))
      lines.append("| \(place) | \(MarkdownText.escaped(sentences.sentence(witness))) |")
    }
    lines.append("")
    let rest = violation.witnesses.count - shown.count
    if rest > 0 { lines += ["and \(Numerals.count(rest, "more line"))", ""] }
    return lines
  }

  private var deviations: [String] {
    let items = DeviationSentences.all(in: report, sentences).flatMap { words -> [String] in
      let lines = words.deviation.lines.map {
        "\(MarkdownText.escaped(words.sentence($0))) (\(MarkdownText.code(sentences.location($0.position))))"
      }
      let remarks = [words.remainder(after: lines.count), words.reason, words.advice].compactMap { $0 }
      return ["- **warning:** \(MarkdownText.escaped(words.title)) (`\(words.name)`)"]
        + (lines + remarks.map(MarkdownText.escaped)).map { "  - \($0)" }
    }
    return items.isEmpty ? [] : items + [""]
  }

  private var whole: [String] {
    var options = TextOptions()
    options.isDetailed = true
    return MarkdownText.block(ReportText(report, context: context, options: options).text, language: "text")
  }

  private func folded(_ lines: [String]) -> [String] {
    ["<details><summary>Full report</summary>", ""] + lines + ["", "</details>"]
  }
}
