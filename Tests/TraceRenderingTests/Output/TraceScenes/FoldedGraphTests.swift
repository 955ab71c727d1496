import RaftModel
import RaftTraceChecker
import Testing
import TraceFormat

@testable import TraceDiagrams
@testable import TraceScenes
@testable import TraceReports
@testable import TraceWording

@Suite("Folded state graphs")
struct FoldedGraphTests {
  private struct TwoVotes: RaftRules {
    let options = ModelOptions()

    func grantsVote(_ i: ServerID, to request: Packet, in state: ClusterState) -> Bool { true }
  }

  private static func explore(_ rules: any RaftRules, servers: Int) -> (
    space: StateSpaceGraph<RestrictedSystem<RaftModel>>, report: ExplorationReport
  ) {
    var bounds = Bounds()
    bounds.termMaximum = 1
    bounds.logLengthMaximum = 0
    bounds.messageMaximum = 3
    bounds.restartMaximum = 0
    let system = RestrictedSystem(RaftModel(rules: rules, bounds: bounds, serverCount: servers)) {
      $0.name == "ElectionSafety"
    }
    let exploration = Explorer(system).run()
    let report = ExplorationReport(
      exploration, of: system, model: "Raft", bounds: [], words: ActionWords.words)
    let space = StateSpaceGraph(
      system, report: report, counterexample: exploration.broken.first?.counterexample, depthMaximum: nil,
      sketch: StateSketch.init(raft:), words: ActionWords.words)
    return (space, report)
  }

  @Test(
    "The counts of the nodes add up to the explored states", arguments: [StateFold.roles, .leaders, .commits])
  func counts(_ fold: StateFold) {
    let (space, report) = Self.explore(Raft(), servers: 2)
    let graph = space.graph(fold, nodeMaximum: 500)
    let counts = graph.nodes.compactMap { $0.caption?.split(separator: " ").first.flatMap { Int($0) } }
    #expect(counts.reduce(0, +) == report.distinctCount)
    #expect(counts.count == (fold == .roles ? 5 : fold == .leaders ? 3 : 1))
  }

  @Test(
    "The path has every step of the counterexample and ends in the violation",
    arguments: [StateFold.whole, .roles, .server("n2")])
  func path(_ fold: StateFold) throws {
    let (space, report) = Self.explore(TwoVotes(), servers: 3)
    let steps = try #require(report.broken.first?.counterexample).steps
    var graph = space.graph(fold, nodeMaximum: 20)
    #expect(graph.edges.filter(\.isOnPath).flatMap(\.lines) == zip(1..., steps).map { "\($0). \($1)" })
    graph.keep(3)
    #expect(graph.nodes.map(\.isInitial) == [true, false, false])
    #expect(graph.nodes.last?.finding?.property == "ElectionSafety")
    #expect(graph.edges.filter(\.isOnPath).map(\.isShortcut).contains(true))
    #expect(graph.omission.contains("more node"))
  }

  @Test("Traces share the nodes in which they agree, and edges count the traces")
  func traces() {
    var set = TraceSetGraph()
    for last in [Role.leader, .leader, .follower] {
      var trace = SampleTrace()
      for role in [Role.follower, .candidate, last] { trace.add("n1", .roleChanged(role), term: 1) }
      set.add(EventSelection(of: trace.events, for: .stateGraph), symbols: trace.symbols, name: "trace")
    }
    let graph = set.graph(.roles)
    #expect(graph.nodes.map(\.caption) == ["3 traces", "3 traces", "2 traces"])
    #expect(graph.edges.map { [$0.source, $0.target, $0.count] } == [[0, 1, 3], [1, 2, 2], [1, 0, 1]])
    #expect(!graph.edges.contains { $0.isOnPath })
  }
}
