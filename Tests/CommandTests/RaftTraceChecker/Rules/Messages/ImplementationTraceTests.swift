import RaftTraceTestSupport
import Testing

@Suite("Traces as implementations record them", .long)
struct ImplementationTraceTests {
  struct Case: CustomTestStringConvertible {
    let arguments: String
    let status: Int32
    let says: String
    var never = "VIOLATES"

    var testDescription: String { arguments }
  }

  private static let cases = [
    Case(
      arguments: "acknowledged-entry-lost.ndjson", status: 1,
      says: "denied having an entry that it had acknowledged",
      never: "no step"),
    Case(
      arguments: "commit-without-quorum.ndjson", status: 1, says: "an entry that no quorum had acknowledged",
      never: "no step"),
    Case(
      arguments: "old-term-commit.ndjson", status: 1,
      says: "VIOLATES CommitCurrentTerm – n2 committed an entry of an earlier term", never: "no step"),
    Case(arguments: "half-step.ndjson", status: 0, says: "CONFORMS", never: "also led"),
    Case(arguments: "late-snapshot.ndjson", status: 0, says: "CONFORMS"),
    Case(arguments: "ignored-reply.ndjson", status: 0, says: "explain higherTermIsAdopted"),
    Case(arguments: "old-reply-term.ndjson", status: 0, says: "explain responseOfRequestTerm"),
    Case(arguments: "late-request.ndjson", status: 0, says: "explain requestOfOneTerm"),
    Case(arguments: "reelected-leader.ndjson.gz", status: 0, says: "explain requestOfOneTerm"),
    Case(
      arguments: "killed-instance.ndjson", status: 2,
      says: "a killed instance of n1 seems to be still running"),
    Case(arguments: "previous-test.log", status: 2, says: "INCONCLUSIVE", never: "both appear to lead"),
    Case(
      arguments: "TestA.ndjson TestB.ndjson", status: 2, says: "check them with --each", never: "also led"),
    Case(
      arguments: "--mapping no-leader-rule.yaml no-leader-rule.log", status: 2,
      says: "the mapping read no leader", never: "has no leader"),
    Case(arguments: "former-leader-compacts.ndjson", status: 0, says: "CONFORMS"),
    Case(arguments: "rpc-per-peer.ndjson", status: 0, says: "CONFORMS"),
    Case(arguments: "killed-instance-replies.ndjson", status: 2, says: "a killed instance of n3"),
    Case(arguments: "killed-leader-sends.ndjson", status: 2, says: "a killed instance of n1"),
    Case(
      arguments: "term-lost-in-named-process.ndjson", status: 1, says: "VIOLATES", never: "killed instance"),
    Case(
      arguments: "duplicated-acknowledgement.ndjson", status: 1,
      says: "an entry that no quorum had acknowledged", never: "no step"
    ),
    Case(
      arguments: "--details message-to-stranger.ndjson", status: 0, says: "the membership that includes n4"),
    Case(arguments: "maelstrom.log", status: 0, says: "CONFORMS"),
    Case(arguments: "python-times.ndjson", status: 2, says: "3 events", never: "could not be parsed"),
    Case(arguments: "node0.log node1.log node2.log", status: 2, says: "node1 leads term 1"),
    Case(arguments: "term-of-message.log", status: 2, says: "server 2 leads term 2", never: "lead term 2"),
    Case(
      arguments: "--mapping killed-instance-commits.yaml killed-instance-commits.log", status: 2,
      says: "a killed instance of S0"),
  ]

  private static func sandbox() throws -> Sandbox {
    let sandbox = try Sandbox()
    _ = try sandbox.run("cp Tests/Fixtures/Verdict/ImplementationTraces/* .")
    return sandbox
  }

  private static func words(_ text: String) -> String {
    text.split(whereSeparator: \.isWhitespace).joined(separator: " ")
  }

  @Test("The report says what happened", arguments: cases)
  func report(expected: Case) throws {
    let sandbox = try Self.sandbox()
    let outcome = try sandbox.run("raft-trace check \(expected.arguments)")
    let text = Self.words(outcome.output)
    #expect(
      outcome.status == expected.status && text.contains(expected.says) && !text.contains(expected.never),
      "\(outcome)")
    let schema = try JSONSchema(PackageFile.text("Documentation/report.schema.json"))
    #expect(
      schema.accepts(
        try JSONValue(sandbox.run("raft-trace check --json \(expected.arguments)").output)))
  }

  @Test("The lines of a replaced process are skipped")
  func process() throws {
    let outcome = try Self.sandbox().run(
      #"sed '1s/"version":1/"version":3/; 12s/}$/,"process":"new"}/; 13,$s/}$/,"process":"old"}/' killed-instance.ndjson > t.ndjson; raft-trace check t.ndjson"#
    )
    #expect(outcome.status == 0, "\(outcome)")
  }

  @Test("A report cites the caller, which survives a conversion")
  func caller() throws {
    let outcome = try Self.sandbox().run(
      #"sed '1s/"version":1/"version":3/; $s/}$/,"caller":"raft.go:412"}/' old-term-commit.ndjson > t.ndjson; raft-trace convert t.ndjson -o u.ndjson; raft-trace check u.ndjson"#
    )
    #expect(outcome.status == 1 && outcome.output.contains("raft.go:412"), "\(outcome)")
  }

  @Test(
    "Maelstrom's messages are checked as JSON and as EDN",
    arguments: ["", #"s/"\([a-z_]*\)":/:\1 /g; s/^/INFO maelstrom.net :recv /"#])
  func maelstrom(spelling: String) throws {
    let outcome = try Self.sandbox().run(
      "sed '8d; \(spelling)' maelstrom.log > bug.log; raft-trace check bug.log")
    #expect(
      outcome.status == 1 && outcome.output.contains("an entry that no quorum had acknowledged"), "\(outcome)"
    )
  }

  @Test("An entry is called lost only if a step is shown that can remove it")
  func neverStored() throws {
    let trace = PackageFile.root + "/Documentation/Bugs/raftjs-truncates-without-conflict.ndjson"
    #expect(try Sandbox().run("raft-trace check '\(trace)'").output.contains("n3 lost an entry"))
    let withoutRequest = try Sandbox().run("grep -v :792 '\(trace)' | raft-trace check -")
    #expect(withoutRequest.status == 1 && withoutRequest.output.contains("n3 lacked an entry"))
  }

  @Test("A minimized trace keeps the request that caused the fault")
  func minimization() throws {
    let outcome = try Self.sandbox().run(
      "raft-trace minimize acknowledged-entry-lost.ndjson -o small.ndjson; raft-trace check small.ndjson")
    #expect(
      outcome.status == 1 && outcome.words.contains("denied having an entry that it had acknowledged"),
      "\(outcome)")
  }

  @Test("One document reports on many traces", arguments: ["junit", "sarif", "markdown"])
  func each(format: String) throws {
    let files = ["TestA.ndjson", "old-term-commit.ndjson"]
    let outcome = try Self.sandbox().run(
      "raft-trace check --each --output-format \(format) \(files.joined(separator: " "))")
    #expect(outcome.status == 1 && outcome.output.contains("CommitCurrentTerm"), "\(outcome)")
    if format == "sarif" { _ = try JSONValue(outcome.output) }
    if format == "junit" {
      #expect(files.allSatisfy { outcome.output.contains("<testsuite name=\"\($0)\"") })
    }
  }
}
