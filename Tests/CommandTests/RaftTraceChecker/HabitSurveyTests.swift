import RaftTraceTestSupport
import Testing

@Suite("The lines of a run decide which habits its program may have", .long)
struct HabitSurveyTests {
  /// Servers a, b and c, which have committed entry 1 under a.
  private static let beginning = """
    a 1 candidate a 0 []; b 1 follower a 0 []; c 1 follower a 0 []; a 1 leader a 0 [1]; b 1 follower a 0 [1]
    c 1 follower a 0 [1]; a 1 leader a 1 [1]; b 1 follower a 1 [1]; c 1 follower a 1 [1]
    """
  /// Then b wins term 2 against c, which is a candidate at line 11.
  private static let contest = """
    \(beginning); b 2 candidate b 1 [1]; c 2 candidate c 1 [1]; a 2 follower b 1 [1]; b 2 leader b 1 [1]
    """

  /// Each record is a server, its term, role, vote, commit index and log, and perhaps `restart`.
  private func run(_ command: String, on records: String) throws -> String {
    let lines = records.split(separator: /[;\n]/).map { record in
      let parts = record.split(separator: " ")
      let vote = parts[3] == "-" ? "None" : parts[3]
      let mark = parts.count > 6 ? " event=restart" : ""
      return
        "node=\(parts[0]) term=\(parts[1]) role=\(parts[2]) vote=\(vote) commit=\(parts[4]) log=\(parts[5])\(mark)\n"
    }
    let sandbox = try Sandbox()
    try sandbox.write(lines.joined(), to: "run.log")
    return try sandbox.run("raft-trace \(command) run.log 2>&1").output.replacing(/\s+/, with: " ")
  }

