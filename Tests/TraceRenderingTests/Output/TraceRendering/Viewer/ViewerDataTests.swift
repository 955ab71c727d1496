import RaftTraceChecker
import RaftTraceTestSupport
import Testing
import TraceFormat

@testable import TraceDiagrams
@testable import TraceScenes
@testable import TraceRendering

@Suite("The viewer's data")
struct ViewerDataTests {
  private static let twoLeaders = ["n1", "n2", "n3"].map { "samples/etcd-two-leaders/\($0).log" }

  /// Two leaders of term 1, with many commits of a third server before, between and after them.
  private static func longTrace() throws -> ViewedTrace {
    func commits(_ indices: ClosedRange<Int>) -> [String] {
      indices.map { #"{"event":"committed","server":"n3","index":\#($0)}"# }
    }
    func leader(_ name: String) -> [String] {
      [#"{"event":"roleChanged","server":"\#(name)","role":"leader","after":{"currentTerm":1}}"#]
    }
    return try ViewedTrace(
      commits(1...300) + leader("n1") + commits(301...600) + leader("n2") + commits(601...900))
  }

  @Test("The first finding has the numbers of the static diagrams, on the events that they are about", .long)
  func marks() throws {
    let trace = try ViewedTrace(paths: Self.twoLeaders)
    let recording = trace.recording()
    let runs = ViewerTrace(recording, title: "").runs
    let placed = PlacedFinding(recording.findings[0], in: runs, chosen: recording.beats.ordinals)
    let numbered = placed.marks.filter { $0.mark.number != nil }
    #expect(numbered.map(\.mark.position) == StoryMarks(trace.result).numbered.map(\.position))
    #expect(
      numbered.map { runs[0].steps[$0.step].event.kind } == [
        .roleChanged(.leader), .start, .start, .roleChanged(.leader),
      ])
    #expect(placed.step == numbered.last?.step)
    #expect(Set(placed.story).isSuperset(of: placed.marks.map(\.step)) && placed.story.count < 20)
  }

  @Test("Two lines about one start are one restart")
  func repeatedStart() throws {
    let starts = ["00.000", "05.000", "05.010"].map {
      #"{"event":"start","server":"n1","time":"2026-01-01T00:00:\#($0)Z"}"#
    }
    #expect(try ViewedTrace(starts).recording().records.map(\.isRestart) == [false, true, false])
  }

  @Test("Every dependency and every departure comes before its step", .long)
  func order() throws {
    let run = ViewerTrace(try ViewedTrace(paths: Self.twoLeaders).recording(), title: "").runs[0]
    #expect(run.dependencies.joined().count > 4)
    for step in run.steps.indices {
      #expect(run.dependencies[step].allSatisfy { $0 < step } && run.departures[step] ?? -1 < step)
    }
  }

  @Test("Before a restart without a logged stop, a server is down only if its peers show that", .long)
  func downtimes() throws {
    let run = ViewerTrace(try ViewedTrace(paths: Self.twoLeaders).recording(), title: "").runs[0]
    let states = RunStates(run, finalStates: [])
    let words = states.resumptions.compactMap { states.states.values[$0.state].condition?.word }
    // All three stop together, and n1 is still away when the others return.
    #expect(
      words.filter { $0.hasSuffix("down") }.sorted() == [
        "down", "possibly down", "possibly down", "possibly down",
      ])
  }

