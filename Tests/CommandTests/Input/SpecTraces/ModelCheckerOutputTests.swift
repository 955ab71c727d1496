import Foundation
import RaftTraceTestSupport
import Testing

@Suite("The less common outputs of model checkers")
struct ModelCheckerOutputTests {
  @Test(
    "The report says what the states show",
    arguments: TestScale.sample([
      ("hidden-members.out", "only if the members never change"), ("without-actions.out", "Read 12 states"),
      ("unknown-request.out", "r2 removed entries without a conflict"), ("returns.txt", "VIOLATES"),
    ]))
  func report(file: String, says: String) throws {
    let path = PackageFile.root + "/Tests/Fixtures/Input/ModelCheckerOutputs/\(file)"
    let outcome = try Sandbox().run("raft-trace check \(path)")
    #expect(outcome.output.replacing(/\s+/, with: " ").contains(says))
    #expect(!outcome.output.contains("restart"))
    #expect(outcome.errors == "")
  }

  @Test("Of FizzBee's runs the newest is read and named")
  func newestRun() throws {
    let old = "out/run_2026-05-06_09-10-00"
    let new = "out/run_2026-05-06_09-40-00"
    let sandbox = try Sandbox()
    _ = try sandbox.run("mkdir -p \(old) \(new) && cp samples/fizzbee-volatile-vote/error-graph.json \(old)")
    try sandbox.write(
      #"[{"Node":{"roles":[{"ref_string":"N#0","fields":{"term":0,"mode":"Follower"}}]},"Name":"Init"}]"#,
      to: "\(new)/error-graph.json")
    let outcome = try sandbox.run("raft-trace check out")
    #expect(!outcome.output.contains("VIOLATES"))
    #expect(outcome.errors.contains("read \(new), the newest of 2 runs"))
  }
}
