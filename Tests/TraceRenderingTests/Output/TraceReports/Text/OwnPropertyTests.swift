import RaftTraceTestSupport
import Testing
import TraceEvents
import TraceFormat
import TraceRendering

@testable import RaftTraceChecker

extension PropertyKind {
  fileprivate static let smallTermSteps = PropertyKind(
    name: "SmallTermSteps", checkedBy: SmallTermStepsProperty.self,
    sentence: "a server's term falls by at most ten at a time", reference: "Raft §5.1",
    why: "A leap suggests a damaged term.", needs: ["two terms of one server"])
}

/// It has state, so that it shows whether copies of a check share it.
private struct SmallTermStepsProperty: FactProperty {
  private var latest = SlotArray<(term: Term, witness: Witness)?>(nil)

  mutating func consider(_ event: TraceEvent, _ context: EventContext, _ findings: inout Findings) {
    guard let term = event.observation.currentTerm.value else { return }
    let witness = event.witness(ofTerm: term)
    defer { latest[context.slot] = (term, witness) }
    guard let earlier = latest[context.slot] else { return }
    findings.tested()
    guard term.rawValue + 10 < earlier.term.rawValue else { return }
    findings.violate(
      .lowersTerm(from: earlier.term, to: term, inRestart: false),
      at: event, witnesses: [earlier.witness, witness])
  }
}

@Suite("A property that only a catalogue names")
struct OwnPropertyTests {
  private static let catalogue = [PropertyKind.electionSafety, .smallTermSteps]

  private func check(terms: Int..., only: [PropertyKind]? = nil) throws -> CheckResult {
    let lines =
      [#"{"format":"raft-trace","version":1}"#]
      + terms.map { #"{"event":"observed","server":"n1","after":{"currentTerm":\#($0)}}"# }
    var options = CheckOptions()
    options.catalogue = Self.catalogue
    options.layers = [.facts]
    options.properties = only
    let source = ByteSource(bytes: Array((lines.joined(separator: "\n") + "\n").utf8))
    return try TraceChecker.check(sources: [source], options: options)
  }

  private func details(_ result: CheckResult) -> String {
    var options = TextOptions()
    options.isDetailed = true
    return ReportText(result, options: options).text
  }

  @Test("Every report states its violation under its name and with its sentence")
  func violated() throws {
    let result = try check(terms: 50, 1)
    let report = result.report
    let context = ReportContext(result)
    #expect(report.verdict == .violates && report.violated == [.smallTermSteps])
    #expect(report.violations.first?.witnesses.map(\.position.line) == [2, 3])
    let texts = [
      ReportText(result).text, details(result), ReportJSON(report, context: context).text,
      ReportJUnit(report, context: context).text, ReportSARIF(report, context: context, version: "1").text,
      ReportMarkdown(report, context: context, diagram: nil).text,
    ]
    for text in texts {
      #expect(text.contains("SmallTermSteps") && text.contains("50"), "\(text)")
      #expect(text.contains("term falls by at most ten"), "\(text)")
    }
    #expect(ViolationTarget.all(of: report).map { $0.name } == ["SmallTermSteps"])
  }

  @Test("It holds, with the number of its checks")
  func held() throws {
    let result = try check(terms: 12, 2, 2)
    #expect(result.verdict == .conforms && result.report.status(.smallTermSteps) == .held)
    #expect(details(result).contains("SmallTermSteps (2 checks)"), "\(details(result))")
  }

  @Test("It is not observable without what it needs")
  func notObservable() throws {
    let result = try check(terms: 1)
    #expect(result.report.status(.smallTermSteps) == .notObservable)
    let row = details(result).split(separator: "\n").first { $0.contains("    SmallTermSteps ") }
    #expect(row?.hasSuffix(" two terms of one server") == true, "\(details(result))")
  }

  @Test("It is selected apart from the other properties")
  func only() throws {
    let own = try check(terms: 50, 1, only: [.smallTermSteps]).report
    #expect(own.verdict == .violates && own.properties.map(\.kind) == [.smallTermSteps])
    #expect(try check(terms: 50, 1, only: [.electionSafety]).violations.isEmpty)
  }

  @Test("explain prints its description")
  func explained() {
    let text = ExplainText().text(PropertyDescription(.smallTermSteps))
    #expect(text.hasPrefix("SmallTermSteps – a server's term falls by at most ten"))
    #expect(text.contains("A leap suggests a damaged term.") && text.contains("two terms of one server"))
  }

  @Test("A copy of a check continues independently")
  func copies() {
    var trace = TraceBuilder()
    for term: UInt64 in [50, 1, 20] { trace.term("n1", term) }
    var original = TraceChecker(symbols: trace.symbols, layers: [.facts], catalogue: [.smallTermSteps])
    original.consider(trace.events[0], dialect: trace.dialect)
    var copy = original
    copy.consider(trace.events[1], dialect: trace.dialect)
    original.consider(trace.events[2], dialect: trace.dialect)
    let server = trace.id("n1")
    let fallsFar = copy.finish().violations
    let fallsLess = original.finish().violations
    #expect(fallsFar.map(\.values) == [.lowersTerm(from: Term(50), to: Term(1), inRestart: false)])
    #expect(fallsLess.map(\.values) == [.lowersTerm(from: Term(50), to: Term(20), inRestart: false)])
    #expect((fallsFar + fallsLess).map(\.culprit) == [server, server])
  }
}
