import Foundation
import RaftTraceTestSupport
import Testing

@Suite("A printed value is read or cited, and no part of a container is an entry", .long, .serialized)
struct UnreadValueTests {
  enum Field: String, CaseIterable { case term, role, vote, log, commit }

  private struct State {
    let server: Int
    let term: Int
    let role: String
    let vote: Int?
    let log: [Int]
    let commit: Int

    init(_ server: Int, _ term: Int, _ role: String, _ vote: Int?, _ log: [Int], _ commit: Int) {
      self.server = server
      self.term = term
      self.role = role
      self.vote = vote
      self.log = log
      self.commit = commit
    }
  }

  /// A record with `<field>` for each value; in the log, `@` stands for the entries and `#` for their number.
  struct Notation: CustomTestStringConvertible {
    var record =
      "Node { id: <server>, term: <term>, role: <role>, voted_for: <vote>, log: <log>, commit: <commit> }"
    var log = "[@]"
    var emptyLog: String?
    var entry = "Entry { term: <term>, command: 'x<index>' }"
    var separator = ", "
    var role = "<role>"
    var noVote = "None"
    var header: String?
    var options = ""

    var testDescription: String { "\(record) \(log) \(entry) \(role)" }
  }

  /// In the faulty run, server 3 is elected without entry 2.
  private static func run(isFaulty: Bool) -> [State] {
    let leader = isFaulty ? 3 : 2
    let log = isFaulty ? [1] : [1, 1]
    return [
      State(1, 1, "candidate", 1, [], 0), State(2, 1, "follower", 1, [], 0),
      State(3, 1, "follower", nil, [], 0),
      State(1, 1, "leader", 1, [], 0), State(1, 1, "leader", 1, [1], 0), State(2, 1, "follower", 1, [1], 0),
      State(3, 1, "follower", nil, [1], 0), State(1, 1, "leader", 1, [1, 1], 1),
      State(2, 1, "follower", 1, [1, 1], 1), State(1, 1, "leader", 1, [1, 1], 2),
      State(leader, 2, "candidate", leader, log, 1), State(1, 2, "follower", leader, [1, 1], 2),
      State(leader, 2, "leader", leader, log, 1),
    ]
  }

  private static func record(_ state: State, _ notation: Notation, replacing changes: [Field: String] = [:])
    -> String
  {
    let entries = state.log.enumerated().map {
      notation.entry.replacing("<term>", with: "\($1)").replacing("<index>", with: "\($0 + 1)")
    }
    let log = (state.log.isEmpty ? notation.emptyLog : nil) ?? notation.log
    let values: [Field: String] = [
      .term: "\(state.term)",
      .role: notation.role.replacing("<role>", with: state.role),
      .vote: state.vote.map(String.init) ?? notation.noVote,
      .log: log.replacing("#", with: "\(entries.count)").replacing(
        "@", with: entries.joined(separator: notation.separator)),
      .commit: "\(state.commit)",
    ]
    return Field.allCases.reduce(notation.record.replacing("<server>", with: "\(state.server)")) {
      text, field in
      text.replacing("<\(field)>", with: changes[field] ?? values[field] ?? "")
    }
  }

  private func check(_ lines: [String], _ options: String = "") throws -> Sandbox.Outcome {
    let sandbox = try Sandbox()
    try sandbox.write(lines.joined(separator: "\n") + "\n", to: "run.txt")
    return try sandbox.run("raft-trace check \(options) run.txt")
  }

  private func check(_ notation: Notation, isFaulty: Bool, replacing changes: [Field: String] = [:]) throws
    -> Sandbox.Outcome
  {
    let records = Self.run(isFaulty: isFaulty).map { Self.record($0, notation, replacing: changes) }
    return try check((notation.header.map { [$0] } ?? []) + records, notation.options)
  }

