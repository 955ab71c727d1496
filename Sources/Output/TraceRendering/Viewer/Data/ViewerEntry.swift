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
