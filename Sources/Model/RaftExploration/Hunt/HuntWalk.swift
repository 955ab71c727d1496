import RaftModel
import TraceEvents

/// One random walk of a hunt.
struct HuntWalk {
  struct Outcome: Sendable {
    /// The steps from the initial state up to one that breaks an invariant; nil where none does.
    var brokenActions: [Action]?
    var stepCount: Int
    /// The situations, as `HuntAtlas` defines them, that the walk met.
    var situations: Set<UInt64> = []
    /// The situations that the atlas did not have yet, each with the state after its first occurrence.
    var discoveries: [(situation: UInt64, place: HuntPlace)] = []
  }

  private let model: RaftModel
  private var random: SplitMix64
  private var state: ClusterState
  private var weights: HuntWeights
  /// The servers that can act and communicate during the current phase, which ends at step `phaseEnd`.
  private var connected: ServerSet
  private var phaseEnd = 0
  /// Delayed messages, each with the first step at which it may arrive.
  private var stragglers: [(packet: Packet, arrival: Int)] = []
  private var stragglerChance: Double
  /// For each source, the destinations that its messages cannot reach during the current phase.
  private var cutOff: [ServerSet]
  private let atlas: HuntAtlas
  /// The actions from the initial state to `state`, including those of the walk that this one continues.
  private var actions: [Action] = []

  /// - Parameter continues: whether to begin where an earlier walk was, and not at the initial state.
  init(_ model: RaftModel, seed: UInt64, atlas: HuntAtlas, continues: Bool) {
    var model = model
    model.bounds = Self.room
    self.model = model
    random = SplitMix64(seed: seed)
    state = model.initialState
    weights = HuntWeights(&random)
    stragglerChance = [0, 0.05, 0.25][random.below(3)]
    connected = model.initialState.allServers
    cutOff = Array(repeating: ServerSet(), count: ServerSet.capacity)
    self.atlas = atlas
    guard continues, let place = atlas.place(&random) else { return }
    state = place.state
    actions = place.actions
    guard random.chance(0.5) else { return }
    for k in 0..<state.network.count where random.chance(0.5) {
      stragglers.append((state.network[k], 4 + random.below(28)))
    }
  }

  /// Bounds so wide that only the model's capacities limit a walk.
  private static let room = Bounds(
    termMaximum: 1000, logLengthMaximum: ServerLog.capacity, messageMaximum: Network.capacity,
    restartMaximum: 100, readMaximum: 100, duplicatesMessages: true, sendsHeartbeats: true)

  mutating func run(_ stepMaximum: Int) -> Outcome {
    var outcome = Outcome(brokenActions: nil, stepCount: 0)
    for step in 0..<max(stepMaximum - actions.count, stepMaximum / 2) {
      if step == phaseEnd { actions += beginPhase(at: step) }
      stragglers.removeAll { $0.arrival <= step }
      guard let (action, next) = takeStep() else {
        phaseEnd = step + 1
        continue
      }
      actions.append(action)
      outcome.stepCount = step + 1
      if model.firstViolation(before: state, action, after: next) != nil {
        outcome.brokenActions = actions
        return outcome
      }
      if stragglerChance > 0 { delayNewMessages(in: next, at: step) }
      let situation = HuntAtlas.situation(before: state, action, after: next)
      state = next
      if outcome.situations.insert(situation).inserted, actions.count <= stepMaximum, atlas.isNew(situation) {
        outcome.discoveries.append((situation, HuntPlace(state: state, actions: actions)))
      }
    }
    return outcome
  }

  /// Starts a phase of 3 to 14 steps with a new partition, and returns the message losses that it causes.
  private mutating func beginPhase(at step: Int) -> [Action] {
    phaseEnd = step + 3 + random.below(12)
    let all = state.allServers
    connected = random.chance(0.3) ? all : ServerSet(bits: UInt8(1 + random.below(Int(all.bits))))
    cutOff = Array(repeating: ServerSet(), count: ServerSet.capacity)
    if random.chance(0.4) {
      // A one-way failure: one server either cannot send or cannot receive.
      let i = ServerID(UInt32(random.below(state.serverCount)))
      if random.chance(0.5) {
        cutOff[Int(i.rawValue)] = all
      } else {
        for j in all { cutOff[Int(j.rawValue)] = ServerSet([i]) }
      }
    }
    guard random.chance(0.5) else { return [] }
    let lost = state.network.packets.filter { !isConnected($0) && random.chance(0.5) }
    for packet in lost { state.network.remove(packet) }
    return lost.map { .lose($0) }
  }