  private static let notations = [
    Notation(),
    Notation(
      record:
        #"{"id":<server>,"term":<term>,"role":<role>,"voted_for":<vote>,"log":<log>,"commit":<commit>}"#,
      entry: #"[<term>,"x<index>"]"#, role: #""<role>""#, noVote: "null"),
    Notation(
      record: #"<server>,<term>,<role>,<vote>,"<log>",<commit>"#, entry: "<term>", noVote: "none",
      header: "node,term,role,voted_for,log,commit"),
    Notation(
      record: "node=<server> term=<term> role=<role> voted_for=<vote> log=<log> commit=<commit>",
      entry: "<term>"),
    Notation(
      record: "{Me:<server> term:<term> role:<role> voted_for:<vote> log:<log> commit:<commit>}",
      entry: "{<term> x<index>}", separator: " ", noVote: "-1"),
    Notation(
      record: "State(id=<server>, term=<term>, role=<role>, voted_for=<vote>, log=<log>, commit=<commit>)",
      entry: "(<term>, 'x<index>')"),
    Notation(
      record: "Server <server> is <role> in term <term>, chose <vote>, has <log> and commits <commit> now",
      entry: "<term>", noVote: "none",
      options:
        "--line 'state=Server {server} is {role} in term {term}, chose {vote}, has {log} and commits {commit} now'"
    ),
  ]

  private static let garbage = [
    "???", "garbage", "[Object]", "[Getter]", "0xc000123450", "Thing@1b6d3586", "<locked>", "Thing(x)",
    "{x:y}", "...",
  ]

  @Test func `A violating run with one unreadable field never conforms`() throws {
    let states = Self.run(isFaulty: true)
    for seed in TestScale.seeds(quick: 14, full: 140) {
      var random = SeededRandom(seed: seed)
      // These two counts have no common factor, so all pairs occur.
      let notation = Self.notations[Int(seed) % Self.notations.count]
      let field = Field.allCases[Int(seed) % Field.allCases.count]
      let isEmpty = field != .vote && random.isOnce(in: 6)
      let text = isEmpty ? "" : random.element(of: Self.garbage)
      let isJSON = notation.record.hasPrefix("{\"")
      // Only the last record shows the violation.
      let place = random.isOnce(in: 2) ? states.count - 1 : random.element(of: Array(states.indices))
      let records = states.enumerated().map {
        Self.record($1, notation, replacing: $0 == place ? [field: isJSON ? "\"\(text)\"" : text] : [:])
      }
      let lines = (notation.header.map { [$0] } ?? []) + records
      let outcome = try check(lines, notation.options)
      let line = lines.count - records.count + place + 1
      let isCited = outcome.status == 2 && outcome.words.contains("run.txt:\(line) ")
      let isFound = outcome.words.hasPrefix("VIOLATES LeaderCompleteness")
      #expect(isCited || isFound, "seed \(seed): \(records[place]) \(outcome)")
    }
  }

  @Test(arguments: Field.allCases, [false, true])
  func `An unreadable field of a correct run is cited by line and name`(field: Field, isInAll: Bool) throws {
    let records = Self.run(isFaulty: false).enumerated().map {
      Self.record($1, Notation(), replacing: isInAll || $0 == 5 ? [field: "[Getter]"] : [:])
    }
    let outcome = try check(records)
    let key = field == .vote ? "voted_for" : field.rawValue
    #expect(
      outcome.words.contains(
        "INCONCLUSIVE – the field “\(key)” could not be read run.txt:\(isInAll ? 1 : 6) "), "\(outcome)")
  }

  private static let readable =
    notations
    + [
      "deque([@], maxlen=1000)", "Log([@], 0)", "Log(items=[@], capacity=64)",
      "Mutex { data: [@], poisoned: false, .. }",
      "RefCell { value: Log([@]) }", "Array(#) [ @ ]", "(#) [@]", "<ref *1> [ @ ]", "List(@)",
      "[#]main.Entry{@}",
      "&{[@] 0}", "Log { items: [@], size: # }", "std::vector of length # = {@}", "#",
    ].map { Notation(log: $0) }
    + [
      "Symbol(<role>)", "Role { name: '<role>' }", "Cell { value: <role> }", "[<role>]",
      "<role>State@1b6d3586",
    ].map {
      Notation(role: $0)
    }
    + [
      Notation(log: "[]main.Entry{@}", emptyLog: "[]main.Entry(nil)", entry: "main.Entry{Term:0x<term>}"),
      Notation(entry: "#<struct Entry term=<term>, command=\"x<index>\">"),
      Notation(entry: "%Entry{term: <term>, command: \"x<index>\"}"),
      Notation(entry: "Entry { term: Term { value: <term> } }"),
      Notation(entry: "'set x <index>'"),
    ]

