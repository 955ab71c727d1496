import RaftModel
import TraceFormat

/// Messages that are sent, received, lost or duplicated.
extension ScheduleBuilder {
  mutating func takeReceived(_ message: Message, _ line: Line) -> Int? {
    let isDuplicate = removeDuplicate(message)
    guard let packet = arriving(message, line) else { return join(line) }
    return receive(packet, isDuplicate: isDuplicate, line)
  }

  private mutating func removeDuplicate(_ message: Message) -> Bool {
    guard let i = duplicates.firstIndex(of: message) else { return false }
    duplicates.remove(at: i)
    return true
  }

  mutating func takeDuplicated(_ message: Message) -> Int? {
    duplicates.append(message)
    return nil
  }

  /// Begins the step that receives a message; `line` is nil if the receipt is inferred.
  @discardableResult
  mutating func receive(_ packet: Packet, isDuplicate: Bool = false, _ line: Line?) -> Int {
    let i = packet.destination
    var again = isDuplicate
    if isDuplicate {
      if network.copies(of: packet) == 0 { _ = network.send(packet) }
    } else if let remaining = network.take(packet) {
      again = remaining > 0
    } else if let earlier = network.earlierArrival(of: packet) {
      // The message arrives a second time, so its earlier receipt must have left a copy in flight.
      steps[earlier].action = .receive(packet, again: true)
    }
    let first = duplicationLine(before: line)
    let step = begin(.receive(packet, again: again), at: i, line)
    if let first { steps[step].add(line: first) }
    network.noteArrival(packet, step: step)
    expect(packet, at: i)
    return step
  }

  /// The previous line, if it reports the duplication of the message that arrives here.
  private func duplicationLine(before line: Line?) -> Int? {
    guard let line, line.place > 0, case .messageReceived(let message) = line.event.kind else { return nil }
    let before = trace.lines[line.place - 1].event
    return before.kind == .messageDuplicated(message) ? line.place - 1 : nil
  }

  /// Marks the fields that a message may change as unknown, unless the trace would show the change.
  private mutating func expect(_ packet: Packet, at i: ServerID) {
    var view = self[i]
    if packet.bindsReceiver, packet.term > view.currentTerm {
      view.raise(to: packet.term)
      view.known.remove(.role)
    }
    switch packet.kind {
    case .requestVoteRequest: if view.votedFor == nil { view.known.remove(.votedFor) }
    case .appendEntriesRequest, .installSnapshotRequest:
      forget(.commitIndex, .committed, &view)
      forget(.lastApplied, .applied, &view)
      if view.role != .follower { forget(.role, .roleChanged, &view) }
      if !survey.isComplete, !survey.events.contains(.entriesAppended), !packet.entries.isEmpty {
        view.log.isKnown = false
      }
    case .appendEntriesResponse, .installSnapshotResponse:
      forget(.commitIndex, .committed, &view)
      forget(.lastApplied, .applied, &view)
      if view.role == .leader, packet.kind == .installSnapshotResponse || packet.success {
        view.acknowledged[packet.source] = max(view.acknowledged[packet.source], packet.matchIndex)
      }
    case .requestVoteResponse, .preVoteResponse:
      forget(.role, .roleChanged, &view)
      if packet.voteGranted { view.votesGranted.insert(packet.source) }
    case .timeoutNow:
      forget(.role, .roleChanged, &view)
      view.known.subtract([.currentTerm, .votedFor])
    case .preVoteRequest: break
    }
    self[i] = view
  }

  private func forget(_ field: ShownServer.Fields, _ event: EventName, _ view: inout ServerView) {
    if !survey.isComplete || !survey.events.contains(event) { view.known.remove(field) }
  }

  // MARK: What is sent

