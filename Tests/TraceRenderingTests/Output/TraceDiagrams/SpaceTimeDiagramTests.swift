import RaftTraceChecker
import Testing
import TraceFormat

@testable import TraceDiagrams
@testable import TraceScenes
@testable import TraceRendering

@Suite("Space-time diagrams")
struct SpaceTimeDiagramTests {
  private func bands(_ diagram: SpaceTimeDiagram, _ lane: Int) -> [SpaceTimeScene.Band] {
    diagram.layout.stretches(of: lane).map(\.band)
  }

  @Test("The diagram of two leaders in etcd's logs looks as recorded, in SVG and in Mermaid")
  func goldens() throws {
    let run = try CheckedRun.sample("etcd-two-leaders")
    try expectGolden(run.diagram().svg(), "two-leaders.svg")
    try expectGolden(
      SequenceDiagram(run.selection(), symbols: run.result.symbols).mermaid(), "two-leaders.mmd")
  }

  @Test("A message that overtakes another crosses its arrow")
  func overtaking() throws {
    let run = try CheckedRun.native([
      CheckedRun.heartbeat("messageSent", commit: 0), CheckedRun.heartbeat("messageSent", commit: 1),
      CheckedRun.heartbeat("messageReceived", commit: 1), CheckedRun.heartbeat("messageReceived", commit: 0),
    ])
    let lines = run.diagram(.all).layout.lines.sorted { $0.start.y < $1.start.y }
    try #require(lines.count == 2)
    #expect(lines[0].start.y < lines[1].start.y && lines[0].end.y > lines[1].end.y)
  }

  @Test("A duplicate leaves where its original did, and a lost message ends on the way")
  func duplicatedAndLost() throws {
    let run = try CheckedRun.native([
      CheckedRun.heartbeat("messageSent", commit: 0), CheckedRun.heartbeat("messageDuplicated", commit: 0),
      CheckedRun.heartbeat("messageReceived", commit: 0), CheckedRun.heartbeat("messageReceived", commit: 0),
      CheckedRun.heartbeat("messageSent", commit: 1), CheckedRun.heartbeat("messageDropped", commit: 1),
    ])
    let lines = run.diagram(.all).layout.lines
    try #require(lines.map(\.arrow.meaning) == ["request", "duplicate", "lost"])
    #expect(lines[0].start == lines[1].start && lines[0].end.y < lines[1].end.y)
    #expect(lines[2].end.x < lines[0].end.x)
  }

  @Test("A band follows the changes of role that are not drawn")
  func hiddenRoles() throws {
    let run = try CheckedRun.native([
      CheckedRun.role("n1", "leader", 1), CheckedRun.role("n1", "follower", 2),
      CheckedRun.role("n2", "leader", 2),
      CheckedRun.role("n1", "leader", 3),
    ])
    let diagram = run.diagram(.upTo(3))
    #expect(diagram.scene.notes.map(\.text) == ["leader in term 1", "leader in term 2", "leader in term 3"])
    #expect(bands(diagram, 0) == [.unknown, .role(.leader), .role(.follower), .role(.leader)])
  }

  @Test("A band does not claim a role across changes that the selection has lost")
  func lostRoles() throws {
    let run = try CheckedRun.native([
      CheckedRun.role("n1", "leader", 1), CheckedRun.role("n1", "follower", 2),
      CheckedRun.role("n1", "leader", 3),
    ])
    var selection = run.selection(.upTo(2))
    selection.background = []
    let diagram = SpaceTimeDiagram(selection, symbols: run.result.symbols)
    #expect(bands(diagram, 0) == [.unknown, .role(.leader), .omitted, .role(.leader)])
  }

  @Test("A server is down after a logged crash, and only possibly down before a restart without one")
  func faults() throws {
    let crashed = try CheckedRun.sample("vote-forgotten", ["trace.ndjson"]).diagram()
    #expect(bands(crashed, 2).suffix(3) == [.role(.follower), .down, .role(.follower)])
    let killed = bands(try CheckedRun.sample("etcd-two-leaders").diagram(), 2)
    #expect(killed.contains(.condition(ServerCondition(.possiblyDown))))
    #expect(!killed.contains(.down) && !killed.contains(.condition(ServerCondition(.down))))
  }

  @Test("A commit is drawn with the log and its committed entries")
  func logs() throws {
    let diagram = try CheckedRun.sample("commit-old-term-minimized", ["small.ndjson"]).diagram()
    let cells = try #require(diagram.scene.notes.last?.log).cells
    #expect(cells.map(\.term) == [Term(1)] && cells.map(\.isCommitted) == [true])
  }

  @Test("A marked line that a filter removes is named below the diagram")
  func filteredMark() throws {
    let run = try CheckedRun.sample("vote-forgotten", ["trace.ndjson"])
    let svg = run.diagram(.all, filter: EventFilter(from: .line(12))).svg()
    #expect(svg.contains(">(1) trace.ndjson:8: n3 votes for n1 in term 1.<"))
  }

  @Test("Wrapped text keeps within its width and its number of lines", arguments: HostileText.all)
  func wrapping(_ text: String) {
    let style = TextStyle(isBold: true)
    let lines = style.lines(of: "votes for \(text) in term 1", width: 90, maximum: 3)
    #expect((1...3).contains(lines.count) && lines.allSatisfy { style.width(of: $0) <= 90 })
    #expect(style.width(of: style.clipped(text, width: 90)) <= 90)
  }
}