  @Test(arguments: TestScale.sample(readable, quick: 4))
  func `A value is read within its wrapper`(notation: Notation) throws {
    let correct = try check(notation, isFaulty: false)
    #expect(correct.status == 0 && !correct.words.contains("sentinel"), "\(correct)")
    let faulty = try check(notation, isFaulty: true)
    #expect(faulty.words.hasPrefix("VIOLATES LeaderCompleteness"), "\(faulty)")
  }

  @Test(
    arguments: TestScale.sample([
      "[Entry]", "[Object]", "{}", "0xc00001<index>0a0", "Entry { .. }", "Entry { term: ? }",
    ]))
  func `Abbreviated entries show a short leader, but no correct run`(entry: String) throws {
    let correct = try check(Notation(entry: entry), isFaulty: false)
    #expect(correct.status == 2 && correct.words.contains("“log” could not be read run.txt:5 "), "\(correct)")
    let faulty = try check(Notation(entry: entry), isFaulty: true)
    #expect(faulty.words.hasPrefix("VIOLATES LeaderCompleteness"), "\(faulty)")
  }

  /// A correct run in which the leader of term 1 commits one entry.
  private static func firstCommit(before short: String, after long: String) -> [String] {
    (1...3).map { "node=\($0) term=0 role=follower vote=-1 commit=0 log=\(short)" } + [
      "node=1 term=1 role=candidate vote=1 commit=0 log=\(short)",
      "node=2 term=1 role=follower vote=1 commit=0 log=\(short)",
      "node=3 term=1 role=follower vote=1 commit=0 log=\(short)",
      "node=1 term=1 role=leader vote=1 commit=0 log=\(short)",
      "node=1 term=1 role=leader vote=1 commit=0 log=\(long)",
      "node=2 term=1 role=follower vote=1 commit=0 log=\(long)",
      "node=1 term=1 role=leader vote=1 commit=1 log=\(long)",
    ]
  }

