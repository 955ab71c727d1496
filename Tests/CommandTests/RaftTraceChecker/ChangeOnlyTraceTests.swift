import RaftTraceTestSupport
import Testing

@Suite("Reports on traces that say only what changed", .long)
struct ChangeOnlyTraceTests {
  private static let figure8 = "Tests/Fixtures/Verdict/BorderlineTraces/figure-8-with-bare-starts.ndjson"
  private static let twoEntries = "Tests/Fixtures/Verdict/BorderlineTraces/two-entries-committed.ndjson"

  @Test func figure8IsBlamedOnItsCommitAndCannotBeAllowed() throws {
    for options in ["", "--allow CommitCurrentTerm"] {
      let outcome = try Sandbox().run("raft-trace check \(options) \(Self.figure8)")
      #expect(outcome.status == 1)
      #expect(
        outcome.output.contains("ndjson:37") && !outcome.output.contains("restart"), "\(outcome.output)")
    }
  }

  @Test(arguments: ["convert", "minimize"])
  func aWrittenFileKeepsTheVerdictAndItsAssumption(command: String) throws {
    let sandbox = try Sandbox()
    _ = try sandbox.run("raft-trace \(command) \(Self.twoEntries) -o out.ndjson")
    let outcome = try sandbox.run("raft-trace check out.ndjson")
    #expect(
      outcome.output.hasPrefix("VIOLATES LeaderCompleteness") && outcome.output.contains("isComplete=false"))
  }

  @Test func completeDecidesATraceWithoutFollowers() throws {
    let check = "grep -v n2 \(Self.twoEntries) > t.ndjson; raft-trace check t.ndjson"
    let open = try Sandbox().run(check)
    #expect(open.status == 2 && open.output.contains("t.ndjson:2") && open.output.contains("--every-step"))
    #expect(try Sandbox().run("\(check) --every-step").status == 1)
    #expect(try Sandbox().run("\(check) --complete").status == 1)
  }

  @Test func anAllowedDepartureConforms() throws {
    let check = "head -34 samples/figure-8/trace.ndjson | raft-trace check --allow CommitCurrentTerm -"
    #expect(try Sandbox().run(check).status == 0)
  }

  @Test func restartsInTermZeroBeginNoLifetime() throws {
    let outcome = try Sandbox().run(
      "raft-trace check Tests/Fixtures/Verdict/BorderlineTraces/restarts-in-term-zero.ndjson")
    #expect(outcome.output.hasPrefix("VIOLATES LeaderCompleteness"))
  }

  @Test func missingVotesAreNoCause() throws {
    let outcome = try Sandbox().run("raft-trace check \(Self.twoEntries)")
    #expect(outcome.status == 1 && !outcome.output.contains("quorum"))
  }

  @Test func allowIsOfferedOnlyIfTheLogsWereChecked() throws {
    let checked = try Sandbox().run("head -34 samples/figure-8/trace.ndjson | raft-trace check --details -")
    #expect(checked.output.contains("None is shown. If intended, use --allow"))
    let unchecked = try Sandbox().run(
      #"head -12 samples/vote-forgotten/trace.ndjson | sed 's/,"commitIndex":0//' | raft-trace check --details -"#
    )
    #expect(unchecked.output.contains("Damage: Unknown") && !unchecked.output.contains("--allow"))
  }
}
