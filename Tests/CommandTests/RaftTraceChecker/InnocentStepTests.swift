import RaftTraceTestSupport
import Testing

@Suite("A report blames no step that may be right, and tells none that was not taken", .long)
struct InnocentStepTests {
  private func run(_ command: String, in folder: String) throws -> String {
    let output = try Sandbox().run("cd Tests/Fixtures/Verdict/InnocentSteps/\(folder) && \(command) 2>&1")
      .output
    return output.replacing(/\s+/, with: " ")
  }

  private func minimize(_ folder: String) throws -> String {
    let input = "Tests/Fixtures/Verdict/InnocentSteps/\(folder)/*"
    return try Sandbox().run("raft-trace minimize -o small.ndjson \(input)").output.replacing(
      /\s+/, with: " ")
  }

  private func diagram(_ folder: String) throws -> String {
    try run("raft-trace render -o - --output-format mmd *", in: folder)
  }

  // MARK: - Two explanations

  @Test func `A deposed sender is named beside the follower, and neither gets a failing case`() throws {
    let report = try minimize("deposed-sender-or-careless-follower")
    #expect(
      report.contains("Either it accepted a delayed request of term 1, or ash had stepped down"), "\(report)")
    #expect(!report.contains("ailing case"), "\(report)")
  }

  @Test func `A delayed request stays the cause while its sender still leads`() throws {
    let report = try run(
      "sed 17d run.log | raft-trace check -", in: "deposed-sender-or-careless-follower")
    #expect(report.contains("fir replaced entry 2") && !report.contains("stepped down"), "\(report)")
  }

  @Test func `Cleared votes are cited beside a wrong count`() throws {
    let report = try run("raft-trace check --every-step run.log", in: "voters-forget-candidate-is-blamed")
    #expect(report.contains("without a quorum, or with second votes"), "\(report)")
    #expect(
      report.contains("run.log:10 server 1 no longer has its vote") && report.contains("run.log:12 "),
      "\(report)")
  }

  @Test func `An empty vote after the campaign may have been given and cleared`() throws {
    let report = try run(
      "sed '12d;19s/node=2/node=3/' run.log | raft-trace check --every-step -",
      in: "voters-forget-candidate-is-blamed")
    #expect(report.contains("without a quorum, or with second votes"), "\(report)")
  }

  @Test func `One cleared vote that makes no quorum leaves the count to blame`() throws {
    let report = try run(
      "sed '12d;19d' run.log | raft-trace check --every-step -", in: "voters-forget-candidate-is-blamed")
    #expect(report.contains("became leader without the votes of a quorum"), "\(report)")
  }

  // MARK: - The code that ran

  @Test func `A leader that enters a term without a campaign did not step down`() throws {
    let report = try run("raft-trace check run.log", in: "leader-keeps-role-in-higher-term")
    #expect(report.contains("stayed leader when it entered term 3"), "\(report)")
  }

  @Test func `Entries that move at a snapshot point to the code of snapshots`() throws {
    let report = try run("raft-trace check --every-step run.log", in: "snapshot-cut-blamed-on-append-entries")
    #expect(report.contains("> run.log:14 ") && report.contains("when a snapshot is taken"), "\(report)")
  }

  @Test func `A wrong entry that is appended at a snapshot still points to AppendEntries`() throws {
    let report = try run("raft-trace check --every-step run.log", in: "wrong-append-at-a-snapshot")
    #expect(report.contains("Check where AppendEntries puts"), "\(report)")
  }

  @Test func `A leader that keeps its office still violates the property of quorums`() throws {
    let report = try run(
      "raft-trace check --every-step --only LeaderHasQuorum run.log", in: "leader-raises-its-term-alone")
    #expect(report.hasPrefix("VIOLATES LeaderHasQuorum"), "\(report)")
  }

  @Test func `An election under an outdated configuration is blamed, and no legal change`() throws {
    let report = try run("raft-trace check run.ndjson", in: "stale-configuration-blames-legal-change")
    #expect(report.contains("b probably was elected under an outdated configuration"), "\(report)")
    #expect(report.contains("> run.ndjson:66 "), "\(report)")
  }

  @Test func `A vote that was recorded is not the failing case of the step that clears it`() throws {
    let report = try minimize("failing-case-tests-the-correct-vote")
    #expect(report.contains("p2 forgot its vote") && !report.contains("it records its vote"), "\(report)")
  }

  @Test func `A follower that rejects what continues its snapshot is blamed, and not its leader`() throws {
    let report = try run("raft-trace check run.ndjson", in: "snapshot-loop-blames-the-leader")
    #expect(report.contains("a acknowledged the snapshot up to entry 2, but rejected"), "\(report)")
    #expect(!report.contains("nextIndex"), "\(report)")
  }

  // MARK: - Variables of specifications

  @Test(arguments: [
    ("restart-from-durable-copy-is-blamed", "durableLog"), ("unread-roles-blame-a-legal-truncation", "role"),
  ])
  func anUnreadVariableLeavesTheCauseUnknown(folder: String, variable: String) throws {
    let report = try run("raft-trace check MC.out", in: folder)
    #expect(report.hasPrefix("VIOLATES") && !report.contains(" > "), "\(report)")
    #expect(
      report.contains("Cause unknown: Finding the wrong step needs the values of \(variable),"), "\(report)")
    #expect(report.contains("roles:") == (variable == "role"), "\(report)")
  }

  @Test(arguments: ["persistedVote", "peersTable"])
  func aVariableThatIsNoCopyOfTheLogExcusesNoRestart(name: String) throws {
    let report = try run(
      "sed s/durableLog/\(name)/ MC.out | raft-trace check -", in: "restart-from-durable-copy-is-blamed")
    #expect(report.contains("Cause: In Restart"), "\(report)")
  }

  @Test func `A list of booleans names no voters if the servers count from 0`() throws {
    let report = try run("raft-trace check --details MC.out", in: "booleans-of-servers-from-0")
    #expect(report.hasPrefix("CONFORMS") && !report.contains("counts server 2's vote"), "\(report)")
  }

  @Test func `Votes that are a function to booleans are read`() throws {
    let report = try run("raft-trace check MC.out", in: "votes-as-booleans-are-not-read")
    #expect(
      report.contains("> 12 Campaign(p1)") && report.contains("counted a vote of an earlier term"),
      "\(report)")
  }

  // MARK: - Steps that were not taken

  @Test func `A mutant that keeps a removed configuration installs no snapshot`() throws {
    let hunt =
      "raft-trace hunt --mutation membership-not-rolled-back --seed 23 --jobs 1 -o run.ndjson >/dev/null"
    let report = try Sandbox().run("\(hunt); raft-trace check run.ndjson").output
    #expect(report.hasPrefix("VIOLATES") && report.contains("configuration"), "\(report)")
    #expect(!report.contains("snapshot"), "\(report)")
  }

  @Test func `A client's timeout restarts no server`() throws {
    let picture = try diagram("client-timeout-revives-a-crashed-server")
    #expect(picture.contains("crashes") && !picture.contains("restart"), "\(picture)")
  }

  @Test func `A lost arrow has the entries that were sent`() throws {
    let picture = try diagram("lost-arrow-carries-entries-never-sent")
    #expect(picture.contains("ash-xelm: entries 1–2 to elm and oak (lost)"), "\(picture)")
  }

  @Test func `A state of an earlier term is no new vote`() throws {
    let report = try run("raft-trace check run.log", in: "old-vote-is-drawn-as-a-new-step")
    #expect(report.contains("run.log:22 n3 is in term 1."), "\(report)")
    #expect(try !diagram("old-vote-is-drawn-as-a-new-step").contains("votes for n2"))
  }

  @Test func `A reconnection is told after its cut`() throws {
    let picture = try diagram("reconnection-is-told-before-its-cut")
    #expect(
      picture.contains("elm is connected again<br/>oak is cut off and is connected again"), "\(picture)")
  }
}
