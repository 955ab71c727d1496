import TraceFormat

/// Selects the events that form a history of clients, and completes each return with what its call said.
struct ClientEvents {
  private var calls = OpenCalls()
  private var requests = SeenRequests()
  private var inputsWithGaps: Set<Int> = []

  mutating func noteGap(input: Int) { inputsWithGaps.insert(input) }

  /// Whether a line of this input could not be read so far.
  func hasGap(input: Int) -> Bool { inputsWithGaps.contains(input) }

  /// Completes a call or a return, and returns whether it belongs to a history.
  ///
  /// The lines of servers form a history only if all of them are present and in one order.
  mutating func accepts(_ event: inout TraceEvent, dialect: SourceDialect, _ symbols: TraceSymbols) -> Bool {
    guard event.clientOperation != nil else { return false }
    calls.complete(&event)
    return symbols.areClients(event.server)
      || dialect.isOrdered && dialect.isComplete && requests.isNew(event)
  }
}

extension TraceEvent {
  /// The operation of a call or a return; nil for other events.
  var clientOperation: ClientOperation? {
    switch kind {
    case .clientCalled(let operation), .clientReturned(let operation): operation
    default: nil
    }
  }
}
