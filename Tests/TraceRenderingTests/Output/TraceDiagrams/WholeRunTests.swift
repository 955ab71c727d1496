import RaftModel
import RaftTraceChecker
import RaftTraceTestSupport
import Testing
import TraceFormat
import TraceWording

@testable import TraceDiagrams
@testable import TraceScenes

@Suite("The pictures of a run of any length")
struct WholeRunTests {
  private func diagram(_ run: CheckedRun, _ extent: StorySelector.Extent = .story, from line: UInt32? = nil)
    -> SequenceDiagram
  {
    SequenceDiagram(
      run.selection(extent, filter: EventFilter(from: line.map { .line($0) })), symbols: run.result.symbols)
  }

  private func heartbeats(_ commits: [Int]) throws -> CheckedRun {
    let lines = commits.flatMap { commit in
      ["messageSent", "messageReceived"].map { CheckedRun.heartbeat($0, commit: commit) }
    }
    return try CheckedRun.native([CheckedRun.role("n1", "leader", 1)] + lines)
  }

  @Test("A short counterexample has the exchange that causes it")
  func causalPast() throws {
    let text = diagram(try CheckedRun(at: "Tests/Fixtures/Output/RunsToDraw/old-vote.out")).mermaid()
    #expect(text.contains(/(?s)m1->>m2: RequestVote\(term 1.*m2-->>m1: vote granted.*Wrong:/))
  }

  @Test("A partition is one band, and a window keeps its leader and the fields of a rejection")
  func partition() throws {
    let run = try CheckedRun(at: "Tests/Fixtures/Output/RunsToDraw/partition.ndjson")
    #expect(diagram(run, .all).mermaid().matches(of: /rect .*\n.*cut off ash/).count == 1)
    #expect(run.diagram(.all).layout.frames.count { $0.kind == .partition } == 1)
    #expect(diagram(run, .story).mermaid().matches(of: /rect .*\n.*\n.*ash: is cut off/).count == 1)
    let board = try #require(SequenceBoard(run.selection(), symbols: run.result.symbols)).drawing.svg
    #expect(board.matches(of: /<rect [^>]*fill="#FDF3DC"/).count == 1)
    let window = diagram(run, .all, from: 39).mermaid()
    #expect(window.contains("Note over elm: leader in term 2") && window.contains("after entry 2"))
  }

  @Test("Equal rounds are one loop, which counts as shown")
  func loop() throws {
    let whole = diagram(try heartbeats(Array(repeating: 0, count: 40)), .all)
    #expect(whole.mermaid().contains("loop 40 times"))
    #expect(whole.mermaid().ranges(of: "->>").count == 1)
    #expect(whole.mermaidSummary == "showing all 81 events")
  }