  @Test(
    "Beyond the limit, windows around the finding and at both ends are kept",
    arguments: TestScale.sample([2, 8, 100, 450, 901]))
  func windows(limit: Int) throws {
    let recording = try Self.longTrace().recording(limit: limit)
    let run = ViewerTrace(recording, title: "").runs[0]
    #expect(recording.keptCount <= limit && run.steps.count == recording.keptCount)
    #expect(run.steps.count + run.cuts.reduce(0) { $0 + $1.count } == 902)
    if limit >= 8 {
      let lines = Set(run.steps.map { Int($0.event.position.line) })
      let radius = limit / 8
      #expect(
        lines.isSuperset(of: [2, 302 - radius, 302, 302 + radius, 603 - radius, 603, 603 + radius, 903]))
    }
  }

  @Test("After omitted events a server resumes with its true state", .long)
  func resumption() throws {
    let run = ViewerTrace(try Self.longTrace().recording(limit: 100), title: "").runs[0]
    let states = RunStates(run, finalStates: [])
    #expect(states.resumptions.map(\.step) == run.cuts.map(\.step) && run.cuts.count == 3)
    for resumption in states.resumptions {
      let commit = states.states.values[resumption.state].view.commitIndex
      #expect(commit.isExact && commit.value?.next == run.steps[resumption.step].after.commitIndex.value)
    }
  }

  @Test("A value that a later line of an incomplete trace does not repeat is a lower bound")
  func bounds() throws {
    let trace = try ViewedTrace([
      #"{"event":"start","server":"n1","after":{"currentTerm":1,"lastLogIndex":3,"commitIndex":2}}"#,
      #"{"event":"roleChanged","server":"n1","role":"candidate","after":{"currentTerm":2}}"#,
      #"{"event":"committed","server":"n1","index":3}"#,
    ])
    let states = RunStates(ViewerTrace(trace.recording(), title: "").runs[0], finalStates: [])
    let commits = states.stateOfStep.map { states.states.values[$0].view.commitIndex }
    #expect(commits == [.exactly(LogIndex(2)), .atLeast(LogIndex(2)), .exactly(LogIndex(3))])
  }

  @Test("The states of a one-line counterexample are found, and not values that resemble them")
  func lineStates() {
    let states = [#"{"a":"\"]}"}"#, #"{"state":[[1,{"b":2}]]}"#]
    let line =
      #"{"counterexample":{"action":[[[1,{}],{},[2,{}]]],"state":[[1,\#(states[0])],[2,\#(states[1])]]}}"#
    let bytes = Array(line.utf8)
    let ranges = bytes.withUnsafeBufferPointer { LineStates.ranges(in: $0) }
    let found: [Int: String] = ranges.mapValues { String(decoding: bytes[$0], as: UTF8.self) }
    #expect(found == [1: states[0], 2: states[1]])
  }

  @Test("Shared lists give back every version")
  func sharedLists() {
    var lists = SharedLists<Int>()
    var version = SharedLists<Int>.Version()
    for elements in [[1], [1, 2, 3], [2, 3, 4], [2, 5], [], [7, 8], [6, 7, 8]] {
      lists.update(&version, to: elements)
      let nodes = sequence(first: version.head) { $0 < 0 ? nil : lists.nodes[$0].previous }.prefix(
        version.count)
      #expect(Array(nodes.map { lists.nodes[$0].element }.reversed()) == elements)
    }
    #expect(lists.nodes.count == 10)
  }

  @Test("Calls are paired with their returns")
  func operations() throws {
    let trace = try ViewedTrace(paths: ["Tests/Fixtures/Verdict/ClientHistories/stale-read.edn"])
    let run = ViewerTrace(trace.recording(), title: "").runs[0]
    #expect(run.operations.count == 11)
    for operation in run.operations {
      let called = try #require(operation.called)
      let returned = try #require(operation.returned)
      #expect(called < returned)
      #expect(
        run.steps[called].event.kind.operation?.client == run.steps[returned].event.kind.operation?.client)
    }
  }

  @Test("A trace without events is one empty run")
  func empty() throws {
    let trace = ViewerTrace(events: [], result: try ViewedTrace([]).result, title: "")
    let json = try JSONValue(String(decoding: trace.json, as: UTF8.self))
    #expect(try json["verdict"] == JSONValue(#""inconclusive""#))
    #expect(trace.runs.map(\.steps.count) == [0])
  }
}
