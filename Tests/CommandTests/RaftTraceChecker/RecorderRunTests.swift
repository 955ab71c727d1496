import RaftTraceTestSupport
import Testing

@Suite("The recorders' traces of public programs get the right step and its function", .long)
struct RecorderRunTests {
  private func check(_ name: String, _ options: String = "") throws -> (status: Int32, text: String) {
    let outcome = try Sandbox().run(
      "cd Tests/Fixtures/Verdict/RecorderRuns && raft-trace check \(options) \(name).ndjson.gz")
    return (outcome.status, outcome.output.split(whereSeparator: \.isWhitespace).joined(separator: " "))
  }

  @Test(
    "A faulty run",
    arguments: [
      ("go-votes-by-length", 77, "HandleRequestVote"),
      ("go-vote-not-saved", 23, "last wrote that state at raft/election.go:75-105 HandleRequestVote"),
      ("go-commit-quorum", 20, "replicateTo"),
      ("go-commits-old-term", 107, "replicateTo"),
      ("go-truncates", 55, "HandleAppendEntries"),
      ("go-no-consistency-check", 138, "HandleAppendEntries"),
      ("go-deadlock", 41, "raft/replication.go:49 replicateTo"),
      ("rust-votes-twice", 17, "election.rs:83 step"),
      // The voter has an entry of the election's own term.
      ("rust-votes-for-old-log", 8, "election.rs:83 step"),
      ("rust-election-quorum", 12, "election.rs:83 step"),
      ("rust-follower-commits", 29, "election.rs:83 step"),
      ("rust-log-not-saved", 13, "last wrote that state at src/core/node.rs:138 propose"),
      ("rust-commits-old-term", 12, "election.rs:83 step"),
      ("python-votes-twice", 11, "_on_request_vote"),
      ("python-commit-quorum", 10, "_advance_commit_index"),
      ("python-truncates", 11, "_on_append_entries"),
      ("python-commits-old-term", 159, "_advance_commit_index"),
      ("javascript-votes-for-old-log", 374, "handleRequestVote"),
      ("javascript-accepts-old-leader", 370, "handleAppendEntries"),
      ("javascript-follower-commits", 20, "handleAppendEntries"),
      ("javascript-commits-alone", 10, "_handleAppendEntriesReply"),
    ])
  func faulty(name: String, line: Int, code: String) throws {
    let report = try check(name, "--fail-on step")
    #expect(report.status == 1, "\(report.text)")
    let marked = try #require(report.text.firstRange(of: "> \(name).ndjson.gz:\(line) "), "\(report.text)")
    #expect(report.text[marked.upperBound...].contains(code), "\(report.text)")
  }

  @Test("A correct run has no warning", arguments: ["go-correct", "python-correct", "javascript-correct"])
  func correct(name: String) throws {
    let report = try check(name, "--fail-on warning")
    #expect(report.status == 0, "\(report.text)")
  }

  @Test func `A pre-candidate may be called a candidate`() throws {
    let report = try check("rust-pre-vote", "")
    #expect(report.status == 0, "\(report.text)")
  }

  @Test(
    "The checker does not yet give the right verdict",
    arguments: [
      // An earlier leader had committed the entry already.
      ("go-commits-old-term-again", 1),
      // The server had won the term with the vote that it lost.
      ("javascript-leader-forgets-vote", 1),
    ])
  func open(name: String, status: Int32) throws {
    let report = try check(name)
    #expect(report.status <= 1, "\(report.text)")
    withKnownIssue { #expect(report.status == status) }
  }
}
