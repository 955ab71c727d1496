import RaftTraceChecker
import RaftTraceTestSupport
import Testing
import TraceFormat

@Suite("ElectionSafety, Raft §5.2")
struct ElectionSafetyTests {
  @Test("Two servers that won the same term violate it, with their two lines as witnesses")
  func twoWinners() {
    var trace = TraceBuilder()
    trace.role("n1", .leader, term: 2)
    trace.role("n1", .follower, term: 2)
    trace.role("n3", .leader, term: 2)
    expectViolations([.electionSafety], trace)
    #expect(trace.check().witnesses(of: .electionSafety, trace.symbols) == ["n1.log:1", "n3.log:1"])
  }

  @Test("The line that reports an election win is preferred to a follower's belief, wherever it appears")
  func preferredWitness() {
    var trace = TraceBuilder()
    trace.add("n2", .leaderObserved(trace.id("n1"))) { $0.currentTerm = .known(Term(2)) }
    trace.role("n1", .leader, term: 2)
    trace.role("n3", .leader, term: 2)
    #expect(Set(trace.check().witnesses(of: .electionSafety, trace.symbols)) == ["n1.log:1", "n3.log:1"])
  }

  @Test("A leader that is only known from what it sends counts as well")
  func actingLeaders() {
    var trace = TraceBuilder()
    trace.send("n1", to: "n2", term: 2, .appendEntriesRequest(AppendEntriesRequest()))
    trace.receive("n2", from: "n3", term: 2, .appendEntriesRequest(AppendEntriesRequest()))
    expectViolations([.electionSafety], trace)
  }

  @Test("One leader a term holds, also when it is the same server twice")
  func oneLeader() {
    var trace = TraceBuilder()
    trace.role("n1", .leader, term: 2)
    trace.role("n1", .leader, term: 2)
    trace.role("n3", .leader, term: 3)
    expectHeld(.electionSafety, trace)
  }

  @Test("Terms of different groups have nothing to do with each other")
  func groups() {
    var trace = TraceBuilder()
    trace.role("n1", .leader, term: 2, group: "a")
    trace.role("n3", .leader, term: 2, group: "b")
    expectHeld(.electionSafety, trace)
  }

  @Test("Without a leader's term nothing is observable")
  func noTerm() {
    var trace = TraceBuilder()
    trace.add("n1", .roleChanged(.leader))
    expectNotObservable(.electionSafety, trace)
  }

  @Test("A leader known by two names is one leader; a third that is another server is not")
  func aliases() {
    var trace = TraceBuilder()
    trace.role("n1", .leader, term: 2)
    trace.add("n2", .leaderObserved(trace.id("10.0.0.1:8300"))) { $0.currentTerm = .known(Term(2)) }
    expectViolations([.electionSafety], trace)
    trace.symbols.unite(trace.id("10.0.0.1:8300"), trace.id("n1"))
    expectViolations([], trace)
    trace.role("n3", .leader, term: 2)
    expectViolations([.electionSafety], trace)
  }

  @Test("If a file may hold lines of several clusters, two leaders conflict only if lines connect them")
  func severalClusters() {
    var trace = TraceBuilder { $0.mixesClusters = true }
    trace.role("a1", .leader, term: 2)
    trace.role("b1", .leader, term: 2)
    trace.grant("b2", to: "b1", term: 2)
    expectViolations([], trace)
    trace.grant("b2", to: "a2", term: 1)
    trace.add("a2", .leaderObserved(trace.id("a1"))) { $0.currentTerm = .known(Term(2)) }
    expectViolations([.electionSafety], trace)
  }

  @Test("Leaders of a term that may be of two clusters decide nothing")
  func undecided() throws {
    var trace = TraceBuilder { $0.mixesClusters = true }
    trace.role("a1", .leader, term: 2)
    trace.role("b1", .leader, term: 2)
    let result = try #require(trace.check().properties.first { $0.kind == .electionSafety })
    #expect(result.status == .notObservable)
    #expect(result.missing == ["whether conflicting lines belong to the same cluster"])
    trace.role("b1", .leader, term: 3)
    #expect(trace.check().status(.electionSafety) == .notObservable)
  }

