import RaftTraceTestSupport
import Testing

@testable import SpecTraces
@testable import TraceFormat

@Suite("Mappings for states")
struct SpecMappingTests {
  private func mapping(_ yaml: String) throws -> SpecMapping {
    guard case .states(let mapping) = try MappingFile(yaml: Array(yaml.utf8), file: "spec.yaml") else {
      throw StateError(found: "a mapping for logs", expected: "one for states")
    }
    return mapping
  }

  private func mistake(_ yaml: String) -> String? {
    do {
      _ = try MappingFile(yaml: Array(yaml.utf8), file: "spec.yaml")
      return nil
    } catch {
      return "\(error)"
    }
  }

  @Test("The example of the documentation gives what the documentation shows")
  func example() throws {
    let pieces = try PackageFile.text("Documentation/Mappings.md").split(
      separator: "```", omittingEmptySubsequences: false)
    let blocks = pieces.indices.filter { $0 % 2 == 1 }.map {
      String(pieces[$0].drop { $0 != "\n" }.dropFirst())
    }
    let place = try #require(blocks.firstIndex { $0.hasPrefix("states: lamp") })
    let reading = try StateFixtures.read(blocks[place - 1], mapping: try mapping(blocks[place]))
    #expect(reading.errors.isEmpty)
    let writer = NativeTraceWriter(symbols: reading.symbols, dialect: SourceDialect())
    #expect(Self.lines(reading, writer) == Self.exampleEvents)
  }

  private static let exampleEvents = """
    {"event":"start","server":"a"}
    {"event":"start","server":"b"}
    {"event":"campaignStarted","server":"a"}
    {"event":"roleChanged","server":"a","role":"candidate"}
    {"event":"voteGranted","server":"a","candidate":"a","term":1,"lastLogIndex":0,"lastLogTerm":0}
    {"event":"messageSent","server":"a","message":{"type":"RequestVoteRequest","from":"a","to":"b","term":1}}

    """

  /// Native lines without the header, the observations and the places.
  private static func lines(_ reading: StateFixtures.Reading, _ writer: NativeTraceWriter) -> String {
    var writer = writer
    _ = writer.takeBytes()
    for var event in reading.events {
      event.observation = Observation()
      writer.write(event)
    }
    let lines = String(decoding: writer.takeBytes(), as: UTF8.self).split(separator: "\n")
    return lines.map { line in
      let halves = line.split(separator: ",\"at\"", maxSplits: 1)
      return halves[0] + (halves.count == 1 ? "\n" : "}\n")
    }.joined()
  }

  @Test("The first key distinguishes a mapping for states from one for logs")
  func kinds() throws {
    guard
      case .log = try MappingFile(
        yaml: Array(try PackageFile.text("Sources/Support/BuiltInMappings/Mappings/etcd.yaml").utf8),
        file: "etcd.yaml")
    else {
      Issue.record("etcd.yaml is a mapping for logs")
      return
    }
    #expect(try mapping("states: x").name == "x")
  }

