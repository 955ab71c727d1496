package import RaftTraceChecker
import TraceFormat
package import TraceWording

/// The answers as Markdown, to paste into an issue: a heading for each group, and a list for each question.
package struct StatisticsMarkdown {
  private let report: StatisticsReport
  private let words: StatisticsSentences
  @Indirect private var account: ClusterAccount?
  private let safety: SafetyNote?

  package init(_ report: StatisticsReport, context: ReportContext) {
    self.report = report
    words = StatisticsSentences(context)
    account = ClusterAccount(report, context: context)
    safety = SafetyNote(context)
  }

  package var text: String {
    var lines = words.recording.hasGuesses ? ["**\(InputAccount.guessNotice)**", ""] : []
    if let account { lines += ["**\(account.state.word)** \(MarkdownText.escaped(account.paragraph))", ""] }
    if let safety {
      let word = safety.replacesState ? "**\(Phase.State?.none.word)** " : ""
      lines += [word + MarkdownText.escaped(safety.text), ""]
    }
    for group in report.groups {
      if report.groups.count > 1 || group.group != TraceSymbols.defaultGroup {
        lines += ["## \(MarkdownText.escaped(words.heading(of: group)))", ""]
      }
      lines += words.markdown(situationOf: group, in: account?.course)
      if !group.warnings.isEmpty { lines += ["### Warnings", ""] + words.markdown(group.warnings) }
      for answer in group.answers { lines += section(answer) }
    }
    if let group = report.groupWithoutEvents {
      lines += words.markdown(situationOf: group, in: account?.course)
    }
    if report.groups.isEmpty { lines.append("No line was recognized as a Raft event.") }
    return lines.joined(separator: "\n") + "\n"
  }

  private func section(_ answer: StatisticsAnswer) -> [String] {
    let lacks = answer.missing.map { MarkdownText.escaped(words.lack($0)) }.joined(separator: "; ")
    var lines = ["### \(words.title(answer.question))", ""]
    switch answer.confidence {
    case .notObservable: lines.append("*Not observable: \(lacks.isEmpty ? "no line shows this" : lacks)*")
    case .firm, .partial:
      lines += answer.facts.map { item($0) }
      if answer.facts.isEmpty { lines.append("None.") }
      if !lacks.isEmpty { lines += ["", "*Incomplete, because \(lacks).*"] }
    }
    return lines + [""]
  }

  private func item(_ fact: any Fact) -> String {
    let places = fact.lines.map { MarkdownText.code(words.sentences.location($0)) }
    return "- \(MarkdownText.escaped(words.sentence(fact)))"
      + (places.isEmpty ? "" : " (\(places.joined(separator: ", ")))")
  }
}
