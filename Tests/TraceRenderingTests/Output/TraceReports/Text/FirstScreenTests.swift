import RaftTraceChecker
import RaftTraceTestSupport
import Testing
import TraceFormat

@testable import TraceRendering

@Suite("The first screen of a report")
struct FirstScreenTests {
  private func lines(_ text: String) -> [Substring] {
    text.split(separator: "\n", omittingEmptySubsequences: false).dropLast()
  }

  @Test("the first line that no step explains leads; each violated property is listed once")
  func refuted() {
    var fixture = ReportFixture.refuted
    fixture.violated(.oneVotePerTerm, 1, of: 5)
    var second = fixture.violations[0]
    second.property = .oneVotePerTerm
    second.firstUnexplained = fixture.at("all.ndjson", 26)
    fixture.violations.append(second)
    #expect(
      fixture.text() == """
        VIOLATES ElectionSafety – n2 voted twice in term 1

          all.ndjson:17  n2 votes for n1 in term 1.
          all.ndjson:25  n2 receives n3's RequestVote for term 1: n3's log is empty.
        > all.ndjson:26  n2's vote in term 1 is for n3.
          all.ndjson:34  n3 becomes leader in term 1, in which n1 was leader too.

        Cause: n2 voted for both n1 and n3 in term 1.
        Rule: A server casts at most one vote per term (Raft §5.2, Figure 2).
        Damage: A term has two leaders.
        Also violated: OneVotePerTerm

        Read 18,204 events.
        Next: raft-trace minimize -o small.ndjson all.ndjson

        """)
  }

  @Test("if no line is rejected, the first violated property comes first, with all its lines")
  func facts() {
    var fixture = ReportFixture.violating
    fixture.violated(.voteDurable, 3, of: 7)
    var second = fixture.violations[0]
    second.property = .voteDurable
    fixture.violations.append(second)
    #expect(
      fixture.text() == """
        VIOLATES ElectionSafety – n1 and n3 both acted as leader in term 4

          n2.log:118   n2 votes for n1 in term 4.
        > n2.log:131   n2 restarts in term 4 with no vote.
          n2.log:1140  n2 votes for n3 in term 4.

        Rule: At most one leader is elected in a given term (Raft §5.2, Figure 3).
        Also violated: VoteDurable

        Read 18,204 events from 3 files. They show elections, not replication.
        Next: raft-trace minimize -o small.ndjson n1.log n2.log n3.log

        """)
  }

  @Test("further lines that no step explains are counted, and only the first is shown")
  func moreLines() {
    var fixture = ReportFixture.refuted
    fixture.conformance?.refutationCount = 1_207
    #expect(fixture.text().contains(" 1,207 steps break a rule of Raft."))
    let second = fixture.secondVote(at: fixture.at("all.ndjson", 30))
    fixture.conformance?.refutations.append(second)
    #expect(fixture.text().hasPrefix("VIOLATES ElectionSafety – n2 voted twice in term 1\n"))
    #expect(
      fixture.wholeText.contains("VIOLATES voteIsKept – n2 voted twice in term 1\n  all.ndjson:30 "))
    #expect(fixture.text().ranges(of: "VIOLATES").count == 1)
  }

  @Test("a violation that became visible in no proven order is not said to come later")
  func otherOrder() {
    var fixture = ReportFixture.refuted
    fixture.violations[0].witnesses[1].position = fixture.at("n3.log", 99)
    let text = fixture.text()
    #expect(!text.contains("n3.log:99") && text.contains("\nAlso violated: ElectionSafety\n"))
  }

  @Test("unread or unordered input is reported; a file is listed only if it has a problem")
  func remarks() {
    var fixture = ReportFixture.violating
    fixture.inputs[1].tally.badLines = 2
    fixture.inputs[1].wasReadToEnd = false
    fixture.inputs[2].tally.linesWithoutServer = 7
    let text = fixture.text()
    #expect(text.contains("\nn2.log: 2 lines could not be parsed, and reading stopped early.\n"))
    #expect(text.contains("\nSkipped 7 lines about Raft: no server is named, "))
    #expect(!text.contains("n3.log: "))
    fixture.inputs[0].tally.badLines = 1
    fixture.inputs[2].tally.badLines = 1
    #expect(fixture.text().contains("\n2 more parts of the input could not be checked (--details).\n"))
  }

  @Test("a last line that may be truncated is reported as unread")
  func cutLine() {
    var fixture = ReportFixture.violating
    fixture.inputs[1].tally.cutLines = 1
    #expect(fixture.text().contains("\nSkipped 1 line that may be incomplete: a value may be truncated.\n"))
  }

  @Test("without the facts, the summary covers only the replay, and the requirement is named")
  func replayAlone() {
    var fixture = ReportFixture.refuted
    fixture.properties = []
    fixture.violations = []
    let text = fixture.text()
    #expect(!text.contains("propert"))
    #expect(text.contains("\nRule: A server casts at most one vote per term "))
    #expect(fixture.wholeText.hasSuffix(" raft-trace explain voteIsKept\n"))
  }

  @Test("24 lines hold it, whatever was found", arguments: TestScale.sample(0..<50))
  func height(seed: Int) {
    var random = SeededRandom(seed: UInt64(seed))
    let fixture = CrowdedReport.fixture(&random)
    let text = fixture.text()
    let lines = lines(text)
    #expect(lines.count <= 24, "seed \(seed)\n\(text)")
    #expect(lines.allSatisfy { $0.count <= 80 }, "seed \(seed)\n\(text)")
    #expect(lines.allSatisfy { $0.last != " " })
    #expect(text.contains("\nRule: "))
    #expect(text.contains("--details"))
    #expect(text.contains("\nNext: raft-trace minimize "))
    #expect(text.contains("\nAlso violated"))
  }

  @Test("the whole report keeps all of twelve properties violated twenty times and 900 causes", .long)
  func nothingLost() throws {
    var random = SeededRandom(seed: 1)
    let fixture = CrowdedReport.fixture(&random, refutations: 3)
    let short = fixture.text()
    #expect(short.contains("\n  and 899 more lines (--details)\n"))
    #expect(
      short.contains("\nCause: ") && short.contains("\(1 << 40)"))
    #expect(short.contains("3 steps break a rule"))
    let whole = fixture.wholeText
    let words = Set(whole.split { $0 == " " || $0.isNewline }.map(String.init))
    let refutations = try #require(fixture.conformance).refutations
    let proofs = fixture.violations.flatMap(\.witnesses) + refutations.flatMap(\.causes)
    let places = proofs.map(\.position) + refutations.map(\.position)
    #expect(places.count > 3 * 900 + 12 * 20)
    #expect(places.allSatisfy { words.contains(fixture.symbols.describe($0)) })
    #expect(fixture.violations.allSatisfy { whole.contains("VIOLATES \($0.name) ") })
  }

  @Test("a position too long for a line appears whole on its own line")
  func longPlace() {
    var fixture = ReportFixture.refuted
    let path = String(repeating: "very-long-folder/", count: 6) + String(repeating: "n", count: 90)
    let position = fixture.at(path, 26)
    let moved = fixture.secondVote(at: position)
    fixture.conformance?.refutations[0] = moved
    #expect(lines(fixture.wholeText).contains { $0.drop { $0 == " " } == "\(path):26" })
    #expect(lines(fixture.text()).count <= 24)
  }
}