  @Test("What Mermaid cannot hold is not called shown", .long)
  func overflow() throws {
    let whole = diagram(try heartbeats(Array(0..<1_000)), .all)
    let drawn = whole.mermaid().matches(of: /->>|Note over n1:/).count
    #expect(drawn < whole.elements.count)
    #expect(
      whole.mermaidSummary.replacing(",", with: "").hasPrefix("showing \(drawn) of \(whole.elements.count) "))
  }

  @Test("A leader that a request deposes is blamed as a follower")
  func deposedLeader() throws {
    let run = try CheckedRun(at: "Tests/Fixtures/Output/RunsToDraw/deposed-leader-commits.out")
    let text = SequenceDiagram(run.selection(), symbols: run.result.symbols).mermaid()
    #expect(run.result.verdict == .violates && !text.contains("earlier term"))
  }

  @Test("The other leader of a term is drawn, although the wrong step does not depend on it")
  func rivalLeader() throws {
    let run = try CheckedRun(at: "Tests/Fixtures/Output/RunsToDraw/vote-counted-twice.ndjson")
    #expect(
      SequenceDiagram(run.selection(), symbols: run.result.symbols).mermaid().contains(
        "server_5: leader in term 1"))
  }

  @Test("A log that violates Log Matching is not drawn as a path of the tree")
  func logOffPath() throws {
    let run = try CheckedRun(at: "Tests/Fixtures/Output/RunsToDraw/unchecked-previous-entry.out")
    #expect(LogTree(run.logSurvey, disputed: nil).serversOffPath.map { run.result.symbols[$0] } == ["r2"])
  }

  @Test("A graph names no request that the reply may not answer")
  func uncertainRequest() throws {
    let run = try CheckedRun(at: "Tests/Fixtures/Output/RunsToDraw/overtaking-heartbeat.ndjson")
    let selection = run.selection(.all)
    let sentences = Sentences(forDiagrams: run.result.symbols)
    let rejections = selection.events.filter { $0.event.departingMessage?.body.isPositive == false }
    let chosen = EventBeats(
      of: rejections.map(\.ordinal), in: selection.events, recording: Recording(), sentences)
    let script = SequenceScript(chosen.beats, in: chosen.ordered, sentences)
    let asides = script.asides(SequenceWords(selection, symbols: run.result.symbols))
    #expect(chosen.beats.all.contains { $0.caption.contains("reject") })
    #expect(!asides.values.contains { $0.contains("AppendEntries") }, "\(asides)")
  }

  @Test("The tree of Figure 8 has a committed entry that a later leader lacks")
  func figure8() throws {
    let run = try CheckedRun(at: "samples/figure-8")
    let disputed = LogTree(run.logSurvey, disputed: LogIndex(2)).stretches.filter {
      $0.isDrawn && $0.indices?.lowerBound == LogIndex(2)
    }
    #expect(disputed.map(\.terms.lowerBound) == [Term(2), Term(3)])
    #expect(disputed.map(\.isDisputed) == [true, false])
    try expectGolden(try #require(LogTreeGraph(run.logSurvey, of: run.result)).drawing.dot, "log-tree.dot")
  }

  @Test(
    "Each drawn role, term and entry is the simulator's", arguments: TestScale.seeds(quick: 1, full: 12),
    [true, false])
  func simulation(seed: UInt64, showsStates: Bool) throws {
    let truth = try SimulatedTruth(seed: seed, showsStates: showsStates)
    let run = truth.run
    let symbols = run.result.symbols
    var compared = 0

    let whole = run.selection(.all)
    for selected in whole.events {
      let steps = truth.states(of: symbols[selected.event.server], at: selected.event.position)
      for match in (selected.cue?.lines ?? []).compactMap({ $0.wholeMatch(of: /leader in term (\d+)/) }) {
        #expect(steps.contains { $0.role == .leader && "\($0.currentTerm)" == match.1 })
      }
    }
    let states = EventSelection(of: run.events, dialect: run.dialect, checkedAs: run.result, for: .stateGraph)
    let graph = StateGraph(states, symbols: symbols, budget: .full)
    for edge in graph.edges {
      for drawn in graph.nodes[edge.target].rows.map(\.server) {
        guard let line = edge.step.position else { continue }
        let steps = truth.states(of: drawn.name, at: line)
        compared += expect(drawn.role, drawn.term.value, drawn.log, among: steps, line)
      }
    }
    for beat in run.selection().beats?.all ?? [] {
      for (server, values) in beat.values {
        compared += expect(
          values.role, values.term, values.log, among: truth.states(of: symbols[server], at: beat.position),
          beat.position)
      }
    }
    #expect(compared > 50)

    let tree = LogTree(run.logSurvey, disputed: nil).stretches.filter(\.isDrawn)
    #expect(tree.count <= 20 && !tree.contains(where: \.isDisputed))
    for stretch in tree {
      guard let last = stretch.indices?.upperBound else { continue }
      let entry = LogPosition(term: stretch.terms.upperBound, index: last)
      #expect(truth.entries.contains(entry))
      #expect((stretch.commit != nil) == truth.committed.contains(entry))
    }
  }

  /// - Returns: the number of compared values.
  private func expect(
    _ role: DrawnRole, _ term: Term?, _ log: ShownLog, among states: [ServerState], _ line: SourcePosition
  ) -> Int {
    if case .role(let role) = role {
      // Within one step, a server may pass through the role of a follower.
      #expect(
        states.contains { $0.role == role }
          || role == .follower && states[0].currentTerm < states[1].currentTerm, "line \(line.line)")
    }
    #expect(states.contains { $0.currentTerm == term ?? $0.currentTerm }, "line \(line.line)")
    for run in log.runs {
      let ends = [run.indices.lowerBound, run.indices.upperBound]
      #expect(
        states.contains { state in ends.allSatisfy { state.log.term(at: $0) == run.term } },
        "line \(line.line)")
    }
    return log.runs.count + (term == nil ? 0 : 1)
  }
}

/// A correct run as a file, with the step of the simulator that wrote each line.
private struct SimulatedTruth {
  let run: CheckedRun
  private var steps: [(before: ClusterState, after: ClusterState)] = []
  private(set) var entries: Set<LogPosition> = []
  private(set) var committed: Set<LogPosition> = []

  /// - Parameter showsStates: if false, only starts and changes of role show a state.
  init(seed: UInt64, showsStates: Bool) throws {
    var bounds = Bounds()
    bounds.termMaximum = 50
    bounds.logLengthMaximum = 12
    bounds.restartMaximum = 50
    bounds.messageMaximum = 12
    let model = RaftModel(rules: Raft(options: ModelOptions()), bounds: bounds, serverCount: 3)
    var options = SimulationOptions()
    options.seed = seed
    options.stepMaximum = 200
    options.restart = 0.01
    options.timeout = 0.03
    var simulator = Simulator(model, options)
    let symbols = TraceSymbols()
    var trace = BehaviorTrace(of: model, symbols: symbols)
    trace.begin(model.initialState)
    steps = trace.events.map { _ in (model.initialState, model.initialState) }
    while let step = simulator.next() {
      trace.record(step)
      steps += trace.events[steps.count...].map { _ in (step.before, step.after) }
      for server in step.after.allServers.map({ step.after[$0] }) {
        for index in stride(from: 1, through: server.log.lastIndex.rawValue, by: 1).map({ LogIndex($0) }) {
          let entry = LogPosition(term: server.log.term(at: index) ?? .zero, index: index)
          entries.insert(entry)
          if index <= server.commitIndex { committed.insert(entry) }
        }
      }
    }
    var writer = NativeTraceWriter(
      symbols: symbols, dialect: BehaviorTrace.dialect, fileName: BehaviorTrace.fileName)
    for var event in trace.events {
      if !showsStates, !event.isStart, event.kind.name != .roleChanged, event.kind != .observed {
        event.observation = Observation()
      }
      writer.write(event)
    }
    run = try withTemporaryFile(String(decoding: writer.takeBytes(), as: UTF8.self)) {
      try CheckedRun(paths: [$0])
    }
  }

  /// The server before and after the step of a line.
  func states(of name: String, at line: SourcePosition) -> [ServerState] {
    let step = steps[Int(line.line) - 2]
    return step.after.allServers.filter { $0.modelName == name }.flatMap {
      [step.before[$0], step.after[$0]]
    }
  }
}

extension CheckedRun {
  fileprivate var logSurvey: LogSurvey {
    events.reduce(into: LogSurvey(result)) { $0.add($1, dialect: dialect) }
  }
}
