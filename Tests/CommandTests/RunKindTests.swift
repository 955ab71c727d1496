import RaftTraceTestSupport
import Testing

@Suite("The kind of a run, and the forms of a behavior", .serialized)
struct RunKindTests {
  private static let behavior = "Tests/Fixtures/Behaviors/stale-log"

  private func report(_ command: String) throws -> JSONValue {
    try JSONValue(Sandbox().run("\(command) | raft-trace check --json").output)
  }

  private func removing(_ keys: Set<String>, from value: JSONValue) -> JSONValue {
    switch value {
    case .object(let members):
      // An action's line is that of its definition, which all forms share.
      let kept = members.filter { members["module"] != nil || !keys.contains($0.key) }
      return .object(kept.mapValues { removing(keys, from: $0) })
    case .array(let values): return .array(values.map { removing(keys, from: $0) })
    default: return value
    }
  }

  @Test("Text, -tool, JSON, module and conversion give one report, apart from what a form does not hold")
  func oneReport() throws {
    let text = try report("cat \(Self.behavior).out.gz")
    let expected = try #require(text["behavior"])
    #expect(try expected["wrongStep"]?["state"] == JSONValue("49"))
    let forms: [(command: String, lacks: Set<String>)] = [
      ("raft-trace convert < \(Self.behavior).out.gz", []), ("cat \(Self.behavior).tool.out.gz", ["line"]),
      ("cat \(Self.behavior).json.gz", ["line", "failure"]),
      ("cat \(Self.behavior).tla.gz", ["line", "failure", "action", "cause"]),
    ]
    for (command, lacks) in forms {
      let other = try report(command)
      for key in ["verdict", "kind", "servers"] { #expect(other[key] == text[key], "\(command): \(key)") }
      #expect(
        removing(lacks, from: other["behavior"] ?? .null) == removing(lacks, from: expected), "\(command)")
    }
  }

  @Test(
    "The kind is inferred or given, and convert and minimize keep it",
    arguments: [
      ("cat Tests/Fixtures/Released/converted-logs.ndjson", "cluster"),
      ("cat Tests/Fixtures/Released/simulated.ndjson", "test"),
      ("cat Tests/Fixtures/Released/converted-behavior.ndjson", "model"),
      ("cat Tests/Fixtures/Released/minimized-behavior.ndjson", "model"),
      ("cat Tests/Fixtures/Released/converted-states.itf.json", "cluster"),
      ("raft-trace convert Tests/Fuzzing/Seeds/lab.log", "test"),
      ("raft-trace convert --kind test \(behavior).out.gz", "test"),
      ("raft-trace convert --kind test Tests/Fixtures/Released/converted-behavior.ndjson", "test"),
      ("raft-trace minimize --kind test samples/vote-forgotten/trace.ndjson", "test"),
      ("raft-trace minimize \(behavior).out.gz", "model"),
    ])
  func kinds(command: String, kind: String) throws {
    #expect(try report(command)["kind"] == .string(kind))
  }

  @Test("The arguments of actions are redacted", arguments: ["convert", "check", "check --json"])
  func redaction(command: String) throws {
    let renamed = "gzip -dc \(Self.behavior).out.gz | sed 's/s2/zeus2/g; s/,y)/,payroll)/; s/> y/> payroll/g'"
    let output = try Sandbox().run("\(renamed) | raft-trace \(command) --redact").output
    #expect(output.contains("ClientRequest") && !output.contains("zeus") && !output.contains("payroll"))
  }

  @Test("TLC's .dot file is refused as a state graph")
  func stateGraph() throws {
    let outcome = try Sandbox().run(#"printf 'strict digraph DiskGraph {\n1 -> 2;\n}\n' | raft-trace check"#)
    #expect(outcome.errors.contains("found a state graph of TLC"))
  }
}
