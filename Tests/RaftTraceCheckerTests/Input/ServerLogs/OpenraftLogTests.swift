import RaftTraceChecker
import RaftTraceTestSupport
import Testing
import TraceFormat

@Suite("Logs of openraft")
struct OpenraftLogTests {
  private static func start(_ server: Int, vote: String, log: String) -> [String] {
    [
      "get_initial_state vote=\(vote) last_purged_log_id=None last_applied=None committed=None last_log_id=\(log)"
    ] + (vote.hasSuffix("N\(server):committed") ? [] : ["startup done: id=\(server) target_state: Follower"])
  }

  private static func win(_ server: Int, log: String) -> [String] {
    let vote = "T3-N\(server)"
    return start(server, vote: "T2-N2:uncommitted", log: log) + [
      "openraft::engine::Engine<C>::elect, new candidate: {\(vote):uncommitted@07:08:06, last_log_id:\(log) progress:{}}",
      "vote is changing from T2-N2:uncommitted to \(vote):uncommitted",
      "vote is changing from \(vote):uncommitted to \(vote):committed", "become leader id=\(server)",
    ]
  }

  private static func grant(_ candidate: Int, log: String) -> [String] {
    let request = "req={vote:T3-N\(candidate):uncommitted, last_log:\(log)}"
    return ["Engine::handle_vote_req \(request)", "handle vote request result \(request) result=Ok(())"]
  }

  /// Servers 1 and 3 both win term 3, with the votes of server 2.
  private static func twoLeaders(log: String) -> [[String]] {
    [
      win(1, log: log) + ["vote is changing from T3-N1:committed to T3-N3:committed", "quit leader id=1"],
      start(2, vote: "T2-N2:uncommitted", log: log) + grant(1, log: log) + grant(3, log: log),
      win(3, log: log),
    ]
  }

  private func check(_ logs: [[String]], isComplete: Bool = false) throws -> CheckResult {
    var files = TextFiles(
      logs.enumerated().map { number, lines in
        ("n\(number + 1).log", lines.map { "2031-05-06T07:08:01Z  INFO openraft::engine: \($0)\n" }.joined())
      })
    files.options.assumesWholeLogs = isComplete
    return try files.check()
  }

  @Test("By default, a term may have two leaders and two votes of a server", arguments: [false, true])
  func orderedByNode(isComplete: Bool) throws {
    let result = try check(Self.twoLeaders(log: "T2-N1-8"), isComplete: isComplete)
    #expect(result.verdict == .conforms)
    #expect(result.diagnosis.warnings.isEmpty)
    #expect(result.diagnosis.statistics?.groups.first?.leaders.count == 2)
    #expect(result.report.properties.first { $0.kind == .electionSafety }?.status == .notObservable)
  }

  @Test("In a build with one leader per term, the same run is a violation")
  func standard() throws {
    let names = try check(Self.twoLeaders(log: "2-8")).violations.map(\.name)
    #expect(Set(names) == ["ElectionSafety", "OneVotePerTerm"])
  }

  @Test("A leader that restarts resumes its term without an election", arguments: ["T2-N1-8", "2-8"])
  func resumedLeader(log: String) throws {
    let restart = Self.start(3, vote: "T3-N3:committed", log: log)
    let resumed = [
      "become leader id=3", "Engine::handle_vote_req my_vote=T3-N3:committed my_last_log_id=None",
    ]
    let result = try check([Self.win(3, log: log) + restart + resumed], isComplete: true)
    #expect(result.verdict == .conforms)
    #expect(result.diagnosis.warnings.isEmpty)
  }
}
