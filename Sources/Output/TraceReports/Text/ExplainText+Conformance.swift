package import RaftTraceChecker
import TraceWording

extension ExplainText {
  /// The replay of a trace, with the requirements that it tests, by step.
  package var conformance: String {
    typealias Replay = ConformanceDescription
    return page(about: Replay.name, Replay.sentence, .reference(Replay.reference)) { page in
      writeReason(Replay.why, to: &page)
      writeNeeds(Replay.needs, to: &page)
      writeRequirements(to: &page)
      page.flow([TextSpan("Source", .heading), TextSpan(Replay.sourceFolder, .location)])
    }
  }

  /// One requirement of a step, with the code that tests it.
  package func text(rule: Rule) -> String {
    page(about: rule.name, rule.sentence, .reference(rule.reference)) { write(rule, to: &$0) }
  }

  /// Adds the requirement of the replay that has the name of a property, if there is one.
  func writeRule(namedAfter kind: PropertyKind, to page: inout TextPage) {
    guard let rule = Rule.allCases.first(where: { $0.namingProperty == kind }) else { return }
    page.blank()
    page.flow([TextSpan("In the replay", .heading), TextSpan("(JSON calls this rule \(rule.name))")])
    write(rule, to: &page)
  }

  private func write(_ rule: Rule, to page: inout TextPage) {
    page.flow(
      [TextSpan(rule.step.rawValue, .heading), TextSpan("requires \(rule.formula)")], indent: 2, hanging: 4)
    let follower = rule.formula.contains("(j)") ? " j is a follower," : ""
    page.paragraph("i is the server,\(follower) and ′ marks a value after the step.", .remark, indent: 2)
    page.blank()
    writeConsequences(of: rule, to: &page)
    page.blank()
    page.flow([TextSpan("Checked in", .heading), TextSpan(rule.sourceFile, .location)])
    if let shared = rule.sharedCondition {
      page.flow(
        [
          TextSpan("Both check and the model call", .heading), TextSpan("\(shared.function) in"),
          TextSpan(shared.file, .location),
        ], hanging: 2)
    }
    page.flow(
      [
        TextSpan("The model's version of the step, which check does not run:", .heading),
        TextSpan(rule.step.sourceFile, .location),
      ], hanging: 2)
  }

  /// Says whether breaking the rule is a violation or a deviation, and why.
  private func writeConsequences(of rule: Rule, to page: inout TextPage) {
    if let harm = rule.harm { page.flow([TextSpan("Violation:", .heading), TextSpan(harm)], hanging: 2) }
    if let tolerance = rule.tolerance {
      page.flow([TextSpan("Warning:", .heading), TextSpan(tolerance)], hanging: 2)
    }
    guard let harmlessness = rule.harmlessness else { return }
    let dialect = rule.dialectParameter.map { "See also --dialect \($0)=true." }
    page.flow(
      [
        TextSpan("Deviation:", .heading), TextSpan(harmlessness),
        TextSpan("This cannot break safety, so it is a warning."), TextSpan(dialect ?? ""),
      ], hanging: 2)
  }

  private func writeRequirements(to page: inout TextPage) {
    page.flow([TextSpan("Rules", .heading), TextSpan("(raft-trace explain NAME describes each one)")])
    let steps = RaftStep.allCases.map(\.rawValue)
    let column = 4 + (steps.map(\.count).max() ?? 0)
    for step in steps {
      let names = Rule.allCases.filter { $0.step.rawValue == step }.map(\.displayName)
      page.entry(TextSpan(step), column: column, [TextSpan(names.joined(separator: ", "))])
    }
    page.blank()
  }
}
