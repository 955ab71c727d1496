import RaftTraceTestSupport
import Testing

@Suite("States are read in the styles in which authors print them", .long)
struct PrintStyleTests {
  struct State {
    let server: Int
    let term: Int
    /// 0 for a follower, 1 for a candidate and 2 for a leader.
    let role: Int
    let vote: Int
    let last: Int
    let commit: Int

    var word: String { ["Follower", "Candidate", "Leader"][role] }
    var log: String { "[\(Array(repeating: "1", count: last).joined(separator: ","))]" }
  }

  /// Server 1 leads term 1 and commits three entries; if the run is faulty, server 2 then leads that term too.
  private static func states(isFaulty: Bool) -> [State] {
    func state(_ server: Int, role: Int, last: Int, commit: Int) -> State {
      State(server: server, term: 1, role: role, vote: 1, last: last, commit: commit)
    }
    var all = [1, 2, 3].map { state($0, role: $0 == 1 ? 1 : 0, last: 0, commit: 0) }
    for last in 1...3 {
      all += [1, 2, 3].map { state($0, role: $0 == 1 ? 2 : 0, last: last, commit: last - 1) }
      all.append(state(1, role: 2, last: last, commit: last))
    }
    return all + (isFaulty ? [state(2, role: 2, last: 3, commit: 2)] : [])
  }

  private func check(_ options: String, isFaulty: Bool, _ line: (State) -> String) throws -> String {
    let sandbox = try Sandbox()
    let events = "node 1 became leader in term 1\n"
    try sandbox.write(
      Self.states(isFaulty: isFaulty).map { line($0) + "\n" }.joined() + events, to: "run.log")
    return try sandbox.run("raft-trace check \(options) run.log 2>&1").output.replacing(/\s+/, with: " ")
  }

  private func expectRead(_ options: String = "", _ line: (State) -> String) throws {
    let correct = try check(options, isFaulty: false, line)
    #expect(correct.hasPrefix("CONFORMS") && !correct.contains("restart"), "\(correct)")
    let faulty = try check(options, isFaulty: true, line)
    #expect(faulty.hasPrefix("VIOLATES") && faulty.contains("run.log:16 "), "\(faulty)")
  }

  @Test func theServerIsAPlainWordBeforeTheFields() throws {
    try expectRead { s in
      "INFO Deck : tcp://\(s.server) after tick role=\(s.word) term=\(s.term) voted_for=tcp://\(s.vote) commit=\(s.commit) log=\(s.log)"
    }
  }

  @Test func aWordThatFollowsTheRoleIsNoServer() throws {
    let report = try check("", isFaulty: false) { s in
      "INFO as\(s.word) role=\(s.word) term=\(s.term) voted_for=asLeader commit=\(s.commit) log=\(s.log)"
    }
    #expect(report.hasPrefix("INCONCLUSIVE") && !report.contains("asFollower"), "\(report)")
  }

  @Test func theRoleEndsALabel() throws {
    try expectRead { s in
      "[Main Runtime - \(s.word)] NodeId=\(s.server) Term=\(s.term) VotedFor=\(s.vote) Commit=\(s.commit) Log=\(s.log)"
    }
  }

  @Test func theLastEntryIsAQuotedStruct() throws {
    try expectRead { s in
      #"INFO handled id=\#(s.server) role=\#(s.word) currentTerm=\#(s.term) votedFor=\#(s.vote) commit=\#(s.commit) lastLog="{Term:\#(min(s.last, 1)) Index:\#(s.last)}""#
    }
  }

  @Test func theHeadingOfSeveralLinesHasTheRole() throws {
    func lines(_ s: State) -> String {
      "[node-\(s.server)] <RaftNode node-\(s.server) [\(s.word)]\n    current_term: \(s.term)\n"
        + "    voted_for: node-\(s.vote)\n    commit_index: \(s.commit)\n    log:\(s.log)\n>"
    }
    #expect(try check("", isFaulty: false, lines).hasPrefix("CONFORMS"))
    #expect(try check("", isFaulty: true, lines).hasPrefix("VIOLATES"))
  }

  @Test func aVoteWithAnOlderTermHidesNoState() throws {
    let sandbox = try Sandbox()
    let lines = [
      ("a", "leader", 1, 0), ("b", "follower", 1, 0), ("a", "leader", 1, 1), ("b", "leader", 2, 0),
      ("a", "leader", 2, 1),
    ]
    .map {
      "node \($0) is \($1) (current term \($2), voted for term=1, committed index \($3), last log index 1)\n"
    }
    try sandbox.write(lines.joined(), to: "run.log")
    let report = try sandbox.run("raft-trace check --trust-guess run.log").output
    #expect(report.hasPrefix("VIOLATES ElectionSafety"), "\(report)")
  }

  @Test func aLeaderWithoutALogMayPrintItsCommitLate() throws {
    let sandbox = try Sandbox()
    let records = [
      "node=a role=leader commit=0", "node=b role=follower commit=0", "node=c role=follower commit=0",
      "node=b role=follower commit=1", "node=a role=leader commit=1",
    ]
    try sandbox.write(records.map { "\($0) term=1 vote=a\n" }.joined(), to: "run.log")
    let report = try sandbox.run("raft-trace check --every-step run.log").output
    #expect(report.hasPrefix("CONFORMS"), "\(report)")
  }

  @Test func theVotesTellNumberedRolesApart() throws {
    try expectRead("--trust-guess") { s in
      "node=\(s.server) status=\(s.role + 5) term=\(s.term) vote=\(s.vote) commit=\(s.commit) n_logs=\(s.last + 1)"
    }
  }

  @Test func initialsAreAGuess() throws {
    func line(_ s: State) -> String {
      "[S\(s.server)] t=\(s.term) s=\(s.word) vf=\(s.vote) ci=\(s.commit) lli=\(s.last) llt=\(min(s.last, 1))"
    }
    try expectRead("--trust-guess", line)
    #expect(try check("", isFaulty: true, line).hasPrefix("INCONCLUSIVE"))
  }

  @Test func aLineAboutAnEventIsNoDamagedState() throws {
    let report = try check("", isFaulty: false) { s in
      "[Node \(s.server)] Tick 50: state=\(s.word), term=\(s.term), timeout=150\n"
        + "[Node \(s.server)] state=\(s.word) term=\(s.term) vote=\(s.vote) commit=\(s.commit) log=\(s.log)"
    }
    #expect(report.hasPrefix("CONFORMS") && report.contains("16 lines without a state"), "\(report)")
  }

  @Test func aTestersRemarkBeginsNoRun() throws {
    let report = try check("", isFaulty: false) { s in
      "node=\(s.server) role=\(s.word) term=\(s.term) vote=\(s.vote) commit=\(s.commit) log=\(s.log)"
        + (s.server == 1 && s.last == 1 && s.commit == 0 ? "\n[Test] waiting for agreement" : "")
    }
    #expect(report.hasPrefix("CONFORMS") && !report.contains("groups"), "\(report)")
  }

  @Test func anUnknownLastIndexIsSuggested() throws {
    let report = try check("", isFaulty: false) { s in
      "node=\(s.server) role=\(s.word) term=\(s.term) vote=\(s.vote) commit=\(s.commit) iole=\(s.last) lastLogTerm=\(min(s.last, 1))"
    }
    #expect(report.contains("--field lastIndex=iole"), "\(report)")
  }
}
