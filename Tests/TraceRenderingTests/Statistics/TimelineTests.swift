import RaftTraceChecker
import Testing
import TraceFormat

@testable import TraceRendering

@Suite("The timeline")
struct TimelineTests {
  private func page(_ roles: [(group: String, server: String, role: String, term: Int, second: Int)]) throws
    -> TimelinePage
  {
    let lines: [String] = roles.map {
      #"{"event":"roleChanged","group":"\#($0.group)","server":"\#($0.server)","role":"\#($0.role)","#
        + #""time":"2024-01-01T00:00:\#($0.second)Z","after":{"currentTerm":\#($0.term)}}"#
    }
    return try #require(TimelinePage(try check(lines), filter: EventFilter()))
  }

  private func check(_ lines: [String]) throws -> CheckResult {
    let text = ([#"{"format":"raft-trace","version":1}"#] + lines).joined(separator: "\n") + "\n"
    return try TraceChecker.check(sources: [ByteSource(bytes: Array(text.utf8), name: "trace.ndjson")])
  }

  @Test("Two clocks are aligned although neither server exchanged a message with the first")
  func chainedClocks() throws {
    func line(_ server: String, _ second: Int, _ rest: String) -> String {
      #"{"server":"\#(server)","time":"2024-01-01T00:00:\#(second)Z",\#(rest),"after":{"currentTerm":1}}"#
    }
    let request = #""message":{"type":"RequestVoteRequest","from":"n2","to":"n3","term":1}"#
    let reply = #""message":{"type":"RequestVoteResponse","from":"n3","to":"n2","term":1,"voteGranted":true}"#
    let result = try check([
      line("n1", 10, #""event":"roleChanged","role":"follower""#),
      line("n2", 10, #""event":"roleChanged","role":"candidate""#),
      line("n2", 10, #""event":"messageSent",\#(request)"#),
      line("n3", 41, #""event":"voteGranted","candidate":"n2","term":1"#),
      line("n2", 12, #""event":"messageReceived",\#(reply)"#),
    ])
    let group = try #require(result.diagnosis.statistics?.groups.first)
    let drawn = TimelineSVG(group, symbols: result.symbols, isOnlyGroup: true, servers: [], marks: [])
    #expect(drawn.timeline.shifts == [0, 0, -30_000_000_000])
  }

  @Test("Overlapping leaders are explained, and only those", arguments: [15, 25])
  func overlap(election: Int) throws {
    let svg = try page([
      ("g", "n1", "leader", 1, 10), ("g", "n1", "follower", 2, 20),
      ("g", "n2", "leader", 2, election), ("g", "n2", "follower", 3, 30),
    ]).svg()
    #expect(svg.contains("clocks differ") == (election < 20))
  }

  @Test("A leadership without a duration still shows its term")
  func briefLeader() throws {
    let svg = try page([
      ("g", "n1", "follower", 1, 10), ("g", "n1", "leader", 2, 20), ("g", "n1", "follower", 3, 20),
      ("g", "n1", "candidate", 4, 30),
    ]).svg()
    #expect(svg.contains(">term 2</text>"))
  }

  @Test("Groups are counted as groups, and share their axis")
  func groups() throws {
    let page = try page([
      ("a", "n1", "leader", 1, 10), ("a", "n1", "follower", 2, 30),
      ("b", "n1", "leader", 1, 20), ("b", "n1", "follower", 2, 30),
    ])
    #expect(page.summary == "showing the roles in 2 groups")
    #expect(page.svg().split(separator: "\n").count { $0.contains(">00:00:15<") } == 2)
  }
}
