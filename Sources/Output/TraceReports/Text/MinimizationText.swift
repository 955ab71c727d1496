import RaftTraceChecker
import TraceFormat

/// The text report of a minimization: how much was removed and how, the remaining steps, and what they violate.
public struct MinimizationText {
  private let summary: MinimizationSummary
  private let file: String?
  private let options: TextOptions
  private var minimization: Minimization { summary.minimization }

  /// - Parameter file: the written trace, if `check` and `render` can read it.
  public init(_ summary: MinimizationSummary, file: String? = nil, options: TextOptions = TextOptions()) {
    self.summary = summary
    self.file = file
    self.options = options
  }

  /// The whole text; every line ends with a newline and fits into the options' width, unless a `file:line` does not.
  public var text: String {
    var page = TextPage(width: options.width)
    writeSizes(to: &page)
    if let account = summary.account {
      write(account, to: &page)
    } else {
      writeMethod(to: &page)
      writeProof(to: &page)
      writeNames(to: &page)
      page.blank()
      writeSteps(to: &page)
      writeViolation(to: &page)
    }
    page.next(commands: next)
    return page.text(options.colour)
  }

  /// Writes how a model's counterexample was shortened, every step that remains, and what is wrong.
  private func write(_ account: BehaviorAccount, to page: inout TextPage) {
    if let failure = summary.original?.statedFailure {
      page.paragraph("Original: \(failure)", indent: 2, hanging: 2)
    }
    page.paragraph(method(for: account.behavior), indent: 2, hanging: 2)
    if summary.isVerified || summary.ending != .finished { writeProof(to: &page) }
    page.blank()
    let name = account.violation?.name ?? minimization.target.name(in: summary.report)
    page.flow(
      [TextSpan("VIOLATES", .violated), TextSpan(name, .heading), TextSpan("– \(account.headline)")],
      hanging: 4)
    page.blank()
    summary.table(account).write(to: &page)
    page.blank()
    for (label, text) in account.findings {
      page.flow([TextSpan(label, .heading), TextSpan(text)], hanging: 2)
    }
    page.blank()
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
        "This is a new run with the same wrong step. Each step repeats one of the original under the same "
        + "conditions. \(checker) has not checked this run\(unused). "
        + "It ends at the violation below, where the specification's own invariant may still hold."
    }
  }

  private func writeSizes(to page: inout TextPage) {
    let (before, after) = (minimization.before, minimization.after)
    var verdict = isSmaller ? "MINIMIZED" : "NOT MINIMIZED"
    if case .untouched = minimization.method, summary.isVerified { verdict = "ALREADY MINIMAL" }
    var parts = [change("events", before.events, after.events)]
    if let steps = before.steps, let fewer = after.steps { parts.append(change("steps", steps, fewer)) }
    parts.append(change("servers", before.servers, after.servers))
    parts.append(change("terms", before.terms, after.terms))
    if minimization.counterexample != nil, let steps = before.steps, let fewer = after.steps {
      parts = [change("steps", steps, fewer)]
    }
    page.flow(
      [TextSpan(verdict, isSmaller ? .held : .undecided), TextSpan("–")] + TextSpan.list(parts), hanging: 4)
  }

  /// Compares steps where possible, because a re-execution records more events per step than a log does.
  private var isSmaller: Bool {
    let (before, after) = (minimization.before, minimization.after)
    let isShorter =
      before.steps.flatMap { steps in after.steps.map { $0 < steps } } ?? (after.events < before.events)
    return isShorter || after.servers < before.servers || after.terms < before.terms
  }

  private func change(_ name: String, _ before: Int, _ after: Int) -> String {
    "\(name) \(Numerals.grouped(before)) → \(Numerals.grouped(after))"
  }

  private func writeMethod(to page: inout TextPage) {
    let words: String
    switch minimization.method {
    case .evidence:
      words = "Kept a subset of the original lines that proves the violation"
    case .untouched:
      words =
        summary.isVerified
        ? "Re-executed in the model. No step could be removed, so the trace is unchanged"
        : "Re-executed in the model. No shorter run with the same fault was found, so the trace is unchanged"
    case .rerun(let rerun):
      words = "Re-executed with fewer steps in the model of \(rules(rerun))" + kept(rerun.deviationCount)
    }
    page.paragraph(words, indent: 2, hanging: 4)
  }

  /// Names the model variant that explains the trace, and the others that do too.
  private func rules(_ rerun: Minimization.RerunDescription) -> String {
    guard let mutation = rerun.mutation else { return "Raft" }
    guard !rerun.alternatives.isEmpty else { return "Raft with mutation \(mutation)" }
    let others = rerun.alternatives.prefix(2).joined(separator: ", ")
    let more = rerun.alternatives.count > 2 ? " and \(rerun.alternatives.count - 2) more" : ""
    return "Raft with mutation \(mutation) (\(others)\(more) would also explain the trace)"
  }

  /// Says how many steps break the model's rules.
  private func kept(_ count: Int) -> String {
    guard count > 0 else { return "" }
    let verb = count == 1 ? "breaks the model's rules and was" : "break the model's rules and were"
    return "; \(Numerals.count(count, "step")) \(verb) copied from the trace"
  }

  /// Writes whether the result is 1-minimal, and how many candidates were checked.
  private func writeProof(to page: inout TextPage) {
    let label = TextSpan("1-minimal:", .heading)
    if summary.isVerified {
      page.flow([label, TextSpan("verified", .held), TextSpan("– \(verification)")], indent: 2, hanging: 4)
    } else {
      page.flow(
        [label, TextSpan("not proven", .undecided), TextSpan("– \(excuse)")], indent: 2, hanging: 4)
    }
    let calls = Numerals.count(minimization.oracleCalls, "candidate")
    let time = summary.seconds.map { " in \(Self.seconds($0))" } ?? ""
    page.paragraph("\(calls) checked\(time)", indent: 2, hanging: 4)
  }

  private var verification: String {
    if case .property(let name, _) = minimization.target, name.isAboutClients {
      return "no operation can be removed without losing the violation or a write that could explain a read"
    }
    let steps = minimization.after.steps
    let count = steps ?? minimization.after.events
    let (one, rest) = steps == nil ? ("event", " (with the events that depend on it)") : ("step", "")
    let removal =
      count == 1
      ? "removing the only \(one)" : "removing any one of the \(Numerals.count(count, one))\(rest)"
    if minimization.counterexample != nil { return "\(removal) leaves no such run" }
    let others = minimization.conditionStepCount
    guard others > 0 else { return "\(removal) removes the violation" }
    return "\(removal) removes the violation or, for \(Numerals.count(others, "step")), changes how it arises"
  }

  /// Why the result is not known to be 1-minimal.
  private var excuse: String {
    guard minimization.isConfirmed(by: summary.report) else {
      return "the check of the written trace does not agree with the result"
    }
    return switch summary.ending {
    case .finished: "not every part of the result was shown to be necessary for the violation"
    case .budget: "the budget ran out; this is the smallest trace found so far"
    case .interrupted: "interrupted; this is the smallest trace found so far"
    }
  }

  /// Shows tenths of a second only below ten seconds.
  private static func seconds(_ seconds: Double) -> String {
    let tenths = Int((seconds * 10).rounded())
    return tenths < 100 ? "\(tenths / 10).\(tenths % 10) s" : "\(Numerals.grouped(tenths / 10)) s"
  }

  private func writeNames(to page: inout TextPage) {
    let names = summary.renamed.map { "\($0.name) was \(VisibleText.name($0.original))" }
    guard !names.isEmpty else { return }
    page.flow(
      [TextSpan("Servers:", .heading), TextSpan(names.joined(separator: ", "))], indent: 2, hanging: 4)
  }

  private func writeSteps(to page: inout TextPage) {
    let steps = summary.steps
    guard !steps.isEmpty else { return }
    page.paragraph("Steps", .heading)
    let remark = TextSpan("← copied from the trace", .remark, isUnbroken: true)
    page.list(steps.map { [TextSpan($0.words)] + ($0.isDeviation ? [remark] : []) })
    page.blank()
  }

  /// Writes the target's violation as the first screen of `check` does.
  private func writeViolation(to page: inout TextPage) {
    var context = summary.context
    context.diagnosis = nil
    let screen = FirstScreen(
      ReportText(summary.targetReport, context: context, options: options), limits: ScreenLimits())
    if let story = screen.diagnosis.story.map({ StorySections(screen: screen, story: $0) }) {
      page.append(story.heading)
      page.blank()
      page.append(story.cause)
      page.append(story.steps)
    }
    let others = ViolationTarget.all(of: summary.report).map { $0.name(in: summary.report) }
      .filter { $0 != minimization.target.name(in: summary.report) }
    if !others.isEmpty {
      page.flow(
        [TextSpan("Also violated:", .heading), TextSpan(others.joined(separator: ", "))], hanging: 4,
        maximum: 2)
    }
    page.blank()
  }

  private var next: [[String]] {
    guard let file else { return [] }
    let name = file.split(separator: "/").last.map(String.init) ?? file
    let stem = name.hasSuffix(".ndjson") ? String(name.dropLast(".ndjson".count)) : name
    let picture = (stem.hasPrefix("-") ? "./" : "") + stem + ".svg"
    return [
      ["raft-trace", "check", file],
      ["raft-trace", "render", "-o", ShellCommand.quote(picture), file],
    ]
  }
}
