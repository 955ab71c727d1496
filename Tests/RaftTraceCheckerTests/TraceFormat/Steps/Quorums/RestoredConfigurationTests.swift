import Testing

@Suite("A handler may restore its configuration after it has changed its log")
struct RestoredConfigurationTests {
  private static let state =
    "'currentTerm':3,'votedFor':null,'role':'follower','lastLogIndex':2,'lastLogTerm':3,'commitIndex':1"
  private static let truncated = "'configuration':{'voters':['n1','n2','n3','n4']}"

  /// n5 has truncated a configuration without itself, and has appended entry 2.
  private var run: LibraryCase

  init() throws { run = try LibraryCase("configuration-truncated") }

  private mutating func store(showsConfiguration: Bool = false) {
    let shown = showsConfiguration ? "\(Self.state),\(Self.truncated)" : Self.state
    run.add("persisted", at: "n5", "'termAndVote':true,'lastLogIndex':2,'after':{\(shown)}")
  }

  private mutating func restore() {
    run.add("configurationInUse", at: "n5", "'configuration':{'voters':['n1','n2','n3','n4','n5']}")
  }

  private mutating func reply() {
    let message =
      "'type':'AppendEntriesResponse','from':'n5','to':'n2','term':3,'success':true,'matchIndex':2"
    run.add("messageSent", at: "n5", "'message':{\(message)},'after':{\(Self.state)}")
  }

  private mutating func observe() { run.add("observed", at: "n5", "'after':{\(Self.state)}") }

  @Test(arguments: [false, true])
  mutating func `It may store first`(showsConfiguration: Bool) throws {
    store(showsConfiguration: showsConfiguration)
    restore()
    reply()
    observe()
    #expect(try run.outcome() == "conforms")
  }

  @Test mutating func `It may record the configuration after its reply`() throws {
    store()
    reply()
    restore()
    observe()
    #expect(try run.outcome() == "conforms")
  }

  @Test mutating func `A configuration that outlasts the handler is a bug`() throws {
    store()
    reply()
    observe()
    #expect(try run.outcome() == "configurationIsLatest")
  }

  @Test mutating func `A later write does not continue the handler`() throws {
    store()
    reply()
    store(showsConfiguration: true)
    #expect(try run.outcome() == "configurationIsLatest")
  }
}
