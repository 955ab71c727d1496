package import RaftModel
package import RaftTraceChecker
import TraceFormat

/// A run of the model with timers and a network that takes time, recorded as the messages and states of a lab.
package struct TimedModelRun {
  /// What the tester does.
  package enum Faults {
    /// It cuts off a follower, and later the leader in its place, which leaves a bare majority with a log that is behind.
    case scripted
    /// It partitions and restarts servers at random, and may lose and delay messages, until the end.
    case random
  }

  private struct Delivery {
    var time: Int
    var packet: Packet
    var rpc: UInt64
  }

  // Times are in milliseconds.
  private static let duration = 10_000
  private static let heartbeatInterval = 100
  private static let timeouts = 300..<600

  package private(set) var recording = MessageRecording()
  private let model: RaftModel
  private let mutation: (any ProgressMutation)?
  private var state: ClusterState
  private var trace: BehaviorTrace
  private var random: SeededRandom
  private var now = 0
  private var deadlines: [Int]
  private var inFlight: [Delivery] = []
  private var calls: UInt64 = 0
  /// The servers on one side of a partition.
  private var side: Set<ServerID> = []
  private var isUnreliable = false

  package init(_ rules: any RaftRules, servers: Int = 3, faults: Faults, seed: UInt64) {
    model = RaftModel(rules: rules, serverCount: servers)
    mutation = rules as? any ProgressMutation
    state = model.initialState
    random = SeededRandom(seed: seed)
    trace = BehaviorTrace(of: model, symbols: recording.symbols)
    deadlines = Array(repeating: 0, count: servers)
    trace.begin(state)
    record(of: nil)
    for i in state.allServers { resetTimer(i) }
    while now < Self.duration {
      // The tester acts every 250 ms.
      now = min((now / 250 + 1) * 250, deadlines.min() ?? .max, inFlight.lazy.map(\.time).min() ?? .max)
      if now % 250 == 0 { test(faults) }
      while let next = inFlight.firstIndex(where: { $0.time <= now }) { deliver(inFlight.remove(at: next)) }
      for i in state.allServers where deadlines[Int(i.rawValue)] <= now { fireTimer(i) }
    }
  }

  /// The warnings that `check` gives.
  package var warnings: [ClusterWarning] {
    var checker = ProgressChecker(symbols: recording.symbols)
    checker.consider(recording.events, dialect: recording.dialect)
    let progress = checker.finish()
    var collector = StatisticsCollector(symbols: recording.symbols)
    collector.consider(recording.events, dialect: recording.dialect)
    collector.cite(progress)
    var statistics = collector.finish()
    statistics.addWarnings(of: progress)
    return statistics.groups.flatMap(\.warnings)
  }

  private var leaders: [ServerID] { state.allServers.filter { state[$0].role == .leader } }

  private mutating func test(_ faults: Faults) {
    if now % 750 == 0 {
      for i in leaders where state[i].log.count < ServerLog.capacity { take(.clientAppend(i)) }
    }
    if now % 1000 == 0 { for i in state.allServers { observe(i) } }
    switch faults {
    case .scripted:
      if now == 1750 { side = Set(state.allServers.filter { !leaders.contains($0) }.prefix(1)) }
      if now == 3500 { side = Set(leaders.prefix(1)) }
    case .random:
      switch Int.random(in: 0..<16, using: &random) {
      case 0, 1: side = Set(state.allServers.filter { _ in Bool.random(using: &random) })
      case 2: side = Set(leaders)
      case 3, 4: side = []
      case 5: isUnreliable.toggle()
      case 6: Array(state.allServers).randomElement(using: &random).map { restart($0) }
      default: break
      }
    }
  }

  private mutating func restart(_ i: ServerID) {
    // A reply does not reach the process that replaces its caller.
    inFlight.removeAll { $0.packet.destination == i && !$0.packet.isCall }
    take(.restart(i))
    resetTimer(i)
  }

  private mutating func resetTimer(_ i: ServerID) {
    let timeout =
      mutation?.randomizesTimeout == false
      ? Self.timeouts.lowerBound : Int.random(in: Self.timeouts, using: &random)
    deadlines[Int(i.rawValue)] = now + timeout
  }

  private mutating func fireTimer(_ i: ServerID) {
    guard state[i].role == .leader else {
      take(.electionTimeout(i))
      return resetTimer(i)
    }
    for j in state.allServers where j != i { take(.sendAppendEntries(from: i, to: j)) }
    deadlines[Int(i.rawValue)] = now + Self.heartbeatInterval
  }

  private mutating func deliver(_ delivery: Delivery) {
    let packet = delivery.packet
    let i = delivery.packet.destination
    guard side.contains(packet.source) == side.contains(i) else { return }
    let before = state[i]
    let replies = take(.receive(packet), rpc: delivery.rpc)
    if state[i].role == .leader { return before.role == .leader ? () : fireTimer(i) }
    let isFromLeader = packet.kind == .appendEntriesRequest && packet.term == state[i].currentTerm
    if before.role == .leader
      || replies.contains(where: { $0.kind == .requestVoteResponse && $0.voteGranted })
      || isFromLeader && mutation?.resetsTimerOnAppendEntries != false
    {
      resetTimer(i)
    }
  }

  /// Takes a step if it is enabled, and returns the messages that it sends.
  @discardableResult
  private mutating func take(_ action: Action, rpc: UInt64? = nil) -> [Packet] {
    var before = state
    if let packet = action.received { before.network.send(packet) }
    var after = before
    do { try model.take(action, in: &after) } catch { return [] }
    let packets = after.network.packets
    trace.record(ModelStep(before: before, action: action, after: after), sent: packets)
    after.network = Network()
    state = after
    var numbers: [UInt64] = []
    for packet in packets {
      if packet.isCall { calls += 1 }
      numbers.append(packet.isCall ? calls : rpc ?? 0)
      send(packet, rpc: numbers[numbers.count - 1])
    }
    for k in trace.events.indices where trace.events[k].message != nil {
      trace.events[k].rpc = trace.events[k].kind.name == .messageSent ? numbers.removeFirst() : rpc
    }
    record(of: action.server)
    return packets
  }

  private mutating func send(_ packet: Packet, rpc: UInt64) {
    var delay = Int.random(in: 1...(isUnreliable ? 27 : 3), using: &random)
    if isUnreliable {
      let luck = Int.random(in: 0..<10, using: &random)
      if luck == 0 { return }
      if luck < 4, !packet.isCall { delay += Int.random(in: 200...2200, using: &random) }
    }
    inFlight.append(Delivery(time: now + delay, packet: packet, rpc: rpc))
  }

  private mutating func observe(_ i: ServerID) {
    let position = SourcePosition(file: recording.symbols.file(BehaviorTrace.fileName), line: 1)
    trace.events = [TraceEvent(server: recording.names[Int(i.rawValue)], position: position, kind: .observed)]
    record(of: i)
  }

  private mutating func record(of server: ServerID?) {
    // The fraction is never zero, or the line would seem to be rounded to whole seconds.
    for k in trace.events.indices {
      trace.events[k].time = .known(WallTime(nanoseconds: Int64(now) * 1_000_000 + 1001))
    }
    recording.take(&trace.events, state: server.map { state[$0] })
  }
}

extension Packet {
  fileprivate var isCall: Bool { kind == .requestVoteRequest || kind == .appendEntriesRequest }
}
