import RaftTraceTestSupport
import Testing

@Suite("stats reads the steps and the state that check has")
struct StatsAgreementTests {
  private static let twoLeaders = "samples/etcd-two-leaders/n?.log"

  private func report(_ command: String, _ files: String) throws -> JSONValue {
    try JSONValue(Sandbox().run("raft-trace \(command) --json \(files)").output)
  }

  /// The keys of a document, and those of its members as `member.key`.
  private func keys(of value: JSONValue, levels: Int = 2) -> Set<String> {
    guard levels > 0 else { return [] }
    switch value {
    case .array(let elements): return Set(elements.flatMap { keys(of: $0, levels: levels) })
    case .object(let members):
      let nested = members.flatMap { name, member in
        keys(of: member, levels: levels - 1).map { "\(name).\($0)" }
      }
      return Set(members.keys).union(nested)
    default: return []
    }
  }

  @Test(arguments: TestScale.sample(Samples.traces))
  func `Both give the same state and phases, and keep their keys`(files: String) throws {
    let check = try report("check", files)
    let stats = try report("stats", files)
    #expect(stats["state"] == check["state"])
    #expect(stats["phases"] == check["phases"])
    #expect(check["verdict"] != .string("violates") || stats["state"] != .string("NO FAULT"))

    let promised = try JSONValue(PackageFile.text("Tests/Fixtures/Output/SampleKeys/keys.json"))
    for (command, document) in [("check", check), ("stats", stats)] {
      guard case .string(let names)? = promised[files]?[command] else {
        Issue.record("keys.json lacks \(command) for \(files)")
        continue
      }
      #expect(Set(names.split(separator: " ").map(String.init)).subtracting(keys(of: document)) == [])
    }
  }

  @Test(arguments: TestScale.sample(["", "--since 07:00:46"]))
  func `Two leaders of a term are a fault, also in a later period`(options: String) throws {
    let stats = try report("stats \(options)", Self.twoLeaders)
    #expect(stats["state"] == .string("FAULT"))
    #expect(stats["phases"] != nil)
  }

  @Test(.long) func `The text names the violation, and the command still succeeds`() throws {
    let outcome = try Sandbox().run("raft-trace stats \(Self.twoLeaders)")
    #expect(outcome.status == 0)
    #expect(outcome.words.hasPrefix("FAULT"))
    #expect(
      outcome.words.contains("ElectionSafety is violated: n2 and n3 lost state, and term 2 had two leaders."))
  }

  @Test func `A leader that votes and steps down in one handler does not lead the new term`() throws {
    let file = "Tests/Fixtures/Verdict/BorderlineTraces/vote-before-step-down.ndjson"
    guard case .array(let groups)? = try report("stats", file)["groups"],
      case .array(let leaders)? = groups.first?["leaders"]
    else {
      Issue.record("The report has no leaders.")
      return
    }
    #expect(leaders.map { $0["server"] } == [.string("ash"), .string("elm")])
  }
}
