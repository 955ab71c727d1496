import RaftTraceChecker
import RaftTraceTestSupport
import Testing
import TraceFormat

@testable import TraceDiagrams
@testable import TraceScenes

@Suite("The pictures of a story")
struct StoryPictureTests {
  private struct Pictures {
    let mermaid: String
    let graph: String
    let storyboard: String

    init(_ name: String) throws {
      let run = try CheckedRun(at: "Tests/Fixtures/Verdict/TracedDamage/\(name)")
      let selection = run.selection()
      mermaid = SequenceDiagram(selection, symbols: run.result.symbols).mermaid()
      graph = try #require(StoryGraph(selection, symbols: run.result.symbols)).drawing.dot
      storyboard = try #require(Storyboard(selection, symbols: run.result.symbols)).drawing.svg
    }
  }

  @Test("A correct run shows an election, a commit, a change of leader and a repair")
  func correctRun() throws {
    let run = try CheckedRun(at: "Tests/Fixtures/Verdict/TracedDamage/correct.ndjson")
    let selection = run.selection()
    let states = EventSelection(
      of: run.events, dialect: run.dialect, checkedAs: run.result, for: .stateGraph, extent: .story)
    let graph = try #require(StoryGraph(states, symbols: run.result.symbols))
    try expectGolden(SequenceDiagram(selection, symbols: run.result.symbols).mermaid(), "correct-run.mmd")
    try expectGolden(graph.drawing.dot, "correct-run.dot")
  }

  @Test("A picture keeps the report's hedge")
  func hedge() throws {
    let pictures = try Pictures("late-reply.ndjson")
    #expect(pictures.mermaid.contains("Probably wrong: b"))
    #expect(pictures.graph.contains("Probably wrong: b"))
    #expect(pictures.storyboard.contains("probably the wrong"))
  }

  @Test("A picture points to the code that the report blames")
  func trigger() throws {
    let pictures = try Pictures("leader-takes-term.ndjson")
    for text in [pictures.mermaid, pictures.graph, pictures.storyboard] {
      #expect(text.contains("reply.py:77") && text.contains("follower."))
    }
  }

  @Test("A picture about a quorum has every voter")
  func voters() throws {
    let pictures = try Pictures("two-of-five.ndjson")
    #expect(pictures.mermaid.contains("participant yew"))
    #expect(pictures.graph.contains(">yew<"))
    #expect(pictures.storyboard.contains(">yew<"))
  }

  @Test("An old request without a reply is not drawn as the cause of a later step")
  func oldRequest() throws {
    let pictures = try Pictures("leader-overwrites.ndjson")
    #expect(!pictures.mermaid.contains("activate"))
    #expect(!pictures.graph.contains("on a's AppendEntries"))
    #expect(pictures.mermaid.contains("Wrong: c truncated its log from index 1"))
    #expect(pictures.graph.contains("Wrong: c truncated its log from index 1"))
  }

  @Test("A leader that removes itself is not drawn as elected again")
  func removedLeader() throws {
    #expect(try Pictures("removed-leader.ndjson.gz").mermaid.ranges(of: "leader in term 3").count == 1)
  }

  @Test("A follower that acknowledges entries and reports its old log is drawn with the old log")
  func unstoredEntries() throws {
    let run = try CheckedRun(at: "Tests/Fixtures/Verdict/TracedDamage/entries-not-replaced.ndjson.gz")
    let wrong = try #require(run.selection().beats?.all.first { $0.part == .wrongStep })
    #expect(wrong.values[wrong.server]?.log[LogIndex(10)].term == .known(Term(7)))
  }

  @Test("A model's message comes before the step that takes its term")
  func readBeforeHandled() throws {
    #expect(
      try Pictures("leader-stays.out").mermaid.contains(/(?s)s2->>s1: RequestVote\(term 2\).*in UpdateTerm/))
  }
}
