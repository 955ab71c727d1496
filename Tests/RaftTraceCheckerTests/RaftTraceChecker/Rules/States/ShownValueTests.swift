import RaftTraceTestSupport
import Testing
import TraceFormat

@testable import RaftTraceChecker

@Suite("With --every-step, a state is judged by all that its lines show, and by nothing that they hide")
struct ShownValueTests {
  /// The checks of a file, of its conversion, and of a conversion to which the promise is added later.
  private func results(of name: String) throws -> [CheckResult] {
    var files = TextFiles(try PackageFile.text("Tests/Fixtures/Verdict/StatesInAnyForm/\(name)"), name: "run")
    var promisedLater = try files.converted()
    files.options.assumesWholeLogs = true
    files.options.declaresEveryStep = true
    promisedLater.options = files.options
    return try [files, files.converted(), promisedLater].map { try $0.check() }
  }

  @Test(arguments: [
    ("follower-stores-earlier-term.log", "entriesWereSent", 9),
    ("early-commit-then-unread-log.log", "CommitQuorum", 9),
    ("restart-behind-its-log.ndjson", "LogWellFormed", 11),
  ])
  func `A wrong value is marked`(name: String, rule: String, line: Int) throws {
    for result in try results(of: name) {
      let story = try #require(result.diagnosis.story)
      #expect(result.verdict == .violates)
      #expect(story.subject.displayName == rule)
      #expect(result.symbols.describe(story.subject.position) == "run:\(line)")
    }
  }

  @Test(arguments: [
    "founded-before-election.ndjson", "founded-again.ndjson", "commit-before-append.ndjson",
    "commit-with-snapshot.ndjson", "killed-process-appends.log",
  ])
  func `An unusual run is not accused`(name: String) throws {
    for result in try results(of: name) { #expect(result.violations.isEmpty) }
  }

  @Test func `A log that was not read may have the committed entry`() throws {
    for result in try results(of: "entries-as-addresses.log") {
      #expect(result.verdict == .inconclusive)
      #expect(result.violations.isEmpty)
    }
  }

  @Test(.long) func `A vote or a copy counts although its server loses its term later`() throws {
    for result in try results(of: "restarts-lose-terms.log.gz") {
      #expect(Set(result.violations.map(\.name)) == ["LogWellFormed"])
    }
  }

  @Test(.long) func `A wrong commit does not explain why elections fail`() throws {
    for result in try results(of: "commit-beyond-log-then-no-leader.log.gz") {
      #expect(result.violations.map(\.name).contains("CommitLeLast"))
      #expect(result.diagnosis.stallBesideFault(in: result.report)?.kind == .leaderless)
    }
  }
}
