import RaftModel
import RaftTraceChecker
import TraceFormat
import TraceRendering

/// The paper's model, or a mutant of it, on the whiteboard.
struct SteppableRaft: SteppableModel {
  typealias System = RaftModel

  static let deliverAll = "deliver-all"

  let system: RaftModel
  let mutation: (any Mutation.Type)?
  private let conformance: Conformance

  init(_ setup: RaftSetup) {
    system = setup.model
    mutation = setup.mutationType
    conformance = Conformance(options: setup.options)
  }

  var title: String { mutation.map { "Raft with the bug \($0.name)" } ?? "Raft" }

  var summary: String {
    let features = system.rules.options.featureNames
    let size = Numerals.count(system.initialState.serverCount, "server")
    let with = features.isEmpty ? "" : " Features: \(features.joined(separator: ", "))."
    guard let mutation else { return "\(size), following Figure 2 of the paper.\(with)" }
    return "\(size). The broken rule: \(mutation.description.rule).\(with)"
  }

  func actions(in state: ClusterState) -> [Action] {
    var actions: [Action] = []
    for i in state.allServers { actions += ownActions(of: i, in: state) }
    for packet in Self.packets(in: state) {
      actions += [.receive(packet), .lose(packet), .receive(packet, again: true)]
    }
    guard system.rules.options.membershipChange != .none else { return actions }
    // Disabled changes get buttons too, so the candidates must not be filtered by Raft's preconditions.
    var wide = system
    wide.triesAllActions = true
    wide.forEachCandidate(in: state) { if case .changeMembership = $0 { actions.append($0) } }
    return actions
  }

  private func ownActions(of i: ServerID, in state: ClusterState) -> [Action] {
    let options = system.rules.options
    var actions: [Action] = [.electionTimeout(i), .clientAppend(i), .restart(i)]
    for j in state.allServers.removing(i) {
      actions += [.sendAppendEntries(from: i, to: j), .sendHeartbeat(from: i, to: j)]
      if options.hasSnapshots { actions.append(.sendInstallSnapshot(from: i, to: j)) }
      if options.hasLeadershipTransfer { actions.append(.transferLeadership(from: i, to: j)) }
    }
    if options.appliesSeparately { actions.append(.apply(i)) }
    if options.hasCheckQuorum { actions.append(.stepDown(i)) }
    if options.hasSnapshots { actions.append(.takeSnapshot(i)) }
    if options.hasReads { actions.append(.requestRead(i)) }
    if options.hasLeadershipTransfer { actions.append(.abortTransfer(i)) }
    if options.membershipChange == .joint { actions.append(.leaveJointMembership(i)) }
    return actions
  }

  /// The messages in flight, in an order that does not depend on which ones were delivered.
  static func packets(in state: ClusterState) -> [Packet] {
    func key(_ p: Packet) -> (UInt32, Term, UInt32, UInt8, LogIndex) {
      (p.destination.rawValue, p.term, p.source.rawValue, p.kind.rawValue, p.lastNewIndex)
    }
    return state.network.packets.sorted { key($0) < key($1) }
  }

  func verb(of action: Action) -> String { RaftStepWords.verb(of: action) }

  func arguments(of action: Action) -> [String] { RaftStepWords.arguments(of: action) }

  /// Delivers the messages in flight, then the replies to them, until no message can be delivered.
  ///
  /// A message is lost if its receiver is down or beyond the partition.
  func actions(ofShortcut name: String, in state: ClusterState, _ faults: Faults) -> [Action]? {
    guard name == Self.deliverAll else { return nil }
    var actions = [Action]()
    var state = state
    while actions.count <= BoardAddress.stepMaximum {
      let count = actions.count
      for packet in Self.packets(in: state) {
        let action: Action = obstacle(to: .receive(packet), faults) == nil ? .receive(packet) : .lose(packet)
        guard let next = try? take(action, in: state) else { continue }
        actions.append(action)
        state = next
      }
      if actions.count == count { break }
    }
    return actions
  }

  func take(_ action: Action, in state: ClusterState) throws(WhiteboardError) -> ClusterState {
    var next = state
    do {
      try system.take(action, in: &next)
    } catch {
      throw WhiteboardError(RaftStepWords.sentence(error, of: action))
    }
    return next
  }

  func controls(in state: ClusterState, _ faults: Faults) -> Controls {
    RaftControls(model: self, state: state, faults: faults).controls
  }

  var faultableServers: ServerSet { system.initialState.allServers }

  func action(of change: Faults.Change) -> Action? {
    if case .stop(let i) = change { .restart(i) } else { nil }
  }

  func obstacle(to action: Action, _ faults: Faults) -> String? {
    action.server.flatMap { faults.obstacle(at: $0, from: action.received?.source) }
  }

  func urgencies(in state: ClusterState, _ faults: Faults, after actions: [Action]) -> [[Action]] {
    RaftTimers(model: system, state: state, faults: faults, past: actions).urgencies
  }

  /// Explains the step that correct Raft takes, even where a mutant differs; nil if Raft does not allow it.
  func reason(for action: Action, from before: ClusterState, to after: ClusterState, _ faults: Faults)
    -> String?
  {
    let rules = Raft(options: system.rules.options)
    var correct = before
    let model = RaftModel(rules: rules, bounds: system.bounds, initialState: before)
    do { try model.take(action, in: &correct) } catch { return nil }
    let reason = RaftReasons(rules: rules, before: before, after: correct).sentence(action)
    if case .lose(let packet) = action, let fault = obstacle(to: .receive(packet), faults) {
      return "It cannot arrive, because \(fault). \(reason)"
    }
    return departure(of: action, from: before, to: after) == nil ? reason : "In correct Raft: \(reason)"
  }

