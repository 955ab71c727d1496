import Foundation
import RaftTraceChecker
import RaftTraceTestSupport
import Testing
import TraceFormat
import TraceRendering

@testable import TraceReports

#if canImport(FoundationXML)
  import FoundationXML
#endif

/// The report in the formats of other programs.
@Suite("The report for issues and CI servers")
struct ReportFilesTests {
  /// A property is violated in one, a line is refuted in the other.
  private static var reports: [String: ReportFixture] { ["violating": .violating, "refuted": .refuted] }

  @Test("Markdown begins with the proof and folds away the rest", arguments: ["violating", "refuted"])
  func markdown(name: String) throws {
    let fixture = try #require(Self.reports[name])
    let text = ReportMarkdown(fixture.report, context: fixture.context).text
    try expectGolden(text, "report-\(name).md")
  }

  @Test("JUnit's XML has a test case for each property", arguments: ["violating", "refuted"])
  func junit(name: String) throws {
    let fixture = try #require(Self.reports[name])
    let text = ReportJUnit(fixture.report, context: fixture.context).text
    try expectGolden(text, "report-\(name).junit.xml")
    #expect(XMLParser(data: Data(text.utf8)).parse())
  }

  @Test(
    "SARIF has a result for each violation, with the lines of its proof", arguments: ["violating", "refuted"])
  func sarif(name: String) throws {
    let fixture = try #require(Self.reports[name])
    let text = ReportSARIF(fixture.report, context: fixture.context, version: "1.2.3").text
    try expectGolden(text, "report-\(name).sarif")
    _ = try JSONValue(text)
  }

  @Test(
    "A SARIF description has at most 1,024 characters, and the help has the whole text",
    arguments: [
      (
        String(repeating: "It has 14 or. ", count: 100),
        String(repeating: "It has 14 or. ", count: 72) + "It has 14 or."
      ),
      (String(repeating: "x", count: 1025), String(repeating: "x", count: 1023) + "…"),
      (String(repeating: "x", count: 1024), String(repeating: "x", count: 1024)),
    ])
  func sarifDescription(why: String, description: String) {
    let run = SARIFRun(rules: [SARIFRun.Rule(id: "a", summary: "b", why: why)], results: [], wasRead: true)
    let texts = run.document(version: "1").matches(of: /"text": "(.*)"/).map { String($0.1) }
    #expect(texts == ["b", description, why])
  }

  @Test("A SARIF rule has the three texts that GitHub requires")
  func sarifRuleTexts() {
    let text = SARIFRun("a", unread: "b").document(version: "1").filter { !$0.isWhitespace }
    for key in ["shortDescription", "fullDescription", "help"] {
      #expect(text.contains(#""\#(key)":{"text":""#), "\(key)")
    }
  }

  @Test("Names of files and servers cannot leave their place")
  func hostileNames() throws {
    var fixture = ReportFixture(servers: ["a|b<script>", "`]]>&\u{1}"])
    fixture.verdict = .violates
    fixture.read("logs/100 % <x> & \"y\".log")
    fixture.violated(.electionSafety, 1, of: 2)
    let servers = fixture.symbols.servers
    fixture.violations = [
      Finding(
        property: .electionSafety, group: TraceSymbols.defaultGroup,
        values: .twoLeaders(servers[0], servers[1], Term(3)),
        witnesses: servers.enumerated().map { i, server in
          Witness(
            position: fixture.at("logs/100 % <x> & \"y\".log", UInt32(i + 1)), server: server,
            statement: .becameLeader(Term(3)))
        })
    ]
    let junit = ReportJUnit(fixture.report, context: fixture.context).text
    #expect(XMLParser(data: Data(junit.utf8)).parse())
    let markdown = ReportMarkdown(fixture.report, context: fixture.context).text
    let beforeFold = try #require(markdown.split(separator: "<details>").first)
    #expect(!beforeFold.contains("a|b<script>") && beforeFold.contains("a\\|b\\<script>"))
    let sarif = ReportSARIF(fixture.report, context: fixture.context, version: "1").text
    #expect(sarif.contains("\"logs/100%20%25%20%3Cx%3E%20%26%20%22y%22.log\""))
    _ = try JSONValue(sarif)
  }

