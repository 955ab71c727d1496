/// Finds a server that has stopped answering.
///
/// When the trace ends, a server has answered nothing for 1 s since a request that it may not ignore. Without `rpc` numbers
/// or timestamps, 10 requests are needed. A deadlock is suggested only if the server has stopped sending, and a line from
/// within its code shows it running 1 s after that request.
struct HandlerWatch {
  /// Its value is the line of its arrival.
  typealias Request = PendingRequests<SeenLine>.Request

  /// Without `rpc` numbers or timestamps, a server may have ignored a request on purpose, so this many must be unanswered.
  private static let unpairedMinimum = 10

  /// A message may wait so many times as long as the slowest request did, because few requests reach a leader.
  private static let backlogFactor = 10

  /// A server that is merely slow may have a long backlog.
  private var requests = PendingRequests<SeenLine>(maximum: 256)
  /// The first request since the server's last response that it had to answer, and the number of requests from there on.
  private var unanswered: (first: Request, count: Int)?
  /// Whether all those that it had to answer ask for a vote.
  private var owesOnlyVotes = false
  /// The server's own requests since then.
  private var sent: Streak?

  /// The longest time from a request to its response.
  private(set) var longestAnswer = Duration.zero
  private var lastRunning: SeenLine?
  /// Whether the server's state was read since then, which takes its lock.
  private var wasUnlocked = false

  /// Whether a request that may change the log is being handled.
  var isReplicating: Bool {
    requests.open.contains { $0.rpc != nil && $0.message.body.isReplication }
  }

  /// - Parameter isDue: false for a request that a correct server may ignore.
  mutating func open(_ message: Message, rpc: UInt64?, isDue: Bool, _ line: SeenLine) {
    // Without numbers, a request that was ignored long ago would pass for a slow one.
    if rpc == nil {
      requests.open.removeAll {
        $0.message.source == message.source && $0.message.body.type == message.body.type
      }
    }
    requests.add(message, rpc: rpc, line)
    if isDue {
      owesOnlyVotes = message.body.type == .requestVoteRequest && (unanswered == nil || owesOnlyVotes)
    }
    if unanswered != nil {
      unanswered?.count += 1
    } else if isDue, let request = requests.open.last {
      unanswered = (request, 1)
    }
  }

  /// Takes in a request of the server, which shows that it is not stopped as a whole.
  mutating func noteSending(_ line: SeenLine) {
    guard unanswered != nil else { return }
    sent.addOrBegin(line)
  }

  /// Takes in a line that only the server's own code can have written.
  mutating func noteRunning(_ line: SeenLine, showsState: Bool) {
    guard let first = unanswered?.first else { return }
    lastRunning = line
    if showsState, first.line.duration(to: line).isAtLeast(Thresholds.step) { wasUnlocked = true }
  }

  /// Closes and returns the request that a response answers; without `rpc` numbers, the peer's latest of that kind.
  mutating func answer(_ response: Message, rpc: UInt64?, _ line: SeenLine) -> Request? {
    unanswered = nil
    sent = nil
    lastRunning = nil
    wasUnlocked = false
    // Of a duplicated request, the first copy may have been dropped.
    let arrival = requests.places(answeredBy: response, rpc: rpc).last.map { requests.open[$0].line }
    longestAnswer = max(longestAnswer, arrival?.duration(to: line) ?? .zero)
    return requests.answerOldest(with: response, rpc: rpc)
  }

  /// Whether the server's handlers were so slow that a message may have waited this long for the lock.
  func mayHaveWaited(_ duration: Duration?) -> Bool {
    duration.map { $0 / Self.backlogFactor < longestAnswer } ?? false
  }

  func stall(of server: ServerID, until last: SeenLine) -> Finding? {
    guard let (first, count) = unanswered, case let duration = first.line.duration(to: last),
      !duration.isUnder(Thresholds.step),
      first.rpc != nil && duration != nil || count >= Self.unpairedMinimum
    else { return nil }
    let runningTime = lastRunning.flatMap { first.line.duration(to: $0) }
    var backlog = Stall.Backlog(
      request: first.message.body.type, isRunning: runningTime.isAtLeast(Thresholds.step),
      wasUnlocked: wasUnlocked, owesOnlyVotes: owesOnlyVotes)
    // A server that sent for a while and then fell silent may be in a deadlock after all.
    if let sent, sent.length.map({ $0 >= Thresholds.stall }) ?? sent.isLasting,
      !sent.last.duration(to: last).isAtLeast(Thresholds.step)
    {
      backlog.sentCount = sent.count
    }
    let stall = Stall(
      .unanswered(backlog), of: server, peer: first.message.source, in: first.message.term.value ?? .zero,
      count: count, duration: duration)
    return Finding(stall, citing: [first.line, last])
  }
}

extension HandlerWatch.Request {
  var line: SeenLine { value }
}
