import RaftTraceTestSupport
import Testing

@Suite("Commands without a name, without files, and with durations", .long)
struct InvocationTests {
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

  /// The logs of an election at 07:00, of which one has a routine line at 09:00.
  private static func sandboxWithLateLine() throws -> Sandbox {
    let sandbox = try Sandbox()
    let line =
      #"{"level":"info","ts":"2026-11-23T09:00:00.000Z","caller":"mvcc/index.go:214","msg":"compact tree index"}"#
    _ = try sandbox.run("mkdir logs; cp samples/etcd-two-leaders/*.log logs; echo '\(line)' >> logs/n1.log")
    return sandbox
  }

  @Test(
    "A duration counts back from the last line, even if that is no Raft event",
    arguments: [
      "raft-trace check W logs", "raft-trace stats W logs", "raft-trace view -o - W logs",
      "raft-trace render -o - --output-format mmd W logs", "gzip -c logs/n1.log | raft-trace stats W",
      "raft-trace check --each --json W logs",
    ])
  func duration(command: String) throws {
    let sandbox = try Self.sandboxWithLateLine()
    func output(_ window: String) throws -> String {
      try sandbox.run(command.replacing("W", with: window)).output
    }
    let relative = try output("--since 1h59m15s --until 1.5h")
    #expect(try relative == output("--since 07:00:45 --until 07:30"))
    #expect(try relative != output(""))
  }

  @Test(
    "A duration is an error without timestamps",
    arguments: ["check", "check --each", "stats", "view -o -", "render -o x.mmd"])
  func durationWithoutTimestamps(command: String) throws {
    let outcome = try Sandbox().run("raft-trace \(command) --since 1h \(Self.trace)")
    #expect(outcome.status == 64 && outcome.errors.contains("has no timestamps"), "\(outcome)")
  }
}
