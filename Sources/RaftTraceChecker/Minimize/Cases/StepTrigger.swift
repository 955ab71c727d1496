import TraceFormat

/// Finds the "When" of a failing case: recorded messages, the server's own step, or what the states imply.
///
/// `init` tries these sources in order, and the first that applies gives the inputs. `OwnStep` and `RecordedTrigger` search the events.
/// The given state is the one before `first`, so that place must not be after any input.
struct StepTrigger {
  private(set) var inputs: [CaseInput] = []
  /// The place of the first event that belongs to an input.
  private(set) var first: Int
  private(set) var peers: StepSituation.Peers?
  /// Whether the input is a command, a change of membership or a compaction.
  private(set) var isOwnStep = false
  private let record: StepRecord

  init(_ record: StepRecord) {
    self.record = record
    first = record.stepPlace
    if let own = OwnStep(record: record).found {
      isOwnStep = true
      inputs = [own.input]
      first = own.place
      return
    }
    if let call = record.inputs.answeredCall {
      takeRead(calledAt: call)
      return
    }
    if takeCampaign() { return }
    let places = RecordedTrigger(record: record).places
    inputs = places.map(record.input(at:))
    first = places.first ?? first
    if inputs.allSatisfy(\.messages.isEmpty) { imply() }
  }

  private var events: [TraceEvent] { record.events }

  /// No line shows which heartbeats a reply confirms, so only a read without replies has a case.
  private mutating func takeRead(calledAt place: Int) {
    guard let operation = events[place].kind.operation, operation.action == .known(.read) else { return }
    guard record.showsReceipts, events[place...].allSatisfy({ $0.receivedMessage == nil }) else { return }
    inputs = [.call(operation, events[place].position)]
    first = place
  }

  // MARK: - A campaign

  /// Takes the timeout and the replies of the campaign that the step wins, since any of them may have been miscounted.
  ///
  /// - Returns: false if the step wins no campaign, or if its latest input suffices.
  private mutating func takeCampaign() -> Bool {
    guard record.showsReceipts, let term = wonTerm, isAboutElection else { return false }
    guard !latestMessageSuffices(in: term) else { return false }
    let start = campaignStart
    let replies = events.indices.filter {
      $0 >= start && events[$0].receivedMessage?.body.type == .requestVoteResponse
    }
    let voters = replies.compactMap { events[$0].receivedMessage?.source }
    let hasRepeatedVoter = voters.uniqued.count < voters.count
    if record.showsTally, !hasRepeatedVoter { return false }
    let listed = Array(replies.suffix(RecordedTrigger.replyMaximum))
    let isWhole =
      listed.count == replies.count && record.state(before: start).state.term.lowerBound?.next == term
    if isWhole || replies.isEmpty { takeTimeout() }
    inputs += listed.map(record.input(at:))
    first = min(first, listed.first ?? first)
    return true
  }

  /// The term of the campaign that the step wins.
  private var wonTerm: Term? {
    let earlier = record.state(before: record.stepPlace).state
    guard earlier.isCampaigning, let term = earlier.term.value else { return nil }
    return record.result.state.ledTerm == term ? term : nil
  }

  /// False if the step is wrong in what the new leader does with its commit index, its followers or its log.
  private var isAboutElection: Bool {
    let commits = record.step.statement.commitIndex != nil && record.sent == nil
    return !commits && record.breach?.follower == nil && !record.step.statement.showsLog
  }

  /// Whether the latest message begins the campaign, or is the request of another leader of its term.
  private func latestMessageSuffices(in term: Term) -> Bool {
    guard let latest = record.latestReceipt.flatMap({ events[$0].receivedMessage }) else { return false }
    if latest.body.type == .timeoutNow || latest.body.type == .preVoteResponse { return true }
    return latest.isLogRequest && latest.term == .known(term)
  }

  // MARK: - Inputs without a line

  private mutating func imply() {
    guard record.restartPlace == nil else { return }
    let beginsCampaign = record.result.state.isCampaigning && raisesTerm
    if record.inputs.followsTimeout || beginsCampaign {
      takeTimeout()
    } else if let receipt = RecordedRequests(record).receipt {
      inputs.append(.message(receipt, request: nil, record.step.position))
    } else {
      implyFromSituation()
    }
  }

  private mutating func implyFromSituation() {
    let messages = record.situation?.messages ?? []
    switch record.situation?.peers {
    case .voters:
      if messages.isEmpty || raisesTerm { takeTimeout() }
      if !messages.isEmpty { inputs.append(.impliedReplies(messages)) }
    case .holders where record.showsReceipts:
      inputs.append(.commitCheck)
      return
    case .holders:
      inputs.append(messages.isEmpty ? .commitCheck : .impliedReplies(messages))
    case .leader(let leader, let term, _, _) where impliedSnapshot(from: leader, in: term) != nil:
      inputs.append(.impliedRequest(impliedSnapshot(from: leader, in: term).asList))
    case .candidate, .leader:
      let requests = RecordedRequests(record).explaining(like: messages)
      if !requests.isEmpty { inputs.append(.impliedRequest(requests)) }
    case nil:
      guard record.showsReceipts else { return }
      if becomesLeader { takeTimeout() }
      if record.commitsAsLeader { inputs.append(.commitCheck) }
      return
    }
    peers = record.situation?.peers
  }

  private var raisesTerm: Bool {
    guard let term = record.result.state.term.value else { return false }
    return record.state(before: record.stepPlace).state.term.lowerBound != term
  }

  private var becomesLeader: Bool {
    let earlier = record.state(before: record.stepPlace).state
    return record.result.state.role == .known(.leader) && earlier.role != .known(.leader)
  }

  /// The request of a leader's snapshot, if the server has gained one of entries that it had not committed.
  private func impliedSnapshot(from leader: ServerID, in term: Term) -> Message? {
    let earlier = record.state(before: record.stepPlace).state
    guard let last = record.result.log.snapshotIndex.value, let committed = earlier.commitIndex.value,
      last > committed
    else { return nil }
    let snapshot = Snapshot(lastIncludedIndex: last, lastIncludedTerm: record.result.log[last].term)
    return Message(
      source: leader, destination: .known(record.step.server), term: .known(term),
      body: .installSnapshotRequest(InstallSnapshotRequest(snapshot: snapshot)))
  }

  private mutating func takeTimeout() {
    let isPreVote =
      record.result.state.role == .known(.preCandidate) || record.sent?.body.type == .preVoteRequest
    inputs.append(.timeout(isPreVote: isPreVote))
    first = min(first, campaignStart)
  }

  /// The place of the first event of the campaign in the step's term.
  private var campaignStart: Int {
    let term = record.result.state.term
    let before = record.states[..<record.stepPlace].lastIndex {
      let isAnnounced = $0.state.campaignTerm != nil && $0.state.campaignTerm == term.value
      let isUnderWay = $0.state.isCampaigning && $0.state.term == term
      return !isAnnounced && !isUnderWay
    }
    return before.map { $0 + 1 } ?? 0
  }
}

extension StepRecord {
  /// The place of the latest receipt or start.
  var latestReceipt: Int? { events.lastIndex { $0.receivedMessage != nil || $0.isStart } }

  var commitsAsLeader: Bool { step.statement.commitIndex != nil && leads(before: stepPlace) }

  /// The receipt or the restart at a place.
  func input(at place: Int) -> CaseInput {
    let line = events[place].position
    guard let message = events[place].receivedMessage else { return .restart(line) }
    if place == inputs.interruption { return .interruption(message, line) }
    return .message(message, request: inputs.request(answeredAt: place), line)
  }
}
