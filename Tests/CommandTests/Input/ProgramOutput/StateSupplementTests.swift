import RaftTraceTestSupport
import Testing

@Suite(
  "A printed state may list its voters, its followers' indices and its snapshot's term", .long, .serialized)
struct StateSupplementTests {
  private func run(_ lines: [String], _ command: String = "check") throws -> Sandbox.Outcome {
    let sandbox = try Sandbox()
    try sandbox.write(lines.joined(separator: "\n") + "\n", to: "run.log")
    return try sandbox.run("raft-trace \(command) run.log")
  }

  /// Five servers print, and n1 is elected and commits with the help of n2 alone.
  private static func election(_ list: (_ server: Int) -> String) -> [String] {
    let starts = (1...5).map { (server: $0, state: "term=0 role=follower vote=null log=[] commit=0") }
    let steps = [
      (server: 1, state: "term=1 role=candidate vote=n1 log=[] commit=0"),
      (2, "term=1 role=follower vote=n1 log=[] commit=0"), (1, "term=1 role=leader vote=n1 log=[] commit=0"),
      (1, "term=1 role=leader vote=n1 log=[1] commit=0"),
      (2, "term=1 role=follower vote=n1 log=[1] commit=0"),
      (1, "term=1 role=leader vote=n1 log=[1] commit=1"),
    ]
    let ends = (3...5).map { (server: $0, state: "term=2 role=follower vote=null log=[] commit=0") }
    return (starts + steps + ends).map { "node=n\($0.server) \($0.state) \(list($0.server))" }
  }

  @Test(arguments: [
    #"voters=["n1","n2","n3"]"#, "voters=[1 2 3]", "voters={'n1', 'n2', 'n3'}",
    "voters=map[n1:{} n2:{} n3:{}]",
    "voters=[n1:7000 n2:7000 n3:7000]", "config={voters: [n1, n2, n3], learners: [n4, n5]}",
    "members=[n1,n2,n3,n4,n5] learners=[n4,n5]", "members=[n1,n2,n3]",
  ])
  func `A quorum of the printed voters draws no suspicion`(list: String) throws {
    let outcome = try run(Self.election { _ in list }, "check --complete")
    #expect(outcome.status == 0 && !outcome.words.contains("without a quorum"), "\(outcome)")
  }

  @Test func `A server outside the printed voters does not put them in doubt`() throws {
    let outcome = try run(Self.election { _ in "voters=[n1,n2,n3,n4]" }, "check --every-step")
    #expect(outcome.status == 1 && outcome.words.contains("3 of 4 voters"), "\(outcome)")
  }

  @Test(arguments: ["voters=[n1,n2,n3,n4,n5]", "voters=[n1,n2,n3] outgoingVoters=[n3,n4,n5]"])
  func `The printed voters prove that a quorum is missing`(list: String) throws {
    let outcome = try run(Self.election { _ in list }, "check --complete")
    #expect(outcome.status == 1 && outcome.words.contains("quorum"), "\(outcome)")
  }

  @Test(arguments: [
    "members=[n1,n2,n3,n4,n5]", "members=[n1,n2,n3,n4,n5,n6]", "config={old: [n1], new: [n3]}",
    "voters=[{id: n1}, {id: n2}, {id: n3}, {id: n4, learner: true}, {id: n5, learner: true}]",
    "voters=[n1,n2,n3,n4,n5] newConfig=[n1,n2,n3]", "peers=[0xc000010000 0xc000010010]",
  ])
  func `A list that may have other servers proves nothing`(list: String) throws {
    let lines = Self.election { _ in list }
    let outcome = try run(lines, "check --complete")
    #expect(outcome.status == 0 || outcome.status == 2, "\(outcome)")
    let converted = try run(lines, "convert --complete").output.split(separator: "\n").map(String.init)
    #expect(try run(converted, "check").status == outcome.status)
  }

  @Test func `Peers leave out their own server, and count once they are stated`() throws {
    let lines = Self.election { own in "peers=\((1...6).filter { $0 != own }.map { "n\($0)" })" }
    let guess = try run(lines, "check --complete --details")
    #expect(guess.status != 1 && guess.words.contains("add --field voters=peers"), "\(guess)")
    let promised = try run(lines, "check --every-step")
    #expect(promised.status == 2 && promised.words.contains("the voters are not certain"), "\(promised)")
    #expect(try run(lines, "check --complete --field voters=peers").status == 1)
    let converted = try run(lines, "convert --field voters=peers").output
    #expect(converted.contains(#""voters":["n1","n2","n3","n4","n5","n6"]"#), "\(converted)")
  }

  @Test func `The votes that a candidate has received are not its voters`() throws {
    let lines = Self.election { _ in "" }.map {
      $0 + ($0.contains("leader") ? "voters=[n1,n2]" : $0.contains("candidate") ? "voters=[n1]" : "voters=[]")
    }
    let converted = try run(lines, "convert").output
    #expect(!converted.contains("configuration\""))
    let states = try converted.split(separator: "\n").compactMap { try JSONValue(String($0))["after"] }
    #expect(states.count == lines.count)
    #expect(states.count { $0["role"]?.text == "leader" } == 3)
  }