  private static let addresses = firstCommit(before: "[0xc0000da180]", after: "[0xc0000da180 0xc0000da2c0]")
  private static let commands = firstCommit(before: #"["init"]"#, after: #"["init" "x=1"]"#)
  private static let compaction =
    "node=1 term=1 role=leader vote=1 commit=1 log=[0xc0000da2c0] snapshotIndex=1"

  @Test(
    arguments: [
      addresses, Array(addresses[3...]), addresses[4...] + [compaction], commands, Array(commands[3...]),
    ], ["", "--every-step"])
  func `A log that may hide its sentinel accuses nobody`(lines: [String], options: String) throws {
    let outcome = try check(lines, options)
    #expect(outcome.status == 2 && outcome.words.contains("“log” could not be read"), "\(outcome)")
  }

  @Test func `An empty log shows that there is no sentinel, even if a server loses its term`() throws {
    let later = [
      #"node=1 term=1 role=leader vote=1 commit=1 log=["x=1" "x=2"]"#,
      #"node=1 term=1 role=leader vote=1 commit=2 log=["x=1" "x=2"]"#,
      #"node=2 term=1 role=follower vote=1 commit=1 log=["x=1"]"#,
      #"node=2 event=restart term=0 role=follower vote=-1 commit=0 log=["x=1"]"#,
    ]
    let outcome = try check(Self.firstCommit(before: "[]", after: #"["x=1"]"#) + later, "--every-step")
    #expect(outcome.status == 1 && outcome.words.contains("> run.txt:12 "), "\(outcome)")
  }

  @Test(
    arguments: TestScale.sample(
      [
        "[Log]", "[size=#]", "Log {}", "{[@], []}", "[[@]]", "[object Object]", "[@, ... 3 more items]",
        "Ring { buf: [@], head: 1 }", "Log { unstable: [@] }", "deque([@], maxlen=2)",
        "Mutex { data: <locked> }",
      ], quick: 2))
  func `A log that is not shown whole is cited`(log: String) throws {
    let outcome = try check(Notation(log: log), isFaulty: false)
    #expect(outcome.status == 2 && outcome.words.contains("“log” could not be read"), "\(outcome)")
    #expect(try check(Notation(log: log, options: "--field ignore=log"), isFaulty: false).status == 0)
  }

  @Test(arguments: [
    ("b,,leader,[],0", "term"), ("b,2,,[],0", "role"), ("b,2,leader,,0", "log"),
    ("b,1,follower,[1],", "commit"),
  ])
  func `An empty cell is cited`(row: String, key: String) throws {
    let outcome = try check(["node,term,role,log,commit", "a,1,leader,[1],0", "a,1,leader,[1],1", row])
    #expect(outcome.words.contains("“\(key)” could not be read run.txt:4 "), "\(outcome)")
  }

  @Test(arguments: [
    ("3,1", "role"), ("3,1,,,,", "role"), ("3,1,follower", "vote"), ("3,1,follower,[],0", "vote"),
  ])
  func `A row that ends early is cited`(row: String, key: String) throws {
    let rows = [
      "node,term,role,log,commit,vote", "1,1,candidate,[],0,1", "2,1,follower,[],0,", "1,1,leader,[],0,1",
    ]
    #expect(try check(rows + ["# the end, at last"]).status == 0)
    let outcome = try check(rows + [row])
    #expect(outcome.words.contains("“\(key)” could not be read run.txt:5 "), "\(outcome)")
  }

  @Test func `A row that ends before its log does not show an empty one`() throws {
    let rows = ["node,term,role,log,commit", "a,1,leader,,0", "a,1,leader,1:x;1:y,2", "b,2,leader"]
    let outcome = try check(rows)
    #expect(outcome.status == 2 && outcome.words.contains("“log” could not be read run.txt:4 "), "\(outcome)")
  }

  @Test func `An entry of term 0 behind one of term 1 is a fault of the run`() throws {
    let log = "[(1, 'x1'), (0, 'x2')]"
    let records = Self.run(isFaulty: false).enumerated().map {
      Self.record($1, Notation(entry: "(<term>, 'x<index>')"), replacing: $0 == 9 ? [.log: log] : [:])
    }
    let outcome = try check(records)
    #expect(outcome.status == 1 && outcome.words.contains("> run.txt:10 "), "\(outcome)")
    #expect(outcome.words.contains("the terms in server 1's log decrease"), "\(outcome)")
  }

  @Test(arguments: [
    (Field.log, "[(1, 'x1'), (-3, 'x2')]"),
    (.log, "[(-3, 'x1'), (1, 'x2')]"),
    (.commit, "-7"), (.vote, "-5"), (.term, "-1"), (.term, "-4"),
  ])
  func `A number that no server can have is cited`(field: Field, value: String) throws {
    let states = Self.run(isFaulty: false)
    let records = states.enumerated().map {
      Self.record($1, Notation(entry: "(<term>, 'x<index>')"), replacing: $0 == 9 ? [field: value] : [:])
    }
    let outcome = try check(records)
    let key = field == .vote ? "voted_for" : field.rawValue
    #expect(outcome.words.contains("“\(key)” could not be read run.txt:10 "), "\(outcome)")
    #expect(!outcome.words.contains("No term was found"), "\(outcome)")
  }

  /// Server 2 votes for server 1, and in the faulty run for server 3 too.
  private static func election(none: String, first: String, third: String, isFaulty: Bool) -> [String] {
    let records = [
      (1, 0, "follower", none), (2, 0, "follower", none), (3, 0, "follower", none),
      (1, 1, "candidate", first), (2, 1, "follower", none), (2, 1, "follower", first),
      (3, 1, "candidate", third),
      (2, 1, "follower", isFaulty ? third : first), (1, 1, "leader", first),
    ]
    return records.map { "{id: \($0), term: \($1), role: \($2), votedFor: \($3), log: [], commit: 0}" }
  }

  @Test(arguments: [
    ("''", "'localhost:8001'", "'localhost:8003'"), ("null", "alpha", "gamma"), ("0", "8001", "8003"),
    ("NO_VOTE", "1", "3"), ("—", "1", "3"), ("keiner", "1", "3"), ("UNSET", "alpha", "gamma"),
    ("[]", "1", "3"),
    ("OptionalInt.empty", "OptionalInt[1]", "OptionalInt[3]"),
  ])
  func `Votes are read in the program's own words`(none: String, first: String, third: String) throws {
    let correct = try check(Self.election(none: none, first: first, third: third, isFaulty: false))
    #expect(correct.status == 0, "\(correct)")
    let faulty = try check(Self.election(none: none, first: first, third: third, isFaulty: true))
    #expect(faulty.status == 1 && faulty.words.contains("run.txt:8 "), "\(faulty)")
  }

  @Test func `A vote may name a server by its address, or one without records`() throws {
    func lines(_ first: String, _ other: String) -> [String] {
      [
        "node=a term=1 role=candidate log=[] vote=\(first)",
        "node=b term=1 role=follower log=[] vote=\(first)",
        "node=a term=1 role=leader log=[] vote=\(first)", "node=b term=2 role=follower log=[] vote=\(other)",
      ]
    }
    #expect(try check(lines("10.0.0.1:80", "10.0.0.1:80")).status == 0)
    #expect(try check(lines("a", "c")).status == 0)
    // This address may be that of any server.
    let untied = try check(lines("10.0.0.1:80", "10.0.0.3:80"))
    #expect(untied.words.contains("“vote” could not be read run.txt:4 "), "\(untied)")
  }

  @Test func `The vote that a pre-candidate keeps is not its own name`() throws {
    let lines = [
      "node=1 term=1 role=leader log=[] vote=alpha", "node=2 term=1 role=follower log=[] vote=alpha",
      "node=2 term=1 role=candidate log=[] vote=alpha", "node=2 term=2 role=candidate log=[] vote=beta",
      "node=1 term=2 role=follower log=[] vote=beta",
    ]
    let outcome = try check(lines)
    #expect(outcome.status == 0, "\(outcome)")
  }

  @Test(arguments: [
    "Observer", "StateObserver", "Learner", "NON_VOTER", "PreCandidate", "Shutdown", "STATE_SHUTDOWN",
  ])
  func `The other roles of libraries are read`(role: String) throws {
    let first = Self.record(State(3, 0, role, nil, [], 0), Notation())
    let outcome = try check([first] + Self.run(isFaulty: false).map { Self.record($0, Notation()) })
    #expect(outcome.status == 0, "\(outcome)")
  }

  /// Each record has a field `state` and no role.
  private func checkStates(_ value: (State) -> String) throws -> Sandbox.Outcome {
    let notation = Notation(
      record: "node=<server> term=<term> state=<role> log=<log> commit=<commit>", entry: "<term>")
    return try check(
      Self.run(isFaulty: false).map { Self.record($0, notation, replacing: [.role: value($0)]) })
  }

  @Test(arguments: [("{x: 1}", "{x: 1}"), ("{}", "{'x': 'a'}"), ("map[]", "map[x:1]"), ("[]", "['a']")])
  func `A state machine is no role`(initial: String, later: String) throws {
    let outcome = try checkStates { $0.commit > 0 ? later : initial }
    #expect(outcome.status == 0 && outcome.words.contains("elections were not checked"), "\(outcome)")
    #expect(outcome.words.contains("No role was read: “state”"), "\(outcome)")
  }

  @Test(arguments: [
    "{code: #}", "[#]", "State(#)", "{}", "[Getter]", "{x: [Object]}", "Mutex { data: <locked> }",
  ])
  func `A state that may hide the role is cited`(value: String) throws {
    let outcome = try checkStates { value.replacing("#", with: "\($0.role.count)") }
    #expect(outcome.status == 2 && outcome.words.contains("If it is the role, print it as"), "\(outcome)")
  }

  @Test(arguments: [
    ("term", "term=? role=leader"), ("role", "term=2 role=?"), ("commit", "term=2 role=leader commit=?"),
  ])
  func `An unreadable field of an event is cited`(key: String, fields: String) throws {
    let lines = [
      "event=start node=1 commit=4f2a9c status=ok", "event=change node=1 term=1 role=candidate commit=0",
      "event=vote node=2 term=1 candidate=1", "event=change node=1 term=1 role=leader commit=0",
    ]
    #expect(try check(lines, "--trust-guess").status == 0)
    let outcome = try check(lines + ["event=change node=2 \(fields)"], "--trust-guess")
    #expect(outcome.words.contains("“\(key)” could not be read run.txt:5 "), "\(outcome)")
  }

  @Test(arguments: [
    ("role", "node 2 became ??? for term 1"), ("vote", "node 2 voted for node [Object] in term 1"),
    ("term", "node 2 voted for node 3 in term ???"),
  ])
  func `An unreadable word of a guessed sentence is cited`(slot: String, line: String) throws {
    let lines = [
      "node 1 started election for term 1", "node 2 voted for node 1 in term 1",
      "node 1 became leader for term 1",
    ]
    #expect(try check(lines, "--trust-guess").status == 0)
    let outcome = try check(lines + [line], "--trust-guess")
    #expect(outcome.words.contains("“{\(slot)}” could not be read run.txt:4 "), "\(outcome)")
  }
}
