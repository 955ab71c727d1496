import Foundation
import RaftTraceChecker
import Testing
import TraceFormat

@testable import TraceDiagrams
@testable import TraceScenes
@testable import TraceRendering

@Suite("The timeline")
struct TimelineTests {
  private func page(_ roles: [(group: String, server: String, role: String, term: Int, second: Int)]) throws
    -> TimelinePage
  {
    let lines: [String] = roles.map {
      #"{"event":"roleChanged","group":"\#($0.group)","server":"\#($0.server)","role":"\#($0.role)","#
        + #""time":"\#(WallTime(nanoseconds: (1_704_067_200 + Int64($0.second)) * 1_000_000_000).iso8601)","after":{"currentTerm":\#($0.term)}}"#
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
    #expect(group.timeline.shifts == [0, 0, -28_000_000_000])
  }

  @Test("A leader that has not heard of its successor is silent, and no second leader", arguments: [15, 25])
  func overlap(election: Int) throws {
    let svg = try page([
      ("g", "n1", "leader", 1, 10), ("g", "n1", "follower", 2, 20),
      ("g", "n2", "leader", 2, election), ("g", "n2", "follower", 3, 30),
    ]).drawing.svg
    #expect(svg.contains("n1: probably silent") == (election < 20))
    #expect(!svg.contains("clocks differ"))
  }

  @Test("A leadership without a duration still shows its term")
  func briefLeader() throws {
    let svg = try page([
      ("g", "n1", "follower", 1, 10), ("g", "n1", "leader", 2, 20), ("g", "n1", "follower", 3, 20),
      ("g", "n1", "candidate", 4, 30),
    ]).drawing.svg
    #expect(svg.contains("<title>n1: leader, term 2</title>"))
    #expect(svg.contains(/term 2[^<]*<\/text>/))
  }

  @Test("The axis and a lasting downtime reach the last line, although that is no event")
  func lastLine() throws {
    let logs = [
      "elm": [("00:02", "RabbitMQ metadata store: candidate -> leader in term: 1 machine version: 2")],
      "fir": [
        ("00:03", "RabbitMQ metadata store: detected a new leader {rabbitmq_metadata,rabbit@elm} in term 1"),
        ("00:40", "rabbit on node rabbit@elm down"),
        ("00:40", "node rabbit@elm down: connection_closed"), ("05:41", "stopping because a process died"),
      ],
    ]
    let sources = logs.sorted { $0.key < $1.key }.map { name, lines in
      let text = ([("00:01", " node           : rabbit@\(name)")] + lines).map {
        "2031-04-08 09:\($0).100000+00:00 [info] <0.311.0> \($1)\n"
      }
      return ByteSource(bytes: Array(text.joined().utf8), name: name + ".log")
    }
    let svg = try #require(TimelinePage(try TraceChecker.check(sources: sources), filter: EventFilter()))
      .drawing.svg
    #expect(svg.contains("<title>rabbit@elm: probably down") && svg.contains(">09:05:41<"))
  }

  @Test("An election of seconds keeps its width in a week")
  func week() throws {
    let day = 86_400
    let svg = try page([
      ("g", "n1", "leader", 1, 0), ("g", "n2", "follower", 1, 0), ("g", "n1", "follower", 1, 2 * day),
      ("g", "n2", "candidate", 2, 2 * day + 2), ("g", "n2", "leader", 2, 2 * day + 6),
      ("g", "n2", "follower", 2, 7 * day), ("g", "n1", "leader", 3, 7 * day + 9),
    ]).drawing.svg
    let widths = svg.matches(of: /width="([\d.]+)"[^>]*><title>n2: candidate/).compactMap { Double($0.1) }
    #expect(widths.count == 1 && widths.allSatisfy { $0 > 40 }, "\(widths)")
    #expect(svg.contains("not to scale") && svg.contains(">2024-01-08"))
  }

  @Test("One wrong timestamp does not stretch the axis", arguments: [2, 4])
  func stray(place: Int) throws {
    var roles = zip(["leader", "follower", "candidate", "follower", "candidate"], 1...).map {
      ("g", "n1", $0, $1, 10 * $1)
    }
    roles[place].4 += 400 * 86_400
    let svg = try page(roles).drawing.svg
    #expect(
      svg.contains(">00:00:10<") && !svg.contains("2025-")
        && svg.contains("are ignored: trace.ndjson:\(place + 2)"))
  }

  @Test("Each group of a trace of events has lanes of its own")
  func groups() throws {
    let page = try page([
      ("a", "n1", "leader", 1, 10), ("a", "n1", "follower", 2, 30),
      ("b", "n1", "leader", 1, 20), ("b", "n1", "follower", 2, 30),
    ])
    #expect(page.summary == "showing the roles in 2 groups")
    #expect(page.drawing.svg.contains(">Group a<") && page.drawing.svg.contains(">Group b<"))
  }
}
