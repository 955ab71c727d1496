import RaftTraceChecker
import RaftTraceTestSupport
import Testing
import TraceFormat

@Suite("The replay of server logs")
struct LogReplayTests {
  /// A log of etcd's server 1 in which it votes in term 2, leads term 3, and is pre-candidate in term 4.
  private static let etcd = [
    "1 switched to configuration voters=(1 2 3)",
    "1 became follower at term 1",
    "newRaft 1 [peers: [], term: 1, commit: 3, applied: 0, lastindex: 3, lastterm: 1]",
    "1 became follower at term 2",
    "1 [logterm: 1, index: 3, vote: 0] cast MsgVote for 2 [logterm: 1, index: 3] at term 2",
    "1 [logterm: 1, index: 3, vote: 2] rejected MsgVote from 3 [logterm: 1, index: 3] at term 2",
    "1 became candidate at term 3",
    "1 [logterm: 1, index: 3] sent MsgVote request to 2 at term 3",
    "1 received MsgVoteResp from 2 at term 3",
    "1 became leader at term 3",
    "raft.node: 1 elected leader 1 at term 3",
    "1 became follower at term 3",
    "1 became pre-candidate at term 3",
    "1 became candidate at term 4",
    "1 became follower at term 4",
    "raft.node: 1 elected leader 3 at term 4",
  ].map(json)

