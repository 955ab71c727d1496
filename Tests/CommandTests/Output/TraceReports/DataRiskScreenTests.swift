import Foundation
import RaftTraceTestSupport
import Testing

@Suite("When data is at risk, the operator learns that first")
struct DataRiskScreenTests {
  private func run(_ command: String = "check", in folder: String) throws -> Sandbox.Outcome {
    try Sandbox().run("cd Tests/Fixtures/Diagnosis/\(folder) && raft-trace \(command) *")
  }

  private func expect(_ parts: [String], inOrderIn text: String) {
    var rest = text[...]
    for part in parts {
      guard let found = rest.firstRange(of: part) else {
        Issue.record("“\(part)” is missing or out of order in: \(text)")
        return
      }
      rest = rest[found.upperBound...]
    }
  }

  @Test(.long) func aViolationHasTheStateTheDataTheCauseAndTheActionBeforeItsProof() throws {
    let outcome = try run(in: "DisasterRecoveries/etcd-wiped-majority-outvotes")
    #expect(outcome.status == 1)
    #expect(outcome.output.count { $0 == "\n" } <= 24)
    expect(
      [
        "VIOLATES ElectionSafety", "FAULT The cluster has lost committed writes. fir leads term 4.",
        "Data at risk: oak probably has the only copy of the committed entries up to 19 (oak.log.gz:57).",
        "cause: elm and fir restarted with empty state", "First: Copy the data directory of oak.",
        "oak becomes leader in term 2.", "fir becomes leader in term 2", "Rule:",
      ], inOrderIn: outcome.words)
  }

  @Test(
    arguments: TestScale.sample([
      "check --details", "check --json", "check --output-format markdown", "stats --details",
      "view --no-open -o -",
    ]))
  func everyOutputNamesTheHolder(command: String) throws {
    let report = try run(command, in: "DisasterRecoveries/etcd-wiped-majority-outvotes").words
    #expect(report.contains(/oak (probably has|may have) the only copy/))
    #expect(report.contains("Copy the data directory of oak"))
  }

  @Test(.long) func scriptsGetTheHoldersAndTheSteps() throws {
    let output = try run("check --json", in: "DisasterRecoveries/etcd-wiped-majority-outvotes").output
    let report = try JSONSerialization.jsonObject(with: Data(output.utf8)) as? [String: Any]
    let risk = try #require(report?["dataAtRisk"] as? [String: Any])
    let steps = try #require(risk["steps"] as? [[String: Any]])
    #expect(risk["kind"] as? String == "lostWrites")
    #expect(risk["holders"] as? [String] == ["oak"])
    #expect(steps.first?["kind"] as? String == "backup")
    #expect(steps.prefix(3).allSatisfy { $0["destructive"] as? Bool == false })
    #expect(steps.last?["destructive"] as? Bool == true)
  }

  @Test(.long) func aConvertedTraceNamesTheSameHolder() throws {
    let logs = "Tests/Fixtures/Diagnosis/DisasterRecoveries/etcd-wiped-majority-outvotes/*"
    let report = try Sandbox().run("raft-trace convert -o t.ndjson \(logs); raft-trace check t.ndjson").words
    #expect(report.contains("Data at risk: oak probably has the only copy"))
  }

  @Test(arguments: TestScale.sample(["etcd-third-not-restarted", "etcd-wiped-pair-repeats-terms"]))
  func anUndecidedWipeStillAsksForTheCopy(folder: String) throws {
    let report = try run(in: "DisasterRecoveries/\(folder)").words
    expect(
      ["INCONCLUSIVE", "Data at risk: n3 may have the only copy", "First: Copy the data directory of n3."],
      inOrderIn: report)
  }

  @Test(
    .long,
    arguments: [
      ("nomad-rolling-wipe", "NO FAULT n1.global leads term 3."),
      ("nats-rolling-wipe", "NO FAULT n2 leads"),
      ("etcd-restore", "NO FAULT n3 leads term 3. An operator restored a backup."),
      ("etcd-force-new-cluster", "n3 leads term 5. An operator forced a new cluster on n2."),
      ("nacos-standalone-recreated", "The cluster was re-created."),
    ])
  func anOrderlyRecoveryEndangersNothing(folder: String, state: String) throws {
    #expect(try !run("check --json", in: "DisasterRecoveries/\(folder)").output.contains("dataAtRisk"))
    let report = try run(in: "DisasterRecoveries/\(folder)").words
    #expect(!report.contains("split"))
    #expect(report.contains(state), "\(report)")
  }

  @Test(
    arguments: TestScale.sample([
      ("etcd-wiped-majority-outvotes", "fir* oak*", "oak"), ("etcd-wipe-two", "n1* n2*", "n1"),
    ]))
  func aMemberWithoutALogIsNoHolder(folder: String, logs: String, holder: String) throws {
    let command = "cd Tests/Fixtures/Diagnosis/DisasterRecoveries/\(folder) && raft-trace check \(logs)"
    let report = try Sandbox().run(command).words
    #expect(report.contains("First: Copy the data directory of \(holder)."), "\(report)")
  }

  @Test(.long) func anUndecidedLossIsRepairedOnlyIfConfirmed() throws {
    let markdown = try run(
      "check --output-format markdown", in: "DisasterRecoveries/etcd-third-not-restarted")
    expect(
      [
        "**Data at risk:** n3", "**First:** Copy", "<details>", "If confirmed, to fix it:",
        "Rebuild all members",
      ],
      inOrderIn: markdown.words)
  }

  @Test func anImplementerGetsNoAdviceOnBackups() throws {
    let report = try Sandbox().run("raft-trace check samples/vote-forgotten/trace.ndjson").words
    #expect(report.hasPrefix("VIOLATES"))
    #expect(!report.contains("Data at risk"))
  }

  @Test(.long) func aSplitNamesTheForcedStartAndNoSymptomOfIt() throws {
    let report = try run(in: "DisasterRecoveries/etcd-force-after-shutdown").words
    expect(
      [
        "CONFORMS – the cluster is probably split", "Data at risk: n1 may have writes that n2 and n3 lack",
        "n1 was started with --force-new-cluster", "First: Back up each side",
        "The cluster IDs can be equal.",
      ], inOrderIn: report)
    #expect(!report.contains(/n1 (is )?down/), "\(report)")
  }

  @Test(.long) func aForcedStartWarnsOfTheMembersThatMayStillRun() throws {
    let report = try run(in: "DisasterRecoveries/etcd-force-just-now").words
    #expect(report.hasPrefix("CONFORMS – the cluster may be split"))
    #expect(report.contains("If n2 and n3 still run, the cluster is split: back up both sides first."))
  }
}
