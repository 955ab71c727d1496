import RaftTraceChecker
import RaftTraceTestSupport
import Testing
import TraceFormat

@Suite("Clusters re-created under the old names")
struct RecreatedClusterTests {
  /// A cluster of three begins, with `leader` in term 2.
  private func found(_ servers: [String], leader: String, _ trace: inout TraceBuilder) {
    for server in servers {
      trace.add(server, .start) { state in
        state.currentTerm = .known(Term(0))
        state.lastLogIndex = .known(LogIndex(0))
      }
    }
    trace.role(leader, .leader, term: 2)
    for server in ["n1", "n2", "n3"] where server != leader { follow(server, leader, &trace) }
  }

  private func startAll(term: UInt64, last: (index: UInt64, term: UInt64), _ trace: inout TraceBuilder) {
    for server in ["n1", "n2", "n3"] {
      trace.add(server, .start) { state in
        state.currentTerm = .known(Term(term))
        state.lastLogIndex = .known(LogIndex(last.index))
        state.lastLogTerm = .known(Term(last.term))
      }
    }
  }

  private func follow(_ server: String, _ leader: String, _ trace: inout TraceBuilder) {
    trace.add(server, .leaderObserved(trace.id(leader))) { $0.currentTerm = .known(Term(2)) }
  }

  @Test("Two leaders of a term belong to two clusters if all servers restarted empty in between")
  func allRestartEmpty() {
    var trace = TraceBuilder()
    found(["n1", "n2", "n3"], leader: "n1", &trace)
    found(["n1", "n2", "n3"], leader: "n3", &trace)
    #expect(trace.check().verdict == .inconclusive, "a program may also store nothing")
    expectViolations([], trace)
    var checker = TraceChecker(symbols: trace.symbols)
    checker.consider(items: [.note(.serverLogs)])
    for event in trace.events { checker.consider(event, dialect: trace.dialect) }
    #expect(checker.finish().status(.electionSafety) == .held)
  }

  @Test("If one server keeps its state, the others have forgotten their promises")
  func oneKeepsItsState() {
    var trace = TraceBuilder()
    found(["n1", "n2", "n3"], leader: "n1", &trace)
    found(["n2", "n3"], leader: "n3", &trace)
    trace.send("n3", to: "n1", term: 2, .appendEntriesRequest(AppendEntriesRequest()))
    #expect(trace.check().status(.electionSafety) == .violated)
  }

  @Test(
    "A standalone server may join another cluster with empty state; one that had peers may not"
  )
  func standaloneStart() {
    for hasMet in [false, true] {
      var trace = TraceBuilder()
      let alone = trace.symbols.configuration(Configuration(voters: [trace.id("n3")]))
      trace.start("n3", term: 1, last: 1)
      trace.add("n3", .configurationInUse(ConfigurationChange(configuration: alone)))
      trace.role("n3", .leader, term: 1)
      if hasMet { trace.send("n3", to: "n1", term: 1, .appendEntriesRequest(AppendEntriesRequest())) }
      trace.start("n3", term: 0, last: 0)
      trace.role("n1", .leader, term: 1)
      trace.receive("n3", from: "n1", term: 1, .appendEntriesRequest(AppendEntriesRequest()))
      #expect((trace.check().verdict == .violates) == hasMet)
    }
  }

  @Test(
    "A standalone start may have no line; a start in a later term was not standalone",
    arguments: [UInt64(1), 2], [false, true])
  func unloggedStandaloneStart(term: UInt64, startIsShown: Bool) {
    var trace = TraceBuilder()
    trace.dialect.mixesClusters = true
    trace.role("n3", .leader, term: term)
    if startIsShown { trace.start("n3", term: 0, last: 0) } else { trace.term("n3", 0) }
    trace.role("n1", .leader, term: term)
    trace.receive("n3", from: "n1", term: term, .appendEntriesRequest(AppendEntriesRequest()))
    #expect((trace.check().verdict == .violates) == (term == 2))
    trace.grant("n2", to: "n3", term: term)
    #expect(trace.check().violated.contains(.electionSafety))
  }

