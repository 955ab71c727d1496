import RaftTraceTestSupport
import Testing
import TraceFormat

@testable import RaftTraceChecker

@Suite("A converted trace has the items of its input, and gets its answer")
struct StoredItemTests {
  private struct Answer: Equatable {
    let verdict: Verdict
    let violations: [CheckResult.NamedViolation]
    let markedLine: String?
    /// The status of each property.
    let statuses: [PropertyStatus]
    let stalls: [String]
    let warnings: [String]

    init(_ result: CheckResult) {
      let marked = result.diagnosis.story?.told.steps.first { $0.part == .wrongStep }
      verdict = result.verdict
      violations = result.violations
      markedLine = marked.map { result.symbols.describe($0.position) }
      statuses = result.report.properties.map(\.status)
      stalls = result.report.progress.flatMap(\.stalls).map(\.name)
      warnings = result.diagnosis.warnings.map(\.kind.name)
    }
  }

  /// Five servers print, and n1 is elected and commits with the help of n2 alone.
  private static func smallQuorum(_ suffix: String = "") -> TextFiles {
    let starts = (1...5).map { "node=n\($0) term=0 role=follower vote=null log=[] commit=0" }
    let steps = [
      "node=n1 term=1 role=candidate vote=n1 log=[] commit=0",
      "node=n2 term=1 role=follower vote=n1 log=[] commit=0",
      "node=n1 term=1 role=leader vote=n1 log=[] commit=0",
      "node=n1 term=1 role=leader vote=n1 log=[1] commit=0",
      "node=n2 term=1 role=follower vote=n1 log=[1] commit=0",
      "node=n1 term=1 role=leader vote=n1 log=[1] commit=1",
    ]
    let ends = (3...5).map { "node=n\($0) term=2 role=follower vote=null log=[] commit=0" }
    var files = TextFiles((starts + steps + ends).map { "\($0) \(suffix)\n" }.joined(), name: "run.log")
    files.options.assumesWholeLogs = true
    return files
  }

  private func stored(_ path: String) throws -> TextFiles {
    TextFiles(try PackageFile.text("Tests/Fixtures/\(path)"), name: "input")
  }

  private func items(of files: TextFiles, _ symbols: TraceSymbols) throws -> Set<TraceItem> {
    let sources = files.files.map { ByteSource(bytes: Array($0.text.utf8), name: $0.name) }
    var input = try TraceInput(sources: sources, options: files.options, symbols: symbols)
    var items: Set<TraceItem> = []
    input.forEachBatch { _, batch in items.formUnion(batch.items.map(Self.asStored)) }
    // The doubts are stored as their summary, which is among the other items.
    return items.filter { if case .note(.doubts) = $0 { false } else { true } }
  }

  /// A header cannot say that its kind was only inferred.
  private static func asStored(_ item: TraceItem) -> TraceItem {
    guard case .note(.kind(let kind, _)) = item else { return item }
    return .note(.kind(kind, isDeclared: true))
  }

  /// The verdict that the files and their conversion share; the conversion is checked without options.
  @discardableResult
  private func commonVerdict(of files: TextFiles, _ comment: Comment? = nil) throws -> Verdict {
    let converted = try files.converted()
    let answer = Answer(try files.check())
    #expect(Answer(try converted.check()) == answer, comment)
    let symbols = TraceSymbols()
    #expect(try items(of: converted, symbols) == items(of: files, symbols), comment)
    return answer.verdict
  }

  @Test func `A guess keeps its doubts for a check that trusts it`() throws {
    let lines = (1...2).map {
      "S\($0) T\($0) became candidate\nS\($0) T\($0) voted for S\($0)\nS\($0) T\($0) became leader\n"
    }
    var original = TextFiles(lines.joined(), name: "run.log")
    var converted = try original.converted()
    original.options.trustsGuess = true
    converted.options.trustsGuess = true
    for report in [try original.check().report, try converted.check().report] {
      #expect(report.verdict == .inconclusive)
      #expect(report.status(.oneVotePerTerm) == .notObservable)
    }
  }

