import TraceEvents

/// Completes votes, messages and progress from a server's earlier lines, and withholds what those put in doubt.
extension GuessedServer {
  /// Nil if the event adds nothing.
  mutating func complete(_ event: LineEvent, _ line: LineContext) -> LineEvent? {
    let request = self.request
    if event.name != .observed { self.request = nil }
    switch event.name {
    case .voteGranted:
      var vote = event
      let requested = request.flatMap { $0.candidate == event[.event(.candidate)] ? $0.term : nil }
      let isForItself = event[.event(.candidate)] == line.server
      if !isForItself { electionTerm = nil }
      // A candidate may print its vote before it increments its term.
      let implied =
        isForItself ? electionTerm : [requested, line.highestTerm].compactMap { $0 }.max() ?? line.termOfVote
      vote[.event(.term)] = (event[.event(.term)] ?? implied).flatMap { $0 > 0 ? $0 : nil }
      if vote[.ownTerm] != vote[.event(.term)] { vote[.ownTerm] = nil }
      votedTerm = max(votedTerm, vote[.event(.term)] ?? 0)
      return vote
    case .messageSent: return sent(event, line)
    case .messageReceived: return received(event, line)
    case .leaderObserved: return event[.ownTerm].isKnownAbove(0) ? event : nil
    case .committed, .applied:
      let verdict = progress.consider(
        event, line, in: max(term, line.highestTerm ?? 0), showsRestarts: logsStarts)
      if verdict == .doubtful { outcome.ignoresDecrease = true }
      return verdict == .new ? event : nil
    case .entriesAppended:
      // The term beside a leader's append is both its own and the entry's.
      guard role == .leader, line.highestTerm == ledTerm, event[.event(.term)] == nil else { return event }
      var append = event
      append[.event(.term)] = ledTerm
      return append
    case .observed:
      let hasMore = event.assignments.contains { $0.field != .ownTerm }
      return hasMore || event[.ownTerm].isKnownToDiffer(from: shownTerm) ? event : nil
    default: return event
    }
  }

  /// Takes the term of its election from another server's line about its request.
  mutating func noteCandidacy(in requested: UInt64) {
    guard role != .leader, requested >= term, requested > max(electionTerm ?? 0, ledTerm) else { return }
    electionTerm = requested
  }

  private mutating func sent(_ event: LineEvent, _ line: LineContext) -> LineEvent? {
    guard var event = event.isExact ? requests.answering(event) : event else { return nil }
    // A thread may print a request after its server has moved on.
    if let sent = event[.message(.term)], sent == 0 || sent < term { event[.message(.term)] = nil }
    if event.isExact, event.messageType == .requestVoteRequest, role == .leader {
      event[.message(.term)] = nil
    }
    if event.messageType == .requestVoteRequest { electionTerm = event[.message(.term)] ?? electionTerm }
    guard event.messageType == .appendEntriesRequest else { return event }
    if line.mayBeLeftOver, !leadsUnknownTerm {
      event[.ownTerm] = nil
      if event[.message(.term)] != ledTerm { event[.message(.term)] = nil }
    }
    // Only a leader sends this, but a deposed one may print its new term with a last request.
    let isElected = role == nil || role == .candidate
    if let led = event[.message(.term)] ?? (isElected ? event[.ownTerm] : nil), led > ledTerm { lead(led) }
    if event[.ownTerm] != ledTerm { event[.ownTerm] = nil }
    return event[.message(.term)] == nil && role == .follower ? nil : event
  }

  private mutating func received(_ event: LineEvent, _ line: LineContext) -> LineEvent? {
    var event = event
    let sender = event[.message(.from)]
    // The line may come before or after the server has handled the message.
    event[.ownTerm] = nil
    if event[.message(.term)] == 0 { event[.message(.term)] = nil }
    guard let stated = event[.message(.term)] else {
      let isResponseByName = event.messageType == .appendEntriesRequest && role == .leader
      return isResponseByName ? nil : event
    }
    if event.isExact { requests.add(&event) }
    if event.messageType == .requestVoteRequest { request = (sender, stated) }
    guard event.messageType == .appendEntriesRequest else { return event }
    // The first request of a new leader may be printed with the receiver's old term.
    let hasOtherLeader =
      stated == ledTerm || followed.map { $0.term == stated && $0.leader != sender } == true
    if hasOtherLeader, !event.isExact { event[.message(.term)] = nil } else { followed = (sender, stated) }
    return event
  }
}
