import Foundation
import RaftTraceTestSupport
import Testing

@Suite("A program's own records are read as it prints them, or named as unread", .long, .serialized)
struct PrintedRecordTests {
  private static let lostEntry =
    "VIOLATES LeaderCompleteness – committed entry 2 is missing from the leader of term 2"
  private static let staleVote =
    "VIOLATES LeaderCompleteness – server 2 voted for a candidate with a less up-to-date log"

  private func run(_ command: String, on name: String) throws -> Sandbox.Outcome {
    try Sandbox().run("cp Tests/Fixtures/Input/PrintedRecords/\(name).log run.log; \(command)")
  }

  private func run(_ command: String, _ lines: [String]) throws -> Sandbox.Outcome {
    let sandbox = try Sandbox()
    try sandbox.write(lines.joined(separator: "\n") + "\n", to: "run.log")
    return try sandbox.run(command)
  }

  @Test(arguments: [
    ("go-struct", staleVote), ("java-object", staleVote), ("node-object", staleVote),
    ("python-dataclass", staleVote),
    ("rust-debug", staleVote), ("rust-pretty", staleVote), ("candidate-in-term-zero", "CONFORMS"),
    ("first-entry-is-no-sentinel", "CONFORMS"), ("pre-vote-is-printed-as-candidate", "CONFORMS"),
    ("prefix-hides-the-server", "CONFORMS"),
    ("any-text-is-taken-for-entries", "INCONCLUSIVE – the field “log” could not be read"),
    ("command-text-changes-the-log", "CONFORMS"), ("last-state-is-cut", "CONFORMS"),
    ("command-is-compared-in-part", "VIOLATES"), ("one-compacted-log-hides-all", "VIOLATES"),
    ("one-wrong-term-hides-all-terms", "VIOLATES"), ("state-dropped-without-a-word", "VIOLATES"),
    ("states-behind-a-collector", "VIOLATES LeaderCompleteness"),
    ("unread-value-conforms", "VIOLATES LeaderCompleteness"),
    ("distinct-servers-merged-b", "VIOLATES ElectionSafety"),
    ("prints-run-together-b", "VIOLATES ElectionSafety"),
  ])
  func `States need no option`(name: String, opening: String) throws {
    let outcome = try run("raft-trace check run.log", on: name)
    #expect(outcome.words.hasPrefix(opening), "\(outcome)")
  }

  @Test(arguments: [("faithful-restart-is-blamed", 12), ("restart-is-invented", 9), ("victim-is-blamed", 12)])
  func `The wrong step is marked`(name: String, line: Int) throws {
    let outcome = try run("raft-trace check run.log", on: name)
    #expect(outcome.status == 1 && outcome.output.contains("\n> run.log:\(line) "), "\(outcome)")
  }

  @Test(arguments: [
    ("appends-under-own-names", 1), ("applied-entry-shown-by-term", 1), ("messages-in-another-envelope", 1),
    ("printed-apply-message", 1), ("printed-rpc-structs", 1), ("conforms-over-unread-applies-b", 1),
    ("envelope-taken-for-a-command", 0),
  ])
  func `Steps and messages are read from their fields, also by a draft`(name: String, status: Int) throws {
    for command in [
      "check --trust-guess run.log",
      "formats --draft run.log > my.yaml; raft-trace check --mapping my.yaml run.log",
    ] {
      let outcome = try run("raft-trace \(command)", on: name)
      #expect(Int(outcome.status) == status, "\(outcome)")
    }
  }

  @Test func `A draft of states names the violation that it will show`() throws {
    let outcome = try run("raft-trace formats --draft run.log", on: "go-struct")
    #expect(outcome.errors.contains("check with this draft reports LeaderCompleteness"), "\(outcome)")
  }

  @Test func `A mere likeness does not overrule stated lines`() throws {
    let options =
      "--line 'leader=unit {server} rules era {term}' --line 'vote=unit {server} backs {peer} in era {term}'"
    let outcome = try run("raft-trace check \(options) run.log", on: "guess-vetoes-stated-lines")
    #expect(outcome.status == 0 && outcome.words.contains("Not checked: run.log:1"), "\(outcome)")
  }

