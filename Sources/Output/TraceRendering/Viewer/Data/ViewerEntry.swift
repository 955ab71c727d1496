import RaftTraceChecker
import TraceFormat

/// A sentence or a row of the page's report, which leads to its derivation, its line and its period.
struct ViewerEntry {
  var cells: [String]
  var derivation: Derivation?
  /// The line that stands for the entry.
  var line: SourcePosition?
  /// Nanoseconds on the group's common clock; nil without timestamps.
  var period: ClosedRange<Int64>?

  var lines: [SourcePosition] { line.asList + (derivation?.lines ?? []) }

  /// Replaces the claims that only say that the cause explains an effect, as the entry does, by their premises.
  mutating func skipRestatements(of incident: Incident) {
    let restated = Set(incident.explanations.map(\.id))
    let steps = derivation?.steps.flatMap { step in
      step.claim.map(restated.contains) == true && step.assumption == nil && !step.premises.isEmpty
        ? step.premises : [step]
    }
    var seen: Set<Int> = []
    derivation?.steps = (steps ?? []).filter { $0.claim.map { seen.insert($0).inserted } ?? true }
  }

  /// Writes the members of `EntryData`.
  func write(to json: inout JSONWriter, run: ViewerRun, _ derivations: DerivationJSON) {
    json.member("cells", cells)
    json.member(
      "period", period.map { [$0.lowerBound, $0.upperBound].map { Int(run.clock.time($0)) } } ?? [])
    json.member("step", lines.lazy.compactMap { run.steps(at: $0).last }.first ?? -1)
    if let line = lines.first { json.object("line") { derivations.write(line, to: &$0) } }
    derivations.write(derivation, to: &json)
  }
}
