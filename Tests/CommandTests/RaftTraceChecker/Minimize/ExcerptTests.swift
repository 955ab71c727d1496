import Foundation
import RaftTraceTestSupport
import Testing

@Suite("An excerpt keeps its cause, and gives a failing case")
struct ExcerptTests {
  private static let folder = PackageFile.root + "/Tests/Fixtures/Tools/RunsToMinimize"

  @Test(
    "The cause stays, and a second run changes nothing",
    arguments: TestScale.sample([
      ("leads-on-timeout-now.ndjson", #""type":"TimeoutNow""#),
      ("counts-learner.ndjson", "counts-learner.ndjson:14"),
      ("wiped-voter/*.log", "fir.log:9"),
    ]))
  func cause(files: String, line: String) throws {
    let sandbox = try Sandbox()
    #expect(try sandbox.run("raft-trace minimize -o a.ndjson \(Self.folder)/\(files)").status == 0)
    let excerpt = try sandbox.text(of: "a.ndjson")
    #expect(excerpt.contains(line))
    #expect(!excerpt.contains(#""coverage":"whole""#))
    let report = try sandbox.run("raft-trace minimize -o b.ndjson a.ndjson").output
    let second = try sandbox.text(of: "b.ndjson")
    #expect(second.contains(line))
    #expect(report.hasPrefix("ALREADY MINIMAL"))
    #expect(second == excerpt)
  }

  @Test("The failing case has the original's values", .long)
  func failingCase() throws {
    let outcome = try Sandbox().run(
      "raft-trace minimize --json -o a.ndjson \(Self.folder)/counts-learner.ndjson")
    let failing = try #require(try JSONValue(outcome.output)["failingCase"])
    #expect(failing["server"]?.text == "n1")
    #expect(failing["given"]?["role"]?.text == "leader")
    #expect(failing["given"]?.list("entries").map { $0["last"]?.number } == [5])
    #expect(failing.list("when").map { $0["line"]?.number } == [70])
    #expect(failing["expected"]?["says"]?.text?.hasPrefix("it does not commit entry 5") == true)
    #expect(failing["actual"]?["commitIndex"]?.number == 5)
  }

  @Test("A request whose effect shows only at a later one is an input too", .long)
  func earlierRequest() throws {
    let outcome = try Sandbox().run(
      "raft-trace minimize --json -o a.ndjson \(Self.folder)/truncates-on-late-request.ndjson")
    let failing = try #require(try JSONValue(outcome.output)["failingCase"])
    #expect(failing.list("when").map { $0["line"]?.number } == [199, 207])
  }

  @Test(
    "The case shows what makes the step wrong, and nothing that the trace contradicts",
    arguments: TestScale.sample([
      (
        "samples/tutorial-replication/leader-completeness.ndjson",
        "before it replies, it receives RequestVote(term 2", true
      ),
      (
        "samples/tutorial-replication/leader-append-only.ndjson", "Actual it sends AppendEntries(term 2", true
      ),
      ("\(folder)/old-snapshot.ndjson", "When it receives InstallSnapshot", true),
      ("\(folder)/omitted-appends.ndjson", "Its log is empty", false),
    ]))
  func wording(file: String, words: String, isSaid: Bool) throws {
    let report = try Sandbox().run("raft-trace minimize --max-seconds 2 -o a.ndjson \(file)").output
    #expect(report.contains("case of"))
    #expect(report.replacing(/\s+/, with: " ").contains(words) == isSaid)
  }

  @Test("A restart is the input of a lost vote, and the report names the step as check does")
  func restart() throws {
    let report = try Sandbox().run("raft-trace minimize -o a.ndjson samples/vote-forgotten/trace.ndjson")
      .output
    let text = report.replacing(/\s+/, with: " ")
    #expect(text.contains("Given n3 is a follower in term 1. It has voted for n1."))
    #expect(text.contains("When it restarts (trace.ndjson:11)"))
    #expect(text.contains("VIOLATES ElectionSafety – n3 forgot its vote when it restarted"))
  }
}
