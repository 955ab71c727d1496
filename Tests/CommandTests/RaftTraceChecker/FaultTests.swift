import RaftTraceTestSupport
import Testing

@Suite("The headline is the cause, and every output shows the same fault", .long)
struct FaultTests {
  private func run(_ command: String, in folder: String) throws -> String {
    try Sandbox().run("cd Tests/Fixtures/Verdict/WrongSteps/\(folder) && raft-trace \(command) 2>&1").words
  }

  @Test(arguments: [
    ("headline-accuses-innocent-leader", "LeaderCompleteness – a probably committed an entry", "run.log:13"),
    ("stale-commit-with-last-index", "LeaderCompleteness – a committed an entry", "states.jsonl:20"),
    ("follower-keeps-its-committed-entry", "LogMatching – b voted for a candidate", "states.jsonl:11"),
    ("heartbeat-hides-a-dropped-entry", "truncateOnlyOnConflict – n2 removed entries", "run.ndjson:27"),
    ("harmless-repeat-comes-first", "LeaderCompleteness – elm lost an entry", "run.ndjson.gz:1367"),
  ])
  func theHeadlineIsAboutTheStepThatDidTheDamage(folder: String, headline: String, line: String) throws {
    let report = try run("check *", in: folder)
    #expect(report.hasPrefix("VIOLATES \(headline)"), "\(report)")
    #expect(report.contains(" > \(line) "), "\(report)")
  }

  @Test func aStateBeforeTheRequestDoesNotDisproveAnAcknowledgement() throws {
    let report = try run("check --every-step *", in: "conflict-precedes-the-request")
    #expect(!report.hasPrefix("VIOLATES") && !report.contains("committed an entry"), "\(report)")
    #expect(report.hasPrefix("CONFORMS") && report.contains("The check found no wrong step."), "\(report)")
  }

  @Test(arguments: [
    ("deposed-leader-is-obeyed", "c replaced entries with those of an earlier term's leader"),
    ("restart-lowers-the-term", "b forgot its term when it restarted"),
  ])
  func theHeadlinePointsToTheFaultyHandler(folder: String, headline: String) throws {
    let report = try run("check --every-step *", in: folder)
    #expect(report.hasPrefix("VIOLATES") && report.contains("– \(headline)"), "\(report)")
  }

  @Test(arguments: ["staleRequestIsRejected", "truncateOnlyOnConflict"])
  func eitherRuleAllowsAFollowerToObeyADeposedLeader(rule: String) throws {
    // The step also stores an entry in a term without a leader.
    let rest = try run("check --every-step --allow \(rule) *", in: "deposed-leader-is-obeyed")
    #expect(
      rest.hasPrefix("VIOLATES onlyLeaderAppends – c changed its log in a term without a leader"), "\(rest)")
    let both = try run(
      "check --every-step --allow \(rule),onlyLeaderAppends *", in: "deposed-leader-is-obeyed")
    #expect(both.hasPrefix("CONFORMS"), "\(both)")
  }

  @Test func aVoteThatIsLostWithItsTermIsALostTerm() throws {
    let report = try run("check *", in: "lost-term-is-called-another-vote")
    #expect(report.hasPrefix("VIOLATES restartKeepsTerm – n2 forgot its term when it restarted"), "\(report)")
    #expect(report.contains(" > run.ndjson:16 "), "\(report)")
  }

  @Test func aLeaderThatMayBeMisledIsNotSingledOut() throws {
    let report = try run("check *", in: "leader-may-be-misled")
    #expect(report.hasPrefix("VIOLATES LeaderCompleteness – an entry was probably committed"), "\(report)")
    #expect(report.contains("Either a acknowledged entry 1") && report.contains("or b counted"), "\(report)")
    #expect(!report.contains(" > "), "\(report)")
  }

  @Test(arguments: [
    "check --json *", "check --output-format sarif *", "check --output-format junit *",
    "check --output-format markdown *",
    "render --output-format svg -o - *", "minimize -o /dev/null *",
  ])
  func everyOutputHasTheWordsOfTheHeadline(command: String) throws {
    let output = try run(command, in: "follower-keeps-its-committed-entry")
    #expect(output.contains("b voted for a candidate with a less up-to-date log"), "\(output)")
  }

  @Test func theChainLeadsFromTheStepToTheDamage() throws {
    let report = try JSONValue(run("check --json *", in: "follower-keeps-its-committed-entry"))
    let fault = try #require(report["story"]?["fault"])
    #expect(fault["rule"] == .string("voteLogUpToDate"))
    #expect(fault["step"]?["line"] == .integer(11))
    #expect(fault["damage"] == .string("LogMatching"))
    guard case .array(let chain)? = fault["chain"] else { throw MissingChain() }
    #expect(chain.map { $0["line"] } == [.integer(9), .integer(12), .integer(16)])
  }

  private struct MissingChain: Error {}
}
