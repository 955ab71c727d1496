import RaftTraceTestSupport
import Testing

@testable import SpecTraces
@testable import TraceFormat

@Suite("A specification's variables are understood fully, or not read")
struct SpecVariablesTests {
  private static let base = [
    "currentTerm": "1; 1", "state": "Leader; Follower", "commitIndex": "2; 2",
  ]
  private static let x = "[term |-> 1, value |-> x]"
  private static let y = "[term |-> 1, value |-> y]"

  /// Interprets states of the servers a and b, each given by its changes; `;` separates the two servers' values.
  private func read(
    _ changes: [String: String]..., base: [String: String] = base, yaml: String = "states: test"
  )
    throws -> (steps: [String], behavior: CheckedBehavior)
  {
    var values = base
    let states = try changes.map { change in
      values.merge(change) { $1 }
      let variables = try values.mapValues { text in
        let bytes = Array(
          (text.contains(";") ? "(a :> \(text.replacing(";", with: " @@ b :>")))" : text).utf8)
        return try TLAValueScanner.value(bytes.span)
      }
      return SpecState(variables: variables, position: SourcePosition(file: FileID(0), line: 1))
    }
    guard case .states(let mapping) = try MappingFile(yaml: Array(yaml.utf8), file: "test.yaml") else {
      throw StateError(found: "a mapping for logs", expected: "one for states")
    }
    let reading = try StateFixtures.interpret(states, mapping: mapping)
    return (
      Array(reading.lines.dropFirst(2)),
      try #require(reading.behaviors[TraceSymbols.defaultGroup])
    )
  }

  /// Logs in records, before and after b compacts its first entry.
  private func compaction(_ old: String, _ new: String) -> ([String: String], [String: String]) {
    let whole = "[\(old), entries |-> <<\(Self.x), \(Self.y)>>]"
    return (["log": "\(whole); \(whole)"], ["log": "\(whole); [\(new), entries |-> <<\(Self.y)>>]"])
  }

  @Test(
    "An offset is the first index or the one before, as the first state shows",
    arguments: [
      ("offset |-> 0", "offset |-> 1"), ("offset |-> 1", "offset |-> 2"),
      ("snapshotIndex |-> 0", "snapshotIndex |-> 1"),
      (
        "offset |-> 1, snapshotIndex |-> 0, snapshotTerm |-> 0",
        "offset |-> 2, snapshotIndex |-> 1, snapshotTerm |-> 1"
      ),
    ])
  func offsets(_ old: String, _ new: String) throws {
    let (before, after) = compaction(old, new)
    let (steps, behavior) = try read(before, after)
    #expect(steps == ["b:2 snapshotTaken 1"])
    #expect(behavior.states[1].servers[1].log?.map(\.index) == [LogIndex(2)])
    #expect(behavior.states[1].changedVariables == ["log"])
  }

