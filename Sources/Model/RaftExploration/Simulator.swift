package import RaftModel
import TraceEvents

/// A random walk through a model, with the faults of a real network and of real machines.
///
/// The same model, options and seed give the same steps on every machine. Modelled logs have a fixed
/// capacity. A leader whose log is nearly full refuses commands until it takes a snapshot, or for ever if
/// snapshots are disabled. A message whose entries do not fit in the receiver's log is lost.
package struct Simulator {
  /// The numbers of commands refused and messages lost because a modelled log was full or nearly full.
  package struct Limitations: Sendable {
    package var refusedAppends = 0
    package var lostMessages = 0
  }

  package let model: RaftModel
  package let options: SimulationOptions
  package private(set) var state: ClusterState
  package private(set) var stepCount = 0
  package private(set) var limitations = Limitations()
  /// The first violation of each violated invariant.
  package private(set) var breaks: [Break] = []

  /// A step that broke an invariant of the model.
  package struct Break: Sendable {
    package var invariant: PropertySummary
    /// Why: "n1 and n3 both won term 4".
    package var reason: String
    /// Counted from 1.
    package var step: Int
  }

  private var random: SplitMix64
  /// The messages in flight, oldest first.
  private var inFlight: [Packet] = []
  /// The numbers of the invariants that are not broken yet.
  private var unbroken: [Int]
  /// One side of the partition in which the latest step was taken; empty if there was none.
  package private(set) var side = ServerSet()

  package init(_ model: RaftModel, _ options: SimulationOptions) {
    self.model = model
    self.options = options
    state = model.initialState
    random = SplitMix64(seed: options.seed)
    unbroken = Array(model.invariants.indices)
  }

  /// Takes the next step; nil at the end, or where nothing more can happen.
  package mutating func next() -> ModelStep? {
    guard stepCount < options.stepMaximum, breaks.isEmpty || !options.stopsAtViolation else { return nil }
    for _ in 0..<Self.patience {
      moveSides()
      if let step = attemptRare() ?? attemptCommon() { return finish(step) }
    }
    for i in state.allServers { if let step = attempt(.electionTimeout(i)) { return finish(step) } }
    return nil
  }

  /// The maximum number of attempts to draw an enabled step before `next` falls back on an election timeout.
  private static let patience = 1000

  private mutating func finish(_ step: ModelStep) -> ModelStep {
    stepCount += 1
    state = step.after
    judge(step)
    let network = state.network
    inFlight.removeAll { !network.contains($0) }
    for i in 0..<network.count where !inFlight.contains(network[i]) { inFlight.append(network[i]) }
    return step
  }

  private mutating func judge(_ step: ModelStep) {
    var broken: [Int] = []
    model.judge(unbroken, before: step.before, step.action, after: step.after) { place, judgement in
      guard case .violated(let reason) = judgement else { return }
      broken.append(unbroken[place])
      breaks.append(Break(invariant: model.properties[unbroken[place]], reason: reason, step: stepCount))
    }
    if !broken.isEmpty { unbroken.removeAll { broken.contains($0) } }
  }

  /// Randomly starts or heals a partition.
  private mutating func moveSides() {
    if !side.isEmpty {
      if random.chance(options.healing) { side = ServerSet() }
    } else if random.chance(options.partition), state.serverCount > 1 {
      let all = Int(state.allServers.bits)
      side = ServerSet(bits: UInt8(1 + random.below(all - 1)))
    }
  }

  /// Tries a step other than replication: a restart, a timeout, housekeeping, or a request to the leader.
  private mutating func attemptRare() -> ModelStep? {
    let rules = model.rules.options
    if random.chance(options.restart) { return attempt(anyServer().map { .restart($0) }) }
    if let step = attemptTimeout() { return step }
    if random.chance(options.append) { return attemptAppend() }
    if rules.appliesSeparately, random.chance(0.3) { return attempt(anyServer().map { .apply($0) }) }
    if rules.hasSnapshots, let step = attemptSnapshot() { return step }
    if rules.hasReads, random.chance(options.read) { return attempt(anyLeader().map { .requestRead($0) }) }
    if rules.hasCheckQuorum, random.chance(options.stepDown) {
      return attempt(anyLeader().map { .stepDown($0) })
    }
    if rules.hasLeadershipTransfer, random.chance(options.transfer) { return attemptTransfer() }
    if rules.membershipChange != .none, random.chance(options.membershipChange) {
      return attemptMembershipChange()
    }
    return nil
  }

  /// The number of messages in flight at which delivering and sending are equally likely.
  ///
  /// Several must be in flight for one to overtake another.
  private static let delay = 3.0

  /// Tries to deliver a message, or to make a leader send one.
  private mutating func attemptCommon() -> ModelStep? {
    let waiting = Double(inFlight.count)
    if random.chance(waiting / (waiting + Self.delay)) { return attemptDelivery() }
    guard let leader = anyLeader(),
      let member = random.element(of: Array(state[leader].membership.members.removing(leader)))
    else { return nil }
    return attempt(.sendAppendEntries(from: leader, to: member))
      ?? attempt(.sendInstallSnapshot(from: leader, to: member))
  }

  private mutating func attemptDelivery() -> ModelStep? {
    let packet = inFlight[random.chance(options.reordering) ? random.below(inFlight.count) : 0]
    if isParted(packet.source, packet.destination) || random.chance(options.loss) {
      return attempt(.lose(packet))
    }
    if let step = attempt(.receive(packet, again: random.chance(options.duplication))) { return step }
    limitations.lostMessages += 1
    return attempt(.lose(packet))
  }

  private mutating func attemptTimeout() -> ModelStep? {
    guard let i = anyServer(), random.chance(options.timeout * (hearsLeader(i) ? 1 : 10)) else { return nil }
    return attempt(.electionTimeout(i))
  }

  private mutating func attemptAppend() -> ModelStep? {
    guard let leader = anyLeader() else { return nil }
    // Room is left for the empty entry of the next leader and for configurations.
    guard state[leader].log.count < ServerLog.capacity - 3, !isFullAnywhere(state[leader].membership) else {
      limitations.refusedAppends += 1
      return nil
    }
    return attempt(.clientAppend(leader))
  }

  /// Whether a member's log is nearly full, in a model in which a snapshot can free it.
  private func isFullAnywhere(_ membership: Membership) -> Bool {
    model.rules.options.hasSnapshots
      && membership.members.contains { state[$0].log.count >= ServerLog.capacity - 2 }
  }

  private mutating func attemptSnapshot() -> ModelStep? {
    guard let i = anyServer() else { return nil }
    let urgency: Double =
      switch state[i].log.count {
      case ..<(ServerLog.capacity / 2): 1
      case ..<(ServerLog.capacity * 3 / 4): 10
      default: 50
      }
    return random.chance(options.snapshot * urgency) ? attempt(.takeSnapshot(i)) : nil
  }

  private mutating func attemptTransfer() -> ModelStep? {
    guard let leader = anyLeader() else { return nil }
    if state[leader].transferTarget != nil { return attempt(.abortTransfer(leader)) }
    let target = random.element(of: Array(state[leader].membership.voters.removing(leader)))
    return attempt(target.map { .transferLeadership(from: leader, to: $0) })
  }

  private mutating func attemptMembershipChange() -> ModelStep? {
    guard let leader = anyLeader() else { return nil }
    if state[leader].membership.isJoint { return attempt(.leaveJointMembership(leader)) }
    var changes: [Action] = []
    model.forEachCandidate(in: state) { action in
      if case .changeMembership(leader, to: _) = action { changes.append(action) }
    }
    return attempt(random.element(of: changes))
  }

  private func attempt(_ action: Action?) -> ModelStep? {
    guard let action else { return nil }
    var after = state
    do { try model.take(action, in: &after) } catch { return nil }
    return ModelStep(before: state, action: action, after: after)
  }

  private mutating func anyServer() -> ServerID? { ServerID(UInt32(random.below(state.serverCount))) }

  private mutating func anyLeader() -> ServerID? {
    random.element(of: state.allServers.filter { state[$0].role == .leader })
  }

  /// Whether a server reaches a leader that has it as a member and whose term is at least its own.
  private func hearsLeader(_ i: ServerID) -> Bool {
    state.allServers.contains { j in
      state[j].role == .leader && state[j].currentTerm >= state[i].currentTerm && !isParted(i, j)
        && state[j].membership.members.contains(i)
    }
  }

  private func isParted(_ i: ServerID, _ j: ServerID) -> Bool {
    !side.isEmpty && side.contains(i) != side.contains(j)
  }
}
