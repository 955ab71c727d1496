import ArgumentParser
import RaftTraceChecker
import TraceRendering

/// The departures from Raft and the warnings that the user accepts.
struct AllowanceOptions: ParsableArguments {
  @Option(
    help: ArgumentHelp(
      "Accept steps that break this rule or property. They are still counted, and damage is never accepted. With --fail-on, this also exempts a warning. May be repeated.",
      valueName: "name"),
    completion: .names(knownNames, inLists: true))
  var allow: [String] = []

  private static var knownNames: [String] {
    WarningKind.all.map(\.name) + Rule.allCases.map(\.name) + PropertyKind.all.map(\.name)
  }

  private var values: [String] { FailureOptions.split(allow) }

  private static func name(for value: String) -> String? {
    let known = knownNames
    return known.contains(value) ? value : known.first { $0.lowercased() == value.lowercased() }
  }

  var names: Set<String> { Set(values.compactMap(Self.name)) }

  /// The options for another command on the same input.
  var arguments: [String] { names.isEmpty ? [] : ["--allow", names.sorted().joined(separator: ",")] }

  func validate() throws {
    guard let value = values.first(where: { Self.name(for: $0) == nil }) else { return }
    throw ValidationError(
      "The value '\(value)' is invalid for --allow. Give the name of a rule or a property, or one of these warnings: "
        + WarningKind.all.map(\.name).joined(separator: ", ") + ".")
  }

  /// Warns of each name that cannot change the result.
  ///
  /// - Parameter failing: the warnings and deviations that `--fail-on` selects.
  func warnOfIdleNames(failing: Set<String> = []) {
    for name in names.sorted() {
      let rule = Rule.allCases.first { $0.name == name }
      let property = PropertyKind(name: name)
      let isDamage = rule.flatMap { Damage($0) } != nil || property.flatMap { Damage($0) } != nil
      let isSelected = failing.contains(name) || failing.contains(ReportContext.failureName(ofStep: name))
      if isDamage {
        Console.say("raft-trace: --allow \(name) has no effect, because damage cannot be allowed")
      } else if property == nil, rule?.harm == nil, !isSelected {
        Console.say(
          "raft-trace: --allow \(name) has no effect, because it is a warning that no --fail-on selects")
      }
    }
  }
}