  private static func replication(first: Int, _ indices: [String]) -> [String] {
    let followers = [first + 1, first + 2].map {
      "node=\($0) term=1 role=follower log=[1,1] commit=0 nextIndex=[9 9 9]"
    }
    return followers + indices.map { "node=\(first) term=1 role=leader log=[1,1] commit=0 \($0)" }
  }

  @Test(arguments: [
    (0, "nextIndex=[3 3 2] matchIndex=[2 2 1]"), (1, "nextIndex=[3, 3, 2] matchIndex=[2, 2, 1]"),
    (1, "nextIndex=[0 3 3 2] matchIndex=[0 2 2 1]"), (1, "next_index={2: 3, 3: 2} match_index={2: 2, 3: 1}"),
    (1, "nextIndex=map[2:3 3:2] matchIndex=map[2:2 3:1]"), (1, "nextIndex={2=3, 3=2} matchIndex={2=2, 3=1}"),
    (1, "nextIndex=Map(2) { 2 => 3, 3 => 2 } matchIndex=Map(2) { 2 => 2, 3 => 1 }"),
    (1, "progress={2: {nextIndex: 3, matchIndex: 2}, 3: {nextIndex: 2, matchIndex: 1}}"),
  ])
  func `Only a leader's indices are read, without its own slot`(first: Int, indices: String) throws {
    let converted = try run(Self.replication(first: first, [indices]), "convert").output
    let expected =
      #""volatile":{"nextIndex":{"\#(first + 1)":3,"\#(first + 2)":2},"#
      + #""matchIndex":{"\#(first + 1)":2,"\#(first + 2)":1}}"#
    #expect(converted.contains(expected), "\(converted)")
    #expect(converted.ranges(of: "volatile").count == 1, "\(converted)")
  }

  @Test func `Stale indices are no violation`() throws {
    let lines = Self.replication(
      first: 0,
      [
        "nextIndex=[9 9 9] matchIndex=[8 8 8]", "nextIndex=[3 3 3] matchIndex=[2 2 2]",
        "nextIndex=[3 3 3] matchIndex=[0 1 1]", "nextIndex=[2 2 2] matchIndex=[2 2 2]",
      ])
    let outcome = try run(lines, "check --complete --strict")
    #expect(outcome.status != 1 && !outcome.words.contains("matchIndex"), "\(outcome)")
    #expect(try run(lines, "convert").output.contains(#""matchIndex":{"1":8,"2":8}"#))
  }

  /// Server a commits three entries of term 1 and compacts two in term 2; server b then installs that snapshot.
  private static func snapshots(own: String, installed: String) -> [String] {
    let whole = "{Term:0 Index:0} {Term:1 Index:1} {Term:1 Index:2} {Term:1 Index:3}"
    return [
      "node=b term=1 role=follower commit=0 log=[{Term:0 Index:0}]",
      "node=a term=1 role=leader commit=3 log=[\(whole)]",
      "node=a term=2 role=leader commit=3 log=[\(whole)]",
      "node=a term=2 role=leader commit=3 log=[{Term:\(own) Index:2} {Term:1 Index:3}]",
      "node=b term=2 role=follower commit=2 log=[{Term:\(installed) Index:2}]",
    ]
  }

  @Test(arguments: [("1", "1", false), ("1", "2", true), ("1", "0", false), ("0", "0", false)])
  func `The first element of a compacted log has the snapshot's term`(
    own: String, installed: String, isWrong: Bool
  )
    throws
  {
    let outcome = try run(Self.snapshots(own: own, installed: installed))
    #expect((outcome.status == 1) == isWrong, "\(outcome)")
    #expect(outcome.output.contains("> run.log:5") == isWrong, "\(outcome)")
  }

  @Test func `A placeholder that keeps another term is pointed out, and not accused`() throws {
    let outcome = try run(Self.snapshots(own: "2", installed: "2"), "check --details")
    #expect(
      outcome.status == 0 && outcome.words.contains("changes an entry's term at run.log:4"), "\(outcome)")
  }

  @Test(arguments: [1, 2])
  func `A field has the snapshot's term`(term: Int) throws {
    let outcome = try run([
      "node=a term=1 role=leader commit=3 lastIncludedIndex=0 lastIncludedTerm=0 log=[1,1,1]",
      "node=a term=2 role=leader commit=3 lastIncludedIndex=2 lastIncludedTerm=1 log=[1]",
      "node=b term=2 role=follower commit=2 lastIncludedIndex=2 lastIncludedTerm=\(term) log=[]",
    ])
    #expect(outcome.status == (term == 1 ? 0 : 1), "\(outcome)")
  }

  @Test func `A real program's wrong snapshot is the marked step`() throws {
    let log = "\(PackageFile.root)/Tests/Fixtures/Verdict/Programs/lab-snapterm.log.gz"
    let outcome = try Sandbox().run("raft-trace check --trust-guess '\(log)'")
    #expect(outcome.status == 1 && outcome.output.contains("> lab-snapterm.log.gz:208"), "\(outcome)")
  }
}
