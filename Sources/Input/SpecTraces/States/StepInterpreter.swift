import TraceEvents

/// Emits the events of one step of a specification: the servers' changes, and the messages delivered, sent and lost.
///
/// A step is only a pair of states, so the events are inferred: `StepTraffic` says what became of the messages, `RestartJudge` whether a
/// server restarted, and `StateStory` emits a server's changes. The events of a legal step must be legal, even if they are not what the
/// specification meant.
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

  mutating func emit(to events: inout [TraceEvent]) {
    let traffic = StepTraffic(self)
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
    _ name: String, _ server: SpecServer, _ traffic: StepTraffic, _ events: inout [TraceEvent]
  ) {
    let id = symbols.server(name)
    guard let earlier = before[name] else {
      return StateStory(of: id, as: server, group, state.position).start(&events)
    }
    var story = StateStory(of: id, as: earlier, group, state.position)
    let first = events.count
    let received = traffic.received.filter { $0.destination == .known(id) }
    let sent = traffic.sent.filter { $0.source == id }
    let takesPart = server != earlier || !received.isEmpty || !sent.isEmpty
    guard takesPart else { return }
    let begun = unfinished.removeValue(forKey: name)
    let restarts = RestartJudge(step: self, name: name, earlier: earlier, later: server)
      .restarts(receiving: received, sending: sent)
    if restarts {
      for message in received where emitsMessages { story.emit(.messageDropped(message), &events, .before) }
      story.restart(as: server, &events)
    } else {
      var causes = received
      if causes.isEmpty, networkBefore.hidesRepetitions, let reply = sent.first(where: \.body.isResponse) {
        causes = answeredRequest(reply, from: earlier, to: server).asList
      } else if causes.isEmpty, let request = requestInFlight(explaining: earlier, server, id, begun: begun) {
        unfinished[name] = request
        causes = [request]
      }
      let continuesHandling = causes.count == 1 && causes[0] == begun
      if emitsMessages, !continuesHandling {
        for message in causes { story.emit(.messageReceived(message), &events, .before) }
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
      let isReversed =
        request.destination == .known(reply.source) && .known(request.source) == reply.destination
      guard isReversed else { return false }
      // A request of another term is only rejected, which changes nothing.
      guard request.term == reply.term || server == earlier else { return false }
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
    guard server.role == .known(.follower) else { return nil }
    let stepsDownInTerm = server.role != earlier.role && server.currentTerm == earlier.currentTerm
    guard stepsDownInTerm || server.log != earlier.log else { return nil }
    var best: (message: Message, fit: Int)?
    for message in networkBefore.messages(to: id, in: server.currentTerm) {
      let fit = message.fit(changing: earlier.log, into: server.log)
      let isBetter = fit > best?.fit ?? 0
      let winsTie = fit == best?.fit && message == begun
      if isBetter || winsTie { best = (message, fit) }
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
      let isLost = StepTraffic.isLoss(message, in: self, sent: sent)
      emit(isLost ? .messageDropped(message) : .messageReceived(message), at: message.source, &all)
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
      guard adoptsTerm || requestInFlight(explaining: earlier, server, id) != nil else { return false }
      return !StepTraffic(self).delivers(to: id)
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

  /// Whether a server's vote is left over from an older term, because neither its role nor a message shows a new vote.
  func keepsOldVote(_ name: String, _ server: SpecServer) -> Bool {
    guard let earlier = before[name], case .known(let candidate?) = server.votedFor else { return false }
    guard earlier.votedFor == server.votedFor, !server.hasCampaigned else { return false }
    guard let term = server.currentTerm.value, earlier.currentTerm.value.isKnownBelow(term) else {
      return false
    }
    let id = symbols.server(name)
    return !StepTraffic(self).sent.contains { message in
      guard case .requestVoteResponse(let answer) = message.body else { return false }
      return message.source == id && message.destination == .known(candidate)
        && answer.voteGranted != .known(false)
    }
  }

  /// Whether a server has counted another server's response that was not removed from the network.
  var hidesReception: Bool {
    guard !networkBefore.order.isEmpty else { return false }
    let traffic = StepTraffic(self)
    return after.contains { name, server in
      let id = symbols.server(name)
      guard let earlier = before[name], server.counts(more: earlier, except: name) else { return false }
      return !traffic.delivers(to: id)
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

  var noServerChanges: Bool {
    before.count == after.count && zip(before, after).allSatisfy { $0.server == $1.server }
  }

  func isUnchanged(_ server: ServerID) -> Bool {
    before[symbols[server]] == after[symbols[server]]
  }
}