  @Test(
    "Markdown shows a log's words as text",
    arguments: [
      ("ask @octocat, or “@acme/team”.", "ask `@octocat`, or “`@acme/team`”."),
      ("see https://a.example/x_y (WWW.a.example)", "see `https://a.example/x_y` (`WWW.a.example`)"),
      ("bob@a.example and rabbit@mq-1", "`bob@a.example` and `rabbit@mq-1`"),
      ("fixes #12 acme/db#3 GH-4 !5 &6 %7 ~bug", "fixes `#12` `acme/db#3` `GH-4` `!5` `&6` `%7` `~bug`"),
      ("$x$ a :+1: b a~b~", #"`$x$` a `:+1`: b a\~b\~"#),
      ("@a|@b`@c`", #"`@a`\|`@b`\``@c`\`"#), ("[a](http://b)", "`[a](http://b`)"),
      ("*\u{301}a*\n# b", "\\*\u{301}a\\* \\# b"), ("    - a", "`-` a"), ("1. a", "`1`. a"),
      ("/close now", "`/close` now"), ("> a > b <= c <d>", #"\> a > b <= c \<d>"#),
      (#"a_b _c_ C# R&D &lt; [x] a\nb c\"#, #"a_b \_c\_ C# R&D \&lt; \[x] a\nb c\\"#),
      ("Pass --dialect a=b (--details).", "Pass `--dialect a=b` (`--details`)."),
      (
        "Run raft-trace formats --draft; raft-trace reads it.",
        "Run `raft-trace formats --draft`; raft-trace reads it."
      ),
      ("“bad flag --x in `y`”", #"“bad flag --x in \`y\`”"#),
      (
        "n1.log:12 at 07:00:43, 50% of 10.0.0.1:2380 - high-1!",
        "n1.log:12 at 07:00:43, 50% of 10.0.0.1:2380 - high-1!"
      ),
    ])
  func inertMarkdown(text: String, expected: String) { #expect(MarkdownText.escaped(text) == expected) }

  @Test("Markdown shows the commands, paths and the link of advice as such")
  func advice() {
    let text =
      "Run `ps | grep a_*`, keep member/wal. Ask https://n1:2380, or see https://a.example/b. A lone `"
    #expect(
      MarkdownText.advice(text, link: "https://a.example/b")
        == #"Run `ps | grep a_*`, keep `member/wal`. Ask `https://n1:2380`, or see <https://a.example/b>. A lone \`"#
    )
  }

  @Test("A line of backticks cannot end a block of Markdown")
  func fence() {
    #expect(MarkdownText.block("```\n@a\n", language: "text") == ["````text", "```\n@a", "````"])
  }

  @Test(
    "SARIF shortens a long proof, keeps both ends, and says so",
    arguments: TestScale.sample([999, 1000, 12_000]))
  func longProof(count: UInt32) throws {
    var fixture = ReportFixture(servers: ["[a](b)", "n2"])
    fixture.verdict = .violates
    fixture.violated(.electionSafety, 1, of: 2)
    let servers = fixture.symbols.servers
    fixture.violations = [
      Finding(
        property: .electionSafety, group: TraceSymbols.defaultGroup,
        values: .twoLeaders(servers[0], servers[1], Term(3)),
        witnesses: (1...count).map { fixture.witness("n2.log", $0, "n2", .becameLeader(Term(3))) })
    ]
    let text = ReportSARIF(fixture.report, context: fixture.context, version: "1").text
    let lines = text.matches(of: /"startLine": (\d+)/).compactMap { UInt32($0.1) }
    #expect(lines.count == 1000 && lines[1] == 1 && lines.last == count)
    let remarks = text.matches(of: /omits ([\d,]+) line/).map { UInt32($0.1.filter(\.isNumber)) }
    #expect(remarks == (count > 999 ? [count - 999] : []))
    #expect(text.contains("[a] (b)") && !text.contains("]("))
  }

  @Test("A SARIF run has at most 25,000 results, and says how many it omits", .long)
  func manyResults() {
    let runs = Array(repeating: SARIFRun("a", unread: "b"), count: 25_002)
    let lines = SARIFRun(joining: runs).document(version: "1").utf8.split(separator: UInt8(ascii: "\n"))
      .map { $0.drop { $0 == UInt8(ascii: " ") } }
    #expect(lines.count { $0.starts(with: #""ruleId""#.utf8) } == 25_000)
    #expect(lines.contains { $0.starts(with: #""text": "This run omits 2 results"#.utf8) })
  }

  @Test("Unreadable input is an error, and an unobservable property is no success")
  func openEnds() {
    var fixture = ReportFixture()
    fixture.verdict = .inconclusive
    fixture.read("n1.log", badLines: 2)
    fixture.inputs[0].wasReadToEnd = false
    fixture.notObservable(.logMatching, missing: "the terms of log entries")
    let junit = ReportJUnit(fixture.report, context: fixture.context).text
    #expect(junit.contains("tests=\"5\" failures=\"0\" errors=\"2\" skipped=\"1\""))
    #expect(junit.contains("<testcase classname=\"raft-trace\" name=\"Warnings\" "))
    let sarif = ReportSARIF(fixture.report, context: fixture.context, version: "1").text
    #expect(sarif.contains("\"executionSuccessful\": false"))
    #expect(sarif.contains("LogMatching is not observable: no event shows the terms of log entries"))
    let markdown = ReportMarkdown(fixture.report, context: fixture.context).text
    let unfolded = markdown.split(separator: "<details>")[0]
    #expect(
      unfolded.hasPrefix("**INCONCLUSIVE**") && unfolded.contains("reading stopped early"), "\(markdown)")
    #expect(markdown.contains("the terms of log entries"))
  }
}
