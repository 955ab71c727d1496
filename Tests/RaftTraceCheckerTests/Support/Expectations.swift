import RaftTraceChecker
import RaftTraceTestSupport
import Testing
import TraceFormat

/// Expects that exactly these properties are violated; if there are none, the replay must accept the trace too.
func expectViolations(
  _ expected: Set<PropertyKind>, _ report: CheckReport, _ comment: Comment? = nil,
  sourceLocation: SourceLocation = #_sourceLocation
) {
  #expect(report.violated == expected, comment, sourceLocation: sourceLocation)
  if expected.isEmpty { expectNoAlarm(report, comment, sourceLocation: sourceLocation) }
}

/// Expects the verdict of a correct run, which neither a property nor the replay may reject.
func expectNoAlarm(
  _ report: CheckReport, _ comment: Comment? = nil, sourceLocation: SourceLocation = #_sourceLocation
) {
  #expect(
    report.verdict != .violates, "\(comment?.rawValue ?? "A correct run"): \(report.alarms)",
    sourceLocation: sourceLocation)
}

/// Expects exactly these violations, however the lines of different servers are merged.
func expectViolations(
  _ expected: Set<PropertyKind>, _ trace: TraceBuilder, sourceLocation: SourceLocation = #_sourceLocation
) {
  let report = trace.check()
  expectViolations(expected, report, sourceLocation: sourceLocation)
  for seed in UInt64(1)...8 {
    var generator = SeededRandom(seed: seed)
    let merged = trace.check(mergedBy: &generator)
    expectViolations(expected, merged, "merged with seed \(seed)", sourceLocation: sourceLocation)
    #expect(
      merged.properties.map(\.status) == report.properties.map(\.status), "merged with seed \(seed)",
      sourceLocation: sourceLocation)
  }
}

/// Expects that nothing is violated and that the property was decided.
func expectHeld(
  _ name: PropertyKind, _ trace: TraceBuilder, sourceLocation: SourceLocation = #_sourceLocation
) {
  expectViolations([], trace, sourceLocation: sourceLocation)
  #expect(trace.check().status(name) == .held, sourceLocation: sourceLocation)
}

/// Expects that nothing is violated because nothing of the property was observable.
func expectNotObservable(
  _ name: PropertyKind, _ trace: TraceBuilder, sourceLocation: SourceLocation = #_sourceLocation
) {
  expectViolations([], trace, sourceLocation: sourceLocation)
  #expect(trace.check().status(name) == .notObservable, sourceLocation: sourceLocation)
}

extension CheckReport {
  /// The violated properties and the rules that the replay found broken, each with its lines.
  var alarms: [String] {
    violations.map { "\($0.name) at \($0.witnesses.map(\.position.line))" }
      + (conformance?.refutations ?? []).map { "\($0.rules.map(\.name)) at \($0.position.line)" }
  }

  /// The lines that witness the violations of a property, as `file:line`.
  func witnesses(of name: PropertyKind, _ symbols: TraceSymbols) -> [String] {
    violations.filter { $0.property == name }.flatMap(\.witnesses).map { symbols.describe($0.position) }
  }
}