  private static func json(_ message: String) -> String { #"{"level":"info","msg":"\#(message)"}"# }

  private func check(_ lines: [String], isWhole: Bool, table: FormatTable = FormatTable()) throws
    -> CheckResult
  {
    var options = CheckOptions(reading: ReadingOptions(table: table))
    options.reading.assumesWholeLogs = isWhole
    let source = ByteSource(bytes: Array(lines.map { $0 + "\n" }.joined().utf8), name: "a.log")
    return try TraceChecker.check(sources: [source], options: options)
  }

  private func missingSteps(_ result: CheckResult) -> [LoggedStep] {
    result.diagnosis.warnings.filter { $0.kind == .missingStep }.flatMap { $0.facts.all(UnloggedStep.self) }
      .compactMap(\.step?.step)
  }

  /// Expects a warning that names the step, and with whole logs a violation of the requirement or a deviation instead.
  ///
  /// - Parameter later: the violations that follow a deviation.
  private func expect(
    _ lines: [String], lacks step: LoggedStep, _ requirement: Rule,
    later: [Rule] = [],
    table: FormatTable = FormatTable(), sourceLocation: SourceLocation = #_sourceLocation
  ) throws {
    let isHarmless =
      requirement.harm == nil
      || [.termIsExplained, .candidateRaisesTerm].contains(requirement)
    let expected = (later.map(\.rawValue)) + [(isHarmless ? "deviation from " : "") + requirement.rawValue]
    let cautious = try check(lines, isWhole: false, table: table)
    #expect(cautious.verdict != .violates, sourceLocation: sourceLocation)
    #expect(missingSteps(cautious) == [step], sourceLocation: sourceLocation)
    let whole = try check(lines, isWhole: true, table: table)
    let names = whole.violations.map(\.name) + whole.deviations.map { "deviation from \($0.rule.name)" }
    #expect(names == expected, sourceLocation: sourceLocation)
    #expect(missingSteps(whole) == [], sourceLocation: sourceLocation)
  }

  private func without(_ numbers: Int..., of lines: [String] = Self.etcd) -> [String] {
    lines.indices.filter { !numbers.contains($0 + 1) }.map { lines[$0] }
  }

  @Test("A whole log of a correct server conforms, and all its events are replayed")
  func correct() throws {
    let result = try check(Self.etcd, isWhole: true)
    let conformance = try #require(result.report.conformance)
    #expect(conformance.status == .conforms && conformance.replayedEvents == result.report.events)
    #expect(conformance.partial?.loggedSteps.contains(.termChange) == true)
  }

  @Test(
    "Each missing line is reported once, as the step that it showed",
    arguments: TestScale.sample(
      [
        (4, LoggedStep.termChange, Rule.termIsExplained), (5, .vote, .voteIsAsked),
        (9, .voteResponse, .leaderHasVotes),
        (10, .becomeLeader, .senderIsLeader), (12, .becomeFollower, .campaignerIsFollowerOrCandidate),
        (15, .becomeFollower, .candidateYieldsToLeader),
      ], quick: 2))
  func missingLine(number: Int, step: LoggedStep, requirement: Rule) throws {
    try expect(without(number), lacks: step, requirement)
  }

  @Test("A leader was a candidate, and a candidate raises its term by one")
  func campaigns() throws {
    try expect(without(7), lacks: .becomeCandidate, .senderIsCandidate, later: [.leaderWasCandidate])
    try expect(without(7, 8, 9), lacks: .becomeCandidate, .leaderWasCandidate)
    try expect(without(4, 5, 6), lacks: .termChange, .candidateRaisesTerm)
    let sameTerm = Array(Self.etcd.prefix(4)) + [Self.json("1 became leader at term 2")]
    try expect(sameTerm, lacks: .restart, .leaderWasCandidate)
  }

  @Test("A leader steps down before it truncates its log")
  func truncation() throws {
    let conflict = Self.json("found conflict at index 4 [existing term: 3, conflicting term: 4]")
    let result = try check(Array(Self.etcd.prefix(11)) + [conflict], isWhole: true)
    #expect(result.report.conformance?.refutations.map { $0.missingStep?.step } == [.becomeFollower])
  }

  @Test("A log may begin and end at any line", arguments: TestScale.sample(0..<16, quick: 3))
  func excerpt(first: Int) throws {
    #expect(try check(Array(Self.etcd[first...]), isWhole: true).verdict != .violates)
    #expect(try check(Array(Self.etcd[...first]), isWhole: true).verdict != .violates)
  }

  @Test("Lines of a version that declares nothing are replayed with all steps implicit")
  func olderVersion() throws {
    let lines = ["follower at term 1", "leader at term 5"].map {
      "2031-03-07 10:00:00.1 I | raft: 1 became \($0)"
    }
    let conformance = try #require(try check(lines, isWhole: true).report.conformance)
    #expect(conformance.status == .conforms && conformance.partial?.loggedSteps.isEmpty == true)
  }

  @Test("An unreadable line excuses the step that it may hide, and no later one")
  func unreadableLine() throws {
    let cut = #"{"level":"info","msg":"1 bec"#
    var hiding = without(9)
    hiding.insert(cut, at: try #require(hiding.firstIndex { $0.contains("became leader") }))
    #expect(try check(hiding, isWhole: true).verdict == .conforms)
    let later = try check([Self.etcd[0], cut] + without(9), isWhole: true)
    #expect(later.report.conformance?.refutations.map(\.missingStep?.step) == [.voteResponse])
  }

  @Test("A term that falls is a violation of a property, and no warning besides")
  func provenByProperty() throws {
    let result = try check(Array(Self.etcd.prefix(7)) + [Self.etcd[3]], isWhole: false)
    #expect(result.report.violated == [.termMonotonic] && missingSteps(result) == [])
    #expect(result.report.conformance?.status == .inconclusive)
  }

  private func table(_ declaration: String) throws -> FormatTable {
    let yaml = """
      mapping: m
      title: m
      lines: [{text: "{server} {message}"}]
      rules:
        - {line: "starts", event: start}
        - {line: "debug", event: observed, alwaysLogs: \(declaration)}
        - {line: "is {role}", event: roleChanged}
        - {line: "asked by {message.from} in {message.term}", event: messageReceived, set: {message.type: RequestVoteRequest}}
        - {line: "votes for {candidate} in {term}", event: voteGranted}
      """
    return FormatTable(mappings: [try LogMapping(yaml: Array(yaml.utf8), file: "m.yaml")])
  }

  @Test("A declaration holds from its line to the end of the process")
  func extent() throws {
    let table = try table("[becomeCandidate]")
    try expect(
      ["a debug", "a is follower", "a is leader"], lacks: .becomeCandidate, .leaderWasCandidate, table: table)
    for lines in [
      ["a is follower", "a debug", "a is leader"], ["a debug", "a starts", "a is follower", "a is leader"],
    ] {
      #expect(try check(lines, isWhole: true, table: table).verdict != .violates)
    }
  }

  @Test("A vote answers the last request if every request is logged")
  func request() throws {
    let lines = ["a debug", "a asked by b in 2", "a votes for b in 2", "a votes for c in 3"]
    try expect(lines, lacks: .voteRequest, .voteIsAsked, table: try table("voteRequest"))
  }

  @Test("An application may announce a win after the library has logged the step-down")
  func lateAnnouncement() throws {
    let steps = [
      #"entering candidate state: node="Node at a:1 [Candidate]" term=2"#,
      #"entering leader state: leader="Node at a:1 [Leader]""#,
      #"entering follower state: follower="Node at a:1 [Follower]" leader="#,
      #"entering leader state: leader="Node at a:1 [Leader]""#,
    ].enumerated().map { "2031-03-07T10:00:1\($0.offset + 1).100Z [INFO]  raft: \($0.element)" }
    let late = "I0307 10:00:13.200000 raft_hashicorp.go:60 is leader true change event:  => a:1"
    let result = try check(steps.prefix(3) + [late], isWhole: true)
    #expect(result.report.events == 4 && result.verdict != .violates)
    try expect(steps, lacks: .becomeCandidate, .leaderWasCandidate)
  }

  @Test("An unknown step is an error that names its line")
  func unknownStep() {
    let error = #expect(throws: MappingError.self) { try table("[election]") }
    #expect(error?.line == 6 && error?.description.contains("becomeCandidate") == true)
  }

  @Test("Lines that the reader skips cancel the claim that a log is whole")
  func skippedLines() throws {
    let lines = [
      #"entering follower state: follower="Node at a:1 [Follower]" leader="#,
      #"entering follower state: follower="Node at b:1 [Follower]" leader="#,
      "pre-vote successful, starting election: term=2",
      #"entering leader state: leader="Node at a:1 [Leader]""#,
    ].map { "2031-03-07T10:00:10.100Z [INFO]  raft: \($0)" }
    #expect(try check(without(3, of: lines), isWhole: true).verdict == .violates)
    #expect(try check(lines, isWhole: true).verdict != .violates)
  }
}
