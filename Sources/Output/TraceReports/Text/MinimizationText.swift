import RaftTraceChecker
import TraceFormat
package import TraceWording

/// The text report of a minimization: its size, its steps, and the failing case.
package struct MinimizationText {
  @Indirect private var summary: MinimizationSummary
  private let file: String?
  private let options: TextOptions
  private var minimization: Minimization { summary.minimization }

  /// - Parameter file: the written trace, if `check` and `render` can read it.
  package init(_ summary: MinimizationSummary, file: String? = nil, options: TextOptions = TextOptions()) {
    self.summary = summary
    self.file = file
    self.options = options
  }

  /// The whole text; every line ends with a newline and fits into the options' width, unless a `file:line` does not.
  package var text: String {
    let account = summary.account
    let result = section(writeResult)
    let failingCase = section { FailingCaseReport(summary)?.write(to: &$0) }
    let body = account.map { story($0) + [failingCase] } ?? violation(after: result, with: failingCase)
    let sections = [result] + body + [section { writeStatistics(account, to: &$0) }]
    return TextPage(width: options.width, joining: sections).text(options.colour)
  }

  private func section(_ write: (inout TextPage) -> Void) -> TextPage {
    TextPage(width: options.width, write)
  }

  /// What is wrong in a model's counterexample, with every step that remains.
  private func story(_ account: BehaviorAccount) -> [TextPage] {
    let name = account.name ?? minimization.target.displayName
    let heading = [
      TextSpan("VIOLATES", .violated), TextSpan(name, .heading), TextSpan("– \(account.headline)"),
    ]
    return [
      section { $0.flow(heading, hanging: 4) }, section(summary.table(account).write),
      section { for (label, text) in account.findings { $0.labelled(label, text) } },
    ]
  }

  private func writeStatistics(_ account: BehaviorAccount?, to page: inout TextPage) {
    if let choice = summary.choice { page.labelled("Input:", choice) }
    if let failure = summary.original?.statedFailure { page.labelled("Original:", failure) }
    if let method = account.map({ method(for: $0.behavior) }) ?? method { page.labelled("Method:", method) }
    if let assumption = minimization.report.assumption { page.paragraph(assumption) }
    for remark in summary.printedStates?.numberingRemarks ?? [] { page.paragraph(remark) }
    if summary.ending != .finished { writeEarlyEnd(to: &page) }
    if let hint = summary.original?.behavior.specificationHint { page.labelled("Hint:", hint) }
    if let remark = InputAccount(summary.report, context: summary.context).guessRemark {
      page.paragraph(remark, .undecided, hanging: 2)
    }
    let trust = summary.report.guess == .trusted ? [GuessWords.option] : []
    let recording = minimization.result.recording
    let voters: [String] =
      switch recording.voters {
      // The result has them as its configuration.
      case _ where recording.grants(.voters) && !recording.configurations.isEmpty: []
      case .count(let count)?: ["--voters", "\(count)"]
      case .names(let names)?: ["--voters", ShellCommand.quote(names.joined(separator: ","))]
      case nil: []
      }
    page.next(commands: Self.next(for: file, options: summary.context.allowingOptions + trust + voters))
  }

  private func method(for behavior: CheckedBehavior) -> String {
    switch minimization.method {
    case .untouched:
      return "Nothing shorter with the same wrong step was found, so the behavior is unchanged."
    case .evidence:
      return "This is an excerpt, not a run. It keeps the wrong step and steps on which the failure depends, "
        + "with their original state numbers."
    case .rerun:
      let checker = behavior.checker.map { VisibleText.escaped($0) } ?? "The model checker"
      let names = VisibleText.escaped(behavior.unusedVariables.joined(separator: ", "))
      let unused = names.isEmpty ? "" : ", which ignores \(names)"
      return
        "This is a new run with the same wrong step. Each step imitates a step that the original took under the same "
        + "conditions. \(checker) has not checked this run\(unused). "
        + "The specification's own invariant may still hold at its end."
    }
  }

  private func writeResult(to page: inout TextPage) {
    let after = minimization.after
    var verdict = isSmaller ? "MINIMIZED" : "NOT MINIMIZED"
    if !isSmaller, summary.isVerified || isIrreducibleExcerpt { verdict = "ALREADY MINIMAL" }
    let count = after.steps ?? after.events - summary.summaryCount
    let total = after.steps == nil ? minimization.before.events : minimization.before.steps
    var left = Numerals.count(count, "step")
    if minimization.counterexample == nil, after.servers > 0 {
      left += " on \(Numerals.count(after.servers, "server"))"
    }
    left += count == 1 ? " is left" : " are left"
    if let total, isSmaller { left += " of \(Numerals.grouped(total))" }
    page.flow([TextSpan(verdict, isSmaller ? .held : .undecided), TextSpan("– \(left)")], hanging: 4)
    guard summary.account == nil, !summary.renamed.isEmpty else { return }
    let names = summary.renamed.map { "\($0.name) was \(VisibleText.name($0.original))" }
    page.paragraph("The servers were renamed: \(names.joined(separator: ", ")).", indent: 2)
  }

  /// Whether the search has tried each removal that keeps the trace's declarations true.
  private var isIrreducibleExcerpt: Bool {
    guard case .evidence = minimization.method else { return false }
    return summary.ending == .finished && minimization.counterexample == nil
  }

  /// Compares steps where possible, because a re-execution records more events per step than a log does.
  private var isSmaller: Bool {
    let before = minimization.before
    let after = minimization.after
    let isShorter =
      before.steps.flatMap { steps in after.steps.map { $0 < steps } } ?? (after.events < before.events)
    return isShorter || after.servers < before.servers || after.terms < before.terms
  }

  /// Nil unless the result is a new run, which the reader must not take for the original.
  private var method: String? {
    if case .rerun(let rerun) = minimization.method { method(of: rerun) } else { nil }
  }

  /// Names the model variant that explains the trace, the others that do too, and the steps that none explains.
  private func method(of rerun: Minimization.RerunDescription) -> String {
    let model = rerun.mutation.map { "Raft with mutation \($0)" } ?? "Raft"
    var sentences = ["Rerun with fewer steps in the model of \(model)."]
    if rerun.mutation != nil, !rerun.alternatives.isEmpty {
      let more = rerun.alternatives.count > 2 ? ["\(rerun.alternatives.count - 2) more"] : []
      let others = Numerals.list(Array(rerun.alternatives.prefix(2)) + more, "and")
      sentences.append(
        "The \(rerun.alternatives.count == 1 ? "mutation" : "mutations") \(others) would explain it too.")
    }
    if rerun.deviationCount > 0 {
      sentences.append(
        rerun.deviationCount == 1
          ? "1 step breaks the model's rules and was copied from the trace."
          : "\(rerun.deviationCount) steps break the model's rules and were copied from the trace.")
    }
    return sentences.joined(separator: " ")
  }

  private func writeEarlyEnd(to page: inout TextPage) {
    let excuse = TextSpan("– \(Self.excuse(for: summary.ending))")
    page.flow([TextSpan("1-minimal:", .heading), TextSpan("not proven", .undecided), excuse], hanging: 2)
    page.labelled("Search:", Self.search(candidates: minimization.oracleCalls, seconds: summary.seconds))
  }

  static func search(candidates: Int, seconds: Double?) -> String {
    "\(Numerals.count(candidates, "candidate")) checked" + (seconds.map { " in \(Self.seconds($0))" } ?? "")
  }

  static func excuse(for ending: MinimizationSummary.Ending) -> String {
    switch ending {
    case .finished: "the search ended early"
    case .budget: "the budget ran out; this is the smallest trace found so far"
    case .interrupted: "interrupted; this is the smallest trace found so far"
    }
  }

  /// Shows tenths of a second only below ten seconds.
  private static func seconds(_ seconds: Double) -> String {
    let tenths = Int((seconds * 10).rounded())
    return tenths < 100 ? "\(tenths / 10).\(tenths % 10) s" : "\(Numerals.grouped(tenths / 10)) s"
  }

  private func writeSteps(to page: inout TextPage) {
    let steps = summary.steps
    guard !steps.isEmpty else { return }
    page.paragraph("Steps to reproduce it:", .heading)
    let remark = TextSpan("← copied from the trace", .remark, isUnbroken: true)
    page.list(steps.map { [TextSpan($0.words)] + ($0.isDeviation ? [remark] : []) })
  }

  /// The story of the target's violation, as the first screen of `check` has it, with the steps and the failing case.
  ///
  /// An excerpt's steps come last if they would push the cause off the first screen.
  private func violation(after result: TextPage, with failingCase: TextPage) -> [TextPage] {
    let ending = [section(writeSteps), failingCase]
    let report = summary.toldReport
    var context = summary.context
    context.diagnosis = Diagnosis(report, statistics: context.diagnosis?.statistics)
    let frame = ScreenFrame(ReportText(report, context: context, options: options))
    let target = minimization.target.name
    let others = ViolationTarget.all(of: summary.report).filter { $0.name != target }
      .map { $0.displayName }.filter { $0 != target }.uniqued
    guard frame.diagnosis.story != nil, var story = frame.headline.story else {
      guard !others.isEmpty else { return ending }
      return [section { $0.labelled(report.alsoViolatedLabel, others.joined(separator: ", ")) }] + ending
    }
    if !summary.tellsStoryOfCheck { story.alsoViolated = others }
    // With --only, the result may end before the damage.
    if report.damage.isEmpty { story.damage = nil }
    let screen = StoryScreen(frame, mayBeShort: false)
    let conclusion = screen.conclusion(of: story, .standard)
    guard let excerpt = ExcerptSteps(summary, story: story) else {
      return [frame.heading, screen.steps(of: story, .standard), conclusion] + ending
    }
    let list = section { excerpt.write(with: StoryList(rows: frame.rows, context: context), to: &$0) }
    let inOrder = [frame.heading, list, conclusion]
    let fitsScreen =
      TextPage(width: options.width, joining: [result] + inOrder).height <= options.heightMaximum
    guard !fitsScreen else { return inOrder + ending }
    var steps = section { $0.paragraph("The steps that are left:", .heading) }
    steps.append(list)
    return [frame.heading, conclusion, failingCase, steps]
  }

  static func next(for file: String?, options: [String] = []) -> [[String]] {
    guard let file else { return [] }
    let name = file.split(separator: "/").last.map(String.init) ?? file
    let stem =
      [".ndjson", ".out"].first(where: name.hasSuffix).map { String(name.dropLast($0.count)) } ?? name
    let picture = (stem.hasPrefix("-") ? "./" : "") + stem + ".svg"
    return [
      ["raft-trace", "check"] + options + [file],
      ["raft-trace", "render", "-o", ShellCommand.quote(picture)] + options + [file],
    ]
  }
}
