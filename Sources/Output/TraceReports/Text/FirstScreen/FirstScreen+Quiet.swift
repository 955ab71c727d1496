import RaftTraceChecker
import TraceFormat

/// What the first screen says about logs in which nothing happened.
extension FirstScreen {
  /// Says which program wrote the logs, which period they cover, and that nothing was found.
  func writeQuiet(_ situation: Situation, to page: inout TextPage) {
    guard context.symbols.hasServerLogs, report.verdict == .inconclusive, diagnosis.incidents.isEmpty,
      !report.isGuess || report.events > 0
    else {
      return
    }
    let programs =
      situation.programs.isEmpty
      ? context.inputs.map(\.format).uniqued.filter(LogMappings.isBuiltIn) : situation.programs
    let kind = programs.isEmpty ? "" : Numerals.list(programs, "and") + " "
    let logs = context.inputs.count == 1 ? "this \(kind)log" : "these \(kind)logs"
    let period = situation.period.map { period in
      let ends = [period.lowerBound, period.upperBound].map { rows.clock.moment($0).prefix { $0 != "." } }
      return ", from " + ends.uniqued.joined(separator: " to ")
    }
    let isUneventful =
      context.isRoutine(report) && report.reservation == nil
      && situation.problems.allSatisfy { !$0.isWithinCluster }
    page.paragraph(
      "No incident was found in \(logs)\(period ?? "")."
        + (isUneventful ? " Nothing was recognized as an election, a restart or a failed peer." : ""))
  }
}
