/// The entries that an event appends, applies or carries in a message.
extension EventKind {
  var entries: [LogEntry] {
    switch self {
    case .entriesAppended(let batch): return batch.entries
    case .applied(let entry): return [entry]
    default:
      guard case .appendEntriesRequest(let request)? = message?.body else { return [] }
      return request.entries.entries
    }
  }

  /// The event with as many other entries in place of its own.
  func with(_ entries: [LogEntry]) -> EventKind {
    switch self {
    case .entriesAppended(var batch):
      batch.entries = entries
      return .entriesAppended(batch)
    case .applied(let entry): return .applied(entries.first ?? entry)
    case .messageSent(let message): return .messageSent(message.with(entries))
    case .messageReceived(let message): return .messageReceived(message.with(entries))
    case .messageDropped(let message): return .messageDropped(message.with(entries))
    case .messageDuplicated(let message): return .messageDuplicated(message.with(entries))
    default: return self
    }
  }
}

extension Message {
  fileprivate func with(_ entries: [LogEntry]) -> Message {
    guard case .appendEntriesRequest(var request) = body else { return self }
    request.entries.entries = entries
    return Message(source: source, destination: destination, term: term, body: .appendEntriesRequest(request))
  }
}
