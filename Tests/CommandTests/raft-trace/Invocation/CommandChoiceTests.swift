import RaftTraceTestSupport
import Testing

@Suite("Commands without a name or without files", .long)
struct CommandChoiceTests {
  private static let trace = "samples/vote-forgotten/trace.ndjson"
  private static let logs = "samples/etcd-certificate-expired"

  private static let readers = [
    "check", "check --each", "check --follow", "stats --json", "view -o -", "render -o - --output-format mmd",
    "convert",
    "minimize --json", "diff \(trace)", "formats --draft", "formats --test etcd",
  ]

  @Test(
    "Files without a command are checked",
    arguments: [logs, "\(trace) --json", "--details \(trace)", "< \(trace)"])
  func noCommand(arguments: String) throws {
    let outcome = try Sandbox().run("raft-trace \(arguments)")
    #expect(outcome.status <= 1)
    #expect(try outcome == Sandbox().run("raft-trace check \(arguments)"))
  }

  @Test("Piped input needs no -", arguments: readers)
  func piped(command: String) throws {
    let line =
      "cat \(command.hasPrefix("formats") ? Self.logs + "/n1.log" : Self.trace) | raft-trace \(command)"
    let implied = try Sandbox().run(line)
    let named = try Sandbox().run(line + " -")
    #expect(implied.status <= 1 && !implied.output.isEmpty, "\(implied)")
    #expect(implied.status == named.status && implied.output == named.output)
  }

  @Test("No input is an error", arguments: readers)
  func noInput(command: String) throws {
    let sandbox = try Sandbox()
    #expect(try sandbox.run("raft-trace \(command) < /dev/null").status == 64)
    let empty = try sandbox.run(": | raft-trace \(command)")
    #expect(empty.status == 65 && (empty.output + empty.errors).contains("found nothing"), "\(empty)")
  }
}