  mutating func takeSent(_ message: Message, _ line: Line) -> Int? {
    let i = line.server
    implyCommands(message, i)
    let answered = answeredStep(message, i)
    guard let packet = leaving(message, at: i, answering: answered) else {
      let step = join(line, answered ?? steps.open(of: i))
      if let step { steps[step].sendsMore = true }
      return step
    }
    if packet.kind == .appendEntriesResponse, packet.success, !survey.events.contains(.entriesAppended) {
      storeUnseen(of: answered.flatMap { steps[$0].action.received }, i)
    }
    let isWhole = isWhole(message, packet)
    let step = stepThatSends(packet, answered, line)
    if let step {
      steps[step].sent.append(packet)
      if !isWhole { steps[step].sendsMore = true }
      if answered == step { steps[step].isAnswered = true }
    }
    let isLost = network.send(packet)
    lastSent[Int(i.rawValue)] = SentMessage(message: message, packet: packet, step: step, isLost: isLost)
    return step
  }

  /// Whether the packet is known to hold all entries of the message.
  private func isWhole(_ message: Message, _ packet: Packet) -> Bool {
    guard case .appendEntriesRequest(let request) = message.body else { return true }
    return request.entries.count.value == packet.entries.count
  }

  private mutating func stepThatSends(_ packet: Packet, _ answered: Int?, _ line: Line) -> Int? {
    let i = line.server
    switch packet.kind {
    case .appendEntriesRequest:
      features.note(request: packet, from: self[packet.source])
      let isHeartbeat = packet.entries.isEmpty && packet.prevLog.index < self[i].log.lastIndex
      return begin(
        isHeartbeat
          ? .sendHeartbeat(from: i, to: packet.destination)
          : .sendAppendEntries(from: i, to: packet.destination), at: i, line)
    case .installSnapshotRequest:
      features.options.hasSnapshots = true
      return begin(.sendInstallSnapshot(from: i, to: packet.destination), at: i, line)
    case .timeoutNow:
      features.options.hasLeadershipTransfer = true
      implyAbortedTransfer(at: i)
      self[i].transferTarget = packet.destination
      return begin(.transferLeadership(from: i, to: packet.destination), at: i, line)
    case .requestVoteRequest, .preVoteRequest:
      if packet.kind == .preVoteRequest { features.options.hasPreVote = true }
      return join(line, steps.latest(of: i, where: { $0.mayCampaign }) ?? steps.open(of: i))
    case .requestVoteResponse, .preVoteResponse, .appendEntriesResponse, .installSnapshotResponse:
      return join(line, answered ?? steps.open(of: i))
    }
  }

  /// The step that received the request to which this message responds; nil if there is none.
  private func answeredStep(_ message: Message, _ i: ServerID) -> Int? {
    let kind: Packet.Kind
    switch message.body {
    case .requestVoteResponse: kind = .requestVoteRequest
    case .preVoteResponse: kind = .preVoteRequest
    case .appendEntriesResponse: kind = .appendEntriesRequest
    case .installSnapshotResponse: kind = .installSnapshotRequest
    case .requestVoteRequest, .preVoteRequest, .appendEntriesRequest, .installSnapshotRequest, .timeoutNow,
      .readIndexRequest, .readIndexResponse:
      return nil
    }
    let destination = message.destination.value.flatMap { numbers[$0] }
    return steps.latest(
      of: i,
      where: {
        guard let request = $0.action.received, request.kind == kind, !$0.isAnswered else {
          return false
        }
        return destination == nil || request.source == destination
      })
  }

  // MARK: What is lost

  /// A message that exceeds the model's capacity is lost when it is sent; any other loss is a step of its own.
  mutating func takeDropped(_ message: Message, _ line: Line) -> Int? {
    if let sent = lastSent[Int(line.server.rawValue)], sent.isLost, sent.message == message {
      _ = network.take(sent.packet)
      return join(line, sent.step)
    }
    guard let packet = lost(message, at: line.server) else { return nil }
    if let remaining = network.take(packet), remaining > 0 { return nil }
    steps.addLoss(of: packet, line: line.place)
    return nil
  }
}
