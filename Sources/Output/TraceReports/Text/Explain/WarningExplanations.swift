import RaftTraceChecker
import TraceWording

/// The pages of `raft-trace explain` about warnings, the causes of incidents and the rules of the diagnosis.
enum WarningExplanations {
  static var all: [Explanation] { warnings + causes + rules + lists }

  private static var lists: [Explanation] {
    [
      list("causes", of: causes, "the errors that check connects to what Raft did"),
      list("warnings", of: warnings, "the problems that are not proven violations, most serious first"),
    ]
  }

  private static func list(_ name: String, of items: [Explanation], _ sentence: String) -> Explanation {
    let lines = items.map { "\($0.name): \($0.sentence)" }
    return Explanation(
      name: name, sentence: sentence, paragraphs: ["raft-trace explain NAME describes each one."],
      items: lines, source: ManualPage.diagnosis)
  }

  private static var rules: [Explanation] {
    DiagnosisRule.all.map { rule in
      Explanation(
        name: rule.name, sentence: rule.summary,
        paragraphs: [rule.meaning, "This is an inference of the diagnosis, which check --why names."],
        source: ManualPage.diagnosis)
    }
  }

  private static var causes: [Explanation] {
    CauseTable.builtIn.causes.filter(\.isProblem).map { cause in
      Explanation(
        name: cause.name, sentence: cause.summary,
        paragraphs: [
          cause.meaning, "What to do: \(cause.generalAdvice)",
          "This is a cause of incidents, which check and stats report, with the system's own commands where they are known.",
        ], source: ManualPage.diagnosis)
    }
  }

  private static var warnings: [Explanation] {
    WarningKind.all.map { kind in
      let remedy = "What to do: \(kind.remedy)"
      let advice = kind.testAdvice.map {
        ["In a test of your own program: \($0)", "In a deployed cluster: \(kind.causes) \(remedy)"]
      }
      let status = "This is a warning of check and stats. It changes the exit status only with --fail-on."
      return Explanation(
        name: kind.name, sentence: kind.summary,
        paragraphs: [kind.meaning] + (advice ?? [kind.causes, remedy]) + [status],
        source: ManualPage.diagnosis)
    }
  }
}