  @Test("A server that restarts empty is a new server if the old one had been removed")
  func replacedServer() {
    for isRemoved in [false, true] {
      var trace = TraceBuilder()
      trace.start("n1", term: 0, last: 0)
      trace.role("n1", .candidate, term: 2)
      trace.receive(
        "n1", from: "n2", term: 2, .requestVoteResponse(RequestVoteResponse(voteGranted: .known(true))))
      trace.role("n1", .leader, term: 2)
      if isRemoved {
        trace.add("n2", .reported(Diagnostic(.notice(.memberRemoved), peer: .known(trace.id("n1")))))
      }
      trace.role("n2", .leader, term: 3)
      trace.send("n2", to: "n1", term: 3, .appendEntriesRequest(AppendEntriesRequest()))
      trace.start("n1", term: 0, last: 0)
      trace.receive("n1", from: "n2", term: 3, .appendEntriesRequest(AppendEntriesRequest()))
      #expect((trace.check().verdict == .violates) != isRemoved)
    }
  }

  @Test("New servers with other names belong to the new cluster")
  func otherNames() {
    var trace = TraceBuilder()
    trace.start("n1", term: 0, last: 0)
    trace.role("n1", .leader, term: 2)
    trace.send("n1", to: "n2", term: 2, .appendEntriesRequest(AppendEntriesRequest()))
    trace.start("n1", term: 0, last: 0)
    follow("n1", "m2", &trace)
    trace.role("m2", .leader, term: 2)
    expectViolations([], trace)
  }

  @Test("A term lost in a restart counts even if the start does not show it")
  func lostTerm() {
    var trace = TraceBuilder()
    trace.add("n1", .start) { $0.currentTerm = .known(Term(5)) }
    trace.add("n1", .start)
    trace.role("n1", .follower, term: 3)
    expectViolations([.termMonotonic], trace)
  }

  @Test("A server that has not read its disk yet may show term 0")
  func termBeforeReading() {
    var trace = TraceBuilder()
    trace.add("n1", .start) { $0.currentTerm = .known(Term(5)) }
    trace.add("n1", .start)
    trace.role("n1", .follower, term: 0)
    trace.role("n1", .follower, term: 5)
    expectHeld(.termMonotonic, trace)
  }

  @Test(
    "One server's log cannot distinguish a lost disk from a new cluster: a warning, but no violation"
  )
  func oneLog() throws {
    var trace = TraceBuilder()
    trace.start("n1", term: 0, last: 0)
    follow("n1", "n2", &trace)
    trace.start("n1", term: 0, last: 0)
    follow("n1", "n3", &trace)
    expectViolations([], trace)
    let regression = try #require(trace.check().setbacks.first)
    trace.role("n1", .leader, term: 9)
    #expect(trace.check().status(.electionSafety) == .notObservable)
    #expect(regression.mayBeNewCluster && regression.from == Term(2) && regression.to == .zero)
    #expect(trace.symbols.describe(regression.position) == "n1.log:3")
  }

  @Test("A server that starts without logging its state may be empty, beside one whose term fell")
  func silentStarts() {
    func trace(restarted: [String]) -> TraceBuilder {
      var trace = TraceBuilder()
      for server in ["n1", "n2", "n3"] { trace.start(server) }
      trace.role("n1", .leader, term: 2)
      follow("n2", "n1", &trace)
      trace.role("n3", .leader, term: 3)
      for server in restarted { trace.start(server) }
      trace.role("n3", .candidate, term: 2)
      trace.role("n3", .leader, term: 2)
      return trace
    }
    expectViolations([], trace(restarted: ["n1", "n2", "n3"]))
    #expect(trace(restarted: ["n3"]).check().violated.contains(.electionSafety))
  }

  @Test("A server that has entries of a later term than its own has forgotten, and is not new")
  func keptLog() {
    var trace = TraceBuilder()
    found(["n1", "n2", "n3"], leader: "n1", &trace)
    startAll(term: 0, last: (6, 2), &trace)
    trace.role("n3", .leader, term: 2)
    #expect(trace.check().violated.contains(.electionSafety))
  }

  @Test("A host that starts from data that was also restored elsewhere belongs to the new cluster")
  func replacedHost() {
    var trace = TraceBuilder()
    trace.dialect.mixesClusters = true
    found(["n2", "n3"], leader: "n2", &trace)
    startAll(term: 1, last: (3, 1), &trace)
    trace.role("n3", .leader, term: 2)
    for server in ["n1", "n2"] { follow(server, "n3", &trace) }
    expectViolations([], trace)
  }

  @Test("If a program logs empty starts, a start without that line has recovered some state")
  func startWithoutEmptyStateLine() {
    var trace = TraceBuilder()
    found(["n1", "n3"], leader: "n3", &trace)
    trace.start("n2")
    found(["n1", "n3"], leader: "n1", &trace)
    trace.start("n2")
    #expect(trace.check().violated.contains(.electionSafety))
  }
}
