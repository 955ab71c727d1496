import ArgumentParser
import RaftTraceChecker
import TraceRendering

/// Which warnings, deviations, causes and gaps make `check` fail.
struct FailureOptions: ParsableArguments {
  private static let levels = ["violation", "step", "warning"]
  /// A fault of a cluster whose quorum is unknown counts as degraded.
  private static let states: [(name: String, mildest: Phase.State)] = [
    ("degraded", .fault), ("outage", .outage),
  ]

  @Option(
    help: ArgumentHelp(
      """
      Also fail on 'step', 'warning' or 'degraded'. The exit status is 1 on a \
      violation only (violation, the default), on any wrong or missing step or failed test too (step, for tests in CI), on any warning or \
      deviation too (warning), or on the warnings and causes with \
      these names. With a state (degraded or outage), it is 1 if the logs end in that state or a worse one, 2 if they do not show whether they do, and otherwise 0. \
      May be repeated, or separated by commas.
      """, valueName: "level|name"),
    completion: .names(levels + states.map(\.name) + names + causes, inLists: true))
  var failOn: [String] = []

  @OptionGroup var allowance: AllowanceOptions

  @Flag(help: "Exit with status 2 when any property was not observable, or the replay was inconclusive.")
  var strict = false

  private static var names: [String] { WarningKind.all.map(\.name) + Rule.allCases.map(\.name) }

  private static var causes: [String] { CauseTable.builtIn.causes.filter(\.isProblem).map(\.name) }

  func validate() throws {
    guard !failOn.isEmpty else { return }
    let known = (Self.levels + Self.states.map(\.name) + Self.names + Self.causes).map { $0.lowercased() }
    guard let value = Self.split(failOn).first(where: { !known.contains($0.lowercased()) }) else { return }
    throw ValidationError(
      "The value '\(value)' is invalid for --fail-on. Give violation, step, warning, degraded, outage, the name of a cause, the name of a deviation, or one of these warnings: "
        + WarningKind.all.map(\.name).joined(separator: ", ") + ".")
  }

  static func split(_ values: [String]) -> [String] {
    values.flatMap { $0.split(separator: ",", omittingEmptySubsequences: false).map(String.init) }
  }

  /// The mildest state that fails the check; nil if no state was named.
  var failingState: Phase.State? {
    let chosen = Self.split(failOn).map { $0.lowercased() }
    return Self.states.filter { chosen.contains($0.name) }.map(\.mildest).max()
  }

  var failingWarnings: Set<String> {
    let allowed = allowance.names
    return selectedWarnings.subtracting(allowed).subtracting(allowed.map(ReportContext.failureName(ofStep:)))
  }

  /// What `--fail-on` selects, before `--allow` exempts some of it.
  var selectedWarnings: Set<String> {
    let chosen = Self.split(failOn).map { $0.lowercased() }
    let level = chosen.last { Self.levels.contains($0) && $0 != "step" }
    let causes = chosen.isEmpty ? [] : Self.causes.filter { chosen.contains($0.lowercased()) }
    let named = Self.names.filter { level == "warning" || chosen.contains($0.lowercased()) }
    let (deviations, steps) =
      chosen.contains("step") ? (Rule.allCases.map(\.name), WarningKind.all.map(\.name)) : ([], [])
    return Set(
      causes.map(ReportContext.failureName(ofCause:)) + named + deviations
        + steps.map(ReportContext.failureName(ofStep:)))
  }
}
