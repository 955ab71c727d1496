package import RaftTraceChecker
import TraceFormat
package import TraceWording

/// What a diagram says about a violation: the property, the contradiction, and the lines that prove it.
package struct ViolationSummary: Hashable, Sendable {
  package struct Proof: Hashable, Sendable {
    /// The number with which the diagram marks the line's event.
    package var number: Int
    /// `file:line`.
    package var location: String
    package var sentence: String
    /// False if a filter or the maximum removed the event from the diagram.
    package var isDrawn: Bool
  }

  /// The name of the property or the rule, as `explain` accepts it.
  package var property: String
  /// Which two facts cannot both hold, or why no step explains the line.
  package var clash: String
  /// The lines of the proof, up to `proofMaximum`.
  package var proofs: [Proof]
  /// How many more lines the proof needs than are listed.
  package var unlisted: Int

  /// A longer proof is too much for a diagram; the report lists it in full.
  static let proofMaximum = 8

  package init(_ violation: Finding, in selection: EventSelection, saying sentences: Sentences) {
    let drawn = Set(selection.events.map(\.event.position))
    property = violation.displayName
    clash = sentences.sentence(violation)
    proofs = violation.witnesses.prefix(Self.proofMaximum).map { witness in
      Proof(
        number: selection.context.number(of: witness.position) ?? 0,
        location: sentences.location(witness.position), sentence: sentences.sentence(witness),
        isDrawn: drawn.contains(witness.position))
    }
    unlisted = violation.witnesses.count - proofs.count
  }

  /// The mark of a witness, the same in all diagrams.
  package static func mark(_ number: Int) -> String { "✗\(number)" }
}
