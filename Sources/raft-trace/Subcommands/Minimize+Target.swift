import ArgumentParser
import RaftTraceChecker
import TraceFormat
import TraceRendering

extension Minimize {
  /// The violation to keep: the one that was asked for, or else the preferred one, or else the first of the report.
  func target(
    in report: CheckReport, preferring preferred: ViolationTarget?, context: ReportContext, wasReadToEnd: Bool
  ) throws -> ViolationTarget {
    let targets = ViolationTarget.all(of: report)
    guard let property else {
      guard let first = preferred ?? targets.first else {
        // The unread part of the input may violate anything.
        throw Console.fail(
          "nothing to minimize: \(Self.nothingViolated(report, context))"
            + (context.recording.behaviors.values.lazy.compactMap(\.specificationHint).first.map {
              ". \($0)"
            }
              ?? ""),
          wasReadToEnd ? .nothingToMinimize : .malformedInput)
      }
      return first
    }
    let isAskedFor = try Self.named(property, targets, report)
    if let target = targets.first(where: isAskedFor) { return target }
    // A rule and the property of the same name are found by different layers, and a trace may show only one of them.
    if let twin = CheckName.rule(named: property)?.namingProperty ?? CheckName.named(property)?.property,
      let target = targets.first(where: { $0.displayName == twin.name })
    {
      return target
    }
    let what =
      targets.isEmpty
      ? Self.nothingViolated(report, context) : "it \(Self.verb(report)) \(Self.names(targets, report))"
    let claim = report.verdict == .inconclusive ? "proves no violation of" : "does not violate"
    throw Console.fail("the trace \(claim) \(property): \(what)", .nothingToMinimize)
  }

  /// A test for the violations with this name: a property, Conformance, or a requirement of the replay.
  private static func named(
    _ name: String, _ targets: [ViolationTarget], _ report: CheckReport
  ) throws -> (ViolationTarget) -> Bool {
    let rule = CheckName.rule(named: name)
    switch CheckName.named(name) {
    // Some requirements have the same name as the property that they protect.
    case .property(let property):
      return { target in
        target.findings(in: report).contains { $0.property == property }
          || target.layer == .conformance && target.name == property.name
          || rule.map(ViolationTarget.step) == target
      }
    case .conformance: return { $0.layer == .conformance }
    case nil: break
    }
    if rule != nil { return { $0 == rule.map(ViolationTarget.step) } }
    let violated = targets.isEmpty ? "nothing" : names(targets, report)
    throw ValidationError("Unknown property or rule '\(name)'. The trace \(verb(report)) \(violated).")
  }

  private static func nothingViolated(_ report: CheckReport, _ context: ReportContext) -> String {
    if let reason = InconclusiveReason(report, context: context) { return reason.sentences }
    if !report.deviations.isEmpty {
      let names = report.deviations.map(\.rule.name).uniqued.joined(separator: ", ")
      return
        "no violation was found, only deviations from the paper (\(names)); raft-trace check lists their lines"
    }
    return "no violation was found; \(report.count(.held)) of \(report.properties.count) properties held, "
      + "\(report.count(.notObservable)) not observable"
  }

  private static func verb(_ report: CheckReport) -> String {
    report.isConditional ? "seems to violate" : "violates"
  }

  private static func names(_ targets: [ViolationTarget], _ report: CheckReport) -> String {
    targets.map { $0.displayName }.uniqued.joined(separator: ", ")
  }
}
