import RaftTraceTestSupport
import Testing

@Suite("The first step that is due when a run ends is named, and only if it does not happen", .long)
struct StallTests {
  private static func state(
    _ node: String, _ role: String, term: Int = 1, vote: String = "a", log: [Int], commit: Int,
    applied: Int? = nil
  ) -> String {
    "node=\(node) term=\(term) role=\(role) voted_for=\(vote) commit_index=\(commit) "
      + "last_applied=\(applied ?? commit) log=[\(log.map(String.init).joined(separator: ","))]\n"
  }

  private static func leader(log: Int, commit: Int, applied: Int? = nil) -> String {
    state("a", "leader", log: Array(repeating: 1, count: log), commit: commit, applied: applied)
  }

  private static func follower(_ node: String, log: Int, commit: Int, applied: Int? = nil) -> String {
    state(node, "follower", log: Array(repeating: 1, count: log), commit: commit, applied: applied)
  }

  private static func rounds(_ count: Int, _ lines: String...) -> String {
    String(repeating: lines.joined(), count: count)
  }

  /// In these 10 lines, a is elected and all commit entry 1.
  private static let opening = [
    state("a", "candidate", log: [], commit: 0), follower("b", log: 0, commit: 0),
    follower("c", log: 0, commit: 0), leader(log: 0, commit: 0), leader(log: 1, commit: 0),
    follower("b", log: 1, commit: 0), follower("c", log: 1, commit: 0), leader(log: 1, commit: 1),
    follower("b", log: 1, commit: 1), follower("c", log: 1, commit: 1),
  ].joined()

  /// From line 11 on, a and b commit entry 2 without c.
  private static let withoutC = [
    opening, leader(log: 2, commit: 1), follower("b", log: 2, commit: 1), leader(log: 2, commit: 2),
    follower("b", log: 2, commit: 2),
  ].joined()

  /// From line 11 on, all get entry 2.
  private static let copied = [
    opening, leader(log: 2, commit: 1), follower("b", log: 2, commit: 1), follower("c", log: 2, commit: 1),
  ].joined()

  private static let committed = [copied, leader(log: 2, commit: 2), follower("b", log: 2, commit: 2)]
    .joined()

  private func check(_ text: String, _ options: String = "") throws -> (status: Int32, text: String) {
    let sandbox = try Sandbox()
    try sandbox.write(text, to: "run.log")
    let outcome = try sandbox.run("raft-trace check \(options) run.log")
    return (outcome.status, outcome.output.split(whereSeparator: \.isWhitespace).joined(separator: " "))
  }