  private func expect(_ records: String, isSuspectedAt line: Int, saying words: [String]) throws {
    let report = try run("check", on: records)
    #expect(report.hasPrefix("INCONCLUSIVE") && report.contains("> run.log:\(line) "), "\(report)")
    for phrase in words { #expect(report.contains(phrase), "\(report)") }
  }

  /// The promise proves the step, and `minimize` keeps that proof.
  private func expect(_ records: String, isProvenAt line: Int) throws {
    let report = try run("check --every-step", on: records)
    #expect(report.hasPrefix("VIOLATES") && report.contains("> run.log:\(line) "), "\(report)")
    let excerpt = try run("minimize --every-step -o small.ndjson", on: records)
    #expect(excerpt.contains("small.ndjson") && !excerpt.contains("nothing was written"), "\(excerpt)")
  }

  private func expectConforms(_ records: String, _ options: [String] = ["", "--every-step"]) throws {
    for option in options {
      let report = try run("check \(option)", on: records)
      #expect(report.hasPrefix("CONFORMS"), "\(option): \(report)")
    }
  }

  @Test func aSecondVoteIsOneIfTheFieldNeverNamesTheLeader() throws {
    let revote = "\(Self.contest); c 2 follower - 1 [1]; c 2 follower b 1 [1]"
    try expectConforms(revote)
    let answered = """
      \(revote); a 3 candidate a 1 [1]; b 3 follower a 1 [1]; a 3 leader a 1 [1,3]; c 3 follower - 1 [1,3]
      """
    try expect(
      answered, isSuspectedAt: 14,
      saying: ["c probably cleared its vote for itself", "as run.log:19 shows", "check --every-step run.log"])
    try expect(answered, isProvenAt: 14)
  }

  @Test func aProgramMayNameTheLeaderOnlyWhenACandidateYields() throws {
    try expectConforms(
      """
      \(Self.contest); c 2 follower b 1 [1]; a 3 candidate a 1 [1]; b 3 follower a 1 [1]; a 3 leader a 1 [1,3]
      c 3 follower - 1 [1,3]
      """)
  }

  @Test func aNameThatFollowsTheLeadersEntryIsNoVote() throws {
    // Only a heartbeat stores the leader, and c has had none in term 3.
    try expectConforms(
      """
      \(Self.contest); c 2 follower c 1 [1]; b 2 leader b 1 [1,2]; c 2 follower c 1 [1,2]; c 2 follower b 1 [1,2]
      a 2 follower b 1 [1,2]; a 3 candidate a 1 [1,2]; b 3 follower a 1 [1,2]; a 3 leader a 1 [1,2,3]
      c 3 follower - 1 [1,2,3]
      """)
  }

  @Test func twoLinesOfOneServerMayBeSwapped() throws {
    try expectConforms(
      """
      \(Self.beginning); a 1 leader a 1 [1,1,1]; b 1 follower a 1 [1,1,1]; a 1 leader a 3 [1,1,1]
      b 1 follower a 3 [1,1,1]; b 1 follower a 2 [1,1]; b 1 follower a 3 [1,1,1]; c 1 follower a 0 [1] restart
      """, [""])
  }

  @Test func aStartMayBePrintedBeforeTheStateIsLoaded() throws {
    let starts = ["b", "c"].map {
      "\($0) 0 follower - 0 [] restart; \($0) 1 follower a 0 [1]; \($0) 1 follower a 1 [1]"
    }
    try expectConforms("\(Self.beginning); \(starts[0]); a 1 leader a 1 [1,1]; \(starts[1])", [""])
  }

  @Test func aLeaderThatLosesACountedEntryHasNotSavedIt() throws {
    let lost = """
      \(Self.beginning); a 1 leader a 1 [1,1]; b 1 follower a 1 [1,1]; a 1 leader a 2 [1,1]; a 1 follower a 0 [1]
      c 1 follower a 1 [1]; a 2 candidate a 0 [1]
      """
    try expect(lost, isProvenAt: 13)
    #expect(try run("check --every-step", on: lost).contains("keeps them across restarts"))
  }

  @Test func aVoteThatIsOnlyClearedGetsARemark() throws {
    let cleared = "\(Self.contest); c 2 follower - 1 [1]; c 2 follower - 0 [1] restart"
    try expectConforms(cleared)
    let report = try run("check", on: cleared)
    #expect(report.contains("Possibly, c cleared its vote for itself (run.log:14)"), "\(report)")
    #expect(!report.contains("when it restarted"), "\(report)")
  }

  @Test func aRepeatedVoteCountsIfNewTermsClearTheField() throws {
    // In term 2, b votes for a again, so that c has only its own vote.
    let rivals = """
      \(Self.beginning); a 2 candidate a 1 [1]; c 2 candidate c 1 [1]; a 2 follower a 1 [1]; b 2 follower a 1 [1]
      c 2 leader c 1 [1]
      """
    try expectConforms(rivals)
    let answered = "\(rivals); c 3 candidate c 1 [1]; a 3 follower - 1 [1]"
    try expect(answered, isSuspectedAt: 14, saying: ["c probably led term 2", "A new term clears the vote"])
    try expect(answered, isProvenAt: 14)
    // No vote for a can be of term 3, in which it does not campaign.
    try expectConforms("\(answered); b 3 follower a 1 [1]")
  }

  @Test(arguments: ["", "restart"])
  func aVoteThatEveryRestartLosesIsNotSaved(mark: String) throws {
    let once = "\(Self.beginning); b 1 follower - 0 [1] \(mark); b 1 follower - 1 [1]"
    try expectConforms(once, [""])
    try expect(
      "\(once); c 1 follower - 0 [1] \(mark)", isSuspectedAt: 10,
      saying: ["lost at 2 of 2 restarts", "saved"])
    try expectConforms("\(once); c 1 follower a 0 [1] \(mark)", [""])
  }

  @Test func aTermThatEveryRestartLosesIsNotSaved() throws {
    let lost = """
      a 1 candidate a 0 []; b 1 follower a 0 []; c 1 follower a 0 []; a 1 leader a 0 []; b 0 follower - 0 []
      b 1 follower - 0 []; c 0 follower - 0 []; c 1 follower - 0 []; a 1 leader a 0 [1]
      """
    try expect(
      lost, isSuspectedAt: 5, saying: ["b probably lost term 1", "The term is lost at 2 of 2 restarts"])
  }

  @Test func aTermThatFallsBesideItsCommitIndexIsNoRestart() throws {
    let fall = """
      \(Self.beginning); b 2 candidate b 1 [1]; b 1 follower - 1 [1]; a 1 leader a 1 [1,1]; b 1 follower - 1 [1,1]
      """
    try expect(fall, isSuspectedAt: 11, saying: ["b probably went back from term 2 to term 1"])
    try expect(fall, isProvenAt: 11)
  }

  @Test func aLeaderThatPrintsOnlyWhenItSavesShowsItsCommitsLate() throws {
    let saved = """
      a 1 candidate a 0 []; b 1 follower a 0 []; c 1 follower a 0 []; a 1 leader a 0 [1]; b 1 follower a 0 [1]
      b 1 follower a 1 [1]
      """
    try expectConforms("\(saved); a 1 leader a 1 [1,1]")
    try expect("\(saved); a 1 leader a 1 [1]", isProvenAt: 6)
  }

  @Test func aRestartMustNotLoseAnEntryThatItsServerHasCommitted() throws {
    let grown = "\(Self.beginning); a 1 leader a 1 [1,1]; b 1 follower a 1 [1,1]; c 1 follower a 1 [1,1]"
    try expectConforms("\(grown); a 1 leader a 2 [1,1]; c 1 follower a 0 [1] restart")
    try expect(
      "\(grown); a 1 leader a 2 [1,1]; c 1 follower a 2 [1,1]; c 1 follower a 0 [1]; c 1 follower a 1 [1]",
      isSuspectedAt: 15, saying: ["c probably lost entry 2", "which it had committed", "log is saved"])
  }

  @Test func aFallWithoutAMarkIsNoRestartIfOthersHaveOne() throws {
    let fall = """
      \(Self.beginning); a 1 leader a 1 [1,1,1]; b 1 follower a 1 [1,1,1]; a 1 leader a 3 [1,1,1]
      b 1 follower a 3 [1,1,1]; b 1 follower a 2 [1,1,1]; b 1 follower a 2 [1,1,1]
      """
    try expectConforms(fall)
    let marked = "\(fall); c 1 follower a 0 [1] restart"
    try expect(marked, isSuspectedAt: 14, saying: ["lowered its commit index from 3 to 2", "run.log:16"])
    try expect(marked, isProvenAt: 14)
  }

  @Test func oneLatePrintGetsOnlyARemark() throws {
    let late = """
      \(Self.beginning); b 1 follower a 0 [1]; b 1 follower a 1 [1]; c 1 follower a 0 [1] restart
      """
    try expectConforms(late, [""])
    let report = try run("check", on: late)
    #expect(report.contains("(run.log:10)") && report.contains("--every-step"), "\(report)")
    try expect(late, isProvenAt: 10)
  }

  @Test func aLeadersCommitIsCheckedAfterItsRestart() throws {
    let report = try run(
      "check",
      on: """
        \(Self.beginning); a 1 leader a 1 [1,1]; a 1 follower a 0 [1,1]; a 2 candidate a 0 [1,1]
        b 2 follower a 1 [1]; a 2 leader a 0 [1,1]; b 2 follower a 1 [1,1]; a 2 leader a 2 [1,1]
        """)
    #expect(report.hasPrefix("VIOLATES CommitCurrentTerm") && report.contains("> run.log:16 "), "\(report)")
  }

  @Test func aShortLogIsCompactedOnlyIfALeadersIsToo() throws {
    let cut = """
      \(Self.beginning); a 1 leader a 1 [1,1]; b 1 follower a 1 [1,1]; a 1 leader a 2 [1,1]
      b 1 follower a 2 [1,1]; b 1 follower a 2 [1]
      """
    let regained = try run("check", on: "\(cut); b 1 follower a 2 [1,1]")
    #expect(regained.hasPrefix("VIOLATES") && regained.contains("> run.log:14 "), "\(regained)")
    let compacted = try run("check", on: "\(cut); a 1 leader a 2 [1]")
    #expect(compacted.hasPrefix("INCONCLUSIVE – the indices of some logs are unknown"), "\(compacted)")
  }

  @Test func onlyCommitsThatAreEarlyAgainAndAgainAreSuspected() throws {
    let once = """
      \(Self.beginning); a 1 leader a 1 [1,1]; a 1 leader a 2 [1,1]; b 1 follower a 1 [1]; c 1 follower a 1 [1]
      b 1 follower a 2 [1,1]
      """
    let remark = try run("check", on: once)
    #expect(remark.hasPrefix("CONFORMS") && remark.contains("(run.log:11)"), "\(remark)")
    #expect(!remark.contains("entries 1–2, with b"), "\(remark)")
    let twice = "\(once); a 1 leader a 2 [1,1,1]; a 1 leader a 3 [1,1,1]; b 1 follower a 3 [1,1,1]"
    try expect(twice, isSuspectedAt: 11, saying: ["a probably committed entry 2 without a quorum"])
    // A vote before its candidacy shows that output is late.
    try expectConforms("\(twice); c 2 follower b 1 [1]; b 2 candidate b 3 [1,1,1]", [""])
  }

  @Test func anEntryThatIsAppliedAgainNeedsARestart() throws {
    func check(_ events: [String]) throws -> String {
      let sandbox = try Sandbox()
      let leader = #""event":"roleChanged","role":"leader","after":{"currentTerm":1}"#
      try sandbox.write(([leader] + events).map { #"{"server":"a",\#($0)}"# + "\n" }.joined(), to: "t.ndjson")
      return try sandbox.run("raft-trace check t.ndjson").output.replacing(/\s+/, with: " ")
    }
    let applies = [1, 2, 1].map { #""event":"applied","index":\#($0)"# }
    let start = #""event":"start""#
    let suspected = try check([start] + applies)
    #expect(suspected.hasPrefix("INCONCLUSIVE – a probably applied entry 1 after entry 2"), "\(suspected)")
    #expect(try check(applies).contains("Possibly, a applied entry 1 after entry 2"))
    #expect(try !check(applies.prefix(2) + [start, applies[2]]).contains("applied entry 1 after"))
  }
}
