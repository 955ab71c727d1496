import Testing

@testable import TraceFormat

@Suite("Fields whose name a server's state and some events have")
struct MeantFieldTests {
  @Test(
    "They are the state's where the rule's event has none of the name",
    arguments: [
      (
        "event: observed\n    where: {role: leader}",
        "observed server=n1 after.role=leader after.lastLogIndex=7"
      ),
      ("event: roleChanged", "roleChanged server=n1 role=leader after.lastLogIndex=7"),
      (
        "event: start\n    set: {leader: none}",
        "start server=n1 after.role=leader after.lastLogIndex=7 after.leader=none"
      ),
    ])
  func placeholders(_ event: String, _ shown: String) throws {
    let mapping = try TextLogFixtures.text(
      "rules:\n  - line: \"{server} is {role} with {lastLogIndex}\"\n    \(event)")
    #expect(try TextLogFixtures.lines("n1 is leader with 7", mapping) == ["1: \(shown)"])
  }

  @Test("An appended entry has an index, a term and a payload")
  func appended() throws {
    let mapping = try TextLogFixtures.text(
      "rules:\n  - line: \"{server} appends {payload} of term {term} at {index}\"\n    event: entriesAppended\n    set: {count: 1}"
    )
    let events = try TextLogFixtures.events("n1 appends x=1 of term 3 at 7", mapping)
    let entry = LogEntry(
      index: LogIndex(7), term: .known(Term(3)), payload: .known(PayloadHash(of: Array("x=1".utf8).span)))
    #expect(events.map(\.kind) == [.entriesAppended(EntryBatch([entry]))])
  }

  @Test("A line that still shows the old role shows the state before the new one")
  func oldRole() throws {
    let mapping = try TextLogFixtures.mapping(
      """
      lines: [{text: "{server} {after.role} ({currentTerm}) {message}"}]
      rules:
        - line: "converts to {role}"
          event: roleChanged
      """)
    let events = try TextLogFixtures.events(
      "n1 candidate (2) converts to leader\nn1 leader (2) converts to leader", mapping)
    #expect(events.map(\.observation.moment) == [.before, .after])
  }
}
