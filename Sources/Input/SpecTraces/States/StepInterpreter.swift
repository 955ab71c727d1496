/// Emits the events of one step of a specification: the servers' changes, and the messages delivered, sent and lost.
struct StepInterpreter {
  let before: SpecServers
  var after: SpecServers
  /// The servers' initial states.
  let initial: [String: SpecServer]
  let networkBefore: SpecNetwork
  let networkAfter: SpecNetwork
  let state: SpecState
  let action: String?
  let vocabulary: SpecVocabulary
  let symbols: TraceSymbols
  let group: GroupID
  /// What must be added to an index of the specification to get Raft's numbering.
  let indexShift: Int64
  /// Whether events are emitted for messages.
  var emitsMessages = true
  /// By server, the volatile state that its last event of the step shows.
  var volatileStates: [String: VolatileState] = [:]

  /// The messages that the step removes from the network or adds to it; `repeated` ones are duplicates.
  private struct Traffic {
    var received: [Message] = []
    var sent: [Message] = []
    var lost: [Message] = []
    var repeated: [Message] = []
  }

  func emit(to events: inout [TraceEvent]) {
    let traffic = traffic
    for message in traffic.lost where emitsMessages {
      emit(.messageDropped(message), at: message.source, &events)
    }
    for message in traffic.repeated where emitsMessages {
      emit(.messageDuplicated(message), at: message.destination.value ?? message.source, &events)
    }
    for (name, server) in order { emit(name, server, traffic, &events) }
    for (name, server) in before where after[name] == nil {
      StateStory(of: symbols.server(name), as: server, group, state.position).emit(.stop, &events)
    }
  }

  /// The servers in the order of their events; a new leader is last, because the others enabled its election.
  private var order: SpecServers {
    let becomesLeader = after.map { name, server in
      server.role == .known(.leader) && before[name]?.role != .known(.leader)
    }
    return after.indices.filter { !becomesLeader[$0] }.map { after[$0] }
      + after.indices.filter { becomesLeader[$0] }.map { after[$0] }
  }

  private func emit(_ name: String, _ server: SpecServer, _ traffic: Traffic, _ events: inout [TraceEvent]) {
    let id = symbols.server(name)
    guard let earlier = before[name] else {
      return StateStory(of: id, as: server, group, state.position).start(&events)
    }
    var story = StateStory(of: id, as: earlier, group, state.position)
    let first = events.count
    let received = traffic.received.filter { $0.destination == .known(id) }
    let sent = traffic.sent.filter { $0.source == id }
    if restarts(name, from: earlier, to: server, received, sent) {
      for message in received where emitsMessages { story.emit(.messageDropped(message), &events, .before) }
      story.restart(as: server, &events)
    } else {
      let causes =
        received.isEmpty ? [messageInFlight(explaining: earlier, server, id)].compactMap { $0 } : received
      for message in causes where emitsMessages { story.emit(.messageReceived(message), &events, .before) }
      story.emitChanges(to: server, received: received, &events)
    }
    for message in sent where emitsMessages { story.emit(.messageSent(message), &events) }
    guard let volatileState = volatileStates[name] else { return }
    if events.count == first { story.emit(.observed, &events) }
    events[events.count - 1].volatileState = volatileState
  }

  /// The message that a server handles but leaves in the network, to handle it again.
  ///
  /// raft.tla adopts a term in a separate step, and changes a follower's log in steps before the one that responds. In Raft's
  /// terms, the message is delivered more than once.
  private func messageInFlight(
    explaining earlier: SpecServer, _ server: SpecServer, _ id: ServerID
  ) -> Message? {
    let isNewTerm = server.currentTerm != earlier.currentTerm
    guard server.role == .known(.follower),
      isNewTerm || server.log != earlier.log || server.role != earlier.role
    else { return nil }
    var best: (message: Message, fit: Int)?
    for message in networkBefore.messages(to: id, in: server.currentTerm) {
      let fit = isNewTerm ? message.fitAsTerm : message.fit(changing: earlier.log, into: server.log)
      if fit > best?.fit ?? 0 { best = (message, fit) }
    }
    return best?.message
  }

  /// Whether a server handles a message that stays in the network.
  var handlesInSteps: Bool {
    after.contains { name, server in
      guard let earlier = before[name], server != earlier, !vocabulary.restarts(action) else { return false }
      let id = symbols.server(name)
      return messageInFlight(explaining: earlier, server, id) != nil
        && !traffic.received.contains { $0.destination == .known(id) }
    }
  }

  private func emit(_ kind: EventKind, at server: ServerID, _ events: inout [TraceEvent]) {
    guard let earlier = before[symbols[server]] else { return }
    StateStory(of: server, as: earlier, group, state.position).emit(kind, &events, .before)
  }

  /// Whether the step restarts the server: its action's name says so, or nothing else explains the lost state.
  private func restarts(
    _ name: String, from earlier: SpecServer, to server: SpecServer, _ received: [Message], _ sent: [Message]
  ) -> Bool {
    guard server != earlier else { return false }
    if vocabulary.restarts(action) { return true }
    // Only an empty disk returns a server to its initial state.
    if let first = initial[name], server == first,
      server.currentTerm.value ?? .zero < earlier.currentTerm.value ?? .zero
    {
      return true
    }
    guard !vocabulary.describesRaftStep(action), let first = initial[name], received.isEmpty, sent.isEmpty
    else {
      return false
    }
    // A leader never truncates its log, but a restart may lose entries that were not durable.
    if earlier.role == .known(.leader), server.role == .known(.follower),
      server.currentTerm == earlier.currentTerm, let log = server.log, let earlierLog = earlier.log,
      log.lastIndex < earlierLog.lastIndex
    {
      return true
    }
    guard server.forgets(what: earlier, asIn: first) else { return false }
    return server.commitIndex != earlier.commitIndex || !hasAppendInFlight(name, earlier)
  }

