import Testing

@testable import TraceFormat

/// Memberships as lines list them, and as a mapping gives them.
@Suite struct MembersTests {
  private static let mapping = """
    servers: {file: one}
    members:
      - "{{id:{voters} at:{voters.alias}}"
      - "{{learner:{learners}}"
    lines:
      - text: "{message}"
    rules:
      - line: "members [{members}]"
        event: configurationInUse
      - line: "{server} leads in {currentTerm}"
        event: roleChanged
        set: {role: leader}
    """

  @Test("Each element of a list is a member, with the other name that it has")
  func list() throws {
    let symbols = TraceSymbols()
    let log = "members [{id:a at:x:1} {id:b at:x:2}, {learner:c}]\nx:2 leads in 2"
    let events = try TextLogFixtures.events(log, TextLogFixtures.mapping(Self.mapping), symbols)
    guard case .configurationInUse(let change) = events.first?.kind else {
      Issue.record("no membership")
      return
    }
    let members = symbols[change.configuration]
    #expect(members.voters.map { symbols[$0] } == ["a", "b"])
    #expect(members.learners.map { symbols[$0] } == ["c"])
    #expect(events.last.map { symbols[symbols.canonical($0.server)] } == "b")
  }

  @Test("A list with an element of another form gives no event", arguments: ["{id:a at:x:1} d", "{}", ""])
  func otherForm(list: String) throws {
    #expect(try TextLogFixtures.events("members [\(list)]", TextLogFixtures.mapping(Self.mapping)).isEmpty)
  }

  @Test("An address that goes from one server to another makes neither of them the other")
  func sharedAddress() throws {
    let symbols = TraceSymbols()
    let log = "members [{id:a at:x:1} {id:b at:x:2}]\nmembers [{id:a at:x:2} {id:b at:x:1}]"
    _ = try TextLogFixtures.events(log, TextLogFixtures.mapping(Self.mapping), symbols)
    let a = symbols.server("a")
    let b = symbols.server("b")
    #expect(symbols.canonical(a) != symbols.canonical(b))
    #expect(symbols.isDoubtful(a) && symbols.isDoubtful(b))
  }

  @Test("Members that a mapping names apply to each incarnation of each server")
  func declared() throws {
    let mapping = """
      servers: {voters: [a, b, c]}
      lines:
        - text: "{message}"
      rules:
        - line: "{server} starts"
          event: start
        - line: "{server} is in {currentTerm}"
          event: observed
      """
    let events = try TextLogFixtures.events(
      "a starts\na is in 1\nb is in 1\na starts", TextLogFixtures.mapping(mapping))
    let isConfiguration = events.map { if case .configurationInUse = $0.kind { true } else { false } }
    #expect(isConfiguration == [false, true, false, false, true, false, true])
  }

  @Test("A line's shape may show the state before the event")
  func stateBefore() throws {
    let mapping = """
      lines:
        - text: "{server} T{currentTerm} {message}"
      rules:
        - line: "campaigns"
          event: campaignStarted
          showsStateBefore: true
      """
    let events = try TextLogFixtures.events("a T4 campaigns", TextLogFixtures.mapping(mapping))
    #expect(events.map(\.observation.moment) == [.before])
  }

  @Test("When a process's numbers fall, lines that name no server wait for one that does")
  func sequence() throws {
    let mapping = """
      servers: {file: one}
      lines:
        - text: "{sequence}|{message}"
      rules:
        - line: "leads in {currentTerm}"
          event: roleChanged
          set: {role: leader}
        - line: "is {server}"
          event: start
      """
    let compiled = try TextLogFixtures.mapping(mapping)
    #expect(try TextLogFixtures.events("7|leads in 1\n8|leads in 2", compiled).count == 2)
    let symbols = TraceSymbols()
    let events = try TextLogFixtures.events("7|leads in 1\n2|leads in 3\n3|is b", compiled, symbols)
    #expect(events.map { symbols[symbols.canonical($0.server)] } == ["b", "b", "b"])
    // Two falls without a name are a merge.
    #expect(try TextLogFixtures.events("7|leads in 1\n2|leads in 3\n1|leads in 2", compiled).isEmpty)
  }
}
