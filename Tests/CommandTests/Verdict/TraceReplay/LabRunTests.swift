import RaftTraceTestSupport
import Testing

@Suite("The recording of a test", .long, .serialized)
struct LabRunTests {
  private static let stalled = "Tests/Fixtures/Verdict/LabRuns/commit-stalled/trace.ndjson"
  private static let declareComplete = #"sed '1s/"coverage": *"whole"/"isComplete":true/'"#

  private func screen(_ command: String, appending notes: [String]) throws -> (status: Int32, text: String) {
    let sandbox = try Sandbox()
    try sandbox.write(PackageFile.text(Self.stalled) + notes.map { $0 + "\n" }.joined(), to: "t.ndjson")
    let outcome = try sandbox.run(command)
    return (
      outcome.status,
      (outcome.output + outcome.errors).split(whereSeparator: \.isWhitespace).joined(separator: " ")
    )
  }

  @Test(
    "The tester's faults and failure are shown, also after a conversion",
    arguments: [
      "raft-trace check t.ndjson",
      "raft-trace convert --to native -o c.ndjson t.ndjson && raft-trace check c.ndjson",
    ])
  func notes(_ command: String) throws {
    let (status, text) = try screen(
      command,
      appending: [
        #"{"directive":"link","server":"2","other":"0","state":"down"}"#,
        #"{"directive":"link","server":"2","other":"1","state":"down"}"#,
        #"{"directive":"link","server":"2","other":"0","state":"up"}"#,
        #"{"directive":"link","server":"1","other":"0","state":"down"}"#,
        #"{"directive":"link","server":"1","other":"2","state":"down"}"#,
        #"{"directive":"testFailed","name":"TestFailAgree3B","reason":"one(102) failed to reach agreement"}"#,
      ])
    #expect(status == 0 && text.contains("TestFailAgree3B failed. Leader server 0 did not"), "\(text)")
    #expect(text.contains("the tester has cut off server 1 from a majority"), "\(text)")
  }

  @Test("Messages that the recorder could not read make the verdict inconclusive")
  func unrecorded() throws {
    let (status, text) = try screen(
      "raft-trace check t.ndjson",
      appending: [#"{"directive":"unrecorded","reason":"no field for prevLogIndex"}"#])
    #expect(
      status == 2 && text.hasPrefix("INCONCLUSIVE") && text.contains("no field for prevLogIndex"), "\(text)")
  }

  @Test("A state that a note cannot have is an error with its line")
  func badNote() throws {
    let (status, text) = try screen(
      "raft-trace check t.ndjson", appending: [#"{"directive":"network","state":"down"}"#])
    #expect(
      status == 65 && text.contains("t.ndjson:188") && text.contains("reliable or unreliable"), "\(text)")
  }

  @Test("The tester's cleanup is no finding")
  func cleanup() throws {
    let crashes = ["0", "1", "2"].map {
      #"{"event":"crash","server":"\#($0)","time":"2026-12-27T08:40:55.1Z"}"#
    }
    let text = try screen("raft-trace check --why t.ndjson", appending: crashes).text
    #expect(text.contains("CommitStalled") && !text.contains("down") && !text.contains("crashed"), "\(text)")
  }

  @Test("A missing step is a claim with a derivation")
  func claim() throws {
    #expect(
      try screen("raft-trace check --why t.ndjson", appending: []).text.contains("inferred by RequiredStep"))
  }

  @Test("minimize removes the exchanges that have nothing to do with the bug, and keeps its trigger")
  func minimize() throws {
    let sandbox = try Sandbox()
    _ = try sandbox.run(
      "raft-trace minimize -o small.ndjson Tests/Fixtures/Verdict/LabRuns/deposed-leader-retries/trace.ndjson"
    )
    #expect(try sandbox.text(of: "small.ndjson").split(separator: "\n").count <= 30)
    let outcome = try sandbox.run("raft-trace check small.ndjson")
    #expect(outcome.status == 1 && outcome.output.contains("n1 receives n3's reply"), "\(outcome)")
  }

  @Test(
    "minimize keeps the message that caused the wrong step",
    arguments: [
      "term-falls-at-snapshot", "leader-takes-term-from-vote-request", "outdated-snapshot-installed",
      "commit-after-rejected-request", "term-never-adopted",
    ])
  func minimizeKeepsCause(_ name: String) throws {
    let sandbox = try Sandbox()
    let trace = "Tests/Fixtures/Verdict/LabRuns/\(name)/trace.ndjson"
    let causes = try ["check", "minimize -o small.ndjson"].map { command in
      let text = try sandbox.run("raft-trace \(command) \(trace)").output
      return try #require(text.firstMatch(of: /(?s)\nCause: (.+?)\nRule:/)).1
    }
    #expect(causes[0] == causes[1])
  }

  @Test(
    "--fail-on step fails exactly if the report shows a wrong or missing step",
    arguments: [
      ("commit-stalled", "", 1), ("deadlock", "", 1), ("entry-not-applied", "", 1),
      ("slow-backoff-across-leaders", "", 1),
      ("equal-timeouts-lucky-win", "", 1), ("applied-twice", "", 1),
      ("partial-rejections-of-follower", "", 1), ("correct-queued-requests", "", 0),
      ("deadlock", "--allow RequestsUnanswered", 0),
      ("correct-follower-serves-snapshot", "--allow senderIsLeader", 0),
    ])
  func failOnStep(_ name: String, _ options: String, _ status: Int32) throws {
    let outcome = try Sandbox().run(
      "raft-trace check --fail-on step \(options) Tests/Fixtures/Verdict/LabRuns/\(name)/trace.*")
    #expect(
      outcome.status == status && outcome.output.contains("The check fails") == (status == 1), "\(outcome)")
  }

