package import TraceEvents

/// Something that the logs show, with the lines that show it.
///
/// Each kind of fact is a type with the fields that it needs. Its sentence is in TraceWording.
package protocol Fact: Hashable, Sendable {
  /// The lines that show the fact; may be empty, as for a fact that summarizes others.
  var lines: [SourcePosition] { get set }
  /// The server that the fact is about.
  var subject: ServerID? { get }
  /// The lines that show when it happened; the others show the state before or after.
  var datingLines: [SourcePosition] { get }
  /// The line that a report shows with the sentence.
  var mainLine: SourcePosition? { get }
  /// Whether the other lines are as important as the main one.
  var needsAllLines: Bool { get }
  /// Whether it is unusual enough for the first screen of `stats`.
  var isNotable: Bool { get }

  /// Replaces every line that the fact refers to.
  mutating func relocate(_ move: (SourcePosition) -> SourcePosition)
}

extension Fact {
  package var subject: ServerID? { nil }
  package var datingLines: [SourcePosition] { lines }
  package var mainLine: SourcePosition? { datingLines.first }
  package var needsAllLines: Bool { false }
  package var isNotable: Bool { true }

  package mutating func relocate(_ move: (SourcePosition) -> SourcePosition) { lines = lines.map(move) }

  package func isSame(as other: any Fact) -> Bool { self == other as? Self }
}

/// A fact about one server.
package protocol ServerFact: Fact {
  var server: ServerID { get }
}

extension ServerFact {
  package var subject: ServerID? { server }
}

extension [any Fact] {
  /// The facts of several lists, in order.
  package init(joining parts: [any Fact]...) { self = parts.flatMap { $0 } }

  /// The facts of one kind; comparing types is much faster than a cast that fails.
  package func all<Kind: Fact>(_: Kind.Type) -> [Kind] {
    var found: [Kind] = []
    for fact in self where type(of: fact) == Kind.self {
      if let fact = fact as? Kind { found.append(fact) }
    }
    return found
  }

  package func contains(sameAs fact: any Fact) -> Bool { contains { $0.isSame(as: fact) } }
}
