import RaftTraceTestSupport
import Testing

@Suite("A minimized trace still fails in the same way")
struct KeptFailureTests {
  private static let folder = "Tests/Fixtures/Tools/RunsToMinimize"
  private static let idleRun = "Documentation/Minimizing/run.ndjson"

  private func wrongLines(_ report: String) -> [Substring] { report.matches(of: /\n> (\S+)/).map(\.1) }

  @Test(
    "check names the same wrong step and the damage, and a second run changes nothing", .long,
    arguments: TestScale.sample([
      "samples/figure-8", idleRun, "\(folder)/lost-entry.jsonl", "\(folder)/drops-stored-entry.ndjson",
    ]))
  func sameFailure(file: String) throws {
    let sandbox = try Sandbox()
    let original = try sandbox.run("raft-trace check \(file)").output
    let report = try sandbox.run("raft-trace minimize -o small.ndjson \(file)").output
    let check = try sandbox.run("raft-trace check small.ndjson").output
    try #require(!wrongLines(original).isEmpty)
    #expect(wrongLines(report) == wrongLines(original))
    #expect(wrongLines(check) == wrongLines(original))
    let details = try sandbox.run("raft-trace check --details small.ndjson").output
    #expect(details.contains("VIOLATES LeaderCompleteness") && !details.contains("--allow"))
    #expect(!report.contains("1-minimal"))
    #expect(try sandbox.run("raft-trace minimize small.ndjson").output == sandbox.text(of: "small.ndjson"))
  }

  @Test("The cause and the failing step are on the first screen, however many steps are left")
  func firstScreen() throws {
    let report = try Sandbox().run("raft-trace minimize -o small.ndjson samples/figure-8").output
    let lines = report.split(separator: "\n", omittingEmptySubsequences: false)
    let screen = lines.prefix(24)
    try #require(lines.count { $0.contains(/^[ ~>] trace.ndjson:/) } > screen.count)
    #expect(screen.contains { $0.hasPrefix("Cause: S1 committed entry 2") })
    #expect(screen.contains { $0.hasPrefix("  Actual") && $0.contains("trace.ndjson:34") })
  }

  @Test("Idle terms go without any search, and the result follows the schema", .long)
  func idleTerms() throws {
    let sandbox = try Sandbox()
    let lines = try sandbox.run("raft-trace minimize \(Self.idleRun)").output
    #expect(try sandbox.run("raft-trace minimize --max-seconds 0 \(Self.idleRun)").output == lines)
    #expect(lines.contains(#""version":10"#) && lines.contains(#""summarizes":"steps""#))
    #expect(lines.matches(of: /"roleChanged".*"role":"leader"/).count == 2)
    let schema = try JSONSchema(PackageFile.text("Documentation/trace-format.schema.json"))
    for line in lines.split(separator: "\n") {
      #expect(try schema.accepts(JSONValue(String(line))), "\(line)")
    }
  }

  @Test("--only keeps a rule's step alone, and the cause of damage", .long)
  func only() throws {
    let sandbox = try Sandbox()
    _ = try sandbox.run("raft-trace minimize --only CommitCurrentTerm -o step.ndjson samples/figure-8")
    let check = try sandbox.run("raft-trace check step.ndjson").output
    #expect(wrongLines(check) == ["trace.ndjson:34"])
    #expect(!check.contains("LeaderCompleteness") && !check.contains("--allow"))
    let report = try sandbox.run(
      "raft-trace minimize --only LeaderCompleteness -o harm.ndjson samples/figure-8")
    #expect(wrongLines(report.output) == ["trace.ndjson:34"])
  }

  @Test("The suggested check declares the same voters", .long)
  func voters() throws {
    let report = try Sandbox().run("raft-trace minimize --voters 5 -o small.ndjson samples/figure-8").output
    #expect(report.contains("Next: raft-trace check --voters 5 small.ndjson"))
  }

  @Test("A picture shows no state from the start of the run", .long)
  func picture() throws {
    let sandbox = try Sandbox()
    _ = try sandbox.run("raft-trace minimize -o small.ndjson \(Self.folder)/late-candidate.ndjson")
    let picture = try sandbox.run("raft-trace render --output-format svg -o - small.ndjson").output
    #expect(picture.contains("term 5") && !picture.contains(">term 0<"))
  }

  @Test(
    "The states imply the input of the failing case", .long,
    arguments: [
      ("\(folder)/vote-for-longer-log.ndjson", "lastLogIndex 3, lastLogTerm 1) from ash"),
      ("\(folder)/drops-stored-entry.ndjson", "no entries) from ash"),
      ("samples/figure-8", "AppendEntriesResponse(term 4, success true, matchIndex 2) from S2 and S3"),
    ])
  func impliedInput(file: String, words: String) throws {
    let report = try JSONValue(Sandbox().run("raft-trace minimize --json -o small.ndjson \(file)").output)
    let input = try #require(report["failingCase"]?.list("when").last)
    #expect(input["says"]?.text?.contains(words) == true)
    #expect(input["isInferred"] == .boolean(true))
    #expect(try JSONSchema(PackageFile.text("Documentation/minimization.schema.json")).accepts(report))
  }

  @Test("A new run of a specification takes no vote whose request was not fully read", .long)
  func unreadGuard() throws {
    let sandbox = try Sandbox()
    let rerun = "raft-trace minimize --approach rerun --only CommitCurrentTerm -o small.ndjson"
    #expect(try sandbox.run("\(rerun) \(Self.folder)/figure-8.out.gz").output.contains("This is a new run"))
    let steps = try sandbox.run("raft-trace check --details small.ndjson").output
    #expect(steps.contains("becomes leader") && !steps.contains("currentTerm = ["))
    _ = try sandbox.run("gzip -dc \(Self.folder)/figure-8.out.gz | sed s/mlastLogTerm/mzeta/g > unread.out")
    #expect(try sandbox.run("\(rerun) unread.out").status == 2)
  }
}