  @Test(
    "Leaders without a term seem to have led the one that they campaigned in, and nothing is violated"
  )
  func possibleRivals() {
    var trace = TraceBuilder()
    for server in ["n1", "n3"] {
      trace.role(server, .candidate, term: 3)
      trace.add(server, .roleChanged(.leader))
    }
    trace.role("n4", .candidate, term: 3)
    trace.add("n4", .roleChanged(.leader))
    #expect(trace.check().rivals.isEmpty, "Each may lead a cluster of its own")
    for server in ["n1", "n3"] {
      trace.receive(server, from: "n2", term: 3, .appendEntriesResponse(AppendEntriesResponse()))
    }
    trace.role("n2", .leader, term: 4)
    expectViolations([], trace)
    #expect(trace.check().rivals.map(\.term) == [Term(3)])
    #expect(trace.check().status(.electionSafety) == .notObservable)

    trace.add("n1", .start)
    trace.add("n1", .roleChanged(.leader))
    #expect(trace.check().rivals.count == 1, "What a server showed in another life says nothing of its term")
  }

  @Test("A term with two proven leaders is reported once, and any server may lead a cluster's first term")
  func noRivals() {
    var trace = TraceBuilder()
    trace.role("n1", .leader, term: 2)
    trace.role("n3", .leader, term: 2)
    trace.role("n1", .leader, term: 1, group: "other")
    trace.add("n3", .roleChanged(.leader), group: "other")
    #expect(trace.check().rivals.isEmpty)
  }

  @Test("A leader whose line shows it as a candidate still has won that term")
  func stateBefore() {
    var trace = TraceBuilder()
    for server in ["n1", "n3"] {
      trace.add(server, .roleChanged(.leader)) { state in
        state.moment = .before
        state.role = .known(.candidate)
        state.currentTerm = .known(Term(1))
      }
    }
    expectViolations([.electionSafety], trace)
  }

  @Test("Among three leaders of a term, the two in one cluster conflict; a membership joins its members")
  func membersOfOneCluster() {
    var trace = TraceBuilder { $0.mixesClusters = true }
    trace.role("a1", .leader, term: 2)
    trace.role("b1", .leader, term: 2)
    trace.role("b3", .leader, term: 2)
    expectViolations([], trace)
    let members = Configuration(voters: ["b1", "b2", "b3"].map(trace.id))
    trace.add(
      "b2", .configurationInUse(ConfigurationChange(configuration: trace.symbols.configuration(members))))
    expectViolations([.electionSafety], trace)
    #expect(trace.check().witnesses(of: .electionSafety, trace.symbols) == ["b1.log:1", "b3.log:1"])
  }

  @Test(
    "A leader known only by its log's name may be the one that others name, unless it replicates to it"
  )
  func namelessLeader() {
    var trace = TraceBuilder()
    trace.role("file:a.log", .leader, term: 2)
    trace.add("n2", .leaderObserved(trace.id("n1"))) { $0.currentTerm = .known(Term(2)) }
    expectViolations([], trace)
    #expect(trace.symbols.displayName(trace.id("file:a.log")) == "n1")
    var other = TraceBuilder()
    other.role("file:a.log", .leader, term: 2)
    other.send(
      "file:a.log", to: "n1", term: 1, .appendEntriesRequest(AppendEntriesRequest()))
    other.add("n2", .leaderObserved(other.id("n1"))) { $0.currentTerm = .known(Term(2)) }
    expectViolations([.electionSafety], other)
  }

  @Test("Two logs belong to two servers, but two prefixes in one log need not")
  func namelessLeaders() {
    for (a, b, isViolated) in [("file:a.log", "file:b.log", true), ("file:a.log?h1", "file:a.log?h2", false)]
    {
      var trace = TraceBuilder()
      trace.role(a, .leader, term: 2)
      trace.role(b, .leader, term: 2)
      expectViolations(isViolated ? [.electionSafety] : [], trace)
    }
  }
}
