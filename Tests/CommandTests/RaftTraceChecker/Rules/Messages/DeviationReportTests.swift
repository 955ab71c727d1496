import RaftTraceTestSupport
import Testing

@Suite("A deviation is a warning in every output", .long, .serialized)
struct DeviationReportTests {
  private static let trace = "Tests/Fixtures/Verdict/BorderlineTraces/late-rejection.ndjson"

  @Test(
    "It is cited with its line, and fails the command only on request",
    arguments: [
      ("", "late-rejection.ndjson:9"), ("--details", "late-rejection.ndjson:9"),
      ("--each --details", "late-rejection.ndjson:9"),
      ("--output-format markdown", "late-rejection.ndjson:9`"),
      ("--output-format junit", "late-rejection.ndjson:9"), ("--output-format sarif", #""startLine": 9"#),
      ("--json", #""line": 9"#), ("--follow --json - <", #""type":"deviation""#),
    ])
  func formats(options: String, place: String) throws {
    let sandbox = try Sandbox()
    let outcome = try sandbox.run("raft-trace check \(options) \(Self.trace)")
    #expect(outcome.status == 0 && !outcome.output.contains("VIOLATES"), "\(outcome)")
    for text in ["deviation", "nextAboveMatch", place] {
      #expect(outcome.output.contains(text), "\(outcome)")
    }
    #expect(try sandbox.run("raft-trace check --fail-on warning \(options) \(Self.trace)").status == 1)
  }

  @Test("The JSON report follows its schema")
  func schema() throws {
    let report = try JSONValue(Sandbox().run("raft-trace check --json \(Self.trace)").output)
    #expect(try JSONSchema(PackageFile.text("Documentation/report.schema.json")).accepts(report))
    #expect(report["verdict"] == .string("conforms") && report["deviations"] != nil)
  }

  @Test("The named dialect parameter accepts the step")
  func dialect() throws {
    let sandbox = try Sandbox()
    _ = try sandbox.run(
      #"sed -e '9s/"nextIndex":{"n2":2},"matchIndex":{"n2":2}/"matchIndex":{"n2":1}/' \#(Self.trace) > t.ndjson"#
    )
    let words = try sandbox.run("raft-trace check t.ndjson").output.split(whereSeparator: \.isWhitespace)
    #expect(words.contains("matchDoesNotFall") && words.contains("reusesIdentities=true."))
    let accepted = try sandbox.run(
      "raft-trace check --fail-on warning --dialect reusesIdentities=true t.ndjson")
    #expect(accepted.status == 0)
  }

  @Test("A later violation has the headline, and is what minimize keeps")
  func violation() throws {
    let sandbox = try Sandbox()
    let none = try sandbox.run("raft-trace minimize \(Self.trace)")
    #expect(
      none.status == 3 && none.errors.contains("only deviations from the paper (nextAboveMatch)"))
    _ = try sandbox.run(
      #"(cat \#(Self.trace); echo '{"event":"observed","server":"n1","after":{"currentTerm":1}}') > t.ndjson"#
    )
    let outcome = try sandbox.run("raft-trace check t.ndjson")
    #expect(outcome.status == 1 && outcome.output.hasPrefix("VIOLATES"))
    #expect(outcome.output.contains("t.ndjson:10"))
    #expect(try sandbox.run("raft-trace check --details t.ndjson").output.contains("nextAboveMatch"))
    #expect(try sandbox.run("raft-trace minimize -o small.ndjson t.ndjson").status == 0)
    #expect(
      try sandbox.run("raft-trace check --details small.ndjson").output.contains("VIOLATES TermMonotonic"))
  }
}
