package import TraceEvents

/// Guessed events that violate a property together.
package struct Contradiction: Fact {
  package private(set) var witnesses: [Witness]
  /// The servers that led one term; empty for another violation.
  package var leaders: [ServerID] = []
  /// The server that voted twice.
  package var subject: ServerID?
  package var term: Term?

  package init(_ witnesses: [Witness]) { self.witnesses = witnesses }

  package var lines: [SourcePosition] {
    get { witnesses.map(\.position) }
    set { for (i, line) in zip(witnesses.indices, newValue) { witnesses[i].position = line } }
  }

  package var needsAllLines: Bool { true }
}
