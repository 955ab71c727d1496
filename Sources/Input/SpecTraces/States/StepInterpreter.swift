/// Emits the events of one step of a specification: the servers' changes, and the messages delivered, sent and lost.
struct StepInterpreter {
  var before: SpecServers
  var after: SpecServers
  /// The servers' initial states.
  let initial: [String: SpecServer]
  let networkBefore: SpecNetwork
  let networkAfter: SpecNetwork
  let state: SpecState
  /// The action's name, if the events may rest on it.
  var action: String?
  /// Its name in any case, which only chooses between readings that get the same verdict.
  let hint: String?
  let vocabulary: SpecVocabulary
  let symbols: TraceSymbols
  let group: GroupID
  /// What must be added to an index of the specification to get Raft's numbering.
  let indexShift: Int64
  let hasNetwork: Bool
  /// Whether events are emitted for messages.
  var emitsMessages = true
  /// By server, the volatile state that its last event of the step shows.
  var volatileStates: [String: VolatileState] = [:]
  /// By server, the request that its last step began to handle and left in the network.
  var unfinished: [String: Message] = [:]

  /// The servers of which a variable that is not read changes, as if they had put a message aside.
  var touchedServers: Set<String> = []

  /// The messages that the step removes from the network or adds to it; `repeated` ones are duplicates.
  private struct Traffic {
    var received: [Message] = []
    var sent: [Message] = []
    var lost: [Message] = []
    var repeated: [Message] = []
  }

