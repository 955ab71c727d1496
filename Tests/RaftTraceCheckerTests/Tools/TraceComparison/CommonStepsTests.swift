import RaftExploration
import RaftModel
import RaftTraceChecker
import RaftTraceTestSupport
import Testing
import TraceFormat

@Suite("States and the actions that lead to them are the same steps")
struct CommonStepsTests {
  private static let beginning = """
    a 0 follower - 0 0 [] restart; b 0 follower - 0 0 [] restart; c 0 follower - 0 0 [] restart
    a 1 candidate a 0 0 []; b 1 follower a 0 0 []; c 1 follower a 0 0 []; a 1 leader a 0 0 []
    a 1 leader a 0 0 [11]; c 1 follower a 0 0 [1]; c 1 follower a 1 0 [1]

    """
  private static let run = StateForms(beginning + "b 1 follower a 0 0 [11]; a 1 leader a 2 0 [11]")
  private static let table = FormatTable()

  private func compare(
    _ a: [String], _ b: [String], kinds: ComparisonOptions.Kinds = .all, ignoring ignored: Set<EventName> = []
  ) throws
    -> ComparisonReport
  {
    let sides = try Sides(a: a, b: b).map { lines in
      let symbols = TraceSymbols()
      let source = ByteSource(bytes: Array(lines.map { $0 + "\n" }.joined().utf8), name: "run.jsonl")
      var input = try TraceInput(sources: [source], table: Self.table, symbols: symbols)
      var steps = ComparedSteps(symbols: symbols)
      input.forEachBatch { events, batch in
        for event in events { steps.append(event, dialect: batch.dialect, input: batch.source) }
      }
      return steps.finish()
    }
    var options = ComparisonOptions()
    options.kinds = kinds
    options.ignoredEvents = ignored
    return TraceComparison(a: sides.a, b: sides.b, options: options).report()
  }

  @Test(arguments: TestScale.seeds(full: 12))
  func `The forms of a simulated run are equal, and those of two runs differ`(seed: UInt64) throws {
    let model = RaftModel(rules: Raft(), serverCount: 3)
    let run = StateForms(of: model, seed: seed)
    let other = StateForms(of: model, seed: seed + 1_000).lines(as: .whole)
    for changes in [run.lines(as: .changes), run.actions] {
      #expect(try compare(run.lines(as: .whole), changes).verdict == .same)
      #expect(try compare(changes, run.lines(as: .printed)).verdict == .same)
      #expect(try compare(other, changes).verdict == .differ)
    }
  }

  @Test(arguments: [ComparisonOptions.Kinds.all, .shared])
  func `Each missing action is a difference`(kinds: ComparisonOptions.Kinds) throws {
    let states = Self.run.lines(as: .whole)
    let actions = Self.run.actions
    #expect(try compare(states, actions, kinds: kinds).verdict == .same)
    for missing in actions.indices.dropFirst(3) {
      var fewer = actions
      fewer.remove(at: missing)
      #expect(try compare(states, fewer, kinds: kinds).verdict == .differ, "\(actions[missing])")
      #expect(try compare(fewer, states, kinds: kinds).verdict == .differ, "\(actions[missing])")
    }
  }

  @Test(arguments: [
    // An entry has another term.
    "b 1 follower a 0 0 [21]; a 1 leader a 2 0 [11]",
    // The commit goes too far.
    "b 1 follower a 0 0 [11]; a 1 leader a 3 0 [11]",
    // The run goes on, with a truncation or an election.
    "b 1 follower a 0 0 [11]; a 1 leader a 2 0 [11]; b 1 follower a 0 0 [1]",
    "b 1 follower a 0 0 [11]; a 1 leader a 2 0 [11]; b 2 candidate b 0 0 [11]",
  ])
  func `An action that leads to no state is a difference`(end: String) throws {
    let other = StateForms(Self.beginning + end)
    #expect(try compare(Self.run.lines(as: .whole), other.lines(as: .changes)).verdict == .differ)
    #expect(try compare(Self.run.lines(as: .whole), other.actions).verdict == .differ)
  }

  @Test func `The difference is at the line of the action, and names the entry`() throws {
    let other = StateForms(Self.beginning + "b 1 follower a 0 0 [12]; a 1 leader a 2 0 [11]")
    let report = try compare(Self.run.lines(as: .whole), other.actions)
    let divergence = try #require(report.servers[report.first[0]].divergence)
    #expect(report.divergences.count == 1)
    #expect(divergence.event.map { $0?.position.line } == Sides(a: 11, b: 13))
    #expect(divergence.fields.map(\.field) == [.log])
  }