  /// Runs the command that a report suggests.
  private func follow(_ outcome: Sandbox.Outcome, _ lines: [String], adding options: String = "") throws
    -> Sandbox.Outcome
  {
    try run(
      String(
        try #require(outcome.words.replacing(" \\ ", with: " ").firstMatch(of: /raft-trace check .*run\.log/))
          .0) + " " + options, lines)
  }

  @Test(arguments: [
    ["Id": "rank"], ["CurrentTerm": "era"], ["Log:": "Journal:"], ["CommitIndex": "settled"],
    ["Id": "rank", "VotedFor": "ballot", "Log:": "Journal:"],
  ])
  func `The suggested command reads the fields of states`(names: [String: String]) throws {
    let text = names.reduce(try PackageFile.text("Tests/Fixtures/Input/PrintedRecords/go-struct.log")) {
      $0.replacing($1.key, with: $1.value)
    }
    let lines = text.split(separator: "\n").map(String.init)
    let first = try run("raft-trace check run.log", lines)
    #expect(first.status != 1 && first.words.contains("Fields not read:"), "\(first)")
    let second = try follow(first, lines, adding: "--details")
    // With --every-step, the vote that caused the loss is proven too, and comes first.
    let loss = /(VIOLATES|Also violated:( \w+,)*) LeaderCompleteness/
    #expect(second.status == 1 && second.words.contains(loss), "\(first) \(second)")
  }

  @Test func `A stated field that no record has prevents an all-clear`() throws {
    let lines = ["node=a term=1 role=leader log=[1] cidx=1", "node=b term=1 role=follower log=[1] cidx=1"]
    #expect(try run("raft-trace check --field commit=cidx run.log", lines).status == 0)
    let outcome = try run("raft-trace check --field commit=cdx run.log", lines)
    #expect(outcome.status == 2 && outcome.words.contains("“cdx” was not found"), "\(outcome)")
  }

  @Test(arguments: [
    (
      ["node=a term=1 role=leader log=[1 1] commit=2", "node=c term=2 role=leader log=[] commit=2"],
      "shorter than its commit index"
    ),
    (
      ["id=1 term=1 state=2 log=[] commit=0", "id=2 term=1 state=2 log=[] commit=0"],
      "Print the roles as words"
    ),
    (["id=1 term=1 state=2 commit=0", "id=2 term=1 state=2 commit=0"], "Print the roles as words"),
  ])
  func `States that may hide a fault prevent an all-clear`(lines: [String], advice: String) throws {
    let outcome = try run("raft-trace check run.log", lines)
    #expect(outcome.status == 2 && outcome.words.contains(advice), "\(outcome)")
  }

  @Test(arguments: [
    [
      "    raft_test.go:42: S1 term=1 role=leader log=[]",
      "    raft_test.go:42: S2 term=1 role=leader log=[]",
    ],
    [1, 1, 2].map { "Node{id=\($0), term=1, role=LEADER, log=[Entry{term=1, command=[B@7f010\($0)a}]}" },
  ])
  func `A tester's prefix and the address of an array hide no state`(lines: [String]) throws {
    let outcome = try run("raft-trace check run.log", lines)
    #expect(outcome.words.hasPrefix("VIOLATES ElectionSafety"), "\(outcome)")
  }

  @Test(arguments: [
    ("reply-keeps-the-arrow", 0), ("pre-vote-only-in-requests", 0), ("reply-without-its-server", 2),
  ])
  func `A reply is a vote only of the server that gave it`(name: String, status: Int) throws {
    let outcome = try run("raft-trace check --trust-guess run.log", on: name)
    #expect(Int(outcome.status) == status, "\(outcome)")
  }

