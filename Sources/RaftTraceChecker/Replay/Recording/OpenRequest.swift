/// A request that a server has received and may not have answered yet.
typealias OpenRequest = PendingRequests<RequestArrival>.Request

/// What a server had promised when a request arrived, and so before it was handled.
struct RequestArrival {
  let server: ServerID
  let position: SourcePosition
  let entered: EnteredTerm?
  let acknowledged: Promises.Entry?
  /// Whether `OfferedEntries` includes the request's entries.
  var isOffered = false
}

extension OpenRequest {
  var line: Cited<Message> { Cited(message, at: value.position, of: value.server) }
  var entered: EnteredTerm? { value.entered }
  var acknowledged: Promises.Entry? { value.acknowledged }
  var term: Term { message.term.value ?? .zero }
  var append: AppendEntriesRequest? { message.body.append }
  var hasEntries: Bool { (append?.entries.count.value).isKnownAbove(0) }
}
