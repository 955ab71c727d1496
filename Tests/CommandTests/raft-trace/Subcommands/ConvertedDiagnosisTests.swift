import RaftTraceTestSupport
import Testing

@Suite("A converted trace gets the answer that its logs get")
struct ConvertedDiagnosisTests {
  private static let recordings = ["Tests/Clusters/Recordings", "Tests/Clusters/Operations"].flatMap {
    folder in
    PackageFile.names(in: folder) { !$0.hasSuffix(".md") }.map { "\(folder)/\($0)" }
  }
  private static let quota = "Tests/Fixtures/Input/BugReportLogs/converted-outage-becomes-a-crash"

  /// The verdict, the state and the cause of each incident.
  private func answer(to input: String, in sandbox: Sandbox) throws -> [JSONValue?] {
    let report = try JSONValue(try sandbox.run("raft-trace check --json \(input)").output)
    let incidents = report.list("incidents")
    return [report["verdict"], report["state"]] + incidents.map { $0["cause"] }
  }

  @Test(.long, arguments: recordings)
  func recording(folder: String) throws {
    let sandbox = try Sandbox()
    let expected = try answer(to: "\(folder)/*.log.gz", in: sandbox)
    for options in ["", "--redact"] {
      try #require(try sandbox.run("raft-trace convert \(options) \(folder)/*.log.gz > t.ndjson").status == 0)
      #expect(try answer(to: "t.ndjson", in: sandbox) == expected, "\(options)")
    }
  }

  @Test(.long) func aFullQuotaSurvivesTwoConversions() throws {
    let sandbox = try Sandbox()
    let trace = try sandbox.run(
      "raft-trace convert --redact \(Self.quota)/* | raft-trace convert - | tee t.ndjson"
    ).output
    #expect(
      try answer(to: "t.ndjson", in: sandbox).prefix(3) == [
        .string("conforms"), .string("OUTAGE"), .string("QuotaExceeded"),
      ])
    let schema = try JSONSchema(try PackageFile.text("Documentation/trace-format.schema.json"))
    for line in trace.split(separator: "\n") {
      #expect(schema.accepts(try JSONValue(String(line))), "\(line)")
    }
  }

  @Test func aConversionClaimsNoMoreThanItsLogs() throws {
    let logs = "Tests/Fixtures/Diagnosis/DisasterRecoveries/etcd-restore-new-token"
    let outcome = try Sandbox().run("raft-trace convert \(logs) | raft-trace check -")
    #expect(outcome.words.contains("replication was not checked"), "\(outcome.output)")
  }

  @Test func redactionCoversTheErrors() throws {
    let outcome = try Sandbox().run(
      "raft-trace convert --redact Tests/Fixtures/Input/BugReportLogs/vault-join-fails-on-certificate/*")
    #expect(outcome.output.contains("x509: certificate is valid for"))
    #expect(!outcome.output.contains("safe"), "\(outcome.output)")
  }

  @Test(.long) func aTraceWithoutItsErrorsAsksForTheLogs() throws {
    let older = #"grep -Ev '"directive":"(log|error|version)"'"#
    let outcome = try Sandbox().run(
      "raft-trace convert \(Self.quota)/* | \(older) | raft-trace check --fail-on outage -")
    #expect(outcome.status == 2)
    #expect(
      outcome.words.contains("check the original logs") && !outcome.words.contains("crash"),
      "\(outcome.output)")
  }

  @Test(.long, arguments: TestScale.sample(["check", "stats"]))
  func aTraceWithoutItsErrorsKeepsItsStateInJSON(command: String) throws {
    let sandbox = try Sandbox()
    let conversion = "raft-trace convert samples/etcd-leader-killed/*.log"
    let older = #"grep -Ev '"directive":"(log|error|exit|version)"'"#
    let whole = try JSONValue(try sandbox.run("\(conversion) | raft-trace \(command) --json -").output)
    let report = try JSONValue(
      try sandbox.run("\(conversion) | \(older) | raft-trace \(command) --json -").output)
    #expect(whole["lacksErrorLines"] == nil)
    #expect(report["lacksErrorLines"] == .boolean(true))
    let state = try #require(report["state"])
    #expect(report.list("phases").last?["state"] == state)
    let name = command == "check" ? "report" : "stats"
    let schema = try JSONSchema(try PackageFile.text("Documentation/\(name).schema.json"))
    #expect(schema.accepts(report))
  }

  @Test(arguments: [
    (#"{"directive":"error","level":"error"}"#, #"the directive "log" before it"#),
    (#"{"directive":"log"}"#, #"no value for "file""#),
    (#"{"directive":"log","file":"a","first":{}}"#, #"no value for "at""#),
  ])
  func aMalformedDirectiveIsNamed(line: String, complaint: String) throws {
    let sandbox = try Sandbox()
    try sandbox.write(#"{"format":"raft-trace","version":7}"# + "\n\(line)\n", to: "t.ndjson")
    let outcome = try sandbox.run("raft-trace check t.ndjson")
    #expect(
      outcome.status == 65 && outcome.errors.contains("t.ndjson:2") && outcome.errors.contains(complaint),
      "\(outcome)")
  }

  @Test func redactionKeepsNumberedPeers() throws {
    let paste = "Tests/Fixtures/Input/BugReportLogs/own-address-called-the-lost-peer/paste.log"
    let screen = try Sandbox().run("raft-trace convert --redact \(paste) | raft-trace check -").words
    #expect(screen.contains("reach server 0 and server 1"), "\(screen)")
  }
}