  @Test func `The suggested command reads a kind of record, and a draft saves it`() throws {
    let text = try PackageFile.text("Tests/Fixtures/Input/PrintedRecords/appends-under-own-names.log")
    let lines = text.split(separator: "\n").map { line in
      String(
        line.contains("append")
          ? line.replacing("append", with: "LOG_ADD").replacing("idx", with: "pos") : line)
    }
    let first = try run("raft-trace check run.log", lines)
    #expect(first.words.contains("Not read: 7 records like run.log:2"), "\(first)")
    #expect(first.words.contains("add --line append=LOG_ADD --field index=pos"), "\(first)")
    #expect(try follow(first, lines).status == 1)
    let draft = "raft-trace formats --draft --line append=LOG_ADD --field index=pos run.log > my.yaml"
    #expect(try run("\(draft); raft-trace check --mapping my.yaml run.log", lines).status == 1)
  }

  @Test(arguments: [
    "check OPTIONS", "formats --draft OPTIONS run.log > my.yaml; raft-trace check --mapping my.yaml",
  ])
  func `A pattern reads states without names`(command: String) throws {
    let options = "--line 'state={{server} {term} {role} {log} {commit}}'"
    let lines = ["{1 1 Leader [{1 a} {1 b}] 2}", "{2 1 Follower [{1 a} {1 b}] 0}", "{3 2 Leader [{1 a}] 0}"]
    let outcome = try run("raft-trace \(command.replacing("OPTIONS", with: options)) run.log", lines)
    #expect(outcome.words.hasPrefix(Self.lostEntry), "\(outcome)")
  }

  @Test(arguments: [(2, 1), (3, 0)])
  func `A pattern reads requests without names`(secondTerm: Int, status: Int) throws {
    let option =
      "--line 'append-request={server} to {to}: {{term} {_} {prevIndex} {prevTerm} {entries} {leaderCommit}}'"
    let lines = ["1 to 2: {2 1 0 0 [{1 2 101} {2 2 102}] 0}", "3 to 2: {\(secondTerm) 3 0 0 [] 0}"]
    let outcome = try run("raft-trace check \(option) run.log", lines)
    #expect(Int(outcome.status) == status, "\(outcome)")
  }

  private static let commitsEntry = [
    "event=became_leader node=1 term=1", "event=commit node=1 term=1 index=2",
  ]

  @Test(arguments: [
    (
      commitsEntry + ["event=became_leader node=2 term=2", "event=log-truncated node=1 term=2 index=2"],
      "seems to show truncations, but none was checked"
    ),
    (
      [
        "event=became_leader node=1 term=1", "event=submitted node=1 term=1 index=2",
        "event=commit node=1 term=1 index=2", "event=became_leader node=2 term=2",
        "event=submitted node=2 term=2 index=1",
      ], "seems to show appends, but none was checked"
    ),
    (
      [
        "S0 <- S2, requestVote reply:{Term:1 VoteGranted:true}", "S0 became leader in term 1",
        "S1 became candidate in term 1", "S2 became follower in term 1",
        "S2 <- S0, currentTerm:1 votedFor:0 args:&{1 0 0 0}",
        "S2 <- S1, currentTerm:1 votedFor:1 args:&{1 1 0 0}",
      ], "seems to show a second vote"
    ),
  ])
  func `Unread lines prevent an all-clear, and the suggested command finds their fault`(
    lines: [String], reason: String
  ) throws {
    let first = try run("raft-trace check --trust-guess run.log", lines)
    #expect(first.status == 2 && first.words.contains(reason), "\(first)")
    let second = try follow(first, lines)
    #expect(second.status == 1, "\(first) \(second)")
  }

  @Test func `Requests without names prevent an all-clear, and get a pattern`() throws {
    let lines = [
      "S1 became leader in term 1", "S1 sends AppendEntries to S2, args: {1 1 0 0 [{1 1 101}] 1}",
      "S2 became leader in term 2", "S2 sends AppendEntries to S1, args: {2 2 0 0 [{1 2 102}] 1}",
    ]
    let option = "--line 'append-request={{term} {from} {prevIndex} {prevTerm} {entries} {leaderCommit}}'"
    let first = try run("raft-trace check --trust-guess run.log", lines)
    #expect(first.status == 2 && first.words.contains("add \(option)"), "\(first)")
    #expect(try run("raft-trace check --trust-guess \(option) run.log", lines).status == 1)
  }