  @Test("The symptoms of a simulator's faults do not fail on a step")
  func symptoms() throws {
    let outcome = try Sandbox().run(
      "raft-trace simulate --seed 12 --max-steps 3000 -o t.ndjson; for level in warning step; do raft-trace check --fail-on $level t.ndjson >/dev/null; echo $?; done"
    )
    #expect(outcome.output.hasSuffix("1\n0\n"), "\(outcome)")
  }

  @Test("A follower's snapshot is no violation if its receiver's file is read first")
  func relayInSeparateFiles() throws {
    let outcome = try Sandbox().run(
      #"""
      zcat Tests/Fixtures/Verdict/LabRuns/correct-follower-serves-snapshot/trace.ndjson.gz > all.txt
      for n in n1 n2 n3; do { head -n 1 all.txt; grep "\"server\":\"$n\"" all.txt; } > $n.ndjson; done
      raft-trace check n2.ndjson n3.ndjson n1.ndjson
      """#)
    #expect(outcome.status == 0 && outcome.output.contains("n1 sent a snapshot"), "\(outcome)")
  }

  @Test("A commit index that falls below a lastApplied on the same line is blamed, and not the earlier apply")
  func commitBelowApplied() throws {
    let sandbox = try Sandbox()
    let states = [(5, 0), (5, 5), (2, 5)].map { commit, applied in
      #"{"event":"observed","server":"n1","after":{"currentTerm":1,"commitIndex":\#(commit),"lastApplied":\#(applied)}}"#
    }
    try sandbox.write(
      ([#"{"format":"raft-trace","version":3}"#] + states).joined(separator: "\n") + "\n", to: "t.ndjson")
    let outcome = try sandbox.run("raft-trace check --only AppliedLeCommit t.ndjson")
    #expect(outcome.status == 1 && outcome.output.contains("> t.ndjson:4"), "\(outcome)")
  }

  @Test("The finding of a stuck follower counts every rejection, and has the end of its log")
  func stuckFollowerInJSON() throws {
    let outcome = try Sandbox().run(
      #"""
      sed '/"success":false/s/^{/{"after":{"lastLogIndex":7},/' Tests/Fixtures/Verdict/LabRuns/partial-rejections-of-follower/trace.ndjson > t.ndjson
      raft-trace stats --json t.ndjson
      """#)
    #expect(outcome.output.contains("n3 rejected 40 consecutive"), "\(outcome)")
    #expect(outcome.output.contains("log stayed at index 7"), "\(outcome)")
  }

  @Test("A deadlock is named if the server's own code keeps receiving requests")
  func deadlock() throws {
    let outcome = try Sandbox().run(
      #"sed '/"messageReceived"/s/^{/{"caller":"raft.go:10",/' Tests/Fixtures/Verdict/LabRuns/deadlock/trace.ndjson | raft-trace check -"#
    )
    #expect(outcome.output.contains("probably a deadlock"), "\(outcome)")
  }

  @Test("A trace that declares isComplete keeps its missing step")
  func complete() throws {
    let outcome = try Sandbox().run(
      "\(Self.declareComplete) Tests/Fixtures/Verdict/LabRuns/leader-ignores-later-leader/trace.ndjson > t.ndjson; raft-trace check t.ndjson"
    )
    #expect(outcome.output.contains("n1 did not step down"), "\(outcome)")
  }

  @Test(
    "minimize removes exchanges from a trace that declares isComplete", arguments: ["log-not-persisted"])
  func minimizeComplete(_ name: String) throws {
    let sandbox = try Sandbox()
    _ = try sandbox.run(
      "\(Self.declareComplete) Tests/Fixtures/Verdict/LabRuns/\(name)/trace.ndjson > t.ndjson; raft-trace minimize -o small.ndjson t.ndjson"
    )
    #expect(try sandbox.text(of: "small.ndjson").split(separator: "\n").count <= 73)
    // The damage needs two elections and a commit among five servers, each with its messages.
    let check = try sandbox.run("raft-trace check --details small.ndjson")
    #expect(check.status == 1 && check.words.contains("A committed entry is missing from a log."))
  }

  @Test("A simulator's random timers and faults are no missing step", arguments: [12, 24, 36, 48])
  func simulated(_ seed: Int) throws {
    let outcome = try Sandbox().run(
      "raft-trace simulate --seed \(seed) --max-steps 3000 -o t.ndjson && raft-trace check --json t.ndjson")
    #expect(outcome.status == 0 && !outcome.output.contains("progressFailure"), "seed \(seed)")
  }

  @Test("A truncated message of Python's demo is reported with its line")
  func cutMessage() throws {
    let outcome = try Sandbox().run(
      "head -n 36 Tests/Fixtures/Verdict/LabRuns/maelstrom-python/n2.log > n2.log; raft-trace check n2.log")
    #expect(
      outcome.output.contains("could not be parsed")
        && outcome.errors.contains("n2.log:34: found an incomplete message"), "\(outcome)")
  }
}
