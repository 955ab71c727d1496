import RaftTraceTestSupport
import Testing

@Suite("A paste is a sample, and a damaged line proves nothing", .long)
struct PastedLogTests {
  private func screen(_ folder: String) throws -> String {
    try Sandbox().run("cd Tests/Fixtures/Input/PastedLogs/\(folder) && raft-trace check *.log").output
  }

  private func words(_ text: String) -> String {
    text.split(whereSeparator: \.isWhitespace).joined(separator: " ")
  }

  @Test(arguments: [
    (
      "certificate-name", ["certificate of 10.20.0.1 ", "10.20.0.1:51234", "If confirmed, to fix it: Issue"],
      "of kvstore"
    ),
    ("peer-gone-for-days", ["240h10m5.0s", "gone for good"], "for 2 s"),
    ("slow-leader", ["lost leadership", "took=1.71s", "wal_fsync"], "no incident"),
    ("rabbitmq-failover", ["rabbit on node 'rabbit@mq-c' down", "rabbit@mq-b"], "no incident"),
    ("tikv-panic", ["lacks at least 20 entries"], " ago"),
    (
      "timeouts-to-all-peers", ["10.40.0.1:2380", "c93f5a6d10e8b274", "A firewall", "The host is off"],
      "for 2 s"
    ),
    ("torn-wal", ["was full", "is cut off", "3.5.7"], "may still be intact"),
    ("mongodb-4.0", ["MongoDB before 4.4", "db2.example.net:27017", "df -h"], "NO FAULT"),
  ])
  func eachErrorIsExplained(folder: String, said: [String], unsaid: String) throws {
    let output = try screen(folder)
    #expect(said.allSatisfy(words(output).contains) && !words(output).contains(unsaid), "\(output)")
    #expect(output.hasSuffix("$(hostname).log\n") && output.count { $0 == "\n" } <= 36, "\(output)")
    let sentences = words(output).split(separator: ". ").filter { $0.count > 30 }
    #expect(Set(sentences).count == sentences.count, "\(output)")
  }

  @Test(arguments: [
    ("other-unit-fails", "NO FAULT", "n3 is"), ("start-timeout", "start operation timed out", "crashed"),
    ("torn-line", "Skipped 1 line", "VIOLATES"), ("pasted-passage", "NO FAULT a1 leads term 2", "same name"),
  ])
  func damagedLogs(folder: String, said: String, unsaid: String) throws {
    let text = words(try screen(folder))
    #expect(text.contains(said) && !text.contains(unsaid), "\(text)")
  }
}