  @Test(
    "Mistakes are named with their line",
    arguments: [
      ("states: x\nvariable: {}", #"spec.yaml:2: found the key "variable""#),
      ("states: x\nvariables:\n  curentTerm: t", #"spec.yaml:3: found the key "curentTerm""#),
      ("states: x\nroles: {a: boss}", #"spec.yaml:2: found "boss", expected one of follower, preCandidate"#),
      ("states: x\nlog: {base: two}", #"spec.yaml:2: found "two", expected one of automatic, one"#),
      (
        "states: x\nmessages: {types: {a: Vote}}",
        #"spec.yaml:2: found "Vote", expected one of RequestVoteRequest"#
      ),
      ("states: x\ndialect: {isComplet: yes}", #"spec.yaml:2: found "isComplet": "yes""#),
      ("states: x\nnone: {a: b}", "spec.yaml:2: found keys and values, expected a list"),
    ])
  func mistakes(_ yaml: String, _ expected: String) {
    #expect(mistake(yaml)?.hasPrefix(expected) == true, "\(mistake(yaml) ?? "none")")
  }

  @Test("A variable that a mapping names must be there")
  func missing() throws {
    let mapping = try mapping("states: x\nvariables: {votedFor: ballot}")
    #expect(
      throws: StateError(
        found: #"nothing in the variable "ballot""#,
        expected: "the votedFor of each server, as declared in the mapping")
    ) { try StateFixtures.interpret([StateFixtures.state(terms: [0, 0])], mapping: mapping) }
  }

  @Test("A field of a record is named after a dot, and a dialect is declared")
  func dotted() throws {
    let mapping = try mapping(
      "states: x\nvariables: {currentTerm: c.era, role: c.mood}\ndialect: {isComplete: false}")
    let state = SpecState(
      variables: [
        "c": .record([
          "era": .byServer([.integer(3), .integer(4)]),
          "mood": .byServer([.text("Leader"), .text("Follower")]),
        ])
      ], position: SourcePosition(file: FileID(0), line: 1))
    let reading = try StateFixtures.interpret([state], mapping: mapping)
    #expect(reading.events.map { $0.observation.currentTerm } == [.known(Term(3)), .known(Term(4))])
    #expect(reading.events[0].observation.role == .known(.leader))
    #expect(reading.dialect.isComplete == false)
  }

  @Test("Words are compared without case and underscores, and after the last ::")
  func words() {
    #expect(SpecWord("currentTerm") == SpecWord("a::b::Current_Term"))
    #expect(SpecWord("a") != SpecWord("b"))
    #expect(SpecWord("mterm").withoutMessageLetter == SpecWord("term"))
    #expect(SpecWord("joint_config").contains(SpecWord("config")))
    #expect(!SpecWord("conf").contains(SpecWord("config")))
  }

  @Test("The voters are unknown if a specification counts changes of the membership")
  func hiddenMembership() throws {
    var state = StateFixtures.state(terms: [1, 1])
    #expect(try StateFixtures.interpret([state]).events[0].observation.configuration.isKnown)
    state.variables["history"] = .record(["hadNumMembershipChanges": .integer(0)])
    var changed = StateFixtures.state(terms: [2, 1])
    changed.variables["history"] = .record(["hadNumMembershipChanges": .integer(1)])
    let behavior = try StateFixtures.interpret([state, changed]).behaviors.values.first
    #expect(behavior?.states.map { $0.servers[0].observation.configuration.isKnown } == [true, false])
    #expect(behavior?.unreadMembership != nil)
  }

  @Test("A value of one of Apalache's types is named by the text before the type")
  func typedWords() {
    #expect(SpecWord("Follower_OF_STATE") == SpecWord("follower"))
    #expect(SpecWord("Request_OF_A_OF_MESSAGE_TYPE") == SpecWord("RequestOfA"))
    #expect(SpecWord("ModelValue_Leader") == SpecWord("leader"))
    #expect(SpecWord("kind_OF_thing") == SpecWord("kindOfThing"))
  }

  @Test("An entry stays the same when one of its fields marks it as committed")
  func progressOfEntry() throws {
    func state(_ isCommitted: Bool) -> SpecState {
      var state = StateFixtures.state(terms: [1, 1])
      let entry = SpecValue.record([
        "term": .integer(1), "cmd": .text("x"), "committed": .boolean(isCommitted),
      ])
      state.variables["log"] = .byServer([.sequence([entry]), .sequence([])])
      return state
    }
    #expect(try StateFixtures.steps([state(false), state(true)]) == [])
  }

  @Test("Separate state on disk, or held back, splits one step into several")
  func stages() throws {
    var state = StateFixtures.state(terms: [1, 1], messages: .sequence([]))
    #expect(try StateFixtures.interpret([state]).dialect.durability == .atOnce)
    state.variables["durableState"] = .byServer([.integer(0), .integer(0)])
    state.variables["pendingMessages"] = .sequence([])
    let dialect = try StateFixtures.interpret([state]).dialect
    #expect(dialect.durability == .onEvidence && !dialect.showsMessages)
  }

  @Test("A server that is as at the beginning, in an earlier term, has started with a new disk")
  func newDisk() throws {
    let before = StateFixtures.state(terms: [0, 0])
    let later = StateFixtures.state(terms: [2, 2], logs: [[1], [1]], commits: [1, 0], action: "Reset")
    let steps = try StateFixtures.steps([
      before, later, StateFixtures.state(terms: [0, 2], logs: [[], [1]]),
    ])
    #expect(steps.filter { $0.hasPrefix("n1:3") }.last == "n1:3 start")
  }

  @Test("A request whose fields have unknown names was not understood, and the trace is not complete")
  func unknownFields() throws {
    func isComplete(_ entries: String) throws -> Bool {
      let request = SpecValue.record([
        "mtype": .text("AppendEntriesRequest"), "mterm": .integer(1), "mprevLogIndex": .integer(0),
        "mprevLogTerm": .integer(0), entries: .sequence([]), "msource": .text("n1"), "mdest": .text("n2"),
      ])
      return try StateFixtures.interpret([StateFixtures.state(terms: [1, 1], messages: .bag([request]))])
        .dialect
        .isComplete
    }
    #expect(try isComplete("mentries"))
    #expect(try !isComplete("mcargo"))
  }

  @Test("Variables may have a letter for it before their names")
  func prefixedNames() throws {
    var state = StateFixtures.state(terms: [1, 1], roles: ["Leader"])
    for (name, value) in state.variables {
      state.variables[name] = nil
      state.variables["v_\(name)"] = value
    }
    let start = try StateFixtures.interpret([state]).events[0].observation
    #expect(start.role == .known(.leader) && start.currentTerm == .known(Term(1)))
  }
}