  @Test func `Each item is read as it was written`() throws {
    let symbols = TraceSymbols()
    let group = symbols.group("test 2")
    let voters = symbols.configuration(Configuration(voters: ["a", "b"].map { symbols.server($0) }))
    var results = RunnerResults()
    let failedLine = SourcePosition(file: symbols.file("a.log"), line: 8)
    results.failures = [.init(test: "TestB", message: "no agreement", group: group, line: failedLine)]
    results.passedCount = 3
    let notes: [Note] = [
      .kind(.model, isDeclared: true), .runnerResults(results),
      .unreadElection(location: "a.log:3"), .unreadSteps, .unrecorded(reason: "no term"), .ignoredDecrease,
      .skippedLeader(file: "c:/a.log", line: 7), .assumedStart(failedLine),
      .mixedRuns(group, line: SourcePosition(file: symbols.file("a.log"), line: 4)),
      .test(.network(isUnreliable: true)),
      .test(.failed(name: "TestA", reason: "no leader", line: failedLine)), .test(.passed),
      .voters(.count(5)), .voters(.names(["b", "a"])),
      .configuration(voters, of: TraceSymbols.defaultGroup), .configuration(nil, of: group),
    ]
    let others: [TraceItem] = [
      .declaration(
        granted: [.everyStep, .voters],
        denied: [
          .order, .lastLines, .wording, .configurations, .everyLog, .everyVote, .everyFault, .wholeLines,
        ]),
      .gap(source: 0, location: "a.log:5"),
    ]
    let written = others + notes.map(TraceItem.note)
    var writer = NativeTraceWriter(symbols: symbols, dialect: SourceDialect())
    writer.write(items: written)
    let text = String(decoding: writer.takeBytes(), as: UTF8.self)
    #expect(try items(of: TextFiles(text, name: "t.ndjson"), symbols) == Set(written))
    let schema = try JSONSchema(try PackageFile.text("Documentation/trace-format.schema.json"))
    for line in text.split(separator: "\n") {
      #expect(schema.accepts(try JSONValue(String(line))), "\(line)")
    }
  }

  @Test(arguments: [("5", true), ("n1,n2,n3,n4,n5", true), ("n1,n2,n3", false)])
  func `The declared voters decide as they did`(voters: String, lacksQuorum: Bool) throws {
    var files = Self.smallQuorum()
    files.options.voters = DeclaredVoters(voters)
    #expect((try commonVerdict(of: files) == .violates) == lacksQuorum)
  }

  @Test func `The option overrides the stored voters`() throws {
    var files = Self.smallQuorum()
    files.options.voters = .count(5)
    var converted = try files.converted()
    converted.options.voters = .names(["n1", "n2", "n3"])
    #expect(try converted.check().verdict == .conforms)
  }

  @Test func `A stored promise does not make the servers of another file voters`() throws {
    var files = Self.smallQuorum()
    let others = try files.converted().files[0].text.split(separator: "\n").filter {
      !$0.contains(/"server":"n[123]"/)
    }
    let own = files.files[0].text.split(separator: "\n").filter { !$0.contains(/node=n[45]/) }
    files.files[0].text = own.joined(separator: "\n") + "\n"
    files.options.declaresEveryStep = true
    var joined = try files.converted()
    joined.files.append(("others.ndjson", others.joined(separator: "\n") + "\n"))
    #expect(try joined.check().verdict != .violates)
    joined.options.declaresEveryStep = true
    #expect(try joined.check().verdict == .violates)
  }

  @Test func `A list that may not be the voters leaves the promise unused`() throws {
    var files = Self.smallQuorum("members=[n1,n2,n3,n4,n5,n6]")
    files.options.declaresEveryStep = true
    #expect(try commonVerdict(of: files) == .inconclusive)
  }

  @Test func `Tests that may be mixed prove nothing`() throws {
    let lines = [0, 1].map { leader in
      let votes = (0..<3).map { "node=\($0) term=1 role=follower vote=\(leader) commit=0 log=[]\n" }
      return votes.joined() + "node=\(leader) term=1 role=leader vote=\(leader) commit=0 log=[]\n"
    }
    #expect(try commonVerdict(of: TextFiles(lines.joined(), name: "run.log")) == .violates)
    let summed = TextFiles(lines.joined() + "PASS\nok  \tferry\t0.1s\n", name: "run.log")
    #expect(try commonVerdict(of: summed) == .inconclusive)
  }

