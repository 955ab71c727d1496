import RaftTraceTestSupport
import Testing

@Suite(
  "Of real clusters, stats tells what was done to them",
  .enabled(
    if: SharedFiles.nearest != nil, "no folder 'shared' with real logs lies beside or above the package"),
  .serialized)
struct SharedScenarioTests {
  @Test(arguments: [
    ("pysyncobj/s2", "n[12].log*", "There is no log of 10.77.0.3:4321", "no later leader is shown"),
    (
      "nats-2.15/s3", "n?.log*",
      "n2 lost the election in term 2: its log (last index 122) was 3 entries behind",
      "n1 (term 1) stepped down for a higher term"
    ),
    ("dqlite/s2", "n[13].log*", "(term 3) transferred leadership", "is in no known configuration"),
    (
      "hashicorp-1.7/s2", "n?.log* client.jsonl*", "n1 started 0 elections and 2 pre-vote rounds", "(clients)"
    ),
    (
      "hashicorp-1.7/s5", "n[134].log*", "transferred leadership. n3 became leader in term 4",
      "leadership to n3"
    ),
    ("etcd-3.4/s8b", "n?.log*", "Some of them were committed", "Voters (term 4"),
    ("ovsdb-3.1/s1s", "n?.log*", "n3's clock is at least 3.7 s behind n1's", "no messages bound them"),
    ("ovsdb-3.1/s1q", "n[13].log*", "There is no log of 8bda", "Missing input None"),
    ("ovsdb-3.1/s3", "n?.log*", "The only candidate shown is n1", "clock is at least"),
    ("ovsdb-3.1/s5", "n?.log*", "n1 (term 1) was removed", "4 of 4 voters"),
  ])
  func scenario(name: String, files: String, said: String, unsaid: String) throws {
    let outcome = try Sandbox().run(
      "cd '\(try #require(SharedFiles.nearest))'/logs/\(name)-*; raft-trace stats --details \(files)")
    let text = outcome.output.split(whereSeparator: \.isWhitespace).joined(separator: " ")
    #expect(text.contains(said))
    #expect(!text.contains(unsaid))
  }
}
