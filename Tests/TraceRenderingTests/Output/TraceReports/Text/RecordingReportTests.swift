import RaftTraceChecker
import RaftTraceTestSupport
import Testing
import TraceFormat
import TraceRendering

@Suite("A recording gets the verdict that its lines support, and each doubt is cited")
struct RecordingReportTests {
  private func screen(_ names: String...) throws -> String {
    let sources = try names.map {
      ByteSource(
        bytes: Array(try PackageFile.text("Tests/Fixtures/Verdict/PartialTraces/\($0)").utf8), name: $0)
    }
    let result = try TraceChecker.check(sources: sources, options: CheckOptions())
    return ReportText(result).text.split(whereSeparator: \.isWhitespace).joined(separator: " ")
  }

  private static let violations = [
    "complete-header-hides-lost-state": "b forgot its vote when it restarted",
    "complete-header-hides-unconfirmed-read": "– n1 served a read without confirming its leadership",
    "early-acknowledgement-blamed-on-the-leader": "– n2 acknowledged an entry before it had stored it",
    "early-pipelined-commit": "– n2 acknowledged an entry before it had stored it",
    "ack-before-fsync": "– n2 acknowledged an entry before it had stored it",
    "later-wrong-read-hides-a-stale-read": "VIOLATES Linearizability",
    "one-gap-silently-ends-the-replay": "– n2 committed an entry that no quorum had acknowledged",
    "gap-quorum": "– n1 committed an entry that no quorum had stored",
    "restart-blamed-for-a-later-deletion": "– n2 lost an entry that it had acknowledged",
    "restart-brings-back-overwritten-entry": "n1 had to keep entry 2 of term 2",
    "stored-entry-lost": "lost entries when it restarted",
    "skipped-command-conforms": "– n2 skipped a command",
    "skip": "– n2 skipped a command",
    "skip-first": "– n2 skipped a command",
    "snap": "– two state machines differ at index 3",
    "acked": "– term 2 overwrote the write that n1 had acknowledged at index 1",
    "vote-counted-twice": "– n1 became leader without the votes of a quorum",
    "late-append-truncates": "– n2 lost an entry that it had acknowledged",
    "old-leader-accepted": "– n3 accepted a request from a term that it had already left",
    "overlapping-changes": "– n1 began a membership change before the previous one was committed",
    "learner-counted": "– n1 committed an entry that no quorum had acknowledged",
  ]

  @Test(
    "A fault is found and blamed on its server",
    arguments: TestScale.sample(violations.keys.sorted(), quick: 4))
  func faulty(name: String) throws {
    let text = try screen("\(name).ndjson")
    #expect(text.hasPrefix("VIOLATES"))
    #expect(text.contains(try #require(Self.violations[name])))
  }

  @Test(
    "CONFORMS says what it covers",
    arguments: [
      ("acked-forwarded", "in elections or replication"),
      ("late-vote", "in elections; replication was not checked"),
      ("gap-member", "as far as the trace's gaps allow a check"),
    ])
  func correct(name: String, extent: String) throws {
    #expect(try screen("\(name).ndjson").hasPrefix("CONFORMS – no safety violation \(extent)"))
  }

  @Test("A commit that was never written need not survive a crash")
  func unwritten() throws {
    #expect(try screen("unwritten-commit-assumed-to-survive.ndjson").hasPrefix("CONFORMS"))
  }

  @Test("Damage that only a doubt excuses is inconclusive")
  func setAside() throws {
    let leaders = try screen("unconnected/a.log", "unconnected/b.log", "unconnected/c.log")
    #expect(leaders.hasPrefix("INCONCLUSIVE"))
    for part in ["a.log:2", "b.log:2", "both elected leader in term 2", "the same cluster"] {
      #expect(leaders.contains(part))
    }
    #expect(try screen("skip-plain.ndjson").hasPrefix("INCONCLUSIVE – it seems that n2 skipped a command"))
  }

  @Test("A departure in doubt is cited", arguments: ["term-not-saved", "unsent-vote"])
  func departure(name: String) throws {
    let text = try screen("\(name).ndjson")
    #expect(text.hasPrefix("CONFORMS – no proven safety violation"))
    #expect(text.contains("forgot its term when it restarted (\(name).ndjson:"))
  }
}
