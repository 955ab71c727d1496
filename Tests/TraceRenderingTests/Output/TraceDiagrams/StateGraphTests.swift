import RaftTraceChecker
import Testing
import TraceFormat

@testable import TraceDiagrams
@testable import TraceScenes
@testable import TraceRendering

@Suite("The contents of a state graph")
struct StateGraphTests {
  private static func labels(_ graph: StateGraph) -> [[String]] {
    graph.nodes.indices.map { graph.steps(leadingTo: $0).map(\.label) }
  }

  /// Servers take turns at being elected.
  private static func elections(servers: Int, terms: UInt64) -> SampleTrace {
    var trace = SampleTrace(isOneFile: true)
    for term in 1...terms {
      let server = "n\(Int(term) % servers + 1)"
      trace.add(server, .roleChanged(.candidate), term: term, votedFor: server, log: (term * 1000, term - 1))
      trace.add(server, .roleChanged(.leader), term: term)
      trace.add(server, .crash)
    }
    return trace
  }

  @Test("Events that change little are merged into the next state")
  func merging() {
    var trace = SampleTrace(isOneFile: true)
    trace.add("n1", .roleChanged(.follower), term: 1)
    trace.add("n1", .campaignStarted)
    trace.add("n1", .roleChanged(.candidate), term: 2)
    trace.add("n1", .messageSent(trace.voteRequest("n1", "n2", 2)))
    trace.add("n1", .roleChanged(.leader), term: 2)
    let graph = StateGraphDOTTests.graph(trace)
    #expect(Self.labels(graph).map(\.count) == [1, 3, 1])
    #expect(graph.nodes.map { $0.rows[0][.role].text } == ["follower", "candidate", "leader"])
    #expect(graph.edges.map { [$0.source, $0.target] } == [[0, 1], [1, 2]])
  }

  @Test("The state after the last witness is marked, and its edge carries the number")
  func violation() {
    let (trace, violations) = SampleTraces.splitVote()
    let graph = StateGraphDOTTests.graph(trace, violations)
    let marked = graph.nodes.indices.filter { !graph.nodes[$0].violated.isEmpty }
    #expect(marked.count == 1)
    #expect(graph.edges.filter { $0.target == marked.first }.map(\.step.witnesses) == [[5]])
    #expect(graph.edges.count { $0.isCrash } == 1)
    #expect(graph.nodes.count { $0.isInitial } == 1)
  }

  @Test("No state is called violating if a line of the proof is not drawn")
  func incompleteProof() {
    let (trace, violations) = SampleTraces.splitVote()
    let filter = EventFilter(servers: [trace.id("n1"), trace.id("n2")])
    let selection = EventSelection(of: trace.events, for: .stateGraph, filter: filter, violations: violations)
    let graph = StateGraph(selection, symbols: trace.symbols)
    #expect(graph.nodes.allSatisfy { $0.violated.isEmpty })
  }

  @Test("Changed cells are marked; what the trace does not show is no value, and its column is not drawn")
  func cells() {
    var trace = SampleTrace()
    trace.add("n1", .observed, term: 1, log: (0, 0))
    trace.add("n1", .observed, term: 2, log: (0, 0))
    let graph = StateGraphDOTTests.graph(trace)
    #expect(graph.columns == [.term, .log])
    #expect(graph.nodes.count == 2, "what the first event shows is the first state")
    let row = graph.nodes[graph.nodes.count - 1].rows[0]
    #expect(row[.term] == StateRow.Cell(text: "2", isKnown: true, isChanged: true))
    #expect(row[.log] == StateRow.Cell(text: "empty", isKnown: true, isChanged: false))
    #expect(row[.vote] == StateRow.Cell(text: "·", isKnown: false, isChanged: false))
  }

  @Test("A value that an incomplete trace has not shown lately is only a lower bound")
  func outdated() {
    var trace = SampleTrace()
    trace.add("n1", .roleChanged(.follower), term: 1, log: (0, 0), commit: 7)
    trace.add("n1", .roleChanged(.leader))
    let rows = StateGraphDOTTests.graph(trace).nodes.map { $0.rows[0] }
    let texts = rows.map { row in [StateColumn.term, .log, .commit].map { row[$0].text } }
    #expect(texts == [["1", "empty", "7"], ["≥1", "·", "≥7"]])
    #expect(rows.last?[.commit].isChanged == false)
  }

  @Test("States are merged until the page fits, and no event is lost", arguments: [3, 5, 7])
  func fitting(_ servers: Int) {
    let graph = StateGraphDOTTests.graph(Self.elections(servers: servers, terms: 15))
    #expect(graph.nodes.count <= 17)
    #expect(graph.nodes.count >= 4)
    #expect(Self.labels(graph).joined().count == 45)
    #expect(graph.summary.hasSuffix("states are merged to fit the page"))
  }

  @Test("After a failed layout the graph is smaller and says why")
  func budget() {
    let trace = Self.elections(servers: 3, terms: 60)
    let selection = EventSelection(of: trace.events, for: .stateGraph, maximum: 1000)
    let first = StateGraph(selection, symbols: trace.symbols, budget: .full).drawing
    let budget = LayoutBudget(after: first, failure: "it failed")
    let second = StateGraph(selection, symbols: trace.symbols, budget: budget).drawing
    #expect(first.nodeCount > 100 && second.nodeCount < first.nodeCount / 2)
    #expect(second.summary.hasSuffix("folded further because it failed"))
  }

  @Test("Of long logs the ends are drawn, with the commands that clash")
  func logs() {
    func server(_ entries: [(term: UInt64, payload: UInt64)], from first: UInt64 = 101) -> StateSketch.Server
    {
      let entries = zip(first..., entries).map {
        LogEntry(index: LogIndex($0), term: .known(Term($1.term)), payload: .known(PayloadHash($1.payload)))
      }
      return StateSketch.Server(name: "n", log: ShownLog(entries: entries))
    }
    let symbols = TraceSymbols()
    let servers = ["a", "b"].map { symbols.server($0) }
    var beat = Beat(ofState: 0, caption: "")
    for (id, payload) in zip(servers, UInt64(1)...) {
      beat.values[id] = ServerValues(server([(2, 0), (2, 0), (3, payload)]), columns: [.log])
    }
    let sentences = Sentences(symbols: symbols)
    let scene = Scene(all: [beat], servers: servers, isWhole: true)
    let tables = StateTables(scene, of: [beat.values], sentences) { $0.count <= 14 }
    let markup = StateTableDOT(table: tables.table(of: beat.values), sentences: sentences).markup(title: nil)
    #expect(markup.contains(">103<") && !markup.contains(">100<"))
    #expect(Set(markup.matches(of: />3: ([^<]+)</).map(\.1)).count == 2)
  }

  @Test("A trace without events is an empty graph that says so")
  func empty() {
    let graph = StateGraphDOTTests.graph(SampleTrace())
    #expect(graph.nodes.isEmpty)
    #expect(graph.summary == "showing all 0 events")
  }
}