  @Test func `An unread kind of record does not count if another one shows its step`() throws {
    let lines = Self.commitsEntry + ["event=submitted node=1 term=1 index=3"]
    let command = "raft-trace check --trust-guess run.log"
    #expect(try run(command, lines).status == 2)
    #expect(try run(command, lines + ["event=append node=1 term=1 index=3"]).status == 0)
  }

  @Test func `An unread vote that is left from the term before is no second vote`() throws {
    let lines = [
      "S0 <- S2, requestVote reply:{Term:1 VoteGranted:true}", "S0 became leader in term 1",
      "S1 became candidate in term 2", "S2 <- S0, currentTerm:1 votedFor:0 args:&{1 0 0 0}",
      "S2 <- S1, currentTerm:2 votedFor:0 args:&{2 1 0 0}",
      "S2 <- S1, currentTerm:2 votedFor:1 args:&{2 1 0 0}",
    ]
    let outcome = try run("raft-trace check --trust-guess run.log", lines)
    #expect(outcome.status == 0, "\(outcome)")
  }

  @Test func `Applied entries that cannot be compared prevent an all-clear`() throws {
    let command = "raft-trace check --trust-guess"
    let lines = [
      "event=became_leader node=1 term=1", "event=became_leader node=2 term=2",
      "event=applied node=2 term=2 index=1",
    ]
    let bare = try run("\(command) run.log", lines)
    #expect(bare.status == 2 && bare.words.contains("--field command=NAME"), "\(bare)")
    #expect(try run("\(command) --line apply=applied run.log", lines).status == 0)
    let older = lines + ["event=became_follower node=1 term=2", "event=applied node=1 term=1 index=1"]
    let open = try run("\(command) run.log", older)
    let option = try #require(open.words.firstMatch(of: /If its term is the entry's, add (--line '.*?')/)).1
    #expect(open.status == 2, "\(open)")
    #expect(try run("\(command) \(option) run.log", older).words.hasPrefix("VIOLATES StateMachineSafety"))
  }

  @Test func `A guess reads the messages of a Go test`() throws {
    let wins = ["S1 became leader in term 1", "S3 became leader in term 1"].map {
      "    raft_test.go:42: \($0)"
    }
    let outcome = try run("raft-trace check --trust-guess run.log", ["=== RUN   TestElection"] + wins)
    #expect(outcome.words.hasPrefix("VIOLATES ElectionSafety"), "\(outcome)")
  }

  @Test func `An object whose fields were read is not named as unread`() throws {
    let lines = ["INFO raft: Node{id=1, term=1, role=LEADER, log=[], mood=calm}"]
    let outcome = try run("raft-trace check run.log", lines)
    #expect(outcome.words.contains("Fields not read: “raft.mood”."), "\(outcome)")
  }

  @Test func `The start of a compacted log is suggested under any name`() throws {
    let lines = [("1 1", 0, 2), ("1 1 1", 0, 3), ("1", 2, 3), ("1 1", 2, 4)].map {
      "node=a term=1 role=leader log=[\($0)] base=\($1) commit=\($2)"
    }
    let first = try run("raft-trace check run.log", lines)
    #expect(first.status == 2 && first.words.contains("--field logOffset=base"), "\(first)")
    #expect(try follow(first, lines).status == 0)
  }

