import RaftModel
import TraceFormat
import TraceRendering

/// A specification of FizzBee's tutorial on the whiteboard, where a step runs a thread to its next yield point.
struct SteppableTutorial: SteppableModel {
  typealias System = TutorialModel

  let system: TutorialModel

  init(_ setup: TutorialSetup) { system = setup.model }

  var title: String { system.specification.title }

  var summary: String {
    let count = system.bounds.concurrentMaximum
    return "3 nodes, \(count == 1 ? "one action" : "up to \(count) actions") at a time. "
      + "A call reaches the other node at once."
  }

  static func name(_ server: Int) -> String { TutorialWords.name(server) }

  func actions(in state: TutorialState) -> [TutorialStep] {
    var actions: [TutorialStep] = []
    for server in 0..<TutorialState.serverCount {
      actions += TutorialAction.allCases.filter(system.specification.has).map { .begin($0, server: server) }
      actions.append(.crash(server: server))
    }
    system.forEachSuccessor(of: state) { step, _ in if step.thread != nil { actions.append(step) } }
    return actions
  }

  func verb(of action: TutorialStep) -> String {
    switch action {
    case .begin: "start"
    case .resume: "run"
    case .end: "abandon"
    case .crash: "crash"
    }
  }

  func arguments(of action: TutorialStep) -> [String] {
    switch action {
    case .begin(let action, let server): [Self.name(server), action.name]
    case .resume(let thread, let iterations):
      [Self.name(thread.server), thread.action.name] + iterations.servers.map { "for\($0)" }
    case .end(let thread): [Self.name(thread.server), thread.action.name]
    case .crash(let server): [Self.name(server)]
    }
  }

  /// The name of the shortcut that runs a thread to its end.
  static func finishing(_ thread: TutorialThreadName) -> String {
    "finish.\(name(thread.server)).\(thread.action.name)"
  }

  /// Runs a server's threads of one action to their end, taking the iterations of a parallel loop in order.
  ///
  /// The node's own iteration comes first. It assigns nothing, so FizzBee cannot take it as the last step of the loop.
  func actions(ofShortcut name: String, in state: TutorialState, _: Faults) -> [TutorialStep]? {
    guard name.hasPrefix("finish.") else { return nil }
    var actions = [TutorialStep]()
    var state = state
    while true {
      var next: (step: TutorialStep, state: TutorialState)?
      system.forEachSuccessor(of: state) { step, after in
        guard case .resume(let thread, _) = step, Self.finishing(thread) == name else { return }
        if let chosen = next?.step, chosen.iterations.count >= step.iterations.count { return }
        next = (step, after)
      }
      guard let next else { return actions.isEmpty ? nil : actions }
      actions.append(next.step)
      state = next.state
    }
  }

  func take(_ action: TutorialStep, in state: TutorialState) throws(WhiteboardError) -> TutorialState {
    if let result = system.perform(action, in: state) { return result.state }
    switch action {
    case .begin(let action, let server):
      throw WhiteboardError(system.obstacle(to: action, at: server, in: state) ?? "the action is not enabled")
    case .crash: throw WhiteboardError("FizzBee does not crash a node while it waits for a reply")
    case .resume, .end: throw WhiteboardError("the action is not running")
    }
  }

  func controls(in state: TutorialState, _: Faults) -> Controls {
    TutorialControls(model: self, state: state).controls
  }

  /// A call reaches the other node at once, so there is no network to partition.
  var faultableServers: ServerSet { ServerSet() }

  func action(of _: Faults.Change) -> TutorialStep? { nil }

  func obstacle(to _: TutorialStep, _: Faults) -> String? { nil }

  /// Running actions go on, and a node times out only if none leads.
  func urgencies(in state: TutorialState, _: Faults, after _: [TutorialStep]) -> [[TutorialStep]] {
    let all = actions(in: state)
    let hasLeader = (0..<TutorialState.serverCount).contains { state.servers[$0].mode == .leader }
    let resumptions = all.filter { if case .resume = $0 { true } else { false } }
    let longest = resumptions.map(\.iterations.count).max()
    return [
      resumptions.filter { $0.iterations.count == longest },
      all.filter { if case .end = $0 { true } else { false } },
      all.filter {
        if case .begin(let action, _) = $0 { (action == .electionTimeout) != hasLeader } else { false }
      },
    ]
  }

