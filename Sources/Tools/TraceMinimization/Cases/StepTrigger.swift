import TraceFormat

/// Finds the "When" of a failing case: recorded messages, the server's own step, or what the states imply.
struct StepTrigger {
  /// The most replies that a case lists.
  private static let replyMaximum = 6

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
    if let own = ownStep {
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
    let places = recordedPlaces
    inputs = places.map(input(at:))
    first = places.first ?? first
    if inputs.allSatisfy(\.messages.isEmpty) { imply() }
  }

  private var events: [TraceEvent] { record.events }
  private var latestReceipt: Int? { events.lastIndex { $0.receivedMessage != nil || $0.isStart } }
  private var commitsAsLeader: Bool {
    record.step.statement.commitIndex != nil && record.leads(before: record.stepPlace)
  }

  private func input(at place: Int) -> CaseInput {
    let line = events[place].position
    guard let message = events[place].receivedMessage else { return .restart(line) }
    if place == record.inputs.interruption { return .interruption(message, line) }
    return .message(message, request: record.inputs.request(answeredAt: place), line)
  }

  /// No line shows which heartbeats a reply confirms, so only a read without replies has a case.
  private mutating func takeRead(calledAt place: Int) {
    guard let operation = events[place].kind.operation, operation.action == .known(.read),
      events[place...].allSatisfy({ $0.receivedMessage == nil }), record.showsReceipts
    else { return }
    inputs = [.call(operation, events[place].position)]
    first = place
  }

  // MARK: Recorded messages

  private var recordedPlaces: [Int] {
    if let restart = record.restartPlace { return [restart] }
    // A line that receives a reply shows the leader's indices after it.
    if record.miss?.follower != nil, events.last?.receivedMessage != nil { return [events.count - 1] }
    let places = record.inputs.places
    guard let last = places.last, let message = events[last].receivedMessage else { return places }
    let all = Set(places + miscountableReplies(upTo: last) + earlierVoteRequests(before: last, message))
      .sorted()
    let staysInOffice = commitsAsLeader && record.leads(before: all[0])
    let isAboutLog = message.isLogReply || message.isLogRequest
    // A leader's commit does not follow from a message about votes.
    return staysInOffice && !isAboutLog && record.sent == nil ? [] : all
  }

  /// The replies since a leader has had the entry that it commits, from the first that a correct server does not count.
  private func miscountableReplies(upTo last: Int) -> [Int] {
    guard commitsAsLeader, !record.showsTally, events[last].receivedMessage?.isLogReply == true else {
      return []
    }
    let term = record.result.state.term.lowerBound
    let index = record.step.statement.commitIndex ?? .zero
    // No number of replies lets a leader commit an entry of an earlier term (Raft §5.4.2).
    if let entryTerm = record.result.log[index].term.value, entryTerm != term { return [] }
    let waiting = (0...last).reversed().prefix { place in
      record.leads(before: place) && record.state(before: place).log.lastKnownIndex >= index
    }
    let replies = waiting.reversed().filter { events[$0].receivedMessage?.isLogReply == true }
    func isCounted(_ place: Int) -> Bool {
      let reply = events[place].receivedMessage
      return reply?.term.value == term && reply?.body.isPositive == true
    }
    // A follower that acknowledges the entry counts anyway, whatever else it has replied.
    let acknowledgements = replies.filter(isCounted).flatMap { input(at: $0).messages }
    let holders = acknowledgements.filter { $0.body.reachedIndex ?? .zero >= index }.map(\.source)
    let relevant = replies.filter { place in
      isCounted(place) || !holders.contains { $0 == events[place].receivedMessage?.source }
    }
    return Array(relevant.drop(while: isCounted).suffix(Self.replyMaximum))
  }

  /// Takes the timeout and the replies of the campaign that the step wins, since any of them may have been miscounted.
  ///
  /// - Returns: false if the step wins no campaign, or if its latest input suffices.
  private mutating func takeCampaign() -> Bool {
    let earlier = record.state(before: record.stepPlace).state
    guard record.showsReceipts, earlier.isCampaigning, let term = earlier.term.value,
      record.result.state.ledTerm == term, record.step.statement.commitIndex == nil || record.sent != nil,
      record.miss?.follower == nil, !record.step.statement.showsLog
    else { return false }
    let latest = latestReceipt.flatMap { events[$0].receivedMessage }
    let beginsCampaign = latest?.body.type == .timeoutNow || latest?.body.type == .preVoteResponse
    guard !beginsCampaign, latest?.isLogRequest != true || latest?.term != .known(term) else { return false }
    let start = campaignStart
    let replies = events.indices.filter {
      $0 >= start && events[$0].receivedMessage?.body.type == .requestVoteResponse
    }
    let voters = replies.compactMap { events[$0].receivedMessage?.source }
    guard !record.showsTally || voters.uniqued.count < voters.count else { return false }
    let isWhole =
      replies.count <= Self.replyMaximum && record.state(before: start).state.term.lowerBound?.next == term
    if isWhole || replies.isEmpty { takeTimeout() }
    let listed = Array(replies.suffix(Self.replyMaximum))
    inputs += listed.map(input(at:))
    first = min(first, listed.first ?? first)
    return true
  }

