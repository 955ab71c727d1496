import Foundation
import RaftTraceTestSupport
import Testing

@Suite("A failing case expects what the model's correct handler does")
struct FailingCaseTests {
  private static let folder = PackageFile.root + "/Tests/Fixtures/Tools/RunsToMinimize"

  private func minimization(of file: String, in sandbox: Sandbox) throws -> JSONValue {
    let outcome = try sandbox.run("raft-trace minimize --json --max-candidates 1 -o small.ndjson \(file)")
    #expect(outcome.status == 0)
    return try JSONValue(outcome.output)
  }

  private func failingCase(of file: String, in sandbox: Sandbox) throws -> JSONValue? {
    try minimization(of: file, in: sandbox)["failingCase"]
  }

  @Test(
    "The expected result follows from the recorded request",
    arguments: TestScale.sample([
      (
        "\(folder)/commits-beyond-request.ndjson.gz",
        "it accepts the request; it does not commit entry 3, because the request ends at entry 2"
      ),
      (
        "\(folder)/unchecked-previous-term.out.gz",
        "it rejects the request, because it lacks entry 1 of term 2; it does not store entry 2 of term 2"
      ),
      ("\(folder)/large-numbers.ndjson", "it denies its vote, because its own log is more up-to-date"),
      (
        "samples/tutorial-replication/leader-completeness.ndjson",
        "either it denies its vote, because its own log is more up-to-date; or it rejects the AppendEntries request, "
          + "because the request's term is lower than its own"
      ),
    ]))
  func expected(file: String, words: String) throws {
    #expect(try failingCase(of: file, in: Sandbox())?["expected"]?["says"]?.text == words)
  }

  @Test("A model's step has the request that its states hold", .long)
  func requestOfModel() throws {
    let failing = try #require(
      try failingCase(of: "\(Self.folder)/unchecked-previous-term.out.gz", in: Sandbox()))
    let request = "AppendEntries(term 2, prevLogIndex 1, prevLogTerm 2, entry 2 of term 2, leaderCommit 0)"
    #expect(failing.list("when").map { $0["says"]?.text } == ["it receives \(request) from p2"])
  }

  @Test("A rejection that cannot explain a commit is no input", .long)
  func irrelevantRejection() throws {
    let file = "\(Self.folder)/rejection-before-old-commit.ndjson.gz"
    let inputs = try #require(try failingCase(of: file, in: Sandbox())).list("when")
    #expect(inputs.count == 1)
    #expect(inputs.first?["says"]?.text?.contains("success true") == true)
  }

  @Test("A step that correct Raft takes too has no case", .long)
  func legalStep() throws {
    let file = PackageFile.root + "/Tests/Fixtures/Verdict/SpecBehaviors/failing-case-for-a-legal-step.out.gz"
    let result = try minimization(of: file, in: Sandbox())
    #expect(result["failingCase"]?["server"]?.text != "p1")
    // The wrong step is the election of p3, and not the commit of p1 in state 13.
    let wrongSteps = result.list("steps").filter { $0["isDeviation"] == .boolean(true) }
    #expect(wrongSteps.map { $0["state"]?.number } == [12])
  }
}
