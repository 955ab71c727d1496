import RaftTraceChecker
import RaftTraceTestSupport
import Testing
import TraceFormat

@Suite("Logs that were truncated, thinned or joined keep their proofs and gain none")
struct DamagedLogTests {
  private func check(_ files: [String]...) throws -> CheckReport {
    let sources = files.enumerated().map { number, lines in
      ByteSource(bytes: Array(lines.map { $0 + "\n" }.joined().utf8), name: "\(number).log")
    }
    return try TestTrace(sources: sources).check()
  }

  private func hashicorp(at second: Int = 10, _ messages: String...) -> [String] {
    messages.map { "2031-03-07T10:00:\(second).100Z [INFO]  raft: \($0)" }
  }

  private let start =
    #"initial configuration: index=1 servers="[{Suffrage:Voter ID:a Address:a:1} {Suffrage:Voter ID:b Address:b:1}]""#
  private let won = "election won: term=5 tally=2"

  private func leads(_ name: String) -> String {
    #"entering leader state: leader="Node at \#(name):1 [Leader]""#
  }

  /// The context lines of both leaders, where b leads term 5 beside these lines of a.
  private func proof(_ lines: [String]) throws -> [[Int]]? {
    try check(lines, hashicorp(start, won, leads("b"))).violations.first?.witnesses.map(
      \.position.context.numbers)
  }

  @Test("A witness names the lines that its term comes from")
  func context() throws {
    let old = hashicorp("vote granted: from=c term=5 tally=2", "election won: tally=2", leads("a"))
    #expect(try proof(old) == [[1, 2], [2]])
  }

