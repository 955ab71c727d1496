import RaftModel
import TraceEvents

/// Builds the trace events for what one server does in one step; each `emit` method records events.
///
/// `view` starts as the server's state before the step. Each event copies the fields that it changes from the
/// state after the step, so every event shows the server's state at that moment.
struct StepStory {
  let server: ServerID
  let words: ModelWords
  var view: ServerState
  var memory: BehaviorTrace.ServerMemory
  private(set) var emitted: [(kind: EventKind, observation: Observation)] = []
  /// False between two entries applied in one step: the digest of the state machine is known only at the end.
  var showsMachine = true
  /// Whether a read shows its method and its read index.
  var describesReads = true

  init(
    of server: ServerID, as state: ServerState, _ memory: BehaviorTrace.ServerMemory, _ words: ModelWords
  ) {
    self.server = server
    self.words = words
    self.memory = memory
    view = state
  }

  mutating func emit(_ kind: EventKind, _ moment: Observation.Moment = .after) {
    var observation = words.observation(view, leader: memory.leader)
    observation.moment = moment
    if !showsMachine { observation.stateHash = .unknown }
    emitted.append((kind, observation))
  }

  /// Records a step in this order: cause, term, vote, role, log, commit index, and sent messages.
  ///
  /// Messages come last because a server persists its state before it responds (Figure 2).
  mutating func emit(_ step: ModelStep, sent: [Packet]) {
    let after = step.after[server]
    emitCause(step)
    emitNewTerm(step.action.received, after, sent)
    emitVote(step.action.received, after, sent)
    emitCampaign(step.action, after, sent)
    // If a server campaigns and wins in one step, its vote requests must precede its change to leader.
    let asks =
      after.role == .leader && view.role != .leader ? sent.filter { $0.kind == .requestVoteRequest } : []
    emitSent(asks, step)
    emitRole(after)
    emitLeader(step.action.received)
    emitLog(after, step.action)
    emitCommit(after)
    if view.role != after.role { change(to: after.role) }
    emitApplied(after)
    emitSnapshotTaken(after, step.action)
    emitRemainingChanges(after)
    emitSent(sent.filter { !asks.contains($0) }, step)
    emitReadServed(step)
    showIgnoredTerm(step.action.received, after)
  }

  /// Makes the receipt of an ignored higher term show the state after it, which proves that it was ignored.
  private mutating func showIgnoredTerm(_ received: Packet?, _ after: ServerState) {
    guard let received, received.bindsReceiver, received.term > after.currentTerm,
      case .messageReceived? = emitted.last?.kind
    else { return }
    emitted[emitted.count - 1].observation.moment = .after
  }

  private mutating func emitCause(_ step: ModelStep) {
    switch step.action {
    case .receive(let packet, let again):
      if again { emit(.messageDuplicated(words.message(packet))) }
      emit(.messageReceived(words.message(packet)), .before)
    case .electionTimeout: emit(.campaignStarted, .before)
    case .restart: emitRestart(step)
    case .requestRead:
      memory.read += 1
      var operation = words.read(memory.read)
      if describesReads {
        operation.readMethod = .known(.readIndex)
        operation.index = .known(view.commitIndex)
      }
      emit(.clientCalled(operation))
    case .changeMembership, .leaveJointMembership: emitProposal(step.after[server])
    case .clientAppend, .sendAppendEntries, .sendHeartbeat, .lose, .stepDown, .apply, .takeSnapshot,
      .sendInstallSnapshot, .transferLeadership, .abortTransfer:
      break
    }
  }

  private mutating func emitRestart(_ step: ModelStep) {
    emit(.crash)
    let after = step.after[server]
    memory.leader = nil
    view = after
    view.lastApplied = min(after.lastApplied, after.log.snapshot.position.index)
    showsMachine = view.lastApplied == after.lastApplied
    emit(.start)
  }

  private mutating func emitProposal(_ after: ServerState) {
    guard case .known(let configuration) = words.configuration(after.membership) else { return }
    emit(
      .configurationProposed(
        ConfigurationChange(configuration: configuration, index: .known(after.log.membershipIndex))))
  }

  /// Records any change that no other event has shown; correct Raft leaves none.
  private mutating func emitRemainingChanges(_ after: ServerState) {
    showsMachine = true
    let shown = words.observation(view, leader: memory.leader)
    view = after
    if words.observation(view, leader: memory.leader) != shown { emit(.observed) }
  }

  private mutating func emitSent(_ sent: [Packet], _ step: ModelStep) {
    for packet in sent {
      emit(.messageSent(words.message(packet)))
      // The network drops a message if it is full or already has an equal one.
      if !step.after.network.contains(packet) || step.before.network.contains(packet) {
        emit(.messageDropped(words.message(packet)))
      }
    }
  }

  private mutating func emitReadServed(_ step: ModelStep) {
    if case .restart = step.action { return }
    let earlier = step.before[server].read
    var isRequest = false
    if case .requestRead = step.action { isRequest = true }
    guard earlier.isPending || isRequest, !step.after[server].read.isPending else { return }
    var operation = words.read(memory.read)
    let isServed = step.after.history.readCount != step.before.history.readCount
    operation.outcome = .known(isServed ? .succeeded : .failed)
    if isServed {
      operation.index = .known(isRequest ? step.before[server].commitIndex : earlier.readIndex)
    }
    emit(.clientReturned(operation))
  }
}