  /// Entry 5 stays in the logs of most records, with the term 3 or with the term 9 that no server has reached.
  @Test(arguments: [(3, false), (9, true)])
  func `A wrong term does not hide the column of terms`(term: Int, isWrong: Bool) throws {
    let logs = ["", "{1 a}", "{1 b}", "{3 c}", "{3 d}", "{\(term) e}"] + (1...6).map { "{3 f\($0)}" }
    func states(term: Int, through last: Int) -> [String] {
      let log = logs[...last].dropFirst().joined(separator: " ")
      return [("n1", "leader"), ("n2", "follower"), ("n3", "follower")].map { server, role in
        "server=\(server) currentTerm=\(term) state=\(role) votedFor=n1 commitIndex=0 entries=[\(log)]\n"
      }
    }
    let lines =
      (0...2).flatMap { states(term: 1, through: $0) } + (2...11).flatMap { states(term: 3, through: $0) }
    let verdict = try commonVerdict(of: TextFiles(lines.joined(), name: "run.log"))
    #expect((verdict == .violates) == isWrong)
  }

  @Test func `Commands that happen to equal their terms are no terms`() throws {
    let commands = [50, 1, 1, 2, 2]
    func states(term: Int, count: Int) -> [String] {
      [("n1", "leader"), ("n2", "follower"), ("n3", "follower")].map { server, role in
        "server=\(server) currentTerm=\(term) state=\(role) votedFor=n1 commitIndex=0 "
          + "entries=\(Array(commands.prefix(count)))\n"
      }
    }
    let lines =
      (0...3).flatMap { states(term: 1, count: $0) } + (3...5).flatMap { states(term: 2, count: $0) }
    #expect(try commonVerdict(of: TextFiles(lines.joined(), name: "run.log")) != .violates)
  }

  @Test(.long) func `A runner's failure still proves a stall`() throws {
    let files = try stored("Verdict/Programs/lab-stall.log.gz")
    let answer = Answer(try files.converted().check())
    #expect(!answer.stalls.isEmpty && answer.warnings.count { $0 == "TestFailed" } == 1)
    try commonVerdict(of: files)
  }

  @Test func `A leader that a mapping skips is still missed`() throws {
    let name = "Verdict/ImplementationTraces/no-leader-rule"
    let yaml = try PackageFile.text("Tests/Fixtures/\(name).yaml")
    var files = try stored("\(name).log")
    files.options.table = FormatTable(mappings: [try LogMapping(yaml: Array(yaml.utf8), file: "m.yaml")])
    #expect(try commonVerdict(of: files) == .inconclusive)
  }

  @Test(arguments: [
    ("Diagnosis/ProcessLives/finished-repair-has-no-state/cp1.log.gz", "RestoredFromBackup"),
    ("Diagnosis/DisasterRecoveries/ovn-founder-wiped/n1-nb.log.gz", "ClusterRecreated"),
  ])
  func `A new cluster ID still begins a lifetime`(path: String, warning: String) throws {
    let files = try stored(path)
    let warnings = try [files, files.converted()].map { try $0.check().diagnosis.warnings.map(\.kind.name) }
    #expect(warnings[0].contains(warning))
    #expect(warnings[1] == warnings[0])
  }

  @Test(arguments: [
    "Verdict/RecorderRuns/rust-votes-twice.ndjson.gz", "Input/UnreadableLines/wrapped-inside-the-term.log",
  ])
  func `What an input cannot show raises no warning in its conversion`(path: String) throws {
    let files = try stored(path)
    let warnings = try [files, files.converted()].map { try $0.check().diagnosis.warnings }
    #expect(warnings.allSatisfy { $0.isEmpty })
  }

  @Test func `A test's log keeps the warning about a crash`() throws {
    let files = TextFiles(
      "S1 became leader in term 1\nS1 crashed\nS2 became leader in term 2\n", name: "run.log")
    let warnings = try [files, files.converted()].map { try $0.check().diagnosis.warnings.map(\.kind.name) }
    #expect(warnings == [["ServerUnavailable"], ["ServerUnavailable"]])
  }

