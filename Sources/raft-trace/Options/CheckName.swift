import ArgumentParser
import RaftTraceChecker

/// A check that the user can name, as with `--only`: a property, or the replay.
enum CheckName {
  case property(PropertyKind)
  case conformance

  static var all: [String] { PropertyKind.all.map(\.name) + [ConformanceDescription.name] }

  /// Looks up a name or its spelling in JSON, ignoring case, and throws a usage error if it selects no check.
  init(_ name: String) throws {
    if let found = Self.named(name) {
      self = found
    } else if let rule = Self.rule(named: name) {
      guard let property = rule.namingProperty else {
        throw ValidationError(
          "The rule \(rule.name) cannot be checked alone. Use '--only \(ConformanceDescription.name)' to check all rules of the replay."
        )
      }
      self = .property(property)
    } else {
      throw ValidationError("Unknown property '\(name)'. Valid names: \(Self.all.joined(separator: ", ")).")
    }
  }

  /// Nil for the replay.
  var property: PropertyKind? { if case .property(let name) = self { name } else { nil } }

  /// Looks up a name, ignoring case; nil if it is unknown.
  static func named(_ name: String) -> CheckName? {
    let wanted = name.lowercased()
    let replayNames = [ConformanceDescription.name, ConformanceDescription.otherName]
    if replayNames.contains(where: { $0.lowercased() == wanted }) { return .conformance }
    return PropertyKind.all.first { $0.name.lowercased() == wanted }.map { .property($0) }
  }

  /// Looks up a rule of the replay by its name in JSON, ignoring case.
  static func rule(named name: String) -> Rule? {
    Rule.allCases.first { $0.name.lowercased() == name.lowercased() }
  }
}
