import Testing

@testable import TraceFormat

@Suite("A drafted mapping reads the logs that it was made from, and says no more than they prove")
struct MappingDraftTests {
  /// Drafts a mapping for logs, and reads the first of them with it.
  private func events(_ logs: [String]) throws -> [String] {
    let draft = try draft(logs)
    let mapping = try LogMapping(yaml: Array(draft.text.utf8), file: "draft.yaml")
    var test = MappingTest(Self.lines(logs[0]), mapping: mapping)
    var events: [String] = []
    while let line = try test.next() {
      if case .events = line.reading { events.append("\(line)") }
    }
    return events
  }

  private func draft(_ logs: [String]) throws -> MappingDraft {
    try MappingDraft(fileCount: logs.count) { number throws(ReadingError) in Self.lines(logs[number]) }
  }

  private static func lines(_ log: String) -> LineReader {
    LineReader(ByteSource(bytes: Array(log.utf8), name: "k.log"))
  }

  @Test(
    "Shapes of lines",
    arguments: [
      #"{"time":"2026-03-04T05:06:07Z","level":"INFO","msg":"became leader","node":"k7","term":4}"#,
      #"time="2026-03-04T05:06:07Z" level=info msg="became leader" node=k7 term=4"#,
      "2026-03-04 05:06:07,123 INFO k7 became leader in term 4",
      "2026/03/04 05:06:07.123 [INFO] [k7] becoming leader (term: 4)",
      "05:06:07.123 k7: state changed from CANDIDATE to LEADER in term 4",
      "I0304 05:06:07.123456  812 core.cc:77] node k7 term 4 become leader",
      "1772600767123 INFO k7: Candidate -> Leader, term=4",
      "\u{1b}[2m2026-03-04T05:06:07Z\u{1b}[0m \u{1b}[32mINFO\u{1b}[0m k7 became leader at term 4",
      "k7-1  | 2026-03-04 05:06:07,123 INFO k7 became leader in term 4",
      "004211 LEAD k7 won the election of T4",
      "2026-03-04 05:06:07,123 INFO [k7] (first:1, t:3) t4 became leader",
      #"{"time":"2026-03-04T05:06:07Z","msg":"became leader","node":{"id":"k7"},"raft":{"state":{"term":4}}}"#,
      #"{"time":"2026-03-04T05:06:07Z","msg":"role changed","node":{"id":"k7"},"raft":{"term":4,"to":"Leader"}}"#,
    ])
  func shapes(_ line: String) throws {
    let events = try events([line + "\n" + line.replacing("4", with: "5") + "\n"])
    #expect(
      events.first?.contains("roleChanged server=k7 after.currentTerm=4 role=leader") == true, "\(events)")
  }

  @Test(
    "Lines that do not prove that their printer leads",
    arguments: [
      ("k8 became leader in term 4, following", true), ("new leader elected: k8 (term 4)", true),
      ("change leader from none to k8 at term 4", false), ("lost leader k8 in term 4", false),
      ("waiting to become leader in term 4", false), ("beta is the leader of term 4", false),
    ])
  func others(_ message: String, reportsElection: Bool) throws {
    let log = { (server: String) in
      (1...9).map { "2026-03-04 05:06:0\($0) INFO \(server) heartbeat timer started" }.joined(separator: "\n")
        + "\n2026-03-04 05:06:10 INFO \(message)\n"
    }
    let events = try events([log("k7"), log("k9")])
    #expect(!events.contains { $0.contains("role=leader") && !$0.contains("server=k8") })
    #expect(events == (reportsElection ? ["10: roleChanged server=k8 after.currentTerm=4 role=leader"] : []))
  }

  @Test(
    "A vote counts where pre-votes have a sentence of their own, and is a question where they may share it")
  func votes() throws {
    let vote = "2026-03-04 05:06:07 INFO [k7] granted vote to k8 in term 4\n"
    let preVote = "2026-03-04 05:06:06 INFO [k7] granted pre-vote to k8 in term 3\n"
    let other = "2026-03-04 05:06:06 INFO [k7] starting pre-vote round of term 3\n"
    #expect(try events([preVote + vote]).last?.contains("voteGranted server=k7 candidate=k8 term=4") == true)
    #expect(try events([other + vote]).allSatisfy { !$0.contains("voteGranted") })
    #expect(try draft([other + vote]).questionCount > 0)
  }

  @Test("The new value of a change is captured, and the first element of a list is no group")
  func values() throws {
    let start = "2026-03-04 05:06:06 INFO [k7] server starting\n"
    let commit = "2026-03-04 05:06:07 INFO [k7] commit index advanced: 4 -> 6\n"
    #expect(try events([start + commit]).last?.contains("ndex=6") == true)
    let leader = "2026-03-04 05:06:07 INFO [k7] term 4 become leader of group k7-a,k8-a,k9-a\n"
    #expect(try !draft([leader]).text.contains("{group}"))
  }

  @Test(
    "A line after an election is no start, and a component with a digit in its name is no server")
  func merge() throws {
    let log = """
      000101 LOG1 S0 Started at T:0
      000102 LOG1 S1 Started at T:0
      000201 VOTE S1 Granting Vote to S0 at T1
      000202 VOTE S0 <- S1 Got vote
      000203 LEAD S0 Achieved Majority for T1, converting to Leader
      000204 CLNT S0 Start LI:1 T:1

      """
    let events = try events([log])
    #expect(events.filter { $0.contains("start") } == ["1: start server=S0", "2: start server=S1"])
  }

  @Test(
    "Lines of several servers that are called by numbers",
    arguments: [("[", "]", ""), ("{Node ", "}", "{Node "), ("", ":", "")])
  func numberedServers(_ open: String, _ close: String, _ other: String) throws {
    func line(_ server: Int, _ text: String) -> String {
      "2026-03-04 05:06:07 INFO \(open)\(server)\(close) \(text)\n"
    }
    func name(_ server: Int) -> String { other.isEmpty ? "\(server)" : "\(other)\(server)\(close)" }
    let log =
      (0..<3).map { line($0, "Started with term 0") }.joined()
      + line(1, "Granting vote to \(name(0)) in term 1") + line(2, "Granting vote to \(name(0)) in term 1")
      + line(0, "became leader in term 1") + line(2, "Granting vote to \(name(1)) in term 2")
      + line(1, "became leader in term 2")
    let events = try events([log])
    #expect(events.contains("6: roleChanged server=0 after.currentTerm=1 role=leader"), "\(events)")
    #expect(events.contains("8: roleChanged server=1 after.currentTerm=2 role=leader"), "\(events)")
    #expect(events.contains { $0.hasPrefix("7: voteGranted server=2 candidate=1 term=2") }, "\(events)")
  }

  @Test("Terms that lines begin with are no servers")
  func termsFirst() throws {
    let log = (1...6).map { term in
      "2026-03-04 05:06:07 INFO [\(term)] granted vote to \(term % 3)\n2026-03-04 05:06:08 INFO [\(term)] became leader\n"
    }
    let text = try draft([log.joined()]).text
    #expect(!text.contains("[{server}]"))
    #expect(text.contains(#"- line: "INFO [{_:int}] became leader""#), "\(text)")
  }

  @Test("A vote for 0 is no vote if no server has that name, and -1 is no index")
  func nobody() throws {
    func log(_ server: Int) -> String {
      """
      2026-03-04 05:06:07 [Id: \(server), Term: 1] Saved. Term: 1. Log Len: 1. Voted For: 0.
      2026-03-04 05:06:08 [Id: \(server), Term: 1] Saved. Term: 1. Log Len: 1. Voted For: 3.
      2026-03-04 05:06:08 [Id: \(server), Term: 1] applied entries, lastApplied=-1

      """
    }
    let events = try events([log(1), log(2), log(3)])
    #expect(events.first == "1: observed server=1 after.currentTerm=1 after.votedFor=none")
    #expect(events.dropFirst().first == "2: observed server=1 after.currentTerm=1 after.votedFor=3")
    #expect(events.allSatisfy { !$0.contains("voteGranted") && !$0.contains("applied") }, "\(events)")
  }

  @Test("Lines that differ in the length of a list share one rule")
  func lists() throws {
    let lists = ["[]", "[{1 101}]", "[{1 101} {1 102}]", "[{1 101} {1 102} {2 103}]"]
    let log = lists.map { "2026-03-04 05:06:07 INFO [k7] becomes follower in term 4; log=\($0) now\n" }
      .joined()
    let text = try draft([log]).text
    #expect(text.contains("becomes follower in term {currentTerm}; log=[{_}] now"))
    #expect(text.contains("4 times"))
  }

  @Test("An earlier commit index is captured as such")
  func formerCommit() throws {
    let start = "2026-03-04 05:06:06 INFO [k7] server starting\n"
    let commit = "2026-03-04 05:06:07 INFO [k7] advances commitIndex from 5 to 6 (entry of term 4)\n"
    #expect(
      try events([start + commit]).last == "2: committed server=k7 before.commitIndex=5 index=6 term=4")
  }

  @Test("A line with which a test begins makes new clusters")
  func tests() throws {
    let test = "=== RUN   TestElection\n2026-03-04 05:06:07 INFO [k7] became leader in term 4\n"
    let mapping = try LogMapping(yaml: Array(try draft([test]).text.utf8), file: "draft.yaml")
    let symbols = TraceSymbols()
    var input = try TraceInput(
      sources: [ByteSource(bytes: Array((test + test).utf8))], table: FormatTable(mappings: [mapping]),
      symbols: symbols)
    var groups: [String] = []
    input.forEachBatch { events, _ in groups += events.map { symbols[$0.group] } }
    #expect(groups == ["TestElection", "TestElection 2"])
  }

  /// Holds against a log that two lines cannot both be.
  private struct Judge: DraftJudge {
    var isOfTwoLines: Bool
    var leaders: [SourcePosition] = []

    mutating func consider(_ event: TraceEvent, dialect: SourceDialect, file: Int) {
      if event.kind == .roleChanged(.leader), event.observation.currentTerm == .known(Term(4)) {
        leaders.append(event.position)
      }
    }

    func finish() -> [DraftObjection] {
      leaders.count < 2
        ? []
        : [
          DraftObjection(
            rule: "ElectionSafety", sentence: "two lead", lines: leaders, isOfTwoLines: isOfTwoLines)
        ]
    }
  }

  @Test(
    "A capture that causes a violation is kept, and the draft names the violation",
    arguments: [("", "", true), ("", "", false), (" at rack-1", " at rack-2", true)])
  func objections(_ first: String, _ second: String, _ isOfTwoLines: Bool) throws {
    let logs = [("k7", first), ("k8", second)].map { name, end in
      (1...3).map { "2026-03-04 05:06:0\($0) INFO [\(name)] ticks\n" }.joined()
        + "2026-03-04 05:06:07 INFO [\(name)] became leader in term 4\(end)\n"
    }
    let draft = try MappingDraft(fileCount: 2, judge: { _ in Judge(isOfTwoLines: isOfTwoLines) }) {
      number throws(ReadingError) in
      LineReader(ByteSource(bytes: Array(logs[number].utf8), name: "k\(number).log"))
    }
    #expect(draft.text.contains("in term {currentTerm}"), "\(draft.text)")
    #expect(draft.text.contains("ElectionSafety: two lead (k0.log:4, k1.log:4)"))
    #expect(draft.questionCount == 0)
    #expect(draft.warnings.contains { $0.contains("check") })
  }

  @Test("A role among the keys of a line on another change is no change of role")
  func otherChange() throws {
    let line = #"{"msg":"commit index changed","node":"k7","raft":{"term":4,"role":"Leader","commit":3}}"#
    let events = try events([line + "\n"])
    #expect(events.allSatisfy { !$0.contains("roleChanged") })
    #expect(events == ["1: committed server=k7 index=3 after.currentTerm=4 after.role=leader"])
  }

  @Test("A vote that a key or a named value shows, and that words alone do not prove")
  func namedVotes() throws {
    let key =
      #"{"msg":"vote request handled","node":"k7","raft":{"candidate":"k8","candidateTerm":4,"granted":true}}"#
    #expect(
      try events([key + "\n" + key.replacing("true", with: "false") + "\n"]).count {
        $0.contains("voteGranted")
      } == 1)
    let accepted = "2026-03-04 05:06:07 INFO k7 accepted VoteRequest{term=4, candidate=8, lastLogTerm=3}\n"
    #expect(
      try events([accepted]) == [
        "1: messageReceived server=k7 message.from=8 message.type=RequestVoteRequest"
      ])
  }

  @Test("A term that falls while a process runs is passed on to the checker")
  func fall() throws {
    let log = [7, 5, 8].map { "2026-03-04 05:06:07 INFO [k7] became follower in term \($0)\n" }.joined()
    #expect(try events([log]).contains("2: roleChanged server=k7 after.currentTerm=5 role=follower"))
  }

  @Test("A decrease leaves the other rules as they are")
  func fallInHeldLine() throws {
    let messages = ["follower in term 75", "follower in term 7", "leader in term 80", "follower in term 81"]
    let log = messages.map { "2026-03-04 05:06:07 INFO k7 became \($0)\n" }.joined()
    #expect(try events([log]).contains { $0.contains("after.currentTerm=80 role=leader") })
    #expect(try events([log]).count == 4)
  }

  @Test("A server after other values is found by the word before its number")
  func labelledServer() throws {
    let log = [1, 2, 1, 2].map { "2026/12/19 18:31:51 [0xc\($0)f] Term \($0): {Node \($0)} becomes Leader\n" }
    #expect(try draft([log.joined()]).text.contains("{{Node {server}}"))
  }

  @Test(
    "Any text gives a mapping that can be loaded",
    arguments: ["", "\n\n", "{\n", "a{b}c: 'd' \"e\"\\ term 5\u{1}\n", "{\"term\":5}\n"])
  func oddities(_ log: String) throws {
    let draft = try draft([log])
    _ = try LogMapping(yaml: Array(draft.text.utf8), file: "draft.yaml")
  }
}