  private func expectStall(_ text: String, _ phrases: String...) throws {
    let report = try check(text)
    #expect(report.status == 0 && report.text.hasPrefix("CONFORMS – safe, but "), "\(report.text)")
    for phrase in phrases { #expect(report.text.contains(phrase), "\(phrase) is not in \(report.text)") }
    #expect(try check(text, "--fail-on step").status == 1)
  }

  private func expectNoStall(_ text: String) throws {
    let report = try check(text, "--fail-on step")
    #expect(report.status == 0 && !report.text.contains("safe, but"), "\(report.text)")
  }

  @Test("A follower that keeps taking steps without the leader's entry")
  func copy() throws {
    let idle = Self.follower("c", log: 1, commit: 1)
    try expectStall(
      Self.withoutC + Self.rounds(12, idle), "c is stuck at entry 1", "> run.log:11", "lowers nextIndex")
    try expectNoStall(Self.withoutC + Self.rounds(3, idle))
    try expectNoStall(Self.withoutC + Self.rounds(40, idle) + Self.follower("c", log: 2, commit: 2))
  }

  @Test("A follower whose commit index rises is still being served")
  func catchingUp() throws {
    let log = 20
    let commit = 18
    let start = [
      Self.opening, Self.leader(log: log, commit: 1), Self.follower("c", log: log, commit: 1),
      Self.leader(log: log + 1, commit: log),
    ]
    try expectNoStall((start + (2...commit).map { Self.follower("c", log: log, commit: $0) }).joined())
  }

  @Test("The steps before the entry existed do not count")
  func earlierSteps() throws {
    let idle = Self.rounds(200, Self.leader(log: 1, commit: 1), Self.follower("c", log: 1, commit: 1))
    try expectNoStall(Self.opening + idle + Self.leader(log: 2, commit: 1))
  }

  @Test("A silent or campaigning server may be cut off")
  func cutOff() throws {
    let others = Self.rounds(40, Self.leader(log: 2, commit: 2), Self.follower("b", log: 2, commit: 2))
    let campaigns = (2...30).map { Self.state("c", "candidate", term: $0, vote: "c", log: [1], commit: 1) }
    try expectNoStall(Self.withoutC + others)
    try expectNoStall(Self.withoutC + others + campaigns.joined())
  }

  @Test("A program that prints at each tick must outlast its election timeout")
  func ticks() throws {
    let start = ["a", "b", "c"].map { Self.state($0, "follower", term: 0, vote: "none", log: [], commit: 0) }
    let run = Self.rounds(100, start.joined()) + Self.withoutC
    try expectNoStall(run + Self.rounds(200, Self.follower("c", log: 1, commit: 1)))
    try expectStall(run + Self.rounds(900, Self.follower("c", log: 1, commit: 1)), "c is stuck at entry 1")
  }

  @Test("A leader that does not commit, unless its followers have fallen silent")
  func commit() throws {
    let leader = Self.leader(log: 2, commit: 1)
    let follower = Self.follower("b", log: 2, commit: 1)
    try expectStall(
      Self.copied + Self.rounds(12, leader, follower), "a is stuck at commit index 1", "> run.log:12",
      "matchIndex")
    try expectNoStall(Self.copied + Self.rounds(40, leader))
  }

  @Test("A follower that does not learn of a commit")
  func learn() throws {
    try expectStall(
      Self.committed + Self.rounds(12, Self.follower("c", log: 2, commit: 1)), "c is stuck at commit index 1",
      "> run.log:14", "leaderCommit")
  }

  @Test("A state machine that stands still, unless it catches up")
  func apply() throws {
    let lag = Self.committed + Self.rounds(12, Self.follower("c", log: 2, commit: 2, applied: 1))
    try expectStall(lag, "c is stuck at applied index 1", "wakes the code that applies")
    try expectNoStall(lag + Self.follower("c", log: 2, commit: 2))
  }

  @Test("Elections that fail among servers that hear each other, but not among separated ones")
  func elect() throws {
    let heard = (2...14).flatMap { term in
      [
        Self.state("c", "candidate", term: term, vote: "c", log: [1], commit: 1),
        Self.state("b", "follower", term: term, vote: "none", log: [1, 1], commit: 2),
      ]
    }
    try expectStall(
      Self.withoutC + heard.joined(), "no leader is elected", "b has a more up-to-date log", "election timer")
    let alone = (2...30).flatMap { term in
      ["b", "c"].map { Self.state($0, "candidate", term: term, vote: $0, log: [1], commit: 1) }
    }
    try expectNoStall(Self.opening + alone.joined())
  }

  /// From line 11 on, no server leads.
  private static let resigned = opening + follower("a", log: 1, commit: 1)
  private static let idle = ["a", "b", "c"].map { follower($0, log: 1, commit: 1) }

  @Test("Followers that never campaign, unless their timeouts may still be running or a majority has stopped")
  func vacancy() throws {
    let all = Self.idle.joined()
    let start = ["a", "b", "c"].map { Self.state($0, "follower", term: 0, vote: "none", log: [], commit: 0) }
    // The first election begins after 11 further steps of each server.
    let measured = Self.rounds(12, start.joined()) + Self.resigned
    try expectStall(
      measured + Self.rounds(40, all), "it probably stalls without a leader", "> run.log:47", "election timer"
    )
    try expectNoStall(measured + Self.rounds(25, all))
    try expectNoStall(Self.resigned + Self.rounds(20, all))
    try expectNoStall(Self.resigned + Self.rounds(100, Self.idle[1]))
    let campaign = Self.state("b", "candidate", term: 2, vote: "b", log: [1], commit: 1)
    try expectNoStall(Self.resigned + Self.rounds(40, all) + campaign)
  }

  @Test("Idle steps are probably a stall if the earlier election began at once")
  func promptElection() throws {
    try expectStall(
      Self.resigned + Self.rounds(40, Self.idle.joined()), "it probably stalls without a leader",
      "election timer")
  }

  @Test("Idle steps are no stall if no election shows how long a timeout is")
  func noElection() throws {
    let running = Self.leader(log: 1, commit: 1) + Self.idle[1] + Self.idle[2] + Self.idle[0]
    try expectNoStall(running + Self.rounds(40, Self.idle.joined()))
  }

  @Test("A quorum that restarts again and again before it campaigns, but not a few times or a minority")
  func restartLoop() throws {
    let starts = Self.idle.map { $0.replacing(" term=", with: " event=restart term=") }
    try expectStall(
      Self.resigned + Self.rounds(12, starts[1], starts[2]), "b and c each restart at least 12 times",
      "just before it restarts")
    try expectNoStall(Self.resigned + Self.rounds(5, starts[1], starts[2]))
    try expectNoStall(Self.resigned + Self.rounds(12, starts[1], Self.idle[2]))
  }

  private static func observed(_ server: String, as role: String) -> String {
    #"{"event":"observed","server":"\#(server)","after":{"currentTerm":1,"role":"\#(role)","commitIndex":0}}"#
      + "\n"
  }

  /// A native trace in which a resigns, and all servers then take 40 steps in one role.
  private static func leaderless(as role: String) -> String {
    let header = #"{"format":"raft-trace","version":9,"kind":"test"}"# + "\n"
    let round = ["a", "b", "c"].map { observed($0, as: role) }.joined()
    let office = ["candidate", "leader", "follower"].map { observed("a", as: $0) }.joined()
    return header + office + rounds(40, round)
  }

  @Test(
    "Servers that ask for pre-votes may be cut off, and are blamed only for a failed test",
    arguments: ["preCandidate", "candidate"])
  func preVotes(role: String) throws {
    let run = Self.leaderless(as: role)
    let passing = try check(run).text
    #expect(passing.hasPrefix("CONFORMS") && !passing.contains("without a leader"), "\(passing)")
    let report = try check(run + #"{"directive":"testFailed","name":"TestElect"}"# + "\n").text
    #expect(report.contains("The probable cause is that the cluster has no leader"), "\(report)")
  }

  @Test("Servers that the tester has separated need not elect a leader", arguments: [true, false])
  func separated(isCut: Bool) throws {
    let links = [("a", "b"), ("a", "c"), ("b", "a"), ("b", "c"), ("c", "a"), ("c", "b")]
    let cuts = links.map {
      #"{"directive":"link","server":"\#($0.0)","other":"\#($0.1)","state":"down"}"# + "\n"
    }
    let report = try check(Self.leaderless(as: "follower") + (isCut ? cuts.joined() : "")).text
    #expect(report.contains("stalls without a leader") != isCut, "\(report)")
  }

  @Test("Rivals that the tester has left together must elect a leader", arguments: [true, false])
  func rivals(isLateChange: Bool) throws {
    let trace = try PackageFile.text("Tests/Fixtures/Story/RunsInChapters/stuck-beside-old-leader.ndjson")
    // The link between the two candidates may have been cut until then.
    let repair = #"{"directive":"link","server":"b","other":"c","state":"up"}"# + "\n"
    let report = try check(trace + (isLateChange ? repair : ""), "--fail-on step")
    #expect(report.text.contains("no leader is elected") != isLateChange, "\(report)")
    #expect(report.status == (isLateChange ? 0 : 1))
  }

  @Test("A panic fails on a step")
  func panic() throws {
    let header = #"{"format":"raft-trace","version":9,"kind":"test"}"# + "\n"
    let panic = #"{"event":"troubleReported","server":"a","trouble":"panic"}"# + "\n"
    let report = try check(header + Self.observed("a", as: "leader") + panic, "--fail-on step")
    #expect(report.status == 1 && report.text.contains("a panicked"), "\(report)")
  }

  /// A program's prose, in which node 3 applies 40 committed entries, or only the first.
  private static func prose(keepsApplying: Bool) -> String {
    let election = [
      "node 1 became candidate in term 1", "node 2 voted for node 1 in term 1",
      "node 1 became leader in term 1",
      "node 2 became follower in term 1", "node 3 became follower in term 1",
    ]
    let entries = (1...40).flatMap { index in
      let appliers = keepsApplying || index == 1 ? 1...3 : 1...2
      return (1...3).map { "node \($0) committed index \(index)" }
        + appliers.map { "node \($0) applied index \(index)" }
    }
    return (election + entries).map { $0 + "\n" }.joined()
  }

  private static let statedLines = [
    "leader=node {server} became leader in term {term}",
    "follower=node {server} became follower in term {term}",
    "vote=node {server} voted for node {peer} in term {term}", "commit=node {server} committed index {index}",
    "apply=node {server} applied index {index}",
  ].map { "--line '\($0)'" }.joined(separator: " ")

  @Test(
    "Prose that --line or a drafted mapping reads has the same stall",
    arguments: [statedLines, "--mapping draft.yaml"], [true, false])
  func prose(options: String, keepsApplying: Bool) throws {
    let sandbox = try Sandbox()
    try sandbox.write(Self.prose(keepsApplying: keepsApplying), to: "run.log")
    let outcome = try sandbox.run(
      "raft-trace formats --draft run.log > draft.yaml; raft-trace check --fail-on step \(options) run.log")
    let report = outcome.output.split(whereSeparator: \.isWhitespace).joined(separator: " ")
    #expect(outcome.status == (keepsApplying ? 0 : 1), "\(outcome)")
    #expect(report.contains("server 3 is stuck at applied index 1") != keepsApplying, "\(outcome)")
  }

  @Test("A converted run has the stall of its prints")
  func converted() throws {
    let sandbox = try Sandbox()
    try sandbox.write(Self.withoutC + Self.rounds(12, Self.idle[2]), to: "run.log")
    let outcome = try sandbox.run("raft-trace convert run.log -o run.ndjson && raft-trace check run.ndjson")
    #expect(outcome.output.contains("safe, but c is stuck at entry 1"), "\(outcome)")
  }

  @Test("A stall is shown beside a wrong vote that has elected nobody")
  func besideViolation() throws {
    let election = [
      Self.state("c", "candidate", term: 2, vote: "c", log: [1], commit: 1),
      Self.state("b", "follower", term: 2, vote: "c", log: [1, 1], commit: 2),
      Self.state("b", "candidate", term: 3, vote: "b", log: [1, 1], commit: 2),
      Self.state("a", "follower", term: 3, vote: "b", log: [1, 1], commit: 2),
      Self.state("b", "leader", term: 3, vote: "b", log: [1, 1], commit: 2),
    ]
    let behind = Self.rounds(12, Self.state("c", "follower", term: 3, vote: "b", log: [1], commit: 1))
    let report = try check(Self.withoutC + election.joined() + behind, "--every-step")
    #expect(report.status == 1 && report.text.contains("Also stalled: c does not catch up"), "\(report)")
  }

  @Test("A stall that follows from a wrong step is no second bug")
  func afterViolation() throws {
    let beyondLog = Self.rounds(14, Self.follower("c", log: 1, commit: 2))
    let run = Self.withoutC + Self.leader(log: 3, commit: 2) + beyondLog
    let report = try check(run, "--every-step --json")
    let screen = try check(run, "--every-step")
    #expect(report.text.contains("FollowerStuck"), "\(report)")
    #expect(screen.status == 1 && !screen.text.contains("Also stalled"), "\(screen)")
  }

  @Test(
    "A failed test gets the first due step as its probable cause, and its reason is quoted",
    arguments: [
      "    config.go:590: no agreement\n--- FAIL: TestCatchUp (2.40s)\nFAIL",
      "--- FAIL: TestCatchUp (2.40s)\n    config.go:590: no agreement\nFAIL",
      "    a_test.go:9: \n        \tError:      \tno agreement\n--- FAIL: TestCatchUp (2.40s)",
      "E       AssertionError: no agreement\nE       assert 1 == 2\nFAILED test_a.py::test_CatchUp - Assert...",
      "FAIL: test_CatchUp (a.B.test_CatchUp)\n-------\nTraceback:\n  File \"a.py\"\nAssertionError: no agreement",
      "ClusterTest > CatchUp() FAILED\n    org.opentest4j.AssertionFailedError: no agreement",
      "[ERROR] A.CatchUp -- Time elapsed: 1.1 s <<< FAILURE!\njava.lang.AssertionError: no agreement",
      "test CatchUp ... FAILED\nthread 'CatchUp' panicked at src/a.rs:1:2:\nno agreement\ntest result: FAILED.",
      "thread 'CatchUp' panicked at 'no agreement', src/a.rs:1:2\nFAILED\ntest result: FAILED. 0 passed",
      "  1 failing\n\n  1) cluster\n       CatchUp:\n     Error: no agreement\n      at a.js:1",
      "a_test.cc:7: Failure\nno agreement\n[  FAILED  ] A.CatchUp (3 ms)\n[  FAILED  ] A.CatchUp",
    ])
  func failedTest(_ output: String) throws {
    try expectStall(
      Self.withoutC + output + "\n", "CatchUp", "no agreement”",
      "The probable cause is that c does not catch up")
  }

  @Test("A test that fails for another reason is not blamed on a lag")
  func otherFailure() throws {
    let report = try check(Self.withoutC + "    a_test.go:9: too many RPCs\n--- FAIL: TestCount (1s)\n").text
    #expect(report.contains("too many RPCs") && !report.contains("probable cause"), "\(report)")
  }

  @Test("A follower that takes no further step does not explain a wrong answer")
  func wrongAnswer() throws {
    let report = try check(Self.withoutC + "    a_test.go:9: Get(a) = 1, want 2\n--- FAIL: TestGet (1s)\n")
      .text
    #expect(report.contains("want 2") && !report.contains("probable cause"), "\(report)")
  }

  @Test("A test that passes has meant its follower to stay behind", arguments: [true, false])
  func passed(hasPassed: Bool) throws {
    let waiting = Self.rounds(30, Self.leader(log: 2, commit: 2), Self.follower("c", log: 1, commit: 1))
    let report = try check(
      "=== RUN   TestA\n" + Self.withoutC + waiting + (hasPassed ? "--- PASS: TestA (1s)\n" : "")
    ).text
    #expect(report.contains("stuck") != hasPassed, "\(report)")
  }

  @Test("A lag in a test that passed does not explain the failure of the next")
  func otherTest() throws {
    let passed = "=== RUN   TestA\n" + Self.withoutC + "--- PASS: TestA (1s)\n"
    let report = try check(passed + "=== RUN   TestB\n" + Self.opening + "--- FAIL: TestB (1s)\n").text
    #expect(report.contains("TestB failed") && !report.contains("catch up"), "\(report)")
  }

  @Test("With messages, a follower is stuck only if its replies reach the leader", arguments: [true, false])
  func messages(arrive: Bool) throws {
    func event(_ name: String, _ server: String, _ round: Int, _ rest: String) -> String {
      #"{"event":"\#(name)","server":"\#(server)","time":\#(1_700_000_000 + round),\#(rest)}"# + "\n"
    }
    func state(_ role: String, commit: Int) -> String {
      #""after":{"currentTerm":1,"role":"\#(role)","lastLogIndex":1,"lastLogTerm":1,"commitIndex":\#(commit)}"#
    }
    let request =
      #""message":{"type":"AppendEntriesRequest","from":"a","to":"b","term":1,"prevLogIndex":1,"prevLogTerm":1,"entries":[]}"#
    func reply(_ server: String) -> String {
      #""message":{"type":"AppendEntriesResponse","from":"\#(server)","to":"a","term":1,"success":true}"#
    }
    let lines = (1...12).flatMap { round in
      [
        event("observed", "a", round, state("leader", commit: 1)),
        event("messageReceived", "b", round, request),
        event("observed", "b", round, state("follower", commit: 0)),
        event("messageReceived", "a", round, reply(arrive ? "b" : "c")),
      ]
    }
    let report = try check(lines.joined(), "--details").text
    #expect(report.contains("b does not learn") == arrive, "\(report)")
  }

  @Test(
    "A leader that ignores vote requests is not stuck, unless its program sends refusals",
    arguments: [false, true])
  func silentRefusal(sendsRefusals: Bool) throws {
    func event(_ name: String, _ server: String, at second: Int, rpc: Int, _ message: String) -> String {
      #"{"event":"message\#(name)","server":"\#(server)","time":\#(1_700_000_000 + second),"rpc":\#(rpc),"#
        + #""message":{\#(message),"term":1}}"# + "\n"
    }
    let request = #""type":"RequestVoteRequest","from":"b","to":"a""#
    let refusal = #""type":"RequestVoteResponse","from":"c","to":"b","voteGranted":false"#
    let heartbeat = #""type":"AppendEntriesRequest","from":"a","to":"c""#
    let lines =
      [#"{"format":"raft-trace","version":2,"dialect":{"coverage":"whole","showsMessages":true}}"# + "\n"]
      + (sendsRefusals ? [event("Sent", "c", at: 0, rpc: 99, refusal)] : [])
      + [event("Received", "a", at: 0, rpc: 98, request)]
      + (1...12).map { event("Sent", "a", at: $0, rpc: $0, heartbeat) }
    let report = try check(lines.joined(), "--json").text
    #expect(report.contains("RequestsUnanswered") == sendsRefusals, "\(report)")
  }

  @Test(
    "What real programs printed",
    arguments: [
      ("lab-nobackoff", "server 1 does not catch up", "gives no reason"),
      ("pyraft-live", "erver 1 does not catch up", "probabl"),
      ("lab-stall", "one(76) failed to reach agreement", "gives no reason"),
      ("lab-ok1", "CONFORMS", "heartbeat"), ("lab-ok2", "CONFORMS", "heartbeat"),
      ("pyraft-ok1", "CONFORMS", "heartbeat"), ("pyraft-ok3", "CONFORMS", "heartbeat"),
    ])
  func programs(_ name: String, _ said: String, _ unsaid: String) throws {
    let output = try Sandbox().run("raft-trace check Tests/Fixtures/Verdict/Programs/\(name).log.gz").output
    let report = output.split(whereSeparator: \.isWhitespace).joined(separator: " ")
    #expect(report.contains(said) && !report.contains(unsaid), "\(report)")
    #expect(!name.contains("-ok") || !report.contains("stuck"), "\(report)")
  }
}
