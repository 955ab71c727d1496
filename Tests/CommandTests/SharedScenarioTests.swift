import RaftTraceTestSupport
import Testing

@Suite(
  "Of real clusters, stats tells what was done to them",
  .enabled(
    if: SharedFiles.nearest != nil, "no folder 'shared' with real logs lies beside or above the package"),
  .serialized)
struct SharedScenarioTests {
  @Test(arguments: [
    ("pysyncobj/s2", "n[12].log*", "no file has lines of 10.77.0.3:4321", "none led for"),
    ("nats-2.15/s3", "n?.log*", "n2 lost term 2: its log (to 122) is behind", "reached n1"),
    ("dqlite/s2", "n[13].log*", "(term 3) handed leadership over", "no membership that is shown"),
    ("hashicorp-1.7/s2", "n?.log* client.jsonl*", "n1: 0 campaigns, 2 pre-vote rounds", "(clients)"),
    ("hashicorp-1.7/s5", "n[134].log*", "handed leadership over; n3 (term 4)", "over to n3"),
    ("etcd-3.4/s8b", "n?.log*", "though some were committed", "n1, term 4"),
    ("ovsdb-3.1/s1s", "n?.log*", "clock is -3.7 s off", "messages do not bound them"),
    ("ovsdb-3.1/s1q", "n[13].log*", "no file has lines of 8bda", "Missing evidence none"),
    ("ovsdb-3.1/s3", "n?.log*", "only 2a3b is shown to campaign", "off that of"),
    ("ovsdb-3.1/s5", "n?.log*", "e698 (term 1) was removed", "4 of 4 voters"),
  ])
  func scenario(name: String, files: String, said: String, unsaid: String) throws {
    let outcome = try Sandbox().run(
      "cd '\(try #require(SharedFiles.nearest))'/logs/\(name)-*; raft-trace stats --details \(files)")
    let text = outcome.output.split(whereSeparator: \.isWhitespace).joined(separator: " ")
    #expect(text.contains(said))
    #expect(!text.contains(unsaid))
  }
}
