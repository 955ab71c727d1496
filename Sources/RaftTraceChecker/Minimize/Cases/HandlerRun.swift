import RaftModel
import TraceFormat

/// Runs the model's handlers for the inputs of a failing case, from one completion of "Given".
struct HandlerRun {
  /// The model has no handler for an input, or the input cannot reach a server in this state.
  enum Failure: Error {
    case noHandler
    case impossible
  }

  private let model: RaftModel
  private let scale: CaseScale
  private let filling: MessageCompletion.Filling
  private let start: ServerState
  private var cluster = ClusterState(serverCount: ServerSet.capacity, membership: .none)
  private var voteReply: HandlerOutcome.Reply?
  private var logReply: HandlerOutcome.Reply?
  private var applied: Set<LogIndex> = []

  init(_ model: RaftModel, from state: ServerState, _ scale: CaseScale, _ filling: MessageCompletion.Filling)
  {
    self.model = model
    self.scale = scale
    self.filling = filling
    start = state
    cluster[CaseScale.own] = state
  }

  /// The parts of Raft that the inputs need.
  static func options(for inputs: [CaseInput]) -> ModelOptions {
    var options = ModelOptions([.snapshots, .reads, .learners, .oneServer, .separateApply])
    options.hasPreVote = inputs.contains(.timeout(isPreVote: true))
    for case .change(let next, _) in inputs where next.isJoint { options.membershipChange = .joint }
    return options
  }

  var outcome: HandlerOutcome {
    HandlerOutcome(
      before: HandlerOutcome.State(start, scale), after: HandlerOutcome.State(server, scale),
      voteReply: voteReply,
      logReply: logReply, applied: applied, answersRead: cluster.history.readCount > 0)
  }

  mutating func handle(_ input: CaseInput) throws(Failure) {
    let own = CaseScale.own
    switch input {
    case .restart: attempt(.restart(own))
    case .timeout: attempt(.electionTimeout(own))
    case .commands(let last, _):
      while server.log.lastIndex < scale(last), attempt(.clientAppend(own)) {}
    case .change(let configuration, _): change(to: scale(configuration))
    case .compaction: attempt(.takeSnapshot(own))
    case .call: attempt(.requestRead(own))
    case .commitCheck: if server.role == .leader { model.rules.advanceCommitIndex(own, in: &cluster) }
    case .message, .interruption, .impliedRequest, .impliedReplies:
      for message in input.messages { try receive(message) }
    }
    while attempt(.apply(own)) { applied.insert(scale.original(server.lastApplied)) }
  }

  private var server: ServerState { cluster[CaseScale.own] }

  /// A server refuses an action whose precondition fails, and stays as it is.
  @discardableResult
  private mutating func attempt(_ action: Action) -> Bool {
    (try? model.take(action, in: &cluster)) != nil
  }

  private mutating func change(to next: Membership) {
    let target = Membership(voters: next.voters, learners: next.learners)
    let endsJoint = server.membership.isJoint && !next.isJoint && server.membership.voters == next.voters
    attempt(endsJoint ? .leaveJointMembership(CaseScale.own) : .changeMembership(CaseScale.own, to: target))
  }

  private mutating func receive(_ message: Message) throws(Failure) {
    let completion = MessageCompletion(filling: filling, scale: scale, receiver: server)
    guard let packets = completion.packets(for: message) else { throw .noHandler }
    for packet in packets {
      cluster.network = Network()
      cluster.network.send(packet)
      guard attempt(.receive(packet)) else { throw .impossible }
      note(repliesTo: packet)
      if message.isLogRequest, logReply?.isPositive == false { return }
    }
  }

  private mutating func note(repliesTo request: Packet) {
    for place in 0..<cluster.network.count {
      let packet = cluster.network[place]
      switch packet.kind {
      case .requestVoteResponse, .preVoteResponse: voteReply = reply(packet, packet.voteGranted, to: request)
      case .appendEntriesResponse: logReply = reply(packet, packet.success, to: request)
      case .installSnapshotResponse: logReply = reply(packet, packet.matchIndex > .zero, to: request)
      case .requestVoteRequest, .preVoteRequest, .appendEntriesRequest, .installSnapshotRequest, .timeoutNow:
        break
      }
    }
  }

  private func reply(_ packet: Packet, _ isPositive: Bool, to request: Packet) -> HandlerOutcome.Reply {
    let refusals = isPositive ? [] : HandlerOutcome.Refusal.allCases.filter { applies($0, to: request) }
    return HandlerOutcome.Reply(
      isPositive: isPositive, index: scale.original(packet.matchIndex), refusals: refusals)
  }

  private func applies(_ refusal: HandlerOutcome.Refusal, to request: Packet) -> Bool {
    let asksForVote = request.kind == .requestVoteRequest
    switch refusal {
    case .staleTerm: return request.term < server.currentTerm
    case .votedForOther:
      return asksForVote && !RaftCondition.mayVote(for: request.source, votedFor: server.votedFor)
    case .staleLog:
      let showsLog = asksForVote || request.kind == .preVoteRequest
      return showsLog && !model.rules.isUpToDate(request.lastLog, comparedWith: server.lastLog)
    case .lacksPrevious: return request.kind == .appendEntriesRequest && !server.log.contains(request.prevLog)
    }
  }
}
