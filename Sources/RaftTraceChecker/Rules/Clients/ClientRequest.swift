/// A request of a client, by the number that the client gave it.
package struct ClientRequest: Hashable {
  let file: FileID
  let group: GroupID
  let client: NameID
  let number: UInt64

  package init(_ operation: ClientOperation, in event: TraceEvent) {
    file = event.position.file
    group = event.group
    client = operation.client
    number = operation.request
  }
}

/// The requests that appear in the lines of servers, each once.
///
/// Raft §8: a client that got no answer asks again with the same number, and receives the result of the first request.
struct SeenRequests {
  /// The most requests that are kept; later ones are not checked.
  private static let maximum = 1 << 20

  private var open: Set<ClientRequest> = []
  private var answered: Set<ClientRequest> = []

  /// Whether an event is the first call of a request, or the return of such a call.
  mutating func isNew(_ event: TraceEvent) -> Bool {
    guard open.count + answered.count < Self.maximum else { return false }
    switch event.kind {
    case .clientCalled(let operation):
      let request = ClientRequest(operation, in: event)
      return !answered.contains(request) && open.insert(request).inserted
    case .clientReturned(let operation):
      let request = ClientRequest(operation, in: event)
      guard open.remove(request) != nil else { return false }
      // A failed request had no effect, and may be retried under the same number.
      if operation.outcome != .known(.failed) { answered.insert(request) }
      return true
    default: return true
    }
  }
}

/// The calls that have not returned yet, kept because a return need not repeat their arguments.
struct OpenCalls {
  /// The limit on open calls; the returns of further calls are not completed.
  private static let maximum = 1 << 20

  private var operations: [ClientRequest: ClientOperation] = [:]

  /// Records a call, or completes a return with the arguments of its call.
  mutating func complete(_ event: inout TraceEvent) {
    switch event.kind {
    case .clientCalled(let operation):
      if operations.count < Self.maximum { operations[ClientRequest(operation, in: event)] = operation }
    case .clientReturned(var operation):
      guard let call = operations.removeValue(forKey: ClientRequest(operation, in: event)) else { return }
      operation.action = operation.action.or(call.action)
      operation.key = operation.key.or(call.key)
      operation.expected = operation.expected.or(call.expected)
      operation.isAppend = operation.isAppend || call.isAppend
      // The return of an append may carry the resulting string instead of the piece.
      if call.isAppend { operation.value = call.value }
      if operation.action != .known(.read) { operation.value = operation.value.or(call.value) }
      event.kind = .clientReturned(operation)
    default: return
    }
  }
}
