import RaftTraceChecker
import TraceFormat

/// The requests of a sequence diagram that wait for their own arrow, or for that of their reply.
///
/// Requests are not told apart by their content: a reply answers any request of its type between the same two participants.
/// A message that expects no reply is ignored.
struct OpenRequests {
  /// The requests of one type from one participant to another.
  private struct Channel: Hashable {
    let caller: ServerID
    let callee: Observed<ServerID>
    let reply: MessageType

    init?(of request: Message) {
      guard let reply = request.body.replyType else { return nil }
      caller = request.source
      callee = request.destination
      self.reply = reply
    }

    init?(answeredBy reply: Message) {
      guard let caller = reply.destination.value else { return nil }
      self.caller = caller
      callee = .known(reply.source)
      self.reply = reply.body.type
    }
  }

  /// The number of drawn requests without a drawn reply.
  private var unanswered: [Channel: Int] = [:]
  /// The places of the sent requests that wait to be drawn at their arrival.
  private var inFlight: [Channel: [Int]] = [:]

  mutating func postpone(_ request: Message, sentAt place: Int) {
    guard let channel = Channel(of: request) else { return }
    inFlight[channel, default: []].append(place)
  }

  /// - Parameter place: nil if the trace does not show the sending.
  mutating func noteArrow(of request: Message, sentAt place: Int?, isLost: Bool) {
    guard let channel = Channel(of: request) else { return }
    if !isLost { unanswered[channel, default: 0] += 1 }
    inFlight[channel]?.removeAll { $0 == place }
  }

  /// Whether such a request is drawn, and its reply is not.
  func awaitsReply(_ request: Message) -> Bool {
    guard let channel = Channel(of: request) else { return false }
    return unanswered[channel, default: 0] > 0
  }

  mutating func expectNoReply(to request: Message) {
    guard let channel = Channel(of: request) else { return }
    unanswered[channel] = 0
  }

  /// The place of the oldest postponed request that a reply may answer; nil if a drawn request still lacks its reply.
  func postponedRequest(answeredBy reply: Message) -> Int? {
    guard let channel = Channel(answeredBy: reply), unanswered[channel, default: 0] == 0 else { return nil }
    return inFlight[channel]?.first
  }

  mutating func noteReply(_ reply: Message) {
    guard let channel = Channel(answeredBy: reply) else { return }
    unanswered[channel] = max(unanswered[channel, default: 0] - 1, 0)
  }
}
