import RaftTraceTestSupport
import Testing

@Suite("A report marks the first wrong step, or says what would decide")
struct WrongStepTests {
  private func run(_ command: String, in folder: String) throws -> String {
    try Sandbox().run("cd Tests/Fixtures/Verdict/WrongSteps/\(folder) && raft-trace \(command) 2>&1").output
      .replacing(/\s+/, with: " ")
  }

  @Test(
    arguments: TestScale.sample(
      [
        ("first-commit-needs-no-quorum", "> trace.ndjson:9 "),
        ("hint-blames-a-fair-election", "> trace.ndjson:8 "),
        ("victim-is-blamed", "> run.log:12 "),
        ("restart-is-invented", "> run.log:9 "),
        ("faithful-restart-is-blamed", "> run.log:12 "),
        ("only-last-indices-are-stated", "> trace.ndjson:7 "),
        ("election-precedes-its-vote", "votes for m1 in term 3. 09:10:05.200 m1.log:4 m1 becomes leader"),
        ("model-marks-the-leader-for-its-follower", "Peer#2 accepted an entry from a deposed leader"),
      ]))
  func theGuiltyStepIsMarked(folder: String, mark: String) throws {
    let report = try run("check *", in: folder)
    #expect(report.hasPrefix("VIOLATES") && report.contains(mark), "\(report)")
    #expect(report.ranges(of: " > ").count == 1, "\(report)")
  }

  @Test func aRestartThatLosesNothingIsNoCause() throws {
    let report = try run("check *", in: "bystander-is-blamed-for-a-wiped-disk")
    #expect(report.hasPrefix("VIOLATES ElectionSafety") && !report.contains("restart"), "\(report)")
  }

  @Test(.long) func aSuspicionNamesTheCommandThatDecidesIt() throws {
    let folder = "printed-commit-on-one-server"
    let command = "check --every-step states.jsonl"
    let report = try run("check states.jsonl", in: folder)
    #expect(report.hasPrefix("INCONCLUSIVE – S1 probably committed entry 1 without a quorum"))
    #expect(report.contains("> states.jsonl:5 ") && report.contains("raft-trace \(command)"))
    #expect(try run(command, in: folder).hasPrefix("VIOLATES"))
    #expect(try run("check --voters S1 --complete states.jsonl", in: folder).hasPrefix("CONFORMS"))
    #expect(
      try run("check --allow commitNeedsQuorum states.jsonl", in: folder).contains(
        "apart from what is allowed"))
    #expect(try run("check --voters 3 --complete states.jsonl", in: folder).hasPrefix("VIOLATES"))
    let path = "../\(folder)/../\(folder)/states.jsonl"
    let long = try run("check \(path)", in: folder)
    #expect(long.contains("--every-step \\ \(path)"), "\(long)")
  }

  @Test func thePictureOfASuspicionSaysProbably() throws {
    let picture = try run("render states.jsonl --output-format svg -o -", in: "printed-commit-on-one-server")
    #expect(picture.contains(">Inconclusive: S1 probably committed entry 1 without a quorum<"))
    #expect(!picture.contains("S1 committed"))
  }

  @Test func votersThatDoNotFitAreReported() throws {
    let folder = "printed-commit-on-one-server"
    #expect(try run("check --voters 0 states.jsonl", in: folder).contains("--voters takes a positive number"))
    #expect(try run("check --voters S1,S2,s3 states.jsonl", in: folder).contains("No line names “s3”"))
  }

  @Test func aQuorumThatWasNotCountedIsNotCleared() throws {
    let report = try run("check --complete trace.ndjson", in: "unchecked-quorum-is-called-checked")
    #expect(report.contains("The quorums of commits were not checked"), "\(report)")
    #expect(!report.contains("or replication"), "\(report)")
  }

  @Test func aChosenPropertyClearsNoStep() throws {
    let report = try run("check --only ElectionSafety trace.ndjson", in: "first-commit-needs-no-quorum")
    #expect(report.hasPrefix("CONFORMS") && !report.contains("no wrong step"), "\(report)")
  }

  @Test func aLineForEachEntryIsOneCommit() throws {
    #expect(try run("check trace.ndjson", in: "commit-line-per-entry").hasPrefix("CONFORMS"))
  }

  @Test(
    arguments: TestScale.sample(
      [
        "bootstrap-entries-have-no-leader", "commit-is-learned-in-an-election",
        "complete-trace-lacks-the-support",
        "conflict-is-removed-in-rounds", "last-vote-outlives-its-term", "leader-is-kept-in-the-vote-field",
        "restart-loses-a-spare-copy", "vote-is-cleared-once-the-leader-is-known", "vote-names-an-address",
        "leader-restarts-without-an-unwritten-entry",
      ]))
  func aSafeHabitIsNoViolationEvenIfAllIsDeclared(name: String) throws {
    for options in ["", "--complete --voters 3"] {
      let report = try run("check \(options) \(name).jsonl", in: "Safe")
      #expect(report.hasPrefix("CONFORMS"), "\(report)")
    }
  }

  @Test func serversThatNeverVoteOnlyRaiseADoubt() throws {
    let report = try run("check learners-print-as-followers.jsonl", in: "Safe")
    #expect(
      report.hasPrefix("CONFORMS – no proven") && report.contains("Possibly, n1 became leader"), "\(report)")
    #expect(report.contains("all 5 servers are voters: raft-trace check --every-step "), "\(report)")
  }

  @Test(
    arguments: TestScale.sample([
      "line-order-is-not-causal", "members-change-without-a-declaration",
    ]))
  func assumedVotersAndOrderProveNothing(name: String) throws {
    #expect(try run("check \(name).jsonl", in: "Safe").hasPrefix("INCONCLUSIVE – n1 probably"))
  }
}
