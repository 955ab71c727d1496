/// The context that a property receives with each event.
package struct EventContext {
  private static let blank = Indirect(wrappedValue: CarriedState())
  /// The index into per-server state: a dense number for the lines of one server in one group and file.
  package let slot: Int
  /// Shared with the `Stepper`, which has to copy it if a context outlives the call that receives it.
  private let carried: Indirect<CarriedState>
  /// The assumptions about the event's source.
  package let dialect: SourceDialect

  /// A dense number of the group.
  package let group: Int
  package let symbols: TraceSymbols

  package init(
    slot: Int, state: Indirect<CarriedState>, dialect: SourceDialect, group: Int, symbols: TraceSymbols
  ) {
    self.slot = slot
    carried = state
    self.dialect = dialect
    self.group = group
    self.symbols = symbols
  }

  /// The state of the event's server, before and after the event.
  package var state: CarriedState {
    @inline(__always) _read { yield carried.wrappedValue }
  }

  /// Runs `body` with the context of a client's event, which has no state.
  package static func ofClient(
    in group: GroupID, dialect: SourceDialect, symbols: TraceSymbols, _ body: (EventContext) -> Void
  ) {
    body(EventContext(slot: 0, state: blank, dialect: dialect, group: Int(group.rawValue), symbols: symbols))
  }
}

extension SourceDialect {
  /// Whether the event may start a new server that reuses the ID: a start in term 0, or without a term.
  package func mayBeNewServer(_ event: TraceEvent) -> Bool {
    reusesIdentities && event.isStart && event.observation.currentTerm.value.mayEqual(.zero)
  }
}
