import RaftTraceTestSupport
import Testing
import TraceFormat

@testable import RaftTraceChecker
@testable import TraceRendering
@testable import TraceReports

@Suite("The report of a minimization")
struct MinimizationTextTests {
  @Test("of evidence: what is left, the violation with its lines, what to run next")
  func evidence() {
    #expect(
      MinimizationFixture().text == """
        MINIMIZED – 4 steps on 2 servers are left of 18,204

        VIOLATES ElectionSafety – n1 and n3 both acted as leader in term 4

          n2.log:118   n2 votes for n1 in term 4.
        > n2.log:131   n2 restarts in term 4 with no vote.
          n2.log:1140  n2 votes for n3 in term 4.

        Rule: At most one leader is elected in a given term (Raft §5.2, Figure 3).

        Next: raft-trace check 'a b/small.ndjson'
              raft-trace render -o small.svg 'a b/small.ndjson'

        """)
  }

  @Test("of a rerun: its rules, what it keeps against them, its steps, and the servers' names")
  func rerun() {
    let text = MinimizationFixture.rerun(mutation: "forget-vote-on-restart", deviations: 1).text
    #expect(
      text.hasPrefix(
        """
        MINIMIZED – 3 steps on 2 servers are left of 467
          The servers were renamed: n1 was node-b.

        VIOLATES ElectionSafety
        """))
    #expect(
      text.contains(
        """
        Steps to reproduce it:
          1  n1 times out
          2  n2 handles RequestVoteRequest for term 1 from n1
          3  n2 crashes and restarts ← copied from the trace

        Method: Rerun with fewer steps in the model of Raft with mutation
          forget-vote-on-restart. 1 step breaks the model's rules and was copied from
          the trace.
        Next: raft-trace check 'a b/small.ndjson'
        """))
  }

  @Test(
    "never claims what was not verified",
    arguments: [MinimizationSummary.Ending.finished, .budget, .interrupted])
  func unproven(_ ending: MinimizationSummary.Ending) {
    var fixture = MinimizationFixture()
    fixture.isOneMinimal = false
    fixture.ending = ending
    #expect(fixture.text.contains("\n1-minimal: not proven – ") == (ending != .finished))
    #expect(!fixture.text.contains("verified"))
    #expect(fixture.text.contains("interrupted") == (ending == .interrupted))
  }

  @Test("does not say verified if the written trace does not show the violation")
  func unconfirmed() {
    var summary = MinimizationFixture().summary
    #expect(MinimizationJSON(summary).text.contains(#""oneMinimal": true"#))
    summary.report.violations = []
    #expect(!MinimizationText(summary).text.contains("verified"))
    #expect(MinimizationJSON(summary).text.contains(#""oneMinimal": false"#))
  }

  @Test("does not say that the violation vanished without a step that only preserves its conditions")
  func conditionSteps() {
    var summary = MinimizationFixture.rerun(mutation: nil).summary
    summary.minimization.conditionStepCount = 2
    let words = MinimizationText(summary).text.split(whereSeparator: \.isWhitespace).joined(separator: " ")
    #expect(!words.contains("removes the violation") && !words.contains("1-minimal"))
    #expect(words.hasPrefix("MINIMIZED – 3 steps on 2 servers are left of 467"), "\(words)")
  }

  @Test("says so where nothing is smaller")
  func unchanged() {
    var fixture = MinimizationFixture()
    fixture.after = fixture.before
    #expect(fixture.text.hasPrefix("ALREADY MINIMAL – 18,204 steps on 5 servers are "))
  }

  @Test(
    "has seconds if they are given",
    arguments: [(0.04, "0.0 s"), (9.96, "10 s"), (61.2, "61 s"), (1.25, "1.3 s")])
  func seconds(_ seconds: Double, _ words: String) {
    var fixture = MinimizationFixture()
    fixture.seconds = seconds
    fixture.ending = .budget
    #expect(fixture.text.contains("\nSearch: 1,224 candidates checked in \(words)\n"))
  }

  @Test("keeps to the width, and names cannot act on a terminal", arguments: [40, 60, 100])
  func width(_ width: Int) {
    var fixture = MinimizationFixture.rerun(mutation: "vote-twice", deviations: 2)
    fixture.method = .rerun(
      Minimization.RerunDescription(
        mutation: "vote-twice", deviationCount: 2, servers: [fixture.symbols.server("a\u{1B}[31m\nb")]))
    fixture.options.width = width
    let lines = fixture.text.split(separator: "\n")
    #expect(lines.allSatisfy { $0.count <= width })
    #expect(!fixture.text.contains("\u{1B}"))
  }

  @Test("describes the target, and only names the other violated properties")
  func others() {
    var fixture = MinimizationFixture()
    fixture.target = .step(.voteIsKept)
    #expect(fixture.text.contains("\nAlso violated: ElectionSafety\n"))
    #expect(!MinimizationFixture().text.contains("Also violated"))
  }
}
