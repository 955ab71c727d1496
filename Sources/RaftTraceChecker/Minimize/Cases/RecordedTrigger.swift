import TraceFormat

/// Chooses the recorded messages, or the restart, that a failing case delivers.
///
/// These are the step's own inputs, and the earlier messages without which the given state could not show the fault.
struct RecordedTrigger {
  /// The most replies that a case lists.
  static let replyMaximum = 6

  let record: StepRecord

  private var events: [TraceEvent] { record.events }

  /// The places of the events, in order; empty if none explains the step.
  var places: [Int] {
    if let restart = record.restartPlace { return [restart] }
    // A line that receives a reply shows the leader's indices after it.
    if record.breach?.follower != nil, events.last?.receivedMessage != nil { return [events.count - 1] }
    let own = record.inputs.places.filter(mayCauseStep)
    guard let last = own.last, let message = events[last].receivedMessage else { return own }
    let earlier = miscountableReplies(upTo: last) + earlierVoteRequests(before: last, message)
    let all = Set(own + earlier).sorted()
    let commitsInOffice = record.commitsAsLeader && record.leads(before: all[0]) && record.sent == nil
    let isAboutLog = message.isLogReply || message.isLogRequest
    // A leader's commit does not follow from a message about votes.
    return commitsInOffice && !isAboutLog ? [] : all
  }

  /// False for the request of a vote that a line shows as recorded, if a later line loses that vote.
  private func mayCauseStep(at place: Int) -> Bool {
    guard case .votedForNobody = record.step.statement, let request = events[place].receivedMessage,
      request.body.type == .requestVoteRequest, place < record.stepPlace
    else { return true }
    return !events[place..<record.stepPlace].contains { $0.observation.votedFor == .known(request.source) }
  }

  /// The replies since a leader has had the entry that it commits, from the first that a correct server does not count.
  private func miscountableReplies(upTo last: Int) -> [Int] {
    guard record.commitsAsLeader, !record.showsTally, isLogReply(at: last) else { return [] }
    let index = record.step.statement.commitIndex ?? .zero
    // No number of replies lets a leader commit an entry of an earlier term (Raft §5.4.2).
    if record.result.log[index].term.value.isKnownToDiffer(from: term) { return [] }
    let waiting = (0...last).reversed().prefix { place in
      record.leads(before: place) && record.state(before: place).log.lastKnownIndex >= index
    }
    let replies = waiting.reversed().filter(isLogReply)
    // A follower that acknowledges the entry counts anyway, whatever else it has replied.
    let acknowledgements = replies.filter(isCounted).flatMap { record.input(at: $0).messages }
    let holders = acknowledgements.filter { $0.body.reachedIndex ?? .zero >= index }.map(\.source)
    let relevant = replies.filter { place in
      isCounted(at: place) || !holders.contains { $0 == events[place].receivedMessage?.source }
    }
    return Array(relevant.drop(while: isCounted).suffix(Self.replyMaximum))
  }

  private var term: Term? { record.result.state.term.lowerBound }

  private func isLogReply(at place: Int) -> Bool { events[place].receivedMessage?.isLogReply == true }

  /// Whether a reply is a success in the leader's term.
  private func isCounted(at place: Int) -> Bool {
    guard let reply = events[place].receivedMessage else { return false }
    return reply.term.value == term && reply.body.isPositive == true
  }

  /// If no line shows the vote that the server holds, the request that won it, and those that it has handled since.
  private func earlierVoteRequests(before last: Int, _ request: Message) -> [Int] {
    guard request.body.type == .requestVoteRequest else { return [] }
    guard !events.contains(where: \.observation.votedFor.isKnown) else { return [] }
    let held = record.state(before: last).state.votedFor.value ?? nil
    guard let vote = held, vote != request.source else { return [] }
    let won = (0..<last).last { place in
      guard let earlier = events[place].receivedMessage, earlier.source == vote else { return false }
      return earlier.body.type == .requestVoteRequest && earlier.term == request.term
    }
    guard let won else { return [] }
    let since = (won..<last).filter {
      events[$0].isStart || events[$0].receivedMessage?.body.isResponse == false
    }
    return since.count < Self.replyMaximum ? since : []
  }
}
