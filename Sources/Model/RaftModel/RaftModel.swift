// RaftModel is Figure 2 of the Raft paper as a `TransitionSystem`, without I/O, randomness or a clock. It
// takes a `ClusterState` and an `Action`, and gives the next state or a `DisabledAction`. Start with
// `RaftModel`, then read `RaftRules` and its defaults in the folder Actions. `InvariantCatalogue` lists the
// invariants, and `MutationCatalogue` the mutants. `TutorialModel` is a separate model of FizzBee's tutorial.

import TraceEvents

/// A cluster that follows a set of rules within bounds.
///
/// It defines the steps from each state.
public struct RaftModel: Sendable {
  public var rules: any RaftRules {
    didSet {
      options = rules.options
      conditions = Self.conditions(possibleWith: options)
    }
  }
  public var bounds: Bounds
  public let initialState: ClusterState
  /// Whether to try actions that Raft's preconditions exclude, because a mutant may have dropped a precondition.
  public var triesAllActions: Bool
  /// Whether states that differ only in the names of servers count as one.
  public var usesSymmetry = true
  /// The invariants that every step must satisfy.
  package var invariants: [any Invariant.Type] {
    get { stepJudge.invariants }
    set { stepJudge = StepJudge(newValue) }
  }
  private(set) var stepJudge = StepJudge()
  /// `rules.options`, stored because every step reads it.
  private(set) var options: ModelOptions
  /// The conditions that some state should meet, limited to those that the options make possible.
  private(set) var conditions: [SometimesCondition]

  /// A model of `serverCount` servers, of which the first `memberCount` know each other as voters at the start.
  public init(
    rules: any RaftRules = Raft(), bounds: Bounds = Bounds(), serverCount: Int, memberCount: Int? = nil
  ) {
    let membership = Membership(voters: ServerSet(first: memberCount ?? serverCount))
    self.init(
      rules: rules, bounds: bounds,
      initialState: ClusterState(serverCount: serverCount, membership: membership))
  }

  public init(rules: any RaftRules, bounds: Bounds, initialState: ClusterState) {
    self.rules = rules
    self.bounds = bounds
    triesAllActions = !(rules is Raft)
    self.initialState = initialState
    options = rules.options
    conditions = Self.conditions(possibleWith: options)
  }

  private static func conditions(possibleWith options: ModelOptions) -> [SometimesCondition] {
    SometimesCondition.allCases.filter { $0.isPossible(options) }
  }

  /// Takes an action, and updates the state and its history variables.
  ///
  /// - Throws: the first precondition that fails. The state is then unchanged.
  public func take(_ action: Action, in state: inout ClusterState) throws(DisabledAction) {
    let before = state
    do {
      try rules.take(action, from: before, into: &state)
    } catch {
      state = before
      throw error
    }
  }
}

extension RaftRules {
  /// Takes an action in `next`, which must be a copy of `state`.
  ///
  /// - Throws: the first precondition that fails. `next` may then have changed.
  func take(_ action: Action, from state: ClusterState, into next: inout ClusterState) throws(DisabledAction)
  {
    try perform(action, in: &next)
    guard let i = action.server else { return }
    if !options.appliesSeparately { applyCommitted(at: i, in: &next) }
    next.recordHistory(of: i, since: state)
  }

  private func perform(_ action: Action, in state: inout ClusterState) throws(DisabledAction) {
    switch action {
    case .electionTimeout(let i): try electionTimeout(i, in: &state)
    case .clientAppend(let i): try clientAppend(i, in: &state)
    case .sendAppendEntries(from: let i, to: let j): try sendAppendEntries(i, to: j, in: &state)
    case .sendHeartbeat(from: let i, to: let j): try sendHeartbeat(i, to: j, in: &state)
    case .receive(let packet, let again): try receive(packet, again: again, in: &state)
    case .lose(let packet):
      try require(state.isInFlight(packet), "the message in flight", found: .nothing)
      state.network.remove(packet)
    case .restart(let i):
      try restart(i, in: &state)
      if state.history.restartCount < .max { state.history.restartCount += 1 }
    case .stepDown(let i): try stepDown(i, in: &state)
    case .apply(let i): try apply(i, in: &state)
    case .takeSnapshot(let i): try takeSnapshot(i, in: &state)
    case .sendInstallSnapshot(from: let i, to: let j): try sendInstallSnapshot(i, to: j, in: &state)
    case .changeMembership(let i, to: let target): try changeMembership(i, to: target, in: &state)
    case .leaveJointMembership(let i): try leaveJointMembership(i, in: &state)
    case .transferLeadership(from: let i, to: let j): try transferLeadership(i, to: j, in: &state)
    case .abortTransfer(let i): try abortTransfer(i, in: &state)
    case .requestRead(let i): try requestRead(i, in: &state)
    }
  }

  /// Handles a message.
  ///
  /// The receiver first adopts a higher term in it, by the rule for all servers (§5.1).
  private func receive(_ packet: Packet, again: Bool, in state: inout ClusterState) throws(DisabledAction) {
    let wasInFlight = again ? state.isInFlight(packet) : state.network.removeIfInFlight(packet)
    try require(wasInFlight, "the message in flight", found: .nothing)
    if adoptsTerm(of: packet), packet.term > state[packet.destination].currentTerm {
      updateTerm(packet.destination, to: packet.term, in: &state)
    }
    switch packet.kind {
    case .requestVoteRequest: try handleRequestVoteRequest(packet, in: &state)
    case .requestVoteResponse: try handleRequestVoteResponse(packet, in: &state)
    case .preVoteRequest: try handlePreVoteRequest(packet, in: &state)
    case .preVoteResponse: try handlePreVoteResponse(packet, in: &state)
    case .appendEntriesRequest: try handleAppendEntriesRequest(packet, in: &state)
    case .appendEntriesResponse: try handleAppendEntriesResponse(packet, in: &state)
    case .installSnapshotRequest: try handleInstallSnapshotRequest(packet, in: &state)
    case .installSnapshotResponse: try handleInstallSnapshotResponse(packet, in: &state)
    case .timeoutNow: try handleTimeoutNow(packet, in: &state)
    }
  }

  /// Applies the entries that the step committed, for models in which applying is not a separate step.
  private func applyCommitted(at i: ServerID, in state: inout ClusterState) {
    while state[i].lastApplied < state[i].commitIndex {
      do { try apply(i, in: &state) } catch { return }
    }
  }
}
