import RaftTraceTestSupport
import Testing

@Suite("The wrong step of a recorded lab", .long, .serialized)
struct LabRunTests {
  @Test("A follower's snapshot is no violation if its receiver's file is read first")
  func relayInSeparateFiles() throws {
    let outcome = try Sandbox().run(
      #"""
      zcat Tests/Fixtures/Verdict/LabRuns/correct-follower-serves-snapshot/trace.ndjson.gz > all.txt
      for n in n1 n2 n3; do { head -n 1 all.txt; grep "\"server\":\"$n\"" all.txt; } > $n.ndjson; done
      raft-trace check n2.ndjson n3.ndjson n1.ndjson
      """#)
    #expect(outcome.status == 0 && outcome.output.contains("n1 sent a snapshot"), "\(outcome)")
  }

  @Test("A commit index that falls below a lastApplied on the same line is blamed, and not the earlier apply")
  func commitBelowApplied() throws {
    let sandbox = try Sandbox()
    let states = [(5, 0), (5, 5), (2, 5)].map { commit, applied in
      #"{"event":"observed","server":"n1","after":{"currentTerm":1,"commitIndex":\#(commit),"lastApplied":\#(applied)}}"#
    }
    try sandbox.write(
      ([#"{"format":"raft-trace","version":3}"#] + states).joined(separator: "\n") + "\n", to: "t.ndjson")
    let outcome = try sandbox.run("raft-trace check --only AppliedLeCommit t.ndjson")
    #expect(outcome.status == 1 && outcome.output.contains("> t.ndjson:4"), "\(outcome)")
  }
}
