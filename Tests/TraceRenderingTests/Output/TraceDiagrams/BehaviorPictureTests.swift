import Foundation
import RaftTraceChecker
import RaftTraceTestSupport
import Testing
import TraceFormat

@testable import TraceDiagrams
@testable import TraceScenes
@testable import TraceRendering

@Suite struct BehaviorPictureTests {
  private static let simulated = "Tests/Fixtures/Verdict/SpecBehaviors/stale-log.out.gz"

  /// Every file of the project that holds a model checker's states.
  static let counterexamples =
    files(in: "Tests/Fixtures/Verdict/SpecBehaviors") { $0.contains(/\.(gz|out|json)$/) }
    + files(in: "Tests/Fuzzing/Seeds") { $0.contains(/^(tlc|itf|fizzbee|quint|apalache)/) }
    + files(in: "Tests/Fixtures/Released") { $0.hasSuffix(".itf.json") }
    + files(in: "samples/tlc-stale-log") { $0.contains(".out") }

  private static func files(in folder: String, where isIncluded: (String) -> Bool) -> [String] {
    PackageFile.names(in: folder, where: isIncluded).map { "\(folder)/\($0)" }
  }

  private func check(_ path: String) throws -> CheckResult {
    try TraceChecker.check(paths: [packageRoot.appendingPathComponent(path).path], options: CheckOptions())
  }

  private func graph(_ result: CheckResult, _ extent: StorySelector.Extent) -> StateGraph {
    let selection = StorySelector(for: .stateGraph, of: result, extent: extent).finish()
    return extent == .story
      ? StateGraph(selection, symbols: result.symbols)
      : StateGraph(selection, symbols: result.symbols, budget: .full)
  }

  private func number(of node: StateGraph.Node) -> Int? {
    node.title.firstMatch(of: /State (\d+)/).flatMap { Int($0.1) }
  }

  @Test(
    "Each box shows the state that it names, and the last state has one",
    arguments: TestScale.sample(counterexamples))
  func boxes(_ path: String) throws {
    let result = try check(path)
    let states = try #require(result.report.recording.behaviors[TraceSymbols.defaultGroup]).states
    let name = { (server: ServerID) in Sentences(forDiagrams: result.symbols).name(server) }
    for extent in [StorySelector.Extent.story, .upTo(3), .all] {
      let nodes = graph(result, extent).nodes
      // The beats of a story may end with the wrong step.
      #expect(extent == .story || nodes.last.flatMap(number) == states.last?.number)
      if extent == .all { #expect(nodes.map(number) == states.map(\.number)) }
      for node in nodes {
        for server in try #require(states.first { $0.number == number(of: node) }).servers {
          let drawn = try #require(node.rows.first { $0.server.name == name(server.id) }).server
          let values = server.observation
          #expect(drawn.text(.role) == values.role.value?.word)
          #expect(drawn.text(.term) == values.currentTerm.value.map { "\($0)" })
          #expect(drawn.text(.vote) == values.votedFor.value.map { $0.map(name) ?? "none" })
          #expect(drawn.text(.commit) == values.commitIndex.value.map { "\($0)" })
          guard let log = server.log else { continue }
          #expect(!drawn.mayHaveMoreEntries && drawn.log.end == values.lastLogIndex)
          #expect(log.allSatisfy { drawn.log[$0.index].term == $0.term })
        }
      }
    }
  }

  @Test("The boxes have the values and actions of TLC's own text")
  func printedValues() throws {
    let printed = try PackageFile.text(Self.simulated).components(separatedBy: "\nState ").dropFirst()
    let graph = graph(try check(Self.simulated), .all)
    #expect(graph.nodes.count == printed.count)
    for (node, text) in zip(graph.nodes, printed) {
      #expect(node.title == "State \(text.prefix { $0 != ":" })")
      for (variable, column) in [("currentTerm", StateColumn.term), ("commitIndex", .commit)] {
        let values = node.rows.map { "\($0.server.name) :> \($0[column].text)" }.joined(separator: " @@ ")
        #expect(text.contains("\(variable) = (\(values))"))
      }
    }
    for (edge, text) in zip(graph.edges, printed.dropFirst()) {
      #expect(edge.step.label.hasPrefix(try #require(text.firstMatch(of: /<(\w+)/)).1))
    }
  }

  @Test("Every diagram marks the wrong step and the failure, however little it draws")
  func wrongStep() throws {
    let result = try check(Self.simulated)
    let graph = graph(result, .upTo(2))
    #expect(graph.nodes.map(number) == [49, 53])
    #expect(graph.nodes.map(\.violated) == [[], ["LeaderHasCommittedEntries"]])
    let selection = StorySelector(for: .sequenceDiagram, of: result, extent: .upTo(2)).finish()
    let diagram = SpaceTimeDiagram(selection, symbols: result.symbols)
    #expect(diagram.scene.notes.filter { $0.mark?.part == .cause }.map(\.moment) == ["49"])
    let timeline = try #require(TimelinePage(result, filter: EventFilter())).drawing.svg
    for text in [
      graph.dot(), diagram.svg(), SequenceDiagram(selection, symbols: result.symbols).mermaid(), timeline,
    ] {
      #expect(text.contains("HandleVoteRequest(s2)") && text.contains("LeaderHasCommittedEntries"))
      #expect(!text.contains(/(?i)operator|data director|backup|killed|possibly down|≥/))
    }
  }

  @Test("An arrow ends at the step that handles its message")
  func arrivals() throws {
    let result = try check(Self.simulated)
    let selection = StorySelector(for: .sequenceDiagram, of: result).finish()
    let layout = SpaceTimeDiagram(selection, symbols: result.symbols).layout
    let delivered = layout.lines.filter { $0.arrow.course == .delivered }
    #expect(!delivered.isEmpty)
    for line in delivered {
      #expect(layout.symbols.contains { $0.lane == line.arrow.destination && $0.y == line.end.y })
    }
  }

  @Test("A message has one arrow")
  func arrows() throws {
    let result = try check(Self.simulated)
    let events = try #require(DrawnBehavior(result)).source.states.flatMap(\.events)
    let sent = events.compactMap(\.departingMessage).count { $0.destination != .known($0.source) }
    let selection = StorySelector(for: .sequenceDiagram, of: result, extent: .all).finish()
    #expect(sent > 0 && SpaceTimeDiagram(selection, symbols: result.symbols).scene.arrows.count == sent)
    let elements = SequenceDiagram(selection, symbols: result.symbols).elements
    #expect(elements.count { if case .arrow = $0 { true } else { false } } == sent)
  }
}
