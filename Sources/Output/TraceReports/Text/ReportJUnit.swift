package import RaftTraceChecker
import TraceFormat
package import TraceWording

/// The report as JUnit XML for CI servers: a test case for the verdict, the reading, each property, the replay and the warnings.
///
/// A violated property is a failure, and a property that was not observable is skipped. An inconclusive verdict and input that
/// could not be read to its end are errors. The cases are the same in every run, so that a server can compare runs.
package struct ReportJUnit {
  private struct TestCase {
    var name: String
    var assertions: Int
    /// The case's child element, if it did not pass.
    var outcome: (element: String, message: String, lines: [String])?
    /// What a passing case prints.
    var output: [String] = []
  }

  /// The test cases of one trace as XML, with their totals.
  package struct Suite {
    var lines: [String]
    var tests: Int
    var failures: Int
    var errors: Int
  }

  @Indirect private var report: CheckReport
  @Indirect private var context: ReportContext
  private let sentences: Sentences

  package init(_ report: CheckReport, context: ReportContext) {
    self.report = report
    self.context = context
    sentences = Sentences(symbols: context.symbols)
  }

  /// The document, ended by a newline.
  package var text: String { Self.document([suite(named: "raft-trace")]) }

  package static func document(_ suites: [Suite]) -> String {
    let totals = [\Suite.tests, \.failures, \.errors].map { count in
      suites.reduce(0) { $0 + $1[keyPath: count] }
    }
    let head = [
      "<?xml version=\"1.0\" encoding=\"UTF-8\"?>",
      "<testsuites tests=\"\(totals[0])\" failures=\"\(totals[1])\" errors=\"\(totals[2])\">",
    ]
    return (head + suites.flatMap(\.lines) + ["</testsuites>"]).joined(separator: "\n") + "\n"
  }

  /// The suite of a trace of which nothing could be read.
  package static func suite(named name: String, unread reason: String) -> Suite {
    suite(named: name, [TestCase(name: "Reading", assertions: 1, outcome: ("error", reason, []))])
  }

  package func suite(named name: String) -> Suite {
    var cases = [conclusiveness, reading] + report.unconditional.properties.map(property)
    if let conformance = report.unconditional.conformance { cases.append(replay(conformance)) }
    cases += [warnings, incidents]
    let headline = Headline(report, context: context)
    let violation = report.leadingFinding(context.diagnosis(of: report))
    let steps = headline.behavior?.lines ?? []
    if report.verdict == .violates, let i = cases.firstIndex(where: { $0.name == violation?.checkName }) {
      cases[i].outcome = (
        "failure", headline.behavior?.summary ?? headline.sentence,
        steps + (steps.isEmpty ? [] : [""]) + (cases[i].outcome?.lines ?? [])
      )
    } else {
      cases[0].output = [headline.title] + steps
      if headline.finding != nil { cases[0].outcome?.lines.insert(headline.title, at: 0) }
    }
    return Self.suite(named: name, cases)
  }

  private static func suite(named name: String, _ cases: [TestCase]) -> Suite {
    let name = XMLText.escaped(VisibleText.escaped(name))
    let counts = ["failure", "error", "skipped"].map { element in
      cases.count { $0.outcome?.element == element }
    }
    let totals = "tests=\"\(cases.count)\" failures=\"\(counts[0])\" errors=\"\(counts[1])\""
    let lines =
      ["  <testsuite name=\"\(name)\" \(totals) skipped=\"\(counts[2])\">"]
      + cases.flatMap { element($0, className: name) } + ["  </testsuite>"]
    return Suite(lines: lines, tests: cases.count, failures: counts[0], errors: counts[1])
  }

  private static func element(_ testCase: TestCase, className: String) -> [String] {
    let name = XMLText.escaped(testCase.name)
    let opening =
      "    <testcase classname=\"\(className)\" name=\"\(name)\" assertions=\"\(testCase.assertions)\""
    guard let outcome = testCase.outcome else {
      guard !testCase.output.isEmpty else { return [opening + "/>"] }
      let text = testCase.output.map(XMLText.escaped).joined(separator: "\n")
      return [opening + ">", "      <system-out>\(text)</system-out>", "    </testcase>"]
    }
    let element = "<\(outcome.element) message=\"\(XMLText.escaped(outcome.message))\""
    guard !outcome.lines.isEmpty else { return [opening + ">", "      \(element)/>", "    </testcase>"] }
    let text = outcome.lines.map(XMLText.escaped).joined(separator: "\n")
    return [opening + ">", "      \(element)>\(text)</\(outcome.element)>", "    </testcase>"]
  }

  /// CI servers count skipped cases as a pass, so an inconclusive verdict must be an error.
  private var conclusiveness: TestCase {
    var testCase = TestCase(name: "Conclusive", assertions: 1)
    if let reason = InconclusiveReason(report, context: context) {
      let lines = reason.lines.map { "\(sentences.location($0.position)): \($0.says)" }
      testCase.outcome = ("error", reason.headline, reason.explanation().asList + lines)
    }
    return testCase
  }

  private var reading: TestCase {
    let bad = context.inputs.filter { !$0.wasReadToEnd || $0.tally.badLines > 0 }
    var testCase = TestCase(name: "Reading", assertions: context.inputs.count)
    testCase.output = InputAccount(report, context: context).qualifications
    if !bad.isEmpty {
      testCase.outcome = (
        "error", "\(Numerals.count(bad.count, "file")) could not be read completely",
        bad.map { "\($0.file): \(Numerals.count($0.tally.badLines, "bad line"))" }
      )
    }
    return testCase
  }

  /// One case for all warnings and deviations, which fails only if the context asks for that.
  private var warnings: TestCase {
    let warnings = context.diagnosis(of: report).warnings
    let words = StatisticsSentences(context)
    let lines = warnings.flatMap(words.lines(ofWarning:))
    let deviations = DeviationSentences.all(in: report, sentences)
    var testCase = TestCase(
      name: "Warnings", assertions: WarningKind.all.count, output: lines + deviations.flatMap(\.lines))
    let failing = warnings.first { context.fails(on: $0) }.map { words.title($0) }
    if let title = failing ?? deviations.first(where: { context.fails(on: $0.name) })?.title {
      testCase.outcome = ("failure", title, testCase.output)
    }
    return testCase
  }

  /// One case that prints all incidents, and fails only if the context names the cause of one, or the state.
  private var incidents: TestCase {
    let all = context.diagnosis(of: report).incidents
    let words = StatisticsSentences(context)
    var testCase = TestCase(name: "Incidents", assertions: all.count, output: all.flatMap(words.lines(of:)))
    if let failing = all.first(where: context.fails(on:)) {
      testCase.outcome = ("failure", failing.headline(words), testCase.output)
    } else if context.failingState != nil, case let headline = Headline(report, context: context),
      context.fails(on: headline.state)
    {
      testCase.outcome = ("failure", headline.title, testCase.output)
    } else if let asked = context.failingState, case let headline = Headline(report, context: context),
      headline.state?.mayHide(asked) == true
    {
      testCase.outcome = ("error", headline.title, testCase.output)
    }
    return testCase
  }

  private func property(_ result: PropertyResult) -> TestCase {
    var testCase = TestCase(name: result.kind.name, assertions: result.facts)
    switch result.status {
    case .held: break
    case .notObservable:
      testCase.outcome = ("skipped", "not observable: \(result.whyUndecided)", [])
    case .violated:
      let violations = report.violations.filter { $0.property == result.kind }
      let description = PropertyDescription(result.kind)
      testCase.outcome = failure(violations, of: "\(description.sentence) (\(description.reference))")
    }
    return testCase
  }

  private func replay(_ conformance: ConformanceResult) -> TestCase {
    var testCase = TestCase(name: ConformanceDescription.name, assertions: conformance.facts)
    switch conformance.status {
    case .conforms where conformance.facts > 0: break
    case .inconclusive where report.isConditional: testCase.outcome = ("skipped", CheckReport.guessReason, [])
    case .conforms, .inconclusive:
      let limits =
        conformance.limits.map { sentences.sentence($0) } + [conformance.whyInconclusive].compactMap { $0 }
      testCase.outcome = (
        "skipped", limits.isEmpty ? "no event had enough detail to check" : limits.joined(separator: "; "), []
      )
    case .violates:
      let rule = "\(ConformanceDescription.sentence) (\(ConformanceDescription.reference))"
      testCase.outcome = failure(conformance.refutations, of: rule)
    }
    return testCase
  }

  /// The first violation is the message; the text has the lines of all.
  private func failure(
    _ violations: [Finding], of rule: String
  ) -> (element: String, message: String, lines: [String]) {
    var lines = [rule]
    for violation in violations {
      lines += ["", sentences.sentence(violation)]
      lines += violation.witnesses.map { "\(sentences.location($0.position)): \(sentences.sentence($0))" }
    }
    return ("failure", violations.first.map(sentences.fault) ?? rule, lines)
  }
}
