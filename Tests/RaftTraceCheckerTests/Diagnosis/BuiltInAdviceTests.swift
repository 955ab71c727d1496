import RaftTraceChecker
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

  @Test func everyFileBelongsToAProgramAndLinksToItsDocumentation() {
    #expect(Set(Self.files.keys) == Set(Program.all.map(\.name)))
    #expect(Self.files.values.allSatisfy { $0.backup != nil })
    for entry in Self.entries {
      #expect(entry.advice.source?.hasPrefix("https://") == true, "\(entry.place)")
    }
  }

  @Test func onlyUnusableDataIsEverDestroyed() {
    let causes = Self.entries.filter { $0.advice.repair.contains(where: \.isDestructive) }.map(\.cause)
    #expect(Set(causes) == ["DamagedData", "EmptyDataDirectory", "InconsistentData", "NeverStarted"])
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
      let harmless = [advice.confirmation ?? ""] + advice.repair.filter { !$0.isDestructive }.map(\.text)
      #expect(!harmless.contains { text in removals.contains { text.contains($0) } }, "\(place)")
    }
  }

  @Test func theSharedTableNamesNoSystemsTool() {
    for cause in Self.shared {
      #expect(cause.advice.confirmation != nil && !cause.advice.repair.contains(where: \.isDestructive))
      let tools = ["etcdctl", "consul ", "vault ", "nomad ", "kafka-", "rabbitmq", "peers file"]
      #expect(!tools.contains { cause.generalAdvice.contains($0) }, "\(cause.name)")
    }
  }
}
