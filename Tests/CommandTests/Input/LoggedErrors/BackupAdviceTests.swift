import Foundation
import RaftTraceChecker
import RaftTraceTestSupport
import Testing

@testable import TraceDiagnosis

@Suite("Every member is backed up before a step that can discard data")
struct BackupAdviceTests {
  private struct Entry {
    let place: String
    let advice: Advice
    let backup: Backup
  }

  private static let shared = CauseTable.builtIn.causes.filter(\.isProblem)
  private static let entries =
    shared.map { Entry(place: $0.name, advice: $0.advice, backup: Backup()) }
    + Program.all.flatMap { program in
      program.advice.flatMap { system in
        let backup = Backup(command: system.backup, data: system.data)
        return system.entries.map {
          Entry(place: "\(program.name) \($0.key)", advice: $0.value, backup: backup)
        }
      }
    }

  private func canDiscardData(_ text: String) -> Bool {
    let signs = [
      "member remove", "remove-peer", "snapshot restore", "compaction", "empty its", "empty each", "erases",
      "move the contents", "copy back", "it back to", "without their data", "`mv ", "follow https://",
      "for replacing a", "for recovering", "for inconsistent data", "replace the disk",
    ]
    return signs.contains { text.contains($0) }
  }

  private func copiesEveryMember(_ text: String) -> Bool {
    text.contains(/(?i)copy [^.]*(\.\w+)? of every (other )?member/)
  }

  @Test func inTheAdviceForEverySystemAndCause() {
    var count = 0
    for entry in Self.entries {
      var plan = Plan()
      plan.begin(with: entry.advice, isOngoing: true, about: [])
      for step in entry.advice.repair { plan.add(step, about: [], after: entry.backup) }
      let first = plan.steps.firstIndex { $0.isDestructive || canDiscardData($0.advice.text) }
      guard let first else { continue }
      count += 1
      // A precaution does not count, because clients go on writing after it.
      let backups = plan.steps[..<first].filter { $0.kind == .backup }
      #expect(backups.contains { copiesEveryMember($0.advice.text) }, "\(entry.place)")
    }
    #expect(count > 50)
  }

  @Test func inEveryPrecautionAndEveryFixForAPaste() {
    for entry in Self.entries {
      if let text = entry.advice.precaution { #expect(copiesEveryMember(text), "\(entry.place)") }
      for usual in entry.advice.usualCauses where canDiscardData(usual.fix) {
        #expect(usual.fix.lowercased().contains("back up every member, and follow"), "\(entry.place)")
      }
    }
  }

  @Test func inTheExplanationOfACause() throws {
    let text = try Sandbox().run("raft-trace explain DamagedData").words
    #expect(
      text.contains("Copy the data directory of every member. Follow the system's procedure"), "\(text)")
  }

  @Test(
    .long,
    arguments: TestScale.sample([
      "DisasterRecoveries/etcd-wiped-majority-outvotes", "DisasterRecoveries/etcd-force-evicts-majority",
      "DisasterRecoveries/etcd-force-on-other-port", "RiskyRepairs/etcd-majority-damaged",
      "RiskyRepairs/vault-damaged-after-init", "LostQuorums/two-cluster-ids",
    ]))
  func inAReport(folder: String) throws {
    let output = try Sandbox().run("raft-trace check --json Tests/Fixtures/Diagnosis/\(folder)/*").output
    let report = try JSONSerialization.jsonObject(with: Data(output.utf8)) as? [String: Any]
    let incidents = try #require(report?["incidents"] as? [[String: Any]])
    let plans = incidents.compactMap { ($0["advice"] as? [String: Any])?["steps"] as? [[String: Any]] }
    let risky = plans.filter { $0.contains { $0["destructive"] as? Bool == true } }
    #expect(!risky.isEmpty)
    for steps in risky {
      let harmless = steps.prefix { $0["destructive"] as? Bool == false }
      let last = harmless.last { $0["kind"] as? String == "backup" }
      #expect(copiesEveryMember(last?["text"] as? String ?? ""))
    }
  }

  @Test func aSplitIsNeverSentToTheGuideThatForcesARecovery() {
    let splits = Self.entries.filter { $0.place.hasSuffix(" SplitCluster") }
    #expect(splits.count >= 6)
    for entry in splits {
      let texts = entry.advice.repair.map(\.text) + [entry.advice.source ?? ""]
      #expect(
        !texts.contains { $0.contains(/lost-quorum|recovery-outage|outage-recovery/) }, "\(entry.place)")
    }
  }
}