  @Test("An unknown field makes a log unread, until the draft of a mapping is filled in")
  func unknownField() throws {
    let (before, after) = compaction("gone |-> 0", "gone |-> 1")
    let (steps, behavior) = try read(before, after)
    #expect(steps == [] && behavior.missingParts == ["log"] && behavior.unusedVariables == ["log"])
    let yaml = try #require(behavior.mappingDraft).replacing("NAME", with: "log.gone").replacing(
      "FIELD", with: "entries")
    #expect(try read(before, after, yaml: yaml).steps == ["b:2 snapshotTaken 1"])
  }

  @Test("A log that is compacted into an unread variable is not truncated", arguments: [true, false])
  func unseenCompaction(isCompacted: Bool) throws {
    let whole = "<<\(Self.x), \(Self.y)>>"
    let (steps, behavior) = try read(
      ["log": "\(whole); \(whole)", "gone": "0; 0"],
      ["log": "\(whole); <<\(Self.y)>>", "gone": isCompacted ? "0; 1" : "0; 0"])
    #expect(steps.contains("b:2 truncated 1") != isCompacted)
    #expect(behavior.missingParts == (isCompacted ? ["log"] : []))
  }

  @Test(
    "The free places of a log are no entries",
    arguments: [
      "<<Nil, Nil>>", "<<[term |-> 0], [term |-> 0]>>", "[len |-> 0, entries |-> <<[term |-> 1]>>]",
    ])
  func freePlaces(_ log: String) throws {
    #expect(try read(["log": "\(log); \(log)"]).behavior.states[0].servers[0].log == [])
  }

  @Test("A set in an entry equals the array that TLC's JSON makes of it", arguments: ["<<b, a>>", "<<a>>"])
  func sets(_ array: String) throws {
    let logs = "<<[term |-> 1, value |-> {a, b}]>>; <<[term |-> 1, value |-> \(array)]>>"
    let servers = try read(["log": logs]).behavior.states[0].servers
    #expect((servers[0].log == servers[1].log) == array.contains("b"))
  }

  @Test("Variables with new names are recognized by their values, also in the earlier states")
  func newNames() throws {
    let (steps, behavior) = try read(
      [:], ["mode": "Candidate; Follower", "era": "1; 0", "pick": "a; nobody", "timeouts": "1; 0"],
      ["mode": "Leader; Follower", "boss": "a; nobody"], ["book": "<<\(Self.x)>>; <<>>"],
      ["commitMark": "1; 0"],
      base: [
        "mode": "Follower; Follower", "era": "0; 0", "pick": "nobody; nobody", "boss": "nobody; nobody",
        "book": "<<>>; <<>>", "commitMark": "0; 0", "timeouts": "0; 0", "state": "up; up",
      ])
    #expect(
      behavior.usedVariables == [
        "role": "mode", "currentTerm": "era", "votedFor": "pick", "log": "book", "commitIndex": "commitMark",
      ])
    #expect(behavior.unusedVariables == ["boss", "state", "timeouts"] && behavior.missingParts == [])
    #expect(steps.suffix(2) == ["a:4 appended [1]", "a:5 committed 1"])
    let first = behavior.states[0].servers[0]
    #expect(first.observation.currentTerm == .known(.zero) && first.log == [])
  }

  @Test("If two variables may be the term, neither is read")
  func ambiguousTerm() throws {
    let behavior = try read(
      ["state": "Follower; Follower", "p": "0; 0", "q": "0; 0"],
      ["state": "Candidate; Follower", "p": "1; 0", "q": "1; 0"], base: [:]
    ).behavior
    #expect(
      behavior.missingParts == ["currentTerm"] && behavior.mappingDraft?.contains("one of p, q") == true)
  }

  @Test("An unknown word that may mean a leader is missing")
  func unknownRole() throws {
    let before = ["state": "Candidate; Follower"]
    let after = ["state": "Chief; Follower"]
    let yaml = try #require(try read(before, after).behavior.mappingDraft).replacing("ROLE", with: "leader")
    #expect(try read(before, after, yaml: yaml).steps == ["a:2 roleChanged leader"])
  }

  @Test("A leader keeps the global term of its election")
  func globalTerm() throws {
    let states = try read(
      ["globalTerm": "0", "state": "Follower; Follower"], ["globalTerm": "1", "state": "Leader; Follower"],
      ["globalTerm": "2"], ["globalTerm": "3", "state": "Leader; Leader"], base: [:]
    ).behavior.states
    let terms = states.map { $0.servers.map { $0.observation.currentTerm.value?.rawValue } }
    #expect(terms == [[nil, nil], [1, nil], [2, nil], [2, 3]])
    #expect(states.last?.globalTerm == Term(3))
  }

  @Test("A commit point commits nothing in a log that has another entry there")
  func commitPoint() throws {
    let none = "[term |-> 0, index |-> 0]"
    let point = "[term |-> 2, index |-> 1]"
    let steps = try read(
      ["currentTerm": "2; 2", "log": "<<2>>; <<1>>", "commitIndex": "\(none); \(none)"],
      ["commitIndex": "\(point); \(point)"]
    ).steps
    #expect(steps == ["a:2 committed 1"])
  }

  @Test("A log with a new name has no dummy entry")
  func newLog() throws {
    let steps = try read(["commitIndex": "0; 0", "book": "<<>>; <<>>"], ["book": "<<\(Self.x)>>; <<>>"]).steps
    #expect(steps == ["a:2 appended [1]"])
  }

  @Test("A request reveals the network, and the index of a dummy entry", arguments: [0, 1])
  func dummyEntry(index: Int) throws {
    let request =
      "[type |-> RequestVote, term |-> 1, from |-> a, to |-> b, lastLogTerm |-> 0, lastLogIndex |-> \(index)]"
    let steps = try read(
      ["state": "Candidate; Follower", "commitIndex": "0; 0", "log": "<<0>>; <<0>>", "post": "<<>>"],
      ["post": "(\(request) :> 1)"], ["log": "<<0, 1>>; <<0>>", "commitIndex": "\(index + 1); 0"]
    ).steps
    #expect(steps == ["a:2 sent RequestVoteRequest", "a:3 appended [1]", "a:3 committed 1"])
  }

  @Test("Terms and messages are enough")
  func onlyMessages() throws {
    let request = "[mtype |-> RequestVoteRequest, mterm |-> 1, msource |-> a, mdest |-> b]"
    let (steps, behavior) = try read(
      ["currentTerm": "1; 1", "msgs": "{}"], ["msgs": "{\(request)}"], base: [:])
    #expect(steps == ["a:2 sent RequestVoteRequest"] && behavior.missingParts == [])
  }

  @Test("A request that is handled in three steps is delivered once")
  func oneDelivery() throws {
    let request = """
      [mtype |-> AppendEntriesRequest, mterm |-> 1, msource |-> a, mdest |-> b, mprevLogIndex |-> 0, \
      mprevLogTerm |-> 0, mentries |-> <<\(Self.x)>>]
      """
    let response = "[mtype |-> AppendEntriesResponse, mterm |-> 1, msource |-> b, mdest |-> a]"
    let steps = try read(
      ["currentTerm": "1; 0", "log": "<<\(Self.x)>>; <<>>", "messages": "(\(request) :> 1)"],
      ["currentTerm": "1; 1"], ["log": "<<\(Self.x)>>; <<\(Self.x)>>"], ["messages": "(\(response) :> 1)"]
    ).steps
    #expect(
      steps == [
        "b:2 observed", "b:3 received AppendEntriesRequest", "b:3 appended [1]",
        "b:4 sent AppendEntriesResponse",
      ])
  }

  @Test("Beyond the bound, the oldest states are dropped")
  func bound() throws {
    let symbols = TraceSymbols()
    var interpreter = StateInterpreter(symbols: symbols)
    interpreter.recorder.capacity = 30
    var events: [TraceEvent] = []
    for term in 1...50 as ClosedRange<Int64> {
      try interpreter.append(StateFixtures.state(terms: [term]), to: &events)
    }
    let behavior = try #require(interpreter.recorder.behaviors[TraceSymbols.defaultGroup])
    #expect(behavior.droppedStates >= 40)
    #expect(behavior.states.map(\.number) == Array(behavior.droppedStates + 1...50))
  }
}
