import TraceEvents

/// The requests that a server has received and not answered, which tell to whom a reply without a receiver goes.
struct OpenRequests {
  private struct Request {
    let isForVote: Bool
    let sender: UInt64?
    let term: UInt64?
    let number: UInt64
  }

  private static let countMaximum = 16

  private var open: [Request] = []
  private var count: UInt64 = 0

  /// Numbers a request that was received.
  mutating func add(_ event: inout LineEvent) {
    guard event.messageType == .requestVoteRequest || event.messageType == .appendEntriesRequest else {
      return
    }
    count += 1
    if event.rpc == Self.paired { event.rpc = count }
    let isForVote = event.messageType == .requestVoteRequest
    open =
      open.suffix(Self.countMaximum) + [
        Request(
          isForVote: isForVote, sender: event[.message(.from)], term: event[.message(.term)], number: count)
      ]
  }

  /// Stands for the number of a request whose reply is expected to name no receiver.
  static let paired = UInt64.max

  /// The message with the receiver of a reply; nil if that is open, because handlers may print at the same time.
  mutating func answering(_ event: LineEvent) -> LineEvent? {
    guard event.messageType == .requestVoteResponse || event.messageType == .appendEntriesResponse else {
      return event
    }
    let isForVote = event.messageType == .requestVoteResponse
    let waiting = open.filter { $0.isForVote == isForVote }
    if let receiver = event[.message(.to)] {
      open.removeAll { $0.isForVote == isForVote && $0.sender == receiver }
      return event
    }
    // A server grants or accepts only a request of the term that it replies in.
    let isPositive = event[.message(isForVote ? .voteGranted : .success)] == 1
    let fitting = isPositive ? waiting.filter { $0.term == event[.message(.term)] } : waiting
    guard let request = fitting.sole else {
      // One of them is answered now, so the rest stay in doubt until each has a reply.
      if let first = fitting.first { forget(first, leavingDoubtOn: fitting) }
      return nil
    }
    open.removeAll { $0.number == request.number }
    var reply = event
    reply[.message(.to)] = request.sender
    reply.rpc = request.number
    return request.sender == nil ? nil : reply
  }

  private mutating func forget(_ request: Request, leavingDoubtOn others: [Request]) {
    open = open.filter { $0.number != request.number }.map { waiting in
      let isInDoubt = others.contains { $0.number == waiting.number }
      return isInDoubt
        ? Request(isForVote: waiting.isForVote, sender: nil, term: waiting.term, number: waiting.number)
        : waiting
    }
  }
}