  mutating func emit(to events: inout [TraceEvent]) {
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

  private mutating func emit(
    _ name: String, _ server: SpecServer, _ traffic: Traffic, _ events: inout [TraceEvent]
  ) {
    let id = symbols.server(name)
    guard let earlier = before[name] else {
      return StateStory(of: id, as: server, group, state.position).start(&events)
    }
    var story = StateStory(of: id, as: earlier, group, state.position)
    let first = events.count
    let received = traffic.received.filter { $0.destination == .known(id) }
    let sent = traffic.sent.filter { $0.source == id }
    guard server != earlier || !received.isEmpty || !sent.isEmpty else { return }
    let begun = unfinished.removeValue(forKey: name)
    if restarts(name, from: earlier, to: server, received, sent) {
      for message in received where emitsMessages { story.emit(.messageDropped(message), &events, .before) }
      story.restart(as: server, &events)
    } else {
      var causes = received
      if causes.isEmpty, networkBefore.hidesRepetitions, let reply = sent.first(where: \.body.isResponse) {
        causes = answeredRequest(reply, from: earlier, to: server).map { [$0] } ?? []
      } else if causes.isEmpty, let request = requestInFlight(explaining: earlier, server, id, begun: begun) {
        unfinished[name] = request
        causes = [request]
      }
      for message in causes where emitsMessages && (causes.count > 1 || message != begun) {
        story.emit(.messageReceived(message), &events, .before)
      }
      story.isTermOfAnother = movesAloneIntoKnownTerm(name, server)
      story.emitChanges(to: server, received: received, &events)
    }
    for message in sent where emitsMessages { story.emit(.messageSent(message), &events) }
    guard let volatileState = volatileStates[name] else { return }
    if events.count == first { story.emit(.observed, &events) }
    events[events.count - 1].volatileState = volatileState
  }

  /// The request that a reply answers in a set that only grows; nil unless exactly one fits.
  private func answeredRequest(_ reply: Message, from earlier: SpecServer, to server: SpecServer) -> Message?
  {
    let added = server.log?.entries.filter { earlier.log?[$0.index] != $0 } ?? []
    let requests = networkBefore.packets.values.compactMap(\.message).filter { request in
      guard request.destination == .known(reply.source), .known(request.source) == reply.destination,
        request.term == reply.term || server == earlier
      else { return false }
      switch (request.body, reply.body) {
      case (.appendEntriesRequest(let append), .appendEntriesResponse):
        return added.allSatisfy { append.entries.entries.contains($0) }
      case (.requestVoteRequest, .requestVoteResponse), (.preVoteRequest, .preVoteResponse),
        (.installSnapshotRequest, .installSnapshotResponse):
        return true
      default: return false
      }
    }
    return requests.count == 1 ? requests[0] : nil
  }

  /// The request that a follower handles but leaves in the network.
  ///
  /// raft.tla changes a follower's log in steps before the one that responds; consecutive ones are one delivery. A step that
  /// only adopts a term is no delivery, because it does not show which message of that term was read.
  private func requestInFlight(
    explaining earlier: SpecServer, _ server: SpecServer, _ id: ServerID, begun: Message? = nil
  ) -> Message? {
    guard server.role == .known(.follower),
      server.log != earlier.log || server.role != earlier.role && server.currentTerm == earlier.currentTerm
    else { return nil }
    var best: (message: Message, fit: Int)?
    for message in networkBefore.messages(to: id, in: server.currentTerm) {
      let fit = message.fit(changing: earlier.log, into: server.log)
      if fit > best?.fit ?? 0 || fit == best?.fit && message == begun { best = (message, fit) }
    }
    return best?.message
  }

  /// The step's events with the messages that servers send to themselves, which the checker does not expect.
  func includingOwnMessages(_ events: [TraceEvent]) -> [TraceEvent] {
    func own(in network: SpecNetwork, notIn other: SpecNetwork) -> [Message] {
      network.order.compactMap { key in
        guard emitsMessages, let packet = network.packets[key], packet.isAddressedToItself else { return nil }
        return packet.count > other.count(key) ? packet.message : nil
      }
    }
    let sent = own(in: networkAfter, notIn: networkBefore)
    var all: [TraceEvent] = []
    for message in own(in: networkBefore, notIn: networkAfter) {
      emit(
        isLoss(message, sent) ? .messageDropped(message) : .messageReceived(message), at: message.source, &all
      )
    }
    let isQuiet = all.isEmpty && noServerChanges
    all += events
    for message in sent {
      guard let server = after[symbols[message.source]] else { continue }
      let isCopy = vocabulary.duplicates(action) || isQuiet && message.body.isResponse
      StateStory(of: message.source, as: server, group, state.position)
        .emit(isCopy ? .messageDuplicated(message) : .messageSent(message), &all)
    }
    return all
  }

  /// Records the step's messages of other types; one that leaves the network without an effect may have been lost.
  func addNamedMessages(to state: inout BehaviorState) {
    let sent = networkAfter.namedMessages(beyond: networkBefore)
    state.namedSendings = sent
    state.namedArrivals = networkBefore.namedMessages(beyond: networkAfter).filter { message in
      let isAnswered = sent.contains { $0.source == message.destination }
      let hasEffect =
        !isUnchanged(message.destination) || touchedServers.contains(symbols[message.destination])
      return (isAnswered || hasEffect) && !vocabulary.restarts(hint)
    }
  }

  /// Whether a server handles a message that stays in the network.
  var handlesInSteps: Bool {
    after.contains { name, server in
      guard let earlier = before[name], server != earlier, !vocabulary.restarts(action) else { return false }
      let id = symbols.server(name)
      let adoptsTerm =
        server.currentTerm != earlier.currentTerm && !server.hasCampaigned
        && !networkBefore.messages(to: id, in: server.currentTerm).isEmpty
      return (adoptsTerm || requestInFlight(explaining: earlier, server, id) != nil)
        && !traffic.received.contains { $0.destination == .known(id) }
    }
  }

  private func emit(_ kind: EventKind, at server: ServerID, _ events: inout [TraceEvent]) {
    guard let earlier = before[symbols[server]] else { return }
    StateStory(of: server, as: earlier, group, state.position).emit(kind, &events, .before)
  }

  private func movesAloneIntoKnownTerm(_ name: String, _ server: SpecServer) -> Bool {
    before.contains { $0.server.currentTerm == server.currentTerm }
      && after.allSatisfy { $0.name == name || before[$0.name] == $0.server }
  }

  /// Whether the step restarts the server: a mapping says so, or nothing else explains the lost state.
  private func restarts(
    _ name: String, from earlier: SpecServer, to server: SpecServer, _ received: [Message], _ sent: [Message]
  ) -> Bool {
    var unchanged = earlier
    unchanged.configuration = server.configuration
    guard server != unchanged else { return false }
    if vocabulary.restarts(action) { return true }
    // Only an empty disk returns a server to its initial state.
    if server == initial[name], server.currentTerm.isBelow(earlier.currentTerm) { return true }
    if handlesUnknownMessage, !vocabulary.restarts(hint) { return false }
    // A crash may empty the server's channels, but one request that leaves them was handled.
    let handlesRequest = received.count == 1 && received[0].body.type == .appendEntriesRequest
    // Some specifications restart a server in a term that nobody has had.
    let entersNewTerm =
      !server.hasCampaigned && before.allSatisfy { $0.server.currentTerm.isBelow(server.currentTerm) }
    if entersNewTerm, server.commitIndex.isBelow(earlier.commitIndex) { return true }
    guard let first = initial[name], sent.isEmpty, server.gainsNothing(over: earlier) else { return false }
    if vocabulary.describesRaftStep(action) { return false }
    if server.losesWhatOnlyRestartMay(since: earlier, asIn: first) {
      let wasAsked =
        handlesRequest && earlier.role == .known(.follower) && earlier.volatile == server.volatile
      return !wasAsked
    }
    // A step-down is legal with or without a restart, and the loss of a durable term or vote is wrong with or without one.
    let losesEntries = server.observation.lastLogIndex.isBelow(earlier.observation.lastLogIndex)
    let isHintSafe =
      server.isLogDurable && !losesEntries && server.commitIndex == earlier.commitIndex
      && !server.hasCampaigned
    if isHintSafe, vocabulary.restarts(hint) { return true }
    guard received.isEmpty, !(isHintSafe && vocabulary.describesRaftStep(hint)) else { return false }
    if losesEntries, isUnprompted(name, earlier, server) { return true }
    // A leader never truncates its log, but a restart may lose entries that were not durable.
    if earlier.role == .known(.leader), server.role == .known(.follower),
      server.currentTerm == earlier.currentTerm, let log = server.log, let earlierLog = earlier.log,
      log.lastIndex < earlierLog.lastIndex
    {
      return true
    }
    guard server.forgets(what: earlier, asIn: first) else { return false }
    return server.commitIndex != earlier.commitIndex || earlier.role == server.role
      || !hasAppendInFlight(name, earlier)
  }

  /// Whether the step takes one message of an unknown type from the network, or sends one.
  private var handlesUnknownMessage: Bool {
    let taken = networkBefore.packets.filter { $0.value.count > networkAfter.count($0.key) }
    let sent = networkAfter.packets.filter { $0.value.count > networkBefore.count($0.key) }
    return (Array(sent.values) + (taken.count == 1 ? Array(taken.values) : [])).contains { $0.message == nil }
  }

  /// Whether no leader can have made a server remove its entries: nothing is in flight to it, and no log conflicts with its own.
  private func isUnprompted(_ name: String, _ earlier: SpecServer, _ server: SpecServer) -> Bool {
    guard !hasAppendInFlight(name, earlier), let last = earlier.log?.entries.last,
      server.role.value.mayEqual(.follower)
    else { return false }
    return !server.isLogDurable
      || hasNetwork && networkBefore.isUnderstood
        && !before.contains { last.term.isBelow($0.server.currentTerm.or($0.server.observation.lastLogTerm)) }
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

  /// Whether nothing changes but the network or a commit index, which several kinds of steps can do.
  var isAmbiguous: Bool {
    before.count == after.count
      && zip(before, after).allSatisfy { old, new in
        var lowered = old.server
        if new.server.commitIndex.isBelow(lowered.commitIndex) {
          lowered.commitIndex = new.server.commitIndex
        }
        return lowered == new.server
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
    if vocabulary.describesRaftStep(action) || touchedServers.contains(symbols[destination]) { return false }
    // A set hides a response that equals one in flight.
    if networkBefore.hidesRepetitions, !message.body.isResponse,
      networkAfter.packets.values.contains(where: {
        $0.message?.source == destination && $0.message?.destination == .known(message.source)
      })
    {
      return false
    }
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