  @Test func `The report lists the actions that were compared by their results`() throws {
    let report = try compare(Self.run.lines(as: .whole), Self.run.actions)
    #expect(report.leftOut.allSatisfy { $0.reason == .shownByStates })
    #expect(Set(report.leftOut.map(\.event)) == [.roleChanged, .voteGranted, .entriesAppended, .committed])
    #expect(report.ownEvents == Sides(a: [], b: []))
  }

  @Test(arguments: TestScale.seeds(quick: 8, full: 24))
  func `A trace with messages equals the states on its lines`(seed: UInt64) {
    var options = SimulationOptions()
    options.seed = seed
    options.stepMaximum = 300
    let model = RaftModel(rules: Raft(), serverCount: 3)
    let symbols = TraceSymbols()
    var simulator = Simulator(model, options)
    var trace = BehaviorTrace(of: model, symbols: symbols)
    trace.begin(simulator.state)
    while let step = simulator.next() { trace.record(step) }
    let states = trace.events.filter { $0.observation.moment == .after && !$0.observation.isEmpty }.map {
      var state = $0
      if !state.isStart { state.kind = .observed }
      return state
    }
    let sides = Sides(a: trace.events, b: states).map { events in
      var steps = ComparedSteps(symbols: symbols)
      for event in events { steps.append(event, dialect: SourceDialect(), input: 0) }
      return steps.finish()
    }
    var shared = ComparisonOptions()
    shared.kinds = .shared
    #expect(sides.b.statesResults(of: sides.a) && !sides.a.statesResults(of: sides.b))
    #expect(TraceComparison(a: sides.a, b: sides.b, options: shared).report().verdict == .same)
  }

  @Test(arguments: [
    (#""applied","index":1"#, #""lastApplied":1"#, #""lastApplied":2"#),
    (#""snapshotTaken","index":1"#, #""snapshotIndex":1"#, #""snapshotIndex":2"#),
    (
      #""configurationInUse","configuration":{"voters":["a","b"]}"#,
      #""configuration":{"voters":["a","b"]}"#, #""configuration":{"voters":["a"]}"#
    ),
    (
      #""roleChanged","role":"follower","after":{"currentTerm":1}"#, #""role":"follower","currentTerm":1"#,
      #""role":"follower","currentTerm":9"#
    ),
  ])
  func `A state that no action reaches is a difference`(action: String, reached: String, further: String)
    throws
  {
    let actions = [#"{"server":"a","event":\#(action)}"#]
    let states = [reached, further].map { #"{"server":"a","event":"observed","after":{\#($0)}}"# }
    #expect(try compare([states[0]], actions).verdict == .same)
    #expect(try compare(states, actions).verdict == .differ)
  }

  @Test(arguments: [EventName.roleChanged, .voteGranted, .entriesAppended, .committed])
  func `An ignored action makes no difference`(name: EventName) throws {
    #expect(try compare(Self.run.lines(as: .whole), Self.run.actions, ignoring: [name]).verdict == .same)
  }

  @Test func `A truncation is a difference, even if the entry is appended again`() throws {
    let beginning = "b 0 follower - 0 0 [] restart; b 1 follower a 0 0 [1]; "
    let kept = StateForms(beginning + "b 1 follower a 0 0 [1]").actions
    let rewritten = StateForms(beginning + "b 1 follower a 0 0 []; b 1 follower a 0 0 [1]").actions
    #expect(try compare(kept, rewritten).verdict == .differ)
  }

  @Test func `A state that shares its line with an action is a part of that step`() throws {
    let step = [
      #"{"server":"b","event":"observed","after":{"currentTerm":1,"votedFor":null},"at":"m.out:3"}"#,
      #"{"server":"b","event":"voteGranted","candidate":"a","term":1,"at":"m.out:3"}"#,
    ]
    let state = #"{"server":"b","event":"observed","after":{"currentTerm":1,"votedFor":"a"}}"#
    #expect(try compare([state], step).verdict == .same)
  }

  @Test func `A handler that prints each assignment takes the same step`() throws {
    let header = #"{"format":"raft-trace","version":10,"dialect":{"isComplete":true}}"#
    let start = "a 0 follower - 0 0 [] restart; "
    let end = "a 1 candidate a 0 0 []"
    let whole = StateForms(start + end).lines(as: .whole)
    let parts = StateForms(start + "a 0 candidate - 0 0 []; " + end).lines(as: .whole)
    #expect(try compare([header] + whole, [header] + parts).verdict == .same)
  }
}
