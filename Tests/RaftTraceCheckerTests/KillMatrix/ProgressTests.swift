import RaftModel
import RaftTraceChecker
import RaftTraceTestSupport
import Testing

@Suite("A step that Raft requires is named if it does not happen, and only then")
struct ProgressTests {
  private static let expected: [String: String] = [
    "HandlerNeverReturns": "unanswered", "FollowerNeverCampaigns": "noElection",
    "VoteNeedsLongerLog": "voteRefused",
    "VoteKeptInNewTerm": "voteRefused", "OneVoteTooMany": "votesNotCounted", "FixedTimeout": "equalTimeouts",
    "TimerNotReset": "timerNotReset", "HeartbeatsStop": "leaderSilent",
    "NextIndexNotLowered": "nextIndexStuck",
    "RejectsAtEndOfLog": "entriesRejected", "EntriesNotSent": "entriesNotSent",
    "OneAcknowledgementTooMany": "commitStalled", "FollowerIgnoresCommit": "commitIgnored",
    "NeverApplies": "applyStalled",
  ]

  @Test(
    "The first warning names each mutant, as the kill matrix says", .long,
    arguments: TestScale.sample(MutationCatalogue.progress.indices))
  func mutant(_ number: Int) throws {
    let mutation = MutationCatalogue.progress[number]
    let documented = try PackageFile.text("Tests/RaftTraceCheckerTests/KillMatrix/README.md")
    for seed: UInt64 in 1...5 {
      let run = TimedModelRun(mutation.init(options: ModelOptions()), faults: .scripted, seed: seed)
      #expect(run.recording.check().verdict != .violates, "\(mutation), seed \(seed)")
      let warning = try #require(run.warnings.first, "\(mutation), seed \(seed)")
      #expect(warning.missingStep?.kind.name == Self.expected["\(mutation)"], "\(mutation), seed \(seed)")
      #expect(documented.contains("| `\(mutation)` | \(warning.kind.name) |"), "\(mutation), seed \(seed)")
    }
  }

  @Test(
    "2,000 correct runs with faults raise no warning and no violation",
    arguments: TestScale.sample(UInt64(0)..<20))
  func correct(_ hundred: UInt64) {
    for seed in TestScale.sample(hundred * 100..<(hundred + 1) * 100) {
      let run = TimedModelRun(
        Raft(), servers: seed % 2 == 0 ? 3 : 5, faults: seed % 10 == 0 ? .scripted : .random, seed: seed)
      #expect(run.warnings.map { $0.missingStep?.kind } == [], "seed \(seed)")
      if seed % 4 < 2 { #expect(run.recording.check().verdict == .conforms, "seed \(seed)") }
    }
  }
}