  /// Whether an AppendEntries request of the server's term is in flight to it, which may explain a step-down.
  private func hasAppendInFlight(_ name: String, _ earlier: SpecServer) -> Bool {
    networkBefore.messages(to: symbols.server(name), in: earlier.currentTerm).contains {
      $0.body.type == .appendEntriesRequest
    }
  }

  private var traffic: Traffic {
    var traffic = Traffic()
    let removals = networkBefore.order.filter { networkAfter.count($0) < networkBefore.count($0) }
    let additions = networkAfter.order.filter { networkAfter.count($0) > networkBefore.count($0) }
    for key in additions {
      guard let packet = networkAfter.packets[key], let message = packet.message, !packet.isAddressedToItself
      else { continue }
      let isRepeated = isRepetition(key, removals)
      for _ in networkBefore.count(key)..<packet.count {
        if isRepeated { traffic.repeated.append(message) } else { traffic.sent.append(message) }
      }
    }
    for key in removals {
      guard let packet = networkBefore.packets[key], let message = packet.message, !packet.isAddressedToItself
      else { continue }
      let isLost = isLoss(message, traffic.sent)
      for _ in networkAfter.count(key)..<packet.count {
        if isLost { traffic.lost.append(message) } else { traffic.received.append(message) }
      }
    }
    return traffic
  }

  /// Whether a server's vote is left over from an older term, because neither its role nor a message shows a new vote.
  func keepsOldVote(_ name: String, _ server: SpecServer) -> Bool {
    guard let earlier = before[name], case .known(let candidate?) = server.votedFor,
      earlier.votedFor == server.votedFor, let term = server.currentTerm.value,
      term > earlier.currentTerm.value ?? term, !server.hasCampaigned
    else { return false }
    let id = symbols.server(name)
    return !traffic.sent.contains { message in
      guard case .requestVoteResponse(let answer) = message.body else { return false }
      return message.source == id && message.destination == .known(candidate)
        && answer.voteGranted != .known(false)
    }
  }

  /// Whether a server has counted another server's response that was not removed from the network.
  var hidesReception: Bool {
    guard !networkBefore.order.isEmpty else { return false }
    let traffic = traffic
    return after.contains { name, server in
      let id = symbols.server(name)
      guard let earlier = before[name], server.counts(more: earlier, except: name) else { return false }
      return !traffic.received.contains { $0.destination == .known(id) }
    }
  }

  private var noServerChanges: Bool {
    before.count == after.count && zip(before, after).allSatisfy { $0.server == $1.server }
  }

  /// Whether the network duplicated a message: nothing else happened, and the message was already in flight.
  private func isRepetition(_ key: [UInt8], _ removals: [[UInt8]]) -> Bool {
    if vocabulary.duplicates(action) { return true }
    guard let packet = networkBefore.packets[key] else { return false }
    if removals.isEmpty, noServerChanges, !vocabulary.describesRaftStep(action) { return true }
    // If only the destination changed, it handled the message and put back an extra copy.
    return packet.message.map { message in
      isUnchanged(message.source) && message.destination.value.map { !isUnchanged($0) } ?? false
    } ?? false
  }

  private func isUnchanged(_ server: ServerID) -> Bool {
    before[symbols[server]] == after[symbols[server]]
  }

  /// Whether the network lost a message, because its removal had no effect on the destination.
  ///
  /// A response without effect may be stale, but a request without a response was lost. If the action's name describes a Raft
  /// step rather than a loss, the message was handled.
  private func isLoss(_ message: Message, _ sent: [Message]) -> Bool {
    guard let destination = message.destination.value else { return true }
    guard isUnchanged(destination), !sent.contains(where: { $0.source == destination }) else { return false }
    if vocabulary.loses(action) { return true }
    if vocabulary.describesRaftStep(action) { return false }
    return !message.body.isResponse || leavesTrace(message, before[symbols[destination]])
  }

  /// Whether a response would have changed its destination: a higher term, a new vote or a higher match index.
  private func leavesTrace(_ message: Message, _ server: SpecServer?) -> Bool {
    guard let server else { return false }
    if let messageTerm = message.term.value, let own = server.currentTerm.value, messageTerm > own {
      return true
    }
    guard server.currentTerm == message.term else { return false }
    switch message.body {
    case .requestVoteResponse(let answer):
      return server.role == .known(.candidate) && answer.voteGranted == .known(true)
        && !server.hasVote(of: symbols[message.source])
    case .appendEntriesResponse(let answer):
      guard server.role == .known(.leader), let match = answer.matchIndex.value,
        answer.success == .known(true),
        let known = server.match(of: symbols[message.source])
      else { return false }
      return Int64(clamping: match.rawValue) - indexShift > known
    case .requestVoteRequest, .preVoteRequest, .preVoteResponse, .appendEntriesRequest,
      .installSnapshotRequest,
      .installSnapshotResponse, .timeoutNow, .readIndexRequest, .readIndexResponse:
      return false
    }
  }
}
