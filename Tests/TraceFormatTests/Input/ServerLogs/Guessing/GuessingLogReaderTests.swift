import Testing

@testable import TraceFormat

@Suite("A log without a mapping is read by its wording")
struct GuessingLogReaderTests {
  /// The leaders that the logs appear to show, as `group/server@term`.
  private func leaders(_ logs: String...) throws -> [String] {
    let symbols = TraceSymbols()
    let sources = logs.enumerated().map { ByteSource(bytes: Array(($1 + "\n").utf8), name: "log\($0).log") }
    let options = ReadingOptions(format: FormatTable()["guess"])
    var input = try TraceInput(sources: sources, options: options, symbols: symbols)
    var found: [String] = []
    input.forEachBatch { events, batch in
      #expect(batch.dialect.isGuess)
      for event in events where event.kind == .roleChanged(.leader) {
        let group = event.group == TraceSymbols.defaultGroup ? "" : symbols[event.group] + "/"
        let term = event.observation.currentTerm.value.map { "\($0.rawValue)" } ?? "?"
        found.append("\(group)\(symbols.displayName(event.server))@\(term)")
      }
    }
    return found
  }

  private func isRaftLog(_ text: String) -> Bool {
    LogGuess(LineReader(ByteSource(bytes: Array((text + "\n").utf8), name: "a"))).isRaftLog
  }

  @Test(
    "The ID of a message, a line of source code and a port are not servers; % is the number and # the role",
    arguments: [
      #"{"t":{"$date":"2031-03-04T05:06:07.000+00:00"},"s":"I","id":%,"msg":"became #","attr":{"term":2}}"#,
      "2031-03-04 05:06:07.000 INFO RaftServer:% - became # at term 2 port=7001",
      "2031-03-04 05:06:07.000 INFO [raft.cc:%] became # at term 2",
      "2031-03-04 05:06:07.000 INFO id=% became # at term 2",
    ])
  func codes(_ form: String) throws {
    let lines = [("812", "candidate"), ("933", "leader"), ("601", "follower")].map {
      form.replacing("%", with: $0).replacing("#", with: $1)
    }
    #expect(try leaders(lines.joined(separator: "\n")) == ["log0@2"])
  }

  @Test(
    "Several servers in one file; % is the server and # its term",
    arguments: [
      ("000120 LEAD S% Achieved Majority for T#, converting to Leader", "S"),
      ("server%-0017 role=LEADER term=00#", "server"),
      ("S% T# became leader", "S"), ("S%T#: won the election", "S"),
      ("010105  [VOTE-#] p%(L,#): Got 5 votes", "p"), ("00000013 STAT S%(#,Leader), timer reset", "S"),
      ("2026/01/02 03:04:05 % becomes leader (term: #, commitIndex: 0)", ""),
      ("2026/01/02 03:04:05 term # server % become leader", ""),
      ("03:04:05.123 [Raft:%, term:#] [election] become leader", ""),
      ("2026/01/02 03:04:05 节点 % 成为了新的 leader, 任期 #", ""),
      (#"{"time":"2026-01-02T03:04:05Z","msg":"gaining leadership","node":%,"term":#}"#, ""),
      ("level=info msg=\"state changed\" node=n% to=Leader term=#", "n"),
      ("\u{1b}[32mnode-% | Candidate -> Leader, term=#\u{1b}[0m", "node-"),
    ])
  func merged(_ template: String, _ prefix: String) throws {
    let log = [(2, 4), (0, 5), (1, 7)].map {
      template.replacing("%", with: "\($0)").replacing("#", with: "\($1)")
    }.joined(separator: "\n")
    #expect(try leaders(log) == ["\(prefix)2@4", "\(prefix)0@5", "\(prefix)1@7"])
    #expect(isRaftLog(log))
  }

  @Test("A file that names no server is the log of one")
  func filePerServer() throws {
    let found = try leaders("Elected leader in term 3", "lost leadership in term 3\nNow leader for term 4")
    #expect(found == ["log0@3", "log1@4"])
  }

  @Test("A leader without a term takes that of its election, but not one from before it")
  func carriedTerm() throws {
    let log = """
      S0 became candidate
      S0 requests votes, term=2
      S0 became leader
      S1 became follower in term 2
      S1 became candidate
      S1 became leader
      """
    #expect(try leaders(log) == ["S0@2", "S1@?"])
  }

  @Test(
    "Lines in which the server does not become leader",
    arguments: [
      "S1 T3 is leader? false", "S1 T3 waiting to become leader", "S1 T3 S0 is the leader",
      "S1 T3 won the pre-vote election", "S1(L,3) sees a higher term",
      "S1 T3 received AppendEntries {Term:3 LeaderId:0 PrevLogIndex:1}",
    ])
  func notLeader(_ line: String) throws {
    #expect(try leaders("S0 T1 became follower\nS1 T2 became leader\n" + line) == ["S1@2"])
  }

  @Test("A leader that steps down is not elected by a line that still shows its old role")
  func staleRole() throws {
    let log = "S0(0,Follower) tick\nS1(1,Leader) tick\nS1(1,Leader) becomes follower\nS1(2,Leader) reset vote"
    #expect(try leaders(log) == ["S1@1"])
  }

  @Test(
    "A role is not paired with the term of a message on the same line",
    arguments: [
      "S0's state is {state Leader, term 1} after handling AppendEntries, request {Term:2, LeaderId:1, PrevLogIndex:0}",
      "S0's state is Leader after RequestVoteArgs {Term:2}", "S0 is leader in term 1, got request term 2",
    ])
  func termOfMessage(_ line: String) throws {
    #expect(try leaders("S0 T1 became leader\nS1 T2 became leader\n" + line) == ["S0@1", "S1@2"])
  }

  @Test("A server that sends AppendEntries under its own ID leads that term")
  func sender() throws {
    let log = "S0 became follower\nS1 became candidate\nS1 sends {Term:3 LeaderId:1 PrevLogIndex:1}"
    #expect(try leaders(log) == ["S1@3"])
    #expect(
      try leaders(log + "\nS0 sent heartbeat to S1, term: 4\nS1 sent heartbeat reply, term: 5").last == "S0@4"
    )
  }

