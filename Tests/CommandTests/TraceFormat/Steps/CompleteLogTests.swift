import RaftTraceTestSupport
import Testing

@Suite("--complete, and the warning without it", .long)
struct CompleteLogTests {
  private static let nats = "samples/nats-double-vote/n?.log"
  /// Writes a.log, in which n1 becomes leader without the line of the vote that elected it.
  private static let filter = "grep -v 'received MsgVoteResp' samples/etcd-leader-killed/n1.log > a.log"

  @Test("Whole logs prove a second vote, also after a conversion and a minimization")
  func proof() throws {
    let sandbox = try Sandbox()
    for command in [
      "raft-trace check --complete \(Self.nats)",
      "raft-trace convert -o a.ndjson \(Self.nats); raft-trace check --complete a.ndjson",
      "raft-trace convert --complete -o b.ndjson \(Self.nats); raft-trace check b.ndjson",
      "raft-trace minimize --complete -o c.ndjson \(Self.nats) > report.txt; raft-trace check c.ndjson",
    ] {
      let outcome = try sandbox.run(command)
      #expect(outcome.status == 1, "\(command)")
      #expect(outcome.output.contains("n2.log:19"), "\(command)")
      let details = try sandbox.run(command + " --details").output
      #expect(details.contains("VIOLATES OneVotePerTerm"), "\(command)")
      #expect(outcome.output.contains("n2 voted for both n1 and n3"), "\(command)")
      #expect(!outcome.output.contains("may have voted twice"), "\(command)")
      #expect(outcome.output.count { $0 == "\n" } <= 24, "\(command)")
    }
    let unproved = try sandbox.run("raft-trace check a.ndjson")
    #expect(unproved.status == 0 && unproved.output.contains("may have voted twice"), "\(unproved)")
  }

  @Test(
    "The warning names the step in every format", arguments: ["text", "json", "markdown", "junit", "sarif"])
  func warning(format: String) throws {
    let details = format == "text" ? "--details" : ""
    let outcome = try Sandbox().run(
      "\(Self.filter); raft-trace check \(details) --output-format \(format) a.log")
    let text = outcome.output.split(whereSeparator: \.isWhitespace).joined(separator: " ")
    #expect(outcome.status == 0)
    #expect(text.contains("MissingStep") && text.contains("no line shows the remaining votes"))
  }

  @Test func theFirstScreenMentionsTheMissingStep() throws {
    let output = try Sandbox().run("\(Self.filter); raft-trace check a.log").output
    #expect(output.contains("the log of n1 lacks a step that Raft requires"), "\(output)")
  }

  @Test("The reports and the converted trace follow their schemas")
  func schemas() throws {
    let sandbox = try Sandbox()
    let report = try JSONSchema(PackageFile.text("Documentation/report.schema.json"))
    for option in ["", "--complete"] {
      let output = try sandbox.run("\(Self.filter); raft-trace check \(option) --json a.log").output
      #expect(report.accepts(try JSONValue(output)) && output.contains(#""missingStep": "voteResponse""#))
    }
    let trace = try JSONSchema(PackageFile.text("Documentation/trace-format.schema.json"))
    for line in try sandbox.run("raft-trace convert --complete a.log").output.split(separator: "\n") {
      #expect(trace.accepts(try JSONValue(String(line))), "\(line)")
    }
  }
}
