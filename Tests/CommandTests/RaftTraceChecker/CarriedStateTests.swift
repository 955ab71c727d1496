import RaftTraceTestSupport
import Testing

@Suite("The rules read carried logs and commit indices where lines say only what changed", .long)
struct CarriedStateTests {
  private static let declared = "--complete --dialect isOrdered=true"

  private func report(_ name: String, _ options: String = "", edit: String = "") throws -> String {
    let input = "sed '\(edit)' Tests/Fixtures/Verdict/PartialTraces/changes/\(name).ndjson"
    return try Sandbox().run("\(input) | raft-trace check \(options) -").output.replacing(/\s+/, with: " ")
  }

  @Test(
    arguments: TestScale.sample(
      [
        ("minority-commit", "a committed an entry that no quorum had stored"),
        ("joint-new-only", "a committed an entry that no quorum had stored"),

        ("apply-uncommitted", "a applied an entry beyond its commit index"),
        ("snapshot-uncommitted", "a had a snapshot beyond its commit index"),
        ("two-pending-changes", "a began a membership change before the previous one was committed"),
      ], quick: 2))
  func aWrongStepIsCitedAsWrittenAndProvenIfComplete(name: String, fault: String) throws {
    let written = try report(name, "--dialect isOrdered=true")
    #expect(written.hasPrefix("CONFORMS") && written.contains("Possibly, \(fault)"), "\(written)")
    let complete = try report(name, Self.declared)
    #expect(complete.hasPrefix("VIOLATES") && complete.contains(fault), "\(complete)")
    #expect(try !report(name, "--dialect isComplete=false").contains(fault))
  }

  @Test func aVoteThatTheLogsContradictIsSuspectedAsWrittenAndProvenIfComplete() throws {
    let fault = "c voted for a candidate with a less up-to-date log"
    #expect(try report("vote-longer-older").hasPrefix("INCONCLUSIVE – c probably voted for"))
    #expect(try report("vote-longer-older", "--complete").hasPrefix("VIOLATES VoteUpToDate – \(fault)"))
    #expect(try !report("vote-longer-older", "--dialect isComplete=false").contains("voted for"))
  }

  @Test func aQuorumNeedsTheOrderOfServers() throws {
    #expect(try report("minority-commit").contains("Possibly, a committed an entry that no quorum"))
    #expect(try report("learner-counted").hasPrefix("CONFORMS"))
    #expect(try report("learner-counted", Self.declared).hasPrefix("VIOLATES"))
  }

  @Test(
    arguments: TestScale.sample(
      [
        ("joint", ""), ("config-rollback", ""), ("snapshot-bare-restart", ""),
        // Other lines than appends show an entry or a configuration.
        ("shrink-snapshot", ""), ("config-vote", ""), ("rollback", ""), ("config-follower-line", ""),
        ("persist-only", ""), ("shrink-inherited", ""),
        // Only the leader records its appends.
        ("minority-commit", "11d"),
        // The server writes each commit after its apply.
        ("apply-uncommitted", "7{h;d;};10G"),
      ], quick: 2))
  func aCorrectRunIsNotDoubted(name: String, edit: String) throws {
    for options in ["", Self.declared] {
      let text = try report(name, options, edit: edit)
      #expect(text.hasPrefix("CONFORMS") && !text.contains("Possibly"), "\(text)")
    }
  }

  @Test func theHistorySaysWhatTheLinesShow() throws {
    #expect(try !report("joint-new-only").contains("removed"))
    #expect(try report("joint", "--kind cluster").contains("b and c were removed"))
    #expect(try report("joint").contains("removes b and c from the cluster"))
    #expect(try report("snapshot-bare-restart", "--kind cluster").contains("b crashed"))
    #expect(try report("snapshot-bare-restart").contains("b crashes and restarts"))
  }
}
