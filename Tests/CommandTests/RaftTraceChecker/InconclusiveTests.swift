import RaftTraceTestSupport
import Testing

@Suite("Every output gives the reason of an inconclusive verdict", .long, .serialized)
struct InconclusiveTests {
  struct Cause: CustomTestStringConvertible {
    let kind: String
    let reason: String
    /// The shell command that writes the file `in`.
    let input: String

    var testDescription: String { kind }
  }

  private static let causes = [
    Cause(
      kind: "unreadElectionLines", reason: "1 election line could not be checked",
      input: "sed '/became leader at term 3/q' samples/etcd-leader-killed/n1.log | head -c -3 > in"),
    Cause(kind: "guess", reason: "a guess from the log", input: "cp Documentation/Guides/Lab/run-1.log in"),
    Cause(
      kind: "guess", reason: "if these lines mean what they say",
      input: "cp Documentation/Guides/Lab/run-2.log in"),
    Cause(
      kind: "tooLittleInformation", reason: "too little information to check safety",
      input: #"echo '{"event":"observed","server":"n1","after":{"role":"follower"}}' > in"#),
    Cause(
      kind: "noEvents", reason: "no Raft events were read",
      input: #"echo '{"format":"raft-trace","version":2}' > in"#),
  ]

  @Test("Reports", arguments: causes)
  func reports(cause: Cause) throws {
    let sandbox = try Sandbox()
    _ = try sandbox.run(cause.input)
    let formats = [
      ("", "INCONCLUSIVE – "), ("--details", "INCONCLUSIVE – "),
      ("--output-format markdown", "**INCONCLUSIVE** – "),
      ("--output-format junit", #"<error message="INCONCLUSIVE – "#),
      ("--output-format sarif", #""level": "error", "message": { "text": "INCONCLUSIVE – "#),
      ("--json", #""inconclusive": { "kind": "\#(cause.kind)", "says": ""#), ("--each --details", ""),
    ]
    for (options, lead) in formats {
      let outcome = try sandbox.run("raft-trace check \(options) in")
      let text = outcome.output.split(whereSeparator: \.isWhitespace).joined(separator: " ")
      #expect(outcome.status == 2 && text.contains(lead + cause.reason), "\(options): \(outcome)")
    }
    let schema = try JSONSchema(PackageFile.text("Documentation/report.schema.json"))
    #expect(schema.accepts(try JSONValue(sandbox.run("raft-trace check --json in").output)))
  }

  @Test("Commands without a report", arguments: ["minimize", "render -o t.mmd", "render -o t.html"])
  func messages(command: String) throws {
    let cause = Self.causes[0]
    let outcome = try Sandbox().run("\(cause.input); raft-trace \(command) in")
    #expect(outcome.errors.contains("the check is inconclusive: \(cause.reason). in:"), "\(outcome)")
  }

  @Test("A verdict passes the test case and has no result of the rule")
  func conclusive() throws {
    let sandbox = try Sandbox()
    let junit = try sandbox.run("raft-trace check --output-format junit samples/etcd-leader-killed").output
    #expect(
      junit.contains(/name="Conclusive" assertions="1">\s*<system-out>[^<]*<\/system-out>\s*<\/testcase>/))
    let sarif = try sandbox.run("raft-trace check --output-format sarif samples/etcd-leader-killed").output
    #expect(sarif.contains(#""verdict": "conforms""#) && !sarif.contains("Inconclusive"))
  }
}
