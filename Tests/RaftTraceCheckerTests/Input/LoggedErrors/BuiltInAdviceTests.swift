import Foundation
import RaftTraceChecker
import RaftTraceTestSupport
import Testing

@Suite struct BuiltInAdviceTests {
  private static let files = Dictionary(
    uniqueKeysWithValues: Program.all.compactMap { program in
      Program.adviceFile(named: program.name).map { (program.name, $0) }
    })
  private static let entries = files.flatMap { program, system in
    system.entries.map { (place: "\(program) \($0.key)", cause: $0.key, advice: $0.value) }
  }
  private static let shared = CauseTable.builtIn.causes.filter(\.isProblem)

  /// Whether a step has a goal, what to do for it, and then the page with the rest.
  private static func guidesThroughPage(_ text: String) -> Bool {
    let form = #/To [^,.`]+, .+\. For the rest, follow https://\S+(?: (?:or|and then) https://\S+)?/#
    return text.wholeMatch(of: form) != nil
  }

  @Test func everyFileBelongsToAProgramAndLinksToItsDocumentation() {
    // RKE2 has only the advice for etcd.
    #expect(
      Set(Self.files.keys).union(["rke2"]) == Set(Program.all.filter { !$0.advice.isEmpty }.map(\.name)))
    #expect(Self.files.values.allSatisfy { $0.backup != nil || $0.data != nil })
    for entry in Self.entries {
      #expect(entry.advice.source?.hasPrefix("https://") == true, "\(entry.place)")
    }
  }

  @Test func onlyUnusableDataIsEverDestroyed() {
    let causes = Self.entries.filter { entry in
      entry.advice.repair.contains { $0.isDestructive && $0.conditions != [.dataIsSaved] }
    }.map(\.cause)
    #expect(
      Set(causes) == [
        "ClusterIDMismatch", "DamagedData", "EmptyDataDirectory", "InconsistentData", "NeverStarted",
      ])
  }

  @Test func usableDataIsReplacedOnlyAfterABackupOfWhatIsAtRisk() {
    let entries = Self.entries.filter { entry in
      entry.advice.repair.contains { $0.isDestructive && $0.conditions.contains(.dataIsSaved) }
    }
    #expect(Set(entries.map(\.cause)) == ["SplitCluster", "LostWrites", "ForcedBesideQuorum"])
    for entry in entries {
      let precaution = entry.advice.precaution ?? CauseTable.builtIn[entry.cause]?.advice.precaution
      #expect(precaution?.contains(/Back up|Copy/) == true, "\(entry.place)")
    }
  }

  @Test func everyStepThatRemovesSomethingIsMarked() {
    let removals = [
      "member remove", "remove-peer", "peer-remove", "forget_cluster_node", "cluster/kick", "delete node",
      "rm -",
      "force-new-cluster", "cluster-reset", "peers.json", "snapshot restore", "force_boot", "empty its",
      "empty the",
    ]
    for (place, advice) in Self.entries.map({ ($0.place, $0.advice) })
      + Self.shared.map({ ($0.name, $0.advice) })
    {
      let harmless =
        [advice.precaution ?? "", advice.confirmation ?? ""]
        + advice.repair.filter { !$0.isDestructive }.flatMap { [$0.text] + $0.details }
      #expect(!harmless.contains { text in removals.contains { text.contains($0) } }, "\(place)")
    }
    let marked = Self.entries.flatMap { $0.advice.repair }.filter(\.isDestructive).map(\.text)
    #expect(marked.contains { text in removals.contains { text.contains($0) } })
  }

  /// `python3 Tests/Clusters repair` and the live test of etcd record the sentences with which they repaired each cluster.
  @Test func aDestructiveProcedureWasFollowedInTheLabOrGuidesThroughAPage() throws {
    let record = Data(try PackageFile.text("Tests/Clusters/repairing/followed.json").utf8)
    let trials = try JSONDecoder().decode([String: [String]].self, from: record)
    for (program, system) in Self.files {
      let own = trials.filter { $0.key.prefix { $0 != ":" && $0 != "-" } == program }.values
      for step in system.entries.values.flatMap(\.repair) where step.isDestructive {
        if step.details.isEmpty, Self.guidesThroughPage(step.text) { continue }
        let sentences = ([step.text] + step.details).flatMap {
          $0.replacing(". ", with: ".\n").split(separator: "\n").map(String.init)
        }
        // A trial skips the sentences for other variants, but it does nothing else, and keeps the order.
        let fitting = own.filter { trial in sentences.filter { trial.contains($0) } == trial }
        let untried = Set(sentences).subtracting(fitting.joined())
        #expect(untried.isEmpty, "\(program): follow it in the rig, or guide the reader through its page")
      }
    }
  }

  /// A page has several procedures, and its first one may destroy what the advice has just saved.
  @Test func aStepWithALinkSaysWhatToDoAndWhatToLeaveOut() {
    let steps = Self.entries.flatMap { entry in entry.advice.repair.map { (entry.place, $0.text) } }
    let links = steps.filter { $0.1.contains("follow https://") }
    #expect(links.count > 40)
    for (place, text) in links {
      #expect(Self.guidesThroughPage(text), "\(place)")
      #expect(text.contains(/(?i)\b(without|no|not|never|only|leave out)\b.*For the rest/), "\(place)")
    }
  }

  @Test func aResetOfK3sRestoresNoSnapshotOverIntactData() throws {
    let steps = try #require(Self.files["k3s"]).entries.values.flatMap(\.repair)
    let resets = steps.filter { $0.text.contains("docs.k3s.io/cli/etcd-snapshot") }
    #expect(resets.count == 6)
    #expect(resets.allSatisfy { $0.text.contains("without `--cluster-reset-restore-path`") })
  }

  @Test(arguments: [("endpoint hashkv", "--rev="), ("join_cluster", "stop_app")])
  func aCommandComesWithWhatItNeeds(command: String, need: String) {
    let texts = Self.entries.flatMap { [$0.advice.confirmation ?? ""] + $0.advice.repair.map(\.text) }
    let uses = texts.filter { $0.contains(command) }
    #expect(!uses.isEmpty && uses.allSatisfy { $0.contains(need) })
  }

  @Test func theSharedTableNamesNoSystemsTool() {
    for cause in Self.shared {
      #expect(cause.advice.confirmation != nil && !cause.advice.repair.contains(where: \.isDestructive))
      let tools = ["etcdctl", "consul ", "vault ", "nomad ", "kafka-", "rabbitmq", "peers file"]
      #expect(!tools.contains { cause.generalAdvice.contains($0) }, "\(cause.name)")
    }
  }
}