  /// Delays some of the messages that a step sent by 4 to 31 steps, so that later ones overtake them.
  private mutating func delayNewMessages(in next: ClusterState, at step: Int) {
    for k in 0..<next.network.count where !state.network.contains(next.network[k]) {
      guard random.chance(stragglerChance) else { continue }
      stragglers.append((next.network[k], step + 4 + random.below(28)))
    }
  }

  private func isStraggler(_ packet: Packet) -> Bool { stragglers.contains { $0.packet == packet } }

  private func isConnected(_ packet: Packet) -> Bool {
    connected.contains(packet.source) && connected.contains(packet.destination)
      && !cutOff[Int(packet.source.rawValue)].contains(packet.destination)
  }

  private func isPossible(_ action: Action) -> Bool {
    switch action {
    case .receive(let packet, again: _), .lose(let packet): isConnected(packet) && !isStraggler(packet)
    case .sendAppendEntries(from: let i, to: let j), .sendHeartbeat(from: let i, to: let j),
      .sendInstallSnapshot(from: let i, to: let j),
      .transferLeadership(from: let i, to: let j):
      connected.contains(i) && connected.contains(j)
    default: action.server.map(connected.contains) ?? true
    }
  }

  /// Takes one of the possible actions, each as likely as its weight.
  private mutating func takeStep() -> (Action, ClusterState)? {
    var candidates: [(action: Action, weight: Int)] = []
    var total = 0
    model.forEachCandidate(in: state) { action in
      let weight = weights[action]
      guard weight > 0, isPossible(action) else { return }
      total += weight
      candidates.append((action, weight))
    }
    while total > 0 {
      var rest = random.below(total)
      let k = candidates.firstIndex {
        rest -= $0.weight
        return rest < 0
      }!
      var next = state
      do {
        try model.take(candidates[k].action, in: &next)
        return (candidates[k].action, next)
      } catch {
        total -= candidates[k].weight
        candidates.remove(at: k)
      }
    }
    return nil
  }
}

/// The relative probabilities of actions, which are chosen at random for each walk.
///
/// Some bugs appear only if one action is frequent and another never occurs, so many weights can be 0.
struct HuntWeights {
  private var timeout: Int
  private var receive: Int
  private var receiveAgain: Int
  private var append: Int
  private var send: Int
  private var heartbeat: Int
  private var restart: Int
  private var stepDown: Int
  private var apply: Int
  private var snapshot: Int
  private var membership: Int
  private var transfer: Int
  private var read: Int

  init(_ random: inout SplitMix64) {
    func pick(_ choices: [Int], _ random: inout SplitMix64) -> Int { choices[random.below(choices.count)] }
    timeout = pick([1, 2, 6], &random)
    receive = pick([20, 60], &random)
    receiveAgain = pick([0, 0, 2, 8], &random)
    append = pick([1, 6, 12], &random)
    send = pick([6, 20], &random)
    heartbeat = pick([0, 3, 10], &random)
    restart = pick([0, 1, 4], &random)
    stepDown = pick([0, 2], &random)
    apply = pick([4, 20], &random)
    snapshot = pick([0, 2, 10], &random)
    membership = pick([0, 2, 6], &random)
    transfer = pick([0, 2], &random)
    read = pick([0, 4], &random)
  }

  subscript(action: Action) -> Int {
    switch action {
    case .electionTimeout: timeout
    case .receive(_, let again): again ? receiveAgain : receive
    case .lose: 0
    case .clientAppend: append
    case .sendAppendEntries: send
    case .sendHeartbeat: heartbeat
    case .sendInstallSnapshot: send
    case .restart: restart
    case .stepDown: stepDown
    case .apply: apply
    case .takeSnapshot: snapshot
    case .changeMembership: membership
    case .leaveJointMembership: send
    case .transferLeadership: transfer
    case .abortTransfer: transfer
    case .requestRead: read
    }
  }
}
