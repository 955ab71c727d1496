import RaftTraceTestSupport
import Testing

@Suite("The forms of a behavior", .long, .serialized)
struct BehaviorFormTests {
  private static let behavior = "Tests/Fixtures/Verdict/SpecBehaviors/stale-log"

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
      // Only an action tells whose step it was if no server changes, so the dependencies differ too.
      ("cat \(Self.behavior).tla.gz", ["line", "failure", "action", "cause", "dependencies"]),
    ]
    for (command, lacks) in forms {
      let other = try report(command)
      for key in ["verdict", "kind", "servers"] { #expect(other[key] == text[key], "\(command): \(key)") }
      #expect(
        removing(lacks, from: other["behavior"] ?? .null) == removing(lacks, from: expected), "\(command)")
    }
  }

  @Test("A counterexample of FizzBee and one in ITF name their wrong step, by their own numbers")
  func otherCheckers() throws {
    // A and B campaign in term 1, and C votes for both.
    let steps = [("Init", "---"), ("Stand", "A--"), ("Stand", "AB-"), ("Vote", "ABA"), ("Revote", "ABB")]
    var console: String = "FAILED: Model checker failed. Invariant:  OneVote\n"
    var states: [String] = []
    for (action, votes) in steps {
      console += "------\n\(action)\n--\nstate: {}\n"
      var servers: [String] = []
      for (name, vote) in zip("ABC", votes) {
        let term = vote == "-" ? 0 : 1
        let role = vote == name ? "Candidate" : "Follower"
        let choice = vote == "-" ? "Nil" : "\(vote)#0"
        console += "\(name)#0: fields(term = \(term), role = \"\(role)\", votedFor = \"\(choice)\")\n"
        servers.append(#"["\#(name)#0",{"term":\#(term),"role":"\#(role)","votedFor":"\#(choice)"}]"#)
      }
      states.append(
        "{\"mbt::actionTaken\":\"\(action)\",\"nodes\":{\"#map\":[\(servers.joined(separator: ","))]}}")
    }
    let itf = #"{"vars":["nodes"],"states":[\#(states.joined(separator: ","))]}"#
    for (text, number) in [(console, "5"), (itf, "4")] {
      let step = try report("printf %s '\(text)'")["behavior"]?["wrongStep"]
      #expect(try step?["state"] == JSONValue(number), "\(text)")
      #expect(step?["action"]?["name"] == .string("Revote"))
    }
  }

  @Test("The behaviors of two files are not compared with each other")
  func severalFiles() throws {
    let outcome = try Sandbox().run(
      "gzip -dc \(Self.behavior).out.gz | sed '/^Error/d; /^State 20:/,$d' > a.out; sed s/s2/s4/g a.out | raft-trace convert > b.ndjson; raft-trace check a.out b.ndjson"
    )
    #expect(outcome.output.hasPrefix("CONFORMS"), "\(outcome.output)")
  }

  @Test(
    "The last state of a cut output is not the failing one",
    arguments: [("head -c 9000", true), ("sed '/^State 9:/,$d'", false)])
  func cutOutput(cut: String, isMalformed: Bool) throws {
    let outcome = try Sandbox().run("gzip -dc \(Self.behavior).out.gz | \(cut) | raft-trace check --json")
    let behavior = try #require(try JSONValue(outcome.output)["behavior"])
    #expect((outcome.status == 65) == isMalformed)
    #expect(behavior["isCutOff"] != nil)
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
