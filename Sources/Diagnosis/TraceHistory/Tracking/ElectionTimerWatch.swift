package import TraceEvents

/// Finds followers that start elections while AppendEntries from their leader still arrive at the usual rate.
///
/// Raft §5.2: every AppendEntries from the current leader resets the election timer.
package struct ElectionTimerWatch {
  /// The requests from one leader in one term.
  private struct Arrivals {
    var leader: ServerID
    var term: Term?
    var contact: Repetition
    var longestPause = Duration.zero
  }

  private static let earlyMinimum = 3

  @OutOfLine private var arrivals: Arrivals?
  /// How many elections followed at least two arrivals.
  package private(set) var timeouts = 0
  /// How many of those began before a request was overdue.
  package private(set) var early = 0
  /// The first early election, and the request before it.
  @OutOfLine package private(set) var example: (heard: Stamp, campaign: Stamp)?

  /// Whether early elections are the rule; on a lossy network a correct timer sometimes fires after a pause of usual length.
  package var isFaulty: Bool { early >= Self.earlyMinimum && early * 3 >= timeouts * 2 }

  mutating func hear(from leader: ServerID, in term: Term?, _ stamp: Stamp) {
    guard stamp.time.isKnown else { return }
    var known = Arrivals(leader: leader, term: term, contact: Repetition(stamp))
    if let arrivals, arrivals.leader == leader, arrivals.term == term { known = arrivals }
    known.longestPause = max(known.longestPause, known.contact.last.duration(to: stamp) ?? .zero)
    known.contact.add(stamp)
    arrivals = known
  }

  /// Forgets the arrivals, after a restart or a request to start an election at once.
  mutating func reset() { arrivals = nil }

  mutating func expire(at stamp: Stamp) {
    defer { arrivals = nil }
    guard let arrivals, case let heard = arrivals.contact, heard.count > 1, let span = heard.length,
      let silence = heard.last.bounds(to: stamp).most
    else { return }
    timeouts += 1
    // An election is early if the silence exceeds neither the longest pause nor twice the mean one.
    guard silence <= arrivals.longestPause, silence / 2 <= span / (heard.count - 1) else { return }
    early += 1
    example = example ?? (heard.last, stamp)
  }
}

extension ServerTrack {
  /// Takes in an event after it has been applied to the server's role and term.
  mutating func watchTimer(_ event: TraceEvent, _ stamp: Stamp) {
    if event.isStart { electionTimer.reset() }
    guard case .messageReceived(let message) = event.kind, message.source != server,
      message.term.value.mayEqual(term)
    else { return }
    switch message.body {
    case .appendEntriesRequest where !leads: electionTimer.hear(from: message.source, in: term, stamp)
    case .timeoutNow: electionTimer.reset()
    default: break
    }
  }
}
