import RaftTraceTestSupport
import Testing

@Suite("The layout of a cluster's first screen", .long, .serialized)
struct ClusterScreenTests {
  private static let expired = "samples/etcd-certificate-expired"

  @Test(arguments: [
    (expired, "DEGRADED", 24), ("Tests/Fixtures/Diagnosis/LostQuorums/three-faults", "OUTAGE", 36),
    ("Tests/Fixtures/Diagnosis/LostQuorums/tally", "OUTAGE", 36),
    ("Tests/Fixtures/Diagnosis/KnownCauses/etcd-address-not-local", "FAULT", 24),
  ])
  func theStateIsTheSecondParagraph(folder: String, state: String, height: Int) throws {
    let text = try Sandbox().run("cd \(folder) && raft-trace check .").output
    let lines = text.split(separator: "\n")
    let paragraphs = text.split(separator: "\n\n")
    #expect(text.count(where: \.isNewline) <= height && lines.allSatisfy { $0.count <= 80 }, "\(text)")
    try #require(paragraphs.count > 3, "\(text)")
    #expect(paragraphs[0] == lines[0] && paragraphs[1].hasPrefix("\(state)  "), "\(text)")
    #expect(lines.last?.wholeMatch(of: /Next: raft-trace .* \.|  journalctl .*/) != nil, "\(text)")
    #expect(!text.contains(/\[[A-Z]\w+\]|propert|term\n +\d|\d\n +(s|min)\b/), "\(text)")
  }

  @Test func namesAndCountsAreInTheDetails() throws {
    let sandbox = try Sandbox()
    #expect(
      try sandbox.run("raft-trace \(Self.expired)").output.contains("They show elections, not replication."))
    let details = try sandbox.run("raft-trace check --details \(Self.expired)").output
    #expect(
      ["\nDEGRADED  ", "[CertificateExpired]", " not observable"].allSatisfy(details.contains), "\(details)")
  }

  @Test func aCauseIsStatedOnce() throws {
    let text = try Sandbox().run("raft-trace Tests/Fixtures/Diagnosis/KnownCauses/etcd-address-not-local")
      .output
    #expect(text.ranges(of: "configured").count == 1, "\(text)")
  }

  @Test(arguments: [("CertificateExpired", true), ("NoQuorum", true), ("SplitCluster", false)])
  func whatFailsTheCommandIsNamed(name: String, fails: Bool) throws {
    let outcome = try Sandbox().run("raft-trace check --fail-on \(name) \(Self.expired)")
    #expect((outcome.status == 1) == fails && outcome.output.contains("--fail-on matches \(name).") == fails)
  }

  @Test func colorMarksTheStateAndTheCause() throws {
    let sandbox = try Sandbox()
    let text = try sandbox.run("raft-trace check --color always \(Self.expired)").output
    #expect(
      text.contains("\u{1B}[1;7;33mDEGRADED\u{1B}[0m") && text.contains("\u{1B}[1mCause: The certificate"))
    #expect(
      try text.replacing(/\u{1B}\[[\d;]+m/, with: "") == sandbox.run("raft-trace \(Self.expired)").output)
  }

  @Test func onlyNotesAndSavedReportsAreSkippedSilently() throws {
    let sandbox = try Sandbox()
    #expect(try sandbox.run("raft-trace samples/etcd-two-leaders").errors.isEmpty)
    let outcome = try sandbox.run(
      "cp -r \(Self.expired) logs; echo hello | tee logs/n4.txt logs/n5.md; raft-trace logs")
    #expect(outcome.errors == "raft-trace: logs: skipped files in no known format: n4.txt, n5.md\n")
  }
}