  /// If no line shows the vote that the server holds, the request that won it, and those that it has handled since.
  private func earlierVoteRequests(before last: Int, _ request: Message) -> [Int] {
    guard request.body.type == .requestVoteRequest, !events.contains(where: \.observation.votedFor.isKnown),
      let vote = record.state(before: last).state.votedFor.value ?? nil, vote != request.source
    else { return [] }
    let won = (0..<last).last { place in
      guard let earlier = events[place].receivedMessage else { return false }
      return earlier.body.type == .requestVoteRequest && earlier.source == vote
        && earlier.term == request.term
    }
    guard let won else { return [] }
    let since = (won..<last).filter {
      events[$0].isStart || events[$0].receivedMessage?.body.isResponse == false
    }
    return since.count < Self.replyMaximum ? since : []
  }

  // MARK: The server's own steps

  /// The command, change of membership or compaction since the latest receipt, if the step is its effect.
  private var ownStep: (input: CaseInput, place: Int)? {
    if case .tookSnapshot = record.step.statement {
      let place = events.lastIndex { $0.kind.name == .snapshotTaken }
      return (.compaction(record.step.position), place ?? record.stepPlace)
    }
    let since = events.indices.dropFirst((latestReceipt ?? 0) + 1)
    guard let last = since.last(where: extendsLog), !storesReceivedEntries else { return nil }
    let adjacent = Array(since.filter { $0 <= last }.reversed().prefix(while: extendsLog))
    let change = adjacent.compactMap(configuration(at:)).first
    // An earlier change of membership belongs to "Given", with the state that is printed after it.
    let appends = adjacent.prefix { place in
      if let own = configuration(at: place) { return own == change }
      return change == nil || events[place].kind != .observed
    }
    let start = appends.last ?? last
    guard isEffect(ofAppendsAt: start...last) else { return nil }
    let line = events[start].position
    if let change {
      return (.change(record.symbols[change], line), start)
    }
    return (.commands(through: record.states[last].log.lastKnownIndex, line), start)
  }

  private func isEffect(ofAppendsAt places: ClosedRange<Int>) -> Bool {
    switch record.step.statement {
    case .appended, .entryFollows, .logEnd, .configurationIs: return places.upperBound >= record.stepPlace
    default:
      // Without messages, the states imply the acknowledgements that a commit follows.
      guard let index = record.step.statement.commitIndex, record.showsReceipts else { return false }
      let isNewEntry = index > record.state(before: places.lowerBound).log.lastKnownIndex
      let followsDirectly = record.sent == nil && places.upperBound + 1 == record.stepPlace
      return isNewEntry || followsDirectly
    }
  }

  /// Whether the log now ends with the entries of the latest request, as it does after a follower's step.
  private var storesReceivedEntries: Bool {
    let last = latestReceipt.flatMap { events[$0].receivedMessage?.appendEntries?.entries.entries.last }
    return last.map { record.result.log.holds($0) && $0.index == record.result.log.lastKnownIndex } ?? false
  }

  /// Whether a leader appends a command or a configuration at a place.
  private func extendsLog(at place: Int) -> Bool {
    guard record.leads(before: place) else { return false }
    switch events[place].kind {
    case .entriesAppended, .configurationProposed: return true
    case .configurationInUse:
      return [.entriesAppended, .configurationProposed].contains(events[place - 1].kind.name)
    case .observed:
      return record.states[place].log.lastKnownIndex > record.state(before: place).log.lastKnownIndex
    default: return false
    }
  }

  private func configuration(at place: Int) -> ConfigurationID? {
    switch events[place].kind {
    case .configurationProposed(let change), .configurationInUse(let change): return change.configuration
    default:
      let later = record.states[place].state.configuration
      let earlier = record.state(before: place).state.configuration
      return earlier.isKnown && earlier != later ? later.value : nil
    }
  }

  // MARK: Inputs without a line

  private mutating func imply() {
    guard record.restartPlace == nil else { return }
    let result = record.result.state
    let earlier = record.state(before: record.stepPlace).state
    let raisesTerm = result.term.value != nil && earlier.term.lowerBound != result.term.value
    let isElected = result.role == .known(.leader) && earlier.role != .known(.leader)
    if record.inputs.followsTimeout || result.isCampaigning && raisesTerm {
      takeTimeout()
      return
    }
    if let receipt = RecordedRequests(record).receipt {
      inputs.append(.message(receipt, request: nil, record.step.position))
      return
    }
    let messages = record.situation?.messages ?? []
    switch record.situation?.peers {
    case .voters:
      if messages.isEmpty || raisesTerm { takeTimeout() }
      if !messages.isEmpty { inputs.append(.impliedReplies(messages)) }
    case .holders:
      inputs.append(messages.isEmpty || record.showsReceipts ? .commitCheck : .impliedReplies(messages))
      if record.showsReceipts { return }
    case .leader(let leader, let term, _, _) where impliedSnapshot(from: leader, in: term) != nil:
      inputs.append(.impliedRequest(impliedSnapshot(from: leader, in: term).asList))
    case .candidate, .leader:
      let requests = RecordedRequests(record).explaining(like: messages)
      if !requests.isEmpty { inputs.append(.impliedRequest(requests)) }
    case nil:
      if isElected && record.showsReceipts { takeTimeout() }
      if commitsAsLeader && record.showsReceipts { inputs.append(.commitCheck) }
      return
    }
    peers = record.situation?.peers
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
      return !isAnnounced && (!$0.state.isCampaigning || $0.state.term != term)
    }
    return before.map { $0 + 1 } ?? 0
  }
}
