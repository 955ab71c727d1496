import RaftTraceTestSupport
import Testing

@Suite("A period may be a duration", .long)
struct WindowOptionsTests {
  private static let trace = "samples/vote-forgotten/trace.ndjson"
  private static let logs = "samples/etcd-certificate-expired"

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
