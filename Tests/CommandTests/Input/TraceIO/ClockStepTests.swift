import Foundation
import RaftTraceTestSupport
import Testing

@Suite("A clock that is set back does not make a split cluster look safe", .long)
struct ClockStepTests {
  /// Runs a command on the sample with two leaders, after moving the first lines of the survivor's log ahead.
  private func run(_ command: String, secondsAhead: Int, then next: String = "exit") throws -> Sandbox.Outcome
  {
    let sandbox = try Sandbox()
    let lines = try PackageFile.text("samples/etcd-two-leaders/n1.log").split(separator: "\n")
    let early = lines.prefix(63).map { line in
      line.replacing(/T07:00:(\d\d)/) { "T07:00:\((Int($0.1) ?? 0) + secondsAhead)" }
    }
    try sandbox.write((early + lines.dropFirst(63)).joined(separator: "\n") + "\n", to: "n1.log")
    return try sandbox.run("raft-trace \(command) n1.log samples/etcd-two-leaders/n[23].log; \(next)")
  }

  @Test(arguments: [1, 5])
  func `The verdict is undecided, and the report asks for a backup`(secondsAhead: Int) throws {
    let outcome = try run("check", secondsAhead: secondsAhead)
    #expect(outcome.status == 2)
    #expect(outcome.words.contains(/Copy (its|the) data director/))
  }

  @Test(arguments: ["", "--details", "--json"])
  func `A wipe that is in doubt gives no all-clear, and is not stated as a fact`(options: String) throws {
    let words = try run("check \(options)", secondsAhead: 1).words
    #expect(words.contains("the cluster was re-created only if"))
    #expect(!words.contains("NO FAULT"))
    #expect(!words.contains("ClusterRecreated"))
    #expect(!words.contains("The cluster was re-created"))
  }

  @Test(arguments: [(0, "FAULT"), (1, nil)])
  func `Statistics give no all-clear either, whether or not the clock was set back`(
    secondsAhead: Int, state: String?
  ) throws {
    let words = try run("stats", secondsAhead: secondsAhead).words
    #expect(words.hasPrefix(state ?? "UNKNOWN") && words.contains("run raft-trace check"), "\(words)")
    #expect(try !run("stats --output-format markdown", secondsAhead: secondsAhead).words.contains("NO FAULT"))
    let timeline = try run("stats --timeline t.svg", secondsAhead: secondsAhead, then: "cat t.svg").words
    #expect(timeline.contains("<svg") && !timeline.contains("No fault is open"))
    let json = try run("stats --json", secondsAhead: secondsAhead).output
    let report = try #require(JSONSerialization.jsonObject(with: Data(json.utf8)) as? [String: Any])
    #expect(report["events"] != nil)
    #expect(report["state"] as? String == state)
    #expect((report["phases"] == nil) == (state == nil))
  }

  @Test func `Statistics keep the all-clear if the servers were wiped in turn`() throws {
    let folder = "Tests/Fixtures/Diagnosis/DisasterRecoveries/nats-rolling-wipe"
    #expect(try Sandbox().run("raft-trace stats \(folder)").words.hasPrefix("NO FAULT"))
  }
}
