/// What a reader hands on beside its events, and the native format stores as a directive.
///
/// `convert` copies each item, so a check of its output knows what a check of its input knew. Events stay in arrays of their own, for
/// speed, and what holds for only one source is in its `SourceDialect`.
package enum TraceItem: Hashable, Sendable {
  /// What is, or is not, true of the whole run beyond its lines.
  case declaration(granted: Needs = [], denied: Needs = [])
  /// A line of a source is missing after the events of the batch. The location is the `file:line` of an unreadable line.
  case gap(source: Int, location: String?)
  case note(Note)

  /// Whether the rules must know it before they see the events of its batch.
  package var precedesEvents: Bool {
    switch self {
    case .declaration: true
    case .gap: false
    case .note(let note): note.isAboutVoters || note == .serverLogs
    }
  }
}