  @Test("A log of several runs without a line between them is divided where the terms begin again")
  func runs() throws {
    let log = [(1, 1), (2, 2), (2, 1)].map { "S\($0) T\($1) became candidate\nS\($0) T\($1) became leader" }
    #expect(try leaders(log.joined(separator: "\n")) == ["S1@1", "S2@2", "run 2/S2@1"])
    let larger = log.prefix(2) + ["S3 T1 became candidate", "S2 T1 became follower", "S3 T1 became leader"]
    #expect(try leaders(larger.joined(separator: "\n")).last == "run 2/S3@1")
  }

  @Test("A majority that arrives too late elects nobody, if the program announces its leaders")
  func lateMajority() throws {
    #expect(try leaders("S1 T2 became leader\nS0 T2 got majority of votes") == ["S1@2"])
  }

  @Test("A leader takes its term from a voter's dump of its request, if the fields are in the paper's order")
  func dumpedRequest() throws {
    let log = "S1 starts election\nS2 received RequestVote &{5 1 0 0}\nS1 became leader"
    #expect(try leaders(log) == ["S1@5"])
    #expect(try leaders(log.replacing("5 1", with: "1 5")) == ["S1@?"])
  }

  @Test("Each test and each run of it is a cluster of its own")
  func tests() throws {
    let run = "=== RUN   TestA\nTest (3A): a ...\nS1 T1 became leader\n--- PASS: TestA (1s)"
    #expect(try leaders(run + "\n" + run) == ["TestA/S1@1", "TestA 2/S1@1"])
    #expect(try leaders(run, run).sorted() == ["TestA in log0.log/S1@1", "TestA in log1.log/S1@1"])
    let quiet =
      "Test (2A): a ...\nS1 T1 became leader\n  ... Passed --\nTest (2B): b ...\nS2 T1 became leader"
    #expect(try leaders(quiet) == ["2A: a/S1@1", "2B: b/S2@1"])
  }

  @Test(
    "Prose, source code and other programs' logs are refused",
    arguments: [
      """
      Suppose that S1 becomes leader in term 2 and then crashes. In that case
      S5 is elected leader for term 3 with votes from S3, S4 and itself. When a
      follower times out, it becomes a candidate and starts an election.
      """,
      """
      func (rf *Raft) win() {
      	// S1 becomes leader in term 2
      	log.Printf("S%d became leader in term %d", rf.me, rf.term)
      	rf.state = Leader
      }
      """,
      """
      10.0.0.1 - - [02/Jan/2026:03:04:05 +0000] "GET /raft/become-leader?term=3 HTTP/1.1" 200 12
      10.0.0.2 - - [02/Jan/2026:03:04:06 +0000] "GET /vote/candidate/7 HTTP/1.1" 200 12
      """,
      """
      I0102 03:04:05.000001  1 leaderelection.go:250] attempting to acquire leader lease kube-system/ctl
      I0102 03:04:06.000001  1 main.go:77] ctl-1 became leader
      """,
      "VIOLATES ElectionSafety\nS1 becomes leader in term 2\nS2 becomes leader in term 2",
      "Start an election\nBecome leader\nWrite the tests",
      "Polls open for term 2\nCounting ballots\nCounting ballots",
      "def win(self):\n    self.become_leader()\n    self.term = 2\nbecome_candidate()",
      "# Notes\n## A run\nS1 becomes leader in term 2\nS2 becomes leader in term 3",
      "2026-01-02 03:04:05,001 INFO [Broker id=1] Become leader of partition t-0 at epoch 4",
      "=== RUN   TestParse\n--- FAIL: TestParse (0.00s)\n    parse_test.go:10: unexpected token",
    ])
  func refused(_ text: String) {
    #expect(!isRaftLog(text))
  }
}