  @Test("Events logged before a log names its server are kept")
  func lateName() throws { #expect(try proof(hashicorp(won, leads("a"))) == [[1], [2]]) }

  @Test("An older part of a file is known as such though the server gets another name in it")
  func renamedPart() throws {
    let later = hashicorp(at: 30, "asking for vote: term=5 from=b address=b:1", won, leads("a"))
    let earlier = hashicorp("pre-voting for self: term=2 id=b", "election won: term=2 tally=2")
    expectNoAlarm(try check(later + earlier))
  }

  @Test("The vote that completes the quorum shows the term, and no earlier vote does", arguments: [2, 3])
  func quorumVote(needed: Int) throws {
    let lines = hashicorp(
      "calculated votes needed: needed=\(needed) term=5", "vote granted: from=c term=5 tally=2",
      leads("a"))
    #expect(try proof(lines) == (needed == 2 ? [[1, 2], [2]] : nil))
  }

  @Test(
    "A term that a terminal has split or cut proves nothing", .long,
    arguments: TestScale.sample([true, false]))
  func terminal(wraps: Bool) throws {
    let lines =
      hashicorp(start)
      + (1202...1205).flatMap { term in
        hashicorp(
          at: term - 1190, #"entering candidate state: node="Node at a:1 [Candidate]" term=\#(term)"#,
          "election won: term=\(term) tally=2", leads("a"),
          #"entering follower state: follower="Node at a:1 [Follower]" leader-address= leader-id="#)
      }
    for width in 80...132 {
      let shown = lines.flatMap { line in
        stride(from: 0, to: wraps ? line.count : 1, by: width).map {
          String(line.dropFirst($0).prefix(width))
        }
      }
      #expect(try check(shown).violations.isEmpty, "\(width) columns")
    }
  }

  private func ovsdb(at second: Int, _ number: Int, _ message: String) -> String {
    "2031-03-07T10:00:\(second).100Z|\(number)|raft|INFO|\(message)"
  }

  @Test("A step back in time joins two logs only where their numbers leap", arguments: [4, 90])
  func seam(number: Int) throws {
    let report = try check([
      ovsdb(at: 30, 2, "local server ID is b364"), ovsdb(at: 31, 3, "server 1f66 is leader for term 7"),
      ovsdb(at: 20, number, "term 7: elected leader by 2+ of 3 servers"),
    ])
    #expect(report.status(.electionSafety) == (number == 4 ? .violated : .held))
    #expect((report.verdict == .violates) == (number == 4))
  }

  @Test("Lines that wait for their server's name do not take that of the next process")
  func nextProcess() throws {
    let report = try check([
      ovsdb(at: 10, 2, "local server ID is b364"), ovsdb(at: 11, 90, "server 1f66 is leader for term 7"),
      ovsdb(at: 11, 50, "term 7: elected leader by 2+ of 3 servers"),
      ovsdb(at: 12, 2, "local server ID is 8bda"), ovsdb(at: 13, 3, "server 1f66 is leader for term 7"),
    ])
    expectNoAlarm(report)
  }

  @Test(
    "A vote of NATS is for the request before it only where their terms prove that", arguments: [4, 5, 8])
  func answerToMissingRequest(term: Int) throws {
    let lines = [("BBBBBBBB", 4), ("CCCCCCCC", term)].flatMap { candidate, term in
      [
        "Received a voteRequest &{term:5 lastTerm:1 lastIndex:8 candidate:\(candidate) reply:$NRG.R.\(candidate)}",
        "Sending a voteResponse &{term:\(term) peer:AAAAAAAA granted:true} -> \"$NRG.R.\(candidate)\"",
      ]
    }
    let report = try check(
      lines.map { "[4812] 2031/05/06 07:01:10.000100 [DBG] RAFT [AAAAAAAA - _meta_] " + $0 })
    #expect(report.status(.oneVotePerTerm) == [4: .violated, 5: .notObservable, 8: .held][term])
    #expect((report.verdict == .violates) == (term == 4))
    #expect(report.troubles.secondVotes.map(\.line) == (term == 5 ? [4] : []))
  }

  @Test("A truncation of OVSDB is not where a mismatch was before the server led", arguments: [true, false])
  func oldMismatch(isOld: Bool) throws {
    let lines = [
      "rejecting append_request because previous entry 3,5 not in local log (term mismatch)",
      "index 9 committed to 2 servers, applying",
    ]
    let messages =
      ["local server ID is b364"] + (isOld ? lines : lines.reversed()) + [
        "b364 truncating 6 entries from end of log"
      ]
    let report = try check(messages.enumerated().map { ovsdb(at: 10, 2 + 2 * $0, $1) })
    expectViolations(isOld ? [] : [.committedNeverOverwritten], report)
  }

  @Test(
    "Snapshots of NATS are compared unless their group is in memory, or was deleted between them",
    arguments: [("F", "Shutdown", true), ("M", "Shutdown", false), ("F", "Deleted", false)])
  func snapshots(storage: String, end: String, areCompared: Bool) throws {
    let lines = ["Installing snapshot of 9 bytes [1:80]", end, "Installing snapshot of 9 bytes [2:30]"]
    let report = try check(
      lines.map { "[4812] 2031/05/06 07:01:10.000100 [DBG] RAFT [AAAAAAAA - S-R3\(storage)-x] " + $0 })
    #expect(report.status(.stateMachineSafety) == (areCompared ? .violated : .notObservable))
    #expect((report.verdict == .violates) == areCompared)
  }

  @Test("The status of a deposed leader of PySyncObj may have its successor's term")
  func tornStatus() throws {
    let head = "2031-05-02 07:12:57,605 INFO kv [4711]: "
    let status =
      #"status {"state": 2, "leader": "a:1", "raft_term": 5, "log_len": 9, "last_applied": 9, "commit_idx": 9, "x": 0}"#
    let won = head + "state changed from CANDIDATE to LEADER in term "
    let other = status.replacing("a:1", with: "b:1")
    let report = try check([won + "4", head + status], [won + "5", head + other])
    #expect(report.status(.electionSafety) == .held && report.verdict == .conforms)
  }

  @Test("A start counts however long its process takes to name itself", .long)
  func silentProcess() throws {
    let heard = "self:7 from:8@b:1 last_log_index:9 rejected:0 term:1"
    let start = ["3", "1"].map { "current_term:\($0) voted_for:0 start_index:1 n_entries:9" }
    let lines = [start[0], heard, start[1]] + Array(repeating: "raft_apply n 1", count: 4200) + [heard]
    let report = try check(
      lines.enumerated().map { "LIBRAFT   \(1_795_417_754_000_000_001 + $0) src/a.c:1 \($1)" })
    #expect(report.violated.contains(.termMonotonic))
  }

  @Test("A log of OVSDB is read to its end after a rotation", .long, arguments: [true, false])
  func rotation(isNamed: Bool) throws {
    let lines =
      (isNamed ? [ovsdb(at: 10, 2, "local server ID is b364")] : [])
      + ["2031-03-07T10:00:10.100Z|\(isNamed ? 9 : 99)|vlog|INFO|opened log file a.log"]
      + (100..<5000).map { ovsdb(at: 11, $0, "server 1f66 is leader for term \($0)") }
      + [ovsdb(at: 12, 5000, "server 8bda is leader for term 4999")]
    let report = try check(lines)
    #expect(report.violated == [.electionSafety] && report.servers.count == 1)
  }

  @Test("A process that no line names is checked separately", .long, arguments: [30, 4400])
  func unnamedProcess(length: Int) throws {
    let lines =
      [ovsdb(at: 10, 2, "local server ID is b364"), ovsdb(at: 10, 90, "server 1f66 is leader for term 900")]
      + (5...length).map { ovsdb(at: 11, $0, "server 1f66 is leader for term \($0)") }
      + [ovsdb(at: 12, 5000, "server 8bda is leader for term \(length)")]
    #expect(try check(lines).violated == [.electionSafety])
  }

  @Test("A process that ends before it is named does not hide the next one")
  func twoStarts() throws { #expect(try proof(hashicorp(start, start, won, leads("a"))) == [[3], [2]]) }

  @Test("A server that fails at each start is shown with its panic message")
  func panicMessage() throws {
    let failure = ["1|vlog|INFO|opened log file a.log", "2|util|EMER|raft.c:1: assertion x failed in f()"]
      .map { "2031-03-07T10:00:20.100Z|" + $0 }
    let report = try check([ovsdb(at: 10, 2, "local server ID is b364")] + failure + failure)
    #expect(report.events == 3 && report.servers.count == 1)
  }

  @Test(
    "A queue member that restarts with less state is reported, unless it was deleted and re-created",
    arguments: [("0,0", false, 1), ("0,0", true, 0), ("7,1", true, 1)])
  func queueTermRegression(log: String, wasEnded: Bool, count: Int) throws {
    let old =
      [2, 3].map { "detected a new leader {'%2F_q',b@h} in term \($0)" }
      + (wasEnded ? ["terminating with reason 'x'"] : [])
    let new = [
      "ra_log:init recovered last_index_term {\(log)} first index 0", "recovered -> follower in term: 1",
    ]
    let report = try check(
      old.map { "2031-02-03 08:00:01.000000+00:00 [info] <0.9.0> queue 'q' in vhost '/': " + $0 }
        + new.map { "2031-02-03 08:00:09.000000+00:00 [info] <0.8.0> {'%2F_q',a@h}: " + $0 })
    #expect(report.setbacks.count == count && report.groups == 1)
    expectNoAlarm(report)
    #expect(count == 0 || report.status(.termMonotonic) == .notObservable)
  }

  @Test("An older file joined after the newer one is detected, whichever line shows the later term")
  func newestFileFirst() throws {
    let queue = [
      "19:24.338490+00:00 [notice] <0.5.0> queue 'q' in vhost '/': candidate -> leader in term: 13",
      "17:55.077096+00:00 [info] <0.2.0>  node           : b@h",
      "17:55.643413+00:00 [info] <0.5.0> queue 'q' in vhost '/': detected a new leader {'%2F_q',a@h} in term 6",
    ]
    expectNoAlarm(try check(queue.map { "2031-02-03 07:" + $0 }))
    let meta = [
      "Installing snapshot of 9 bytes [14:178]",
      "Received a voteResponse &{term:8 peer:BBBBBBBB granted:true empty:false}", "Switching to leader",
      "Sending out voteRequest {term:10 lastTerm:9 lastIndex:108 candidate:AAAAAAAA reply:}",
      "Switching to leader",
    ]
    let lines = zip([50, 10, 11, 12, 13], meta).map {
      "[4812] 2031/05/06 07:01:\($0).000100 [DBG] RAFT [AAAAAAAA - _meta_] \($1)"
    }
    expectNoAlarm(try check(lines))
  }

  @Test("Erlang's own reports between lines of JSON are no bad lines")
  func erlangTerm() throws {
    let line =
      #"{"time":"2031-02-03 07:00:00.1+00:00","msg":"queue 'q' in vhost '/': election called for in term 2","pid":"<0.5.0>"}"#
    #expect(try check([line, "  {error,gone}"]).events == 1)
  }

  @Test("A process that no line names is not treated as a server whose own log shows the same win")
  func unnamedRival() throws {
    let win = ovsdb(at: 20, 30, "term 7: elected leader by 2+ of 3 servers")
    let earlier = [
      ovsdb(at: 10, 2, "local server ID is b364"), ovsdb(at: 11, 90, "server 1f66 is leader for term 3"),
    ]
    let report = try check(earlier + [win], [ovsdb(at: 10, 2, "local server ID is 1f66"), win])
    #expect(report.status(.electionSafety) == .notObservable)
    expectNoAlarm(report)
  }
}
