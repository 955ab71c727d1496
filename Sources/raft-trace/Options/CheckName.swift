import ArgumentParser
import RaftTraceChecker

/// A check that the user can name, as with `--only`: a property, or the replay.
enum CheckName {
  case property(PropertyKind)
  case conformance

  static var all: [String] { PropertyKind.all.map(\.name) + [ConformanceDescription.name] }

  /// Looks up a name, ignoring case, and throws a usage error if it is unknown.
  init(_ name: String) throws {
    guard let found = Self.named(name) else {
      throw ValidationError("Unknown property '\(name)'. Valid names: \(Self.all.joined(separator: ", ")).")
    }
    self = found
  }

  /// Nil for the replay.
  var property: PropertyKind? { if case .property(let name) = self { name } else { nil } }

  /// Looks up a name, ignoring case; nil if it is unknown.
  static func named(_ name: String) -> CheckName? {
    let wanted = name.lowercased()
    if ConformanceDescription.name.lowercased() == wanted { return .conformance }
    return PropertyKind.all.first { $0.name.lowercased() == wanted }.map { .property($0) }
  }
}