  func reason(for action: TutorialStep, from before: TutorialState, to _: TutorialState, _: Faults) -> String?
  {
    switch action {
    case .begin: return "Its conditions hold, and it runs up to its first yield point."
    case .end: return "FizzBee may end an action at a yield point, which stands for a lost message."
    case .crash: return "A crash ends the running actions of all nodes."
    case .resume:
      let lines = system.sourceLines(of: action, in: before).map { "“\($0.text)”" }
      return lines.isEmpty
        ? "No statement assigns anything before the next yield point."
        : "Up to its next yield point, the specification runs \(Numerals.list(lines, "and"))."
    }
  }

  func servers(in state: TutorialState) -> [ServerSummary] {
    (0..<TutorialState.serverCount).map { i in
      let server = state.servers[i]
      let entries = (0..<server.log.lastIndex).map { server.log[$0 + 1] }
      return ServerSummary(
        name: Self.name(i), role: "\(server.mode)", term: Int(server.currentTerm),
        vote: server.votedFor.map(Self.name),
        entries: entries.map { .init(term: Int($0.term), identity: "\($0.command)") },
        commitIndex: Int(server.commitIndex))
    }
  }

  func sentence(_ action: TutorialStep, in state: TutorialState) -> String {
    TutorialWords(system).sentence(action, in: state)
  }

  func messages(sentBy action: TutorialStep, from before: TutorialState, to after: TutorialState) -> [(
    server: Int, phrase: String
  )] {
    (system.perform(action, in: before)?.occurrences ?? []).compactMap { occurrence in
      guard case .sent(let message) = occurrence.kind else { return nil }
      return (message.source, TutorialWords.phrase(sending: message))
    }
  }

  func departure(of action: TutorialStep, from before: TutorialState, to after: TutorialState) -> String? {
    nil
  }

  var dialect: SourceDialect { TutorialTrace.dialect }

  func events(of steps: [(action: TutorialStep, after: TutorialState)], symbols: TraceSymbols)
    -> [[TraceEvent]]
  {
    var trace = TutorialTrace(symbols: symbols)
    var events = [trace.events]
    var before = system.initialState
    for (action, after) in steps {
      let count = trace.events.count
      trace.append(system.perform(action, in: before)?.occurrences ?? [])
      events.append(Array(trace.events[count...]))
      before = after
    }
    return events
  }

  /// Two searches with up to two more elections and commands each.
  ///
  /// The first omits crashes and heartbeats, which multiply the number of states.
  func searchStages(from state: TutorialState, after actions: [TutorialStep]) -> [SearchStage<TutorialStep>] {
    func maximum(of wanted: TutorialAction) -> Int {
      2 + actions.count { if case .begin(wanted, _) = $0 { true } else { false } }
    }
    return [false, true].map { isWide in
      var bounds = system.bounds
      bounds.electionMaximum = min(bounds.electionMaximum, maximum(of: .electionTimeout))
      bounds.submitMaximum = min(bounds.submitMaximum, maximum(of: .submitCommand))
      // The whiteboard's own model does not count heartbeats, so the count begins at this state.
      bounds.heartbeatMaximum = isWide ? 2 : 0
      bounds.crashes = isWide
      var words = ["elections ≤ \(bounds.electionMaximum)"]
      if system.specification.has(.submitCommand) { words.append("commands ≤ \(bounds.submitMaximum)") }
      if system.specification.has(.sendHeartbeat) {
        words.append(isWide ? "further heartbeats ≤ 2" : "no further heartbeats")
      }
      if !isWide { words.append("no crashes") }
      let resumed = ResumedSystem(
        base: TutorialModel(system.specification, bounds: bounds), initialState: state)
      return SearchStage(breadthFirst: resumed, bounds: words)
    }
  }
}

extension TutorialStep {
  /// The nodes whose iterations of a parallel loop the step takes, in order.
  var iterations: [Int] {
    if case .resume(_, let iterations) = self { iterations.servers } else { [] }
  }

  /// The running action that the step continues or ends.
  var thread: TutorialThreadName? {
    switch self {
    case .resume(let thread, _), .end(let thread): thread
    case .begin, .crash: nil
    }
  }
}
