import RaftExploration
import RaftModel
import TraceFormat

extension StepDeviation {
  /// How a traced step differs from the outcome that the rules prescribe; nil if nothing that is shown differs.
  ///
  /// Messages that the rules send and the trace does not show may have been lost.
  ///
  /// - Parameter mayLag: whether the server may legally have committed and applied less than the rules allow.
  init?(_ step: ScheduledStep, _ outcome: RuleOutcome, mayLag: Bool = false) {
    guard let i = step.action.server else { return nil }
    let knowledge = StepKnowledge(outcome, i, step.action)
    self.init(context: outcome.context(of: step.action))
    let expected = outcome.after[i]
    var after = expected
    if let shown = step.shown {
      find(shown, expected, knowledge, mayLag: mayLag)
      after = shown.filled(from: expected)
    }
    if let packets = step.sent { find(packets, outcome, after, knowledge) }
    if isEmpty { return nil }
  }

  private mutating func find(
    _ shown: ShownServer, _ expected: ServerState, _ step: StepKnowledge, mayLag: Bool
  ) {
    let state = shown.state
    let known = shown.known
    if known.contains(.currentTerm), state.currentTerm != expected.currentTerm {
      term = TermRelation.fitting(state.currentTerm, step)
    }
    if known.contains(.votedFor), state.votedFor != expected.votedFor {
      vote = VoteRelation.fitting(state.votedFor, step)
    }
    if known.contains(.role), state.role != expected.role { role = state.role }
    if known.contains(.log), !state.log.hasSameTerms(as: expected.log) {
      findLog(state.log, expected.log, step)
    }
    if let shown = shown.membership, shown != expected.membership {
      membership = MembershipRelation.fitting(shown, step)
    }
    let after = known.contains(.log) ? state.log : expected.log
    func isLate(_ index: LogIndex, _ before: LogIndex, _ expected: LogIndex) -> Bool {
      mayLag && before <= index && index <= expected
    }
    if known.contains(.commitIndex), state.commitIndex != expected.commitIndex,
      !isLate(state.commitIndex, step.before.commitIndex, expected.commitIndex)
    {
      commitIndex = IndexRelation.fitting(
        state.commitIndex, step, mine: step.before.commitIndex, expected: expected.commitIndex, log: after,
        commit: expected.commitIndex)
    }
    if known.contains([.lastApplied, .commitIndex]), state.lastApplied != expected.lastApplied,
      state.lastApplied != state.commitIndex,
      !isLate(state.lastApplied, step.before.lastApplied, expected.lastApplied)
    {
      lastApplied = IndexRelation.fitting(
        state.lastApplied, step, mine: step.before.lastApplied, expected: expected.lastApplied, log: after,
        commit: state.commitIndex)
    }
  }

  private mutating func findLog(_ log: ServerLog, _ expected: ServerLog, _ step: StepKnowledge) {
    let old = step.before.log.snapshot.position.index
    let new = log.snapshot.position.index
    guard step.received == nil, new > old, log.lastIndex == step.before.log.lastIndex else {
      self.log = LogRelation.fitting(log, step)
      return
    }
    compaction = IndexRelation.fitting(
      new, step, mine: old, expected: expected.snapshot.position.index, log: step.before.log,
      commit: step.before.commitIndex)
  }

  private mutating func find(
    _ packets: [Packet], _ outcome: RuleOutcome, _ after: ServerState, _ step: StepKnowledge
  ) {
    let expected = outcome.after.network.packets.filter { $0.source == step.server && $0 != step.received }
    let isOther = packets.contains { packet in
      !expected.contains { $0.isSame(as: packet) || $0.hasMore(than: packet) }
    }
    guard isOther else { return }
    sent = packets.map { packet in
      PacketRelation(
        packet, like: expected.first { $0.kind == packet.kind && $0.destination == packet.destination },
        after: after, step)
    }
  }
}

extension ShownServer {
  /// The shown fields, with the rest taken from another state.
  func filled(from other: ServerState) -> ServerState {
    var result = other
    if known.contains(.log) { result.log = state.log }
    if known.contains(.role), state.role != other.role {
      result.forgetCampaignAndLeadership()
      result.role = state.role
    }
    if known.contains(.currentTerm) { result.currentTerm = state.currentTerm }
    if known.contains(.votedFor) { result.votedFor = state.votedFor }
    if known.contains(.commitIndex) { result.commitIndex = state.commitIndex }
    if known.contains(.lastApplied) { result.lastApplied = state.lastApplied }
    if let membership { result.log.use(membership) }
    return result
  }
}

extension Packet {
  /// Whether two messages are equal in everything that a trace shows, which excludes the creator of an entry.
  ///
  /// Raft §5.3: the hint in a rejection is up to the implementation.
  func isSame(as other: Packet) -> Bool {
    kind == other.kind && source == other.source && destination == other.destination && term == other.term
      && flag == other.flag && (isRefusedAppend || prevLog == other.prevLog)
      && snapshot.membership == other.snapshot.membership
      && leaderCommit == other.leaderCommit
      && entries.count == other.entries.count
      && (0..<entries.count).allSatisfy { entries[$0].term == other.entries[$0].term }
  }

  /// Whether another request carries a proper prefix of this one's entries.
  ///
  /// Raft §5.3: how many entries a leader sends at once is its own choice.
  func hasMore(than other: Packet) -> Bool {
    guard kind == .appendEntriesRequest, other.kind == kind, other.destination == destination,
      other.term == term, other.prevLog == prevLog, other.leaderCommit == leaderCommit,
      other.entries.count < entries.count
    else { return false }
    return (0..<other.entries.count).allSatisfy { other.entries[$0].term == entries[$0].term }
  }

  private var isRefusedAppend: Bool { kind == .appendEntriesResponse && !success }
}