  func servers(in state: ClusterState) -> [ServerSummary] {
    state.allServers.map { i in
      let server = state[i]
      let log = state[i].log
      let entries = (0..<log.count).compactMap { log[LogIndex(log.firstIndex.rawValue + UInt64($0))] }
      let followers = server.role == .leader ? server.membership.members.removing(i) : ServerSet()
      return ServerSummary(
        name: i.modelName, role: server.role.word,
        term: Int(server.currentTerm.rawValue), vote: server.votedFor?.modelName,
        snapshotIndex: Int(log.snapshot.position.index.rawValue),
        entries: entries.map {
          .init(term: Int($0.term.rawValue), identity: $0.commandOrigin?.modelName ?? "")
        },
        commitIndex: Int(server.commitIndex.rawValue), votes: server.votesGranted.map(\.modelName),
        progress: followers.map {
          .init(
            follower: $0.modelName, next: Int(server.nextIndex[$0].rawValue),
            match: Int(server.matchIndex[$0].rawValue))
        }, transferTarget: server.transferTarget?.modelName,
        pendingRead: server.read.isPending ? DeviationWords.read(server.read) : nil)
    }
  }

  func sentence(_ action: Action, in state: ClusterState) -> String {
    func message(_ packet: Packet) -> String {
      "“\(PacketWords(packet).title)” of term \(packet.term) from \(packet.source.modelName)"
    }
    switch action {
    case .receive(let packet, let again):
      return "\(packet.destination.modelName) receives \(again ? "a copy of " : "")\(message(packet))"
        + Self.bearing(of: packet, onReadOf: state[packet.destination])
    case .lose(let packet): return "\(message(packet)) to \(packet.destination.modelName) is lost"
    default: return ActionWords.words(action)
    }
  }

  /// Says that a reply cannot confirm its receiver's pending read; empty for any other message.
  private static func bearing(of packet: Packet, onReadOf server: ServerState) -> String {
    guard packet.kind == .appendEntriesResponse, server.read.isPending,
      !server.read.isConfirmed(byRound: packet.round)
    else { return "" }
    return ", which does not answer heartbeat round \(server.read.round)"
  }

  func messages(sentBy action: Action, from before: ClusterState, to after: ClusterState) -> [(
    server: Int, phrase: String
  )] {
    guard let i = action.server else { return [] }
    var sent = Self.packets(in: after).filter { !before.network.contains($0) }
    var phrases: [(server: Int, phrase: String)] = []
    while let first = sent.first {
      let receivers = sent.filter { $0.kind == first.kind }.map(\.destination.modelName)
      let phrase = "sends “\(PacketWords(first).title)” to \(Numerals.list(receivers, "and"))"
      phrases.append((Int(i.rawValue), phrase))
      sent.removeAll { $0.kind == first.kind }
    }
    if after.history.readCount != before.history.readCount {
      phrases.append((Int(i.rawValue), "serves a read"))
    }
    if after.network.count == Network.capacity {
      let phrase = "cannot send more, because the network is full (\(Network.capacity) messages)"
      phrases.append((Int(i.rawValue), phrase))
    }
    return phrases
  }

  func departure(of action: Action, from before: ClusterState, to after: ClusterState) -> String? {
    guard mutation != nil, let deviation = conformance.deviation(before: before, action, after: after) else {
      return nil
    }
    return DeviationWords.sentence(deviation, of: action, in: after)
  }

  var dialect: SourceDialect { BehaviorTrace.dialect }

  func events(of steps: [(action: Action, after: ClusterState)], symbols: TraceSymbols) -> [[TraceEvent]] {
    var trace = BehaviorTrace(of: system, symbols: symbols)
    var before = system.initialState
    trace.begin(before)
    var events = [trace.events]
    for (action, after) in steps {
      trace.events = []
      trace.record(ModelStep(before: before, action: action, after: after))
      events.append(trace.events)
      before = after
    }
    return events
  }

  /// A breadth-first search within the mutation's bounds, counted from the state, and then random walks without bounds.
  func searchStages(from state: ClusterState, after actions: [Action]) -> [SearchStage<Action>] {
    var bounds = mutation?.description.bounds ?? .small
    bounds.termMaximum += state.allServers.map { Int(state[$0].currentTerm.rawValue) }.max() ?? 0
    bounds.logLengthMaximum += state.allServers.map { Int(state[$0].log.lastIndex.rawValue) }.max() ?? 0
    bounds.messageMaximum = min(Network.capacity, bounds.messageMaximum + state.network.count)
    bounds.restartMaximum += Int(state.history.restartCount)
    bounds.readMaximum += Int(state.history.readCount)
    var words = [
      "terms ≤ \(bounds.termMaximum)", "log length ≤ \(bounds.logLengthMaximum)",
      "messages in flight ≤ \(bounds.messageMaximum)", "crashes ≤ \(bounds.restartMaximum)",
    ]
    if system.rules.options.hasReads { words.append("reads ≤ \(bounds.readMaximum)") }
    if !bounds.losesMessages { words.append("no drops") }
    if !bounds.duplicatesMessages { words.append("no duplicates") }
    if !bounds.sendsHeartbeats { words.append("no heartbeats while entries wait") }
    let model = RaftModel(rules: system.rules, bounds: bounds, initialState: state)
    return [SearchStage(breadthFirst: model, bounds: words), SearchStage(randomWalks: model)]
  }
}