  @Test func `A slot takes a number with its thousands`() throws {
    let options = "--line 'leader=S{server} leads {term}' --line 'apply=S{server} ran {command} as {index}'"
    let lines = ["S1 leads 1", "S1 ran a as 1,001", "S2 ran a as 1,001", "S1 ran b as 1,002"]
    #expect(try run("raft-trace check \(options) run.log", lines).status == 0)
    #expect(
      try run("raft-trace check \(options) run.log", lines + ["S2 ran c as 1,002"]).words.contains("1002"))
  }

  @Test(arguments: [
    #"log="3 entries" commit=1"#, "log=[1, 1, ... 20 more items] commit=1", "log=[1] commit=Pos(1, 2)",
    "log=[1] commit=1,001",
  ])
  func `An unreadable value is cited, and nothing conforms`(fields: String) throws {
    let lines = ["node=a term=1 role=leader log=[1] commit=1", "node=b term=1 role=follower \(fields)"]
    let outcome = try run("raft-trace check run.log", lines)
    #expect(outcome.status == 2 && outcome.words.contains("run.log:2"), "\(outcome)")
  }

  @Test func `An unknown field of entries is compared only on the user's word`() throws {
    let lines = [("a", "leader", 1), ("b", "follower", 2)].map {
      #"{"node":"\#($0)","term":1,"role":"\#($1)","log":[{"term":1,"cmd":"put","extra":\#($2)}],"commit":1}"#
    }
    let outcome = try run("raft-trace check run.log", lines)
    #expect(outcome.status == 2 && outcome.words.contains("--field command=extra"), "\(outcome)")
    #expect(try run("raft-trace check --field command=extra run.log", lines).status == 1)
    #expect(try run("raft-trace check --field ignore=extra run.log", lines).status == 0)
  }

  @Test func `A seed of each server's own is no run`() throws {
    let states = ["node=a seed=1 term=1 role=leader log=[]", "node=b seed=2 term=1 role=leader log=[]"]
    #expect(try run("raft-trace check run.log", states).status == 1)
    let events = states.map { $0.replacing("role=leader log=[]", with: "event=became_leader") }
    #expect(try run("raft-trace check --trust-guess run.log", events).status == 1)
    let runs =
      states + ["node=b seed=1 term=1 role=follower log=[]", "node=a seed=2 term=1 role=follower log=[]"]
    #expect(try run("raft-trace check run.log", runs).status == 0)
  }

  @Test(arguments: [(1, 0), (0, 1)])
  func `The applied index may name the next entry`(usualLead: Int, status: Int) throws {
    let lines = (1...5).map {
      "node=a term=1 role=leader log=[1 1 1 1 1] commit=\($0) lastApplied=\($0 + ($0 == 4 ? 1 : usualLead))"
    }
    let outcome = try run("raft-trace check run.log", lines)
    #expect(Int(outcome.status) == status, "\(outcome)")
  }

  @Test func `Replies of concurrent handlers are given to nobody`() throws {
    func request(_ candidate: Int) -> String {
      "S0 RequestVote: {Term:1 CandidateId:\(candidate) LastLogIndex:0 LastLogTerm:0}"
    }
    func reply(_ isGranted: Bool) -> String { "S0 RequestVote reply: {Term:1 VoteGranted:\(isGranted)}" }
    let command = "raft-trace check --trust-guess run.log"
    let end = ["S1 became leader in term 1"]
    #expect(try run(command, [request(1), reply(true), request(2), reply(true)] + end).status == 1)
    #expect(
      try run(command, [request(1), reply(true), request(2), request(1), reply(false), reply(true)] + end)
        .status != 1)
  }

  @Test(arguments: ["minimize --output-format logs", "check", "convert"])
  func `Redaction covers structured commands and groups`(command: String) throws {
    let lines = [("n1", "leader", "mallard"), ("n2", "follower", "widgeon")].map {
      "{'node': '\($0)', 'group': 'payroll', 'term': 1, 'role': '\($1)', 'log': [(1, {'account': '\($2)'})], 'commit': 1}"
    }
    let outcome = try run("raft-trace \(command) --redact run.log", lines)
    #expect(outcome.output.contains("n2") && !"\(outcome)".contains(/mallard|widgeon|payroll/), "\(outcome)")
    let named = try run("raft-trace \(command) --redact run.log", on: "redact-keeps-structured-commands")
    #expect(named.output.contains("n2") && !"\(named)".contains(/mallard|widgeon/), "\(named)")
  }

  @Test(arguments: [
    ("--field rank", "MEANING=NAME"), ("--field king=rank", "one of the meanings"),
    ("--first-index 2", "0 or 1"),
    ("--line 'state=Id:{server}' --line leader=Leader", "beside a state"),
  ])
  func `A bad option is an error`(options: String, cause: String) throws {
    let outcome = try run("raft-trace check \(options) run.log", on: "go-struct")
    #expect(outcome.status == 64 && outcome.errors.contains(cause), "\(outcome)")
  }
}
