package import TraceCore

/// What a property gets to know with each event besides the event itself.
package struct EventContext {
  /// A dense number of (group, server).
  package let slot: Int
  /// What earlier lines of the server's present life establish.
  package let life: ServerIncarnation
  /// How the event's source departs from the plainest reading.
  package let dialect: SourceDialect

  /// A dense number of the group.
  package let group: Int
  package let symbols: TraceSymbols

  package init(slot: Int, life: ServerIncarnation, dialect: SourceDialect, group: Int, symbols: TraceSymbols)
  {
    self.slot = slot
    self.life = life
    self.dialect = dialect
    self.group = group
    self.symbols = symbols
  }

  /// The life that the event belongs to: a start is the first event of the next.
  package func incarnation(of event: TraceEvent) -> UInt32 {
    event.isStart ? life.incarnation + 1 : life.incarnation
  }

  /// Whether the event may be the first of another server to which an operator gave the name: it has nothing on disk then.
  ///
  /// A start that shows no term may have been a blank one.
  package func mayBeNewServer(_ event: TraceEvent) -> Bool {
    dialect.reusesIdentities && event.isStart && event.observation.currentTerm.value ?? .zero == .zero
  }

  /// A term that is on the server's disk for certain, because another server said yes to what it asked in this term.
  ///
  /// Where identities are reused the yes may be meant for an earlier server of the name.
  package func answeredTerm(of event: TraceEvent) -> Term? {
    dialect.reusesIdentities ? nil : event.answeredTerm
  }

  /// The configuration that governs the server at an event, where the trace shows it.
  package func configuration(of event: TraceEvent) -> ShownConfiguration? {
    if let shown = event.observation.configuration.value ?? life.configuration {
      return ShownConfiguration(lists: symbols[shown], isLasting: false)
    }
    // Where messages have no line, a new membership may arrive unseen.
    guard dialect.showsMessages else { return nil }
    return life.lastingConfiguration.map { ShownConfiguration(lists: symbols[$0], isLasting: true) }
  }
}

/// A configuration, and how it is known.
package struct ShownConfiguration {
  package var lists: Configuration
  /// Whether an earlier line showed it: then it governs only if no membership of the group changes.
  package var isLasting: Bool
}

extension TraceEvent {
  /// This line as a witness of a statement about its own server.
  package func witness(_ statement: Statement) -> Witness {
    Witness(position: position, server: server, statement: statement)
  }
}
