/// The first line that could not be judged, because the evidence did not fit into the bounded memory (laws 2 and 5).
package struct UnjudgedLine: Sendable {
  package enum Subject: Sendable {
    /// The line is a step that the record of terms or the replay has dropped.
    case step
    /// The line shows a command or a hash at an index whose earlier value is forgotten.
    case oldIndex
    /// The line is a client's operation in a history without a declared order.
    case operation
  }

  /// What a property lacks because of such a line, as a phrase that follows "no event shows".
  static let need = "enough within the limit on memory"

  package let subject: Subject
  package let position: SourcePosition
}