  @Test func `A converted test holds none of its own messages`() throws {
    let log =
      "S1 became leader in term 1\nERROR S2 cannot find /home/jdoe/notes\nS2 became leader in term 2\n"
    let text = try TextFiles(log, name: "run.log").converted().files[0].text
    #expect(text.contains(#""directive":"log""#) && !text.contains("jdoe"), "\(text)")
  }

  @Test func `A conversion remembers that no line is of a killed process`() throws {
    let files = try stored("Verdict/ImplementationTraces/term-lost-in-named-process.ndjson")
    #expect(try commonVerdict(of: files) == .violates)
  }

  @Test func `A conversion says before its first event that it comes from logs`() throws {
    let text = try stored("Input/UnreadableLines/n2.log").converted().files[0].text
    let beginning = text.split(separator: "\n").prefix { !$0.contains(#""event":"#) }
    #expect(beginning.contains(#"{"directive":"serverLogs"}"#))
  }

  /// A correct run in which b's commit has its line before that of the leader a.
  private static func lateCommit(namingProcesses: Bool) -> TextFiles {
    let header =
      #"{"format":"raft-trace","version":10,"dialect":{"isComplete":true,"isOrdered":false,"coverage":"whole"}}"#
    let entry = #"{"term":1,"payload":"x"}"#
    let states = [
      ("a", "start", 0, "null", "follower", "", 0), ("b", "start", 0, "null", "follower", "", 0),
      ("a", "observed", 1, #""a""#, "candidate", "", 0), ("b", "observed", 1, #""a""#, "follower", "", 0),
      ("a", "observed", 1, #""a""#, "leader", "", 0), ("a", "observed", 1, #""a""#, "leader", entry, 0),
      ("b", "observed", 1, #""a""#, "follower", entry, 0),
      ("b", "observed", 1, #""a""#, "follower", entry, 1),
      ("a", "observed", 1, #""a""#, "leader", entry, 1),
    ]
    let lines = states.map { server, event, term, vote, role, log, commit in
      let process = namingProcesses ? #""process":"\#(server)1","# : ""
      let state =
        #""currentTerm":\#(term),"votedFor":\#(vote),"role":"\#(role)","log":[\#(log)],"commitIndex":\#(commit)"#
      return #"{"event":"\#(event)","server":"\#(server)",\#(process)"after":{\#(state)}}"#
    }
    return TextFiles(([header] + lines).map { $0 + "\n" }.joined(), name: "shared.ndjson")
  }

  @Test func `The order of a file that processes share gives only a remark`() throws {
    let shared = Self.lateCommit(namingProcesses: true)
    #expect(try commonVerdict(of: shared) == .conforms)
    #expect(try shared.check().report.doubts.map(\.position.line) == [9])
    #expect(try commonVerdict(of: Self.lateCommit(namingProcesses: false)) == .inconclusive)
  }

  @Test func `A trace that an earlier version declared a guess at its end stays one`() throws {
    let leaders = ["a", "b"].map {
      #"{"event":"roleChanged","server":"\#($0)","role":"leader","after":{"currentTerm":1}}"# + "\n"
    }
    let guess = #"{"directive":"source","dialect":{"isGuess":true}}"# + "\n"
    #expect(try commonVerdict(of: TextFiles(leaders.joined(), name: "t.ndjson")) == .violates)
    #expect(try commonVerdict(of: TextFiles(leaders.joined() + guess, name: "t.ndjson")) == .inconclusive)
  }

  @Test(
    arguments: TestScale.sample([
      "Verdict/StatesInAnyForm/term-falls.log", "Verdict/StatesInAnyForm/vote-cleared.log",
      "Verdict/EveryStep/messages.ndjson", "Verdict/EveryStep/events.jsonl", "Released/simulated.ndjson",
      "Verdict/SpecBehaviors/counted-refusal.out.gz", "Input/UnreadableLines/n2.log",
      "Released/converted-test.ndjson",
    ]), [false, true])
  func `A stored input keeps its answer`(path: String, declaresEveryStep: Bool) throws {
    var files = try stored(path)
    files.options.assumesWholeLogs = declaresEveryStep
    files.options.declaresEveryStep = declaresEveryStep
    try commonVerdict(of: files, "\(path)")
  }
}
