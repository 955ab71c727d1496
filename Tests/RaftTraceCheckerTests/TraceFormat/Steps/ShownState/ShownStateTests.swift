import RaftModel
import RaftTraceChecker
import RaftTraceTestSupport
import Testing
import TraceFormat

@Suite("The known state of a server at a step")
struct ShownStateTests {
  /// The state of the server "a" after the events that `write` adds.
  private static func state(isComplete: Bool = false, _ write: (inout TraceBuilder) -> Void) -> ShownState {
    var trace = TraceBuilder { $0.isComplete = isComplete }
    write(&trace)
    var log = CarriedLog()
    return trace.events.reduce(into: ShownState()) {
      $0.follow($1, with: &log, dialect: trace.dialect, symbols: trace.symbols)
    }
  }

  private static func announceCampaign(_ trace: inout TraceBuilder, after term: UInt64) {
    trace.add("a", .campaignStarted) {
      $0.moment = .before
      $0.currentTerm = .known(Term(term))
    }
  }

  private static func use(_ voters: [String], _ trace: inout TraceBuilder) {
    let id = trace.symbols.configuration(Configuration(voters: voters.map(trace.id)))
    trace.add("a", .configurationInUse(ConfigurationChange(configuration: id)))
  }

  @Test("A campaign that is announced in one term is won in the next")
  func announcedCampaign() {
    let campaigning = Self.state { Self.announceCampaign(&$0, after: 1) }
    #expect(campaigning.isCampaigning && campaigning.role == .unknown)
    #expect(campaigning.term == .atLeast(Term(1)) && campaigning.campaignTerm == Term(2))
    let elected = Self.state {
      Self.announceCampaign(&$0, after: 1)
      $0.add("a", .roleChanged(.leader))
    }
    #expect(elected.ledTerm == Term(2))
  }

  @Test("An abandoned campaign says nothing about a later leadership")
  func abandonedCampaign() {
    let state = Self.state {
      Self.announceCampaign(&$0, after: 1)
      $0.add("a", .roleChanged(.follower))
      $0.add("a", .roleChanged(.leader))
    }
    #expect(state.role == .known(.leader) && state.term == .atLeast(Term(1)))
  }

  @Test("A leader has the term of its candidacy, but not the term in which it was a follower")
  func termOfLeader() {
    func ledTerm(after write: (inout TraceBuilder) -> Void) -> Term? {
      Self.state {
        write(&$0)
        $0.add("a", .roleChanged(.leader))
      }.ledTerm
    }
    #expect(ledTerm { $0.role("a", .candidate, term: 4) } == Term(4))
    #expect(ledTerm { $0.term("a", 4) } == Term(4))
    #expect(ledTerm { $0.role("a", .follower, term: 4) } == nil)
    #expect(ledTerm { $0.grant("a", to: "b", term: 4) } == nil)
    let afterSecondCampaign = ledTerm {
      $0.role("a", .candidate, term: 4)
      $0.add("a", .roleChanged(.candidate))
    }
    #expect(afterSecondCampaign == nil)
  }

  @Test("A later term ends a leadership, a vote and the term of the last entry")
  func laterTerm() {
    let state = Self.state {
      $0.role("a", .leader, term: 2)
      $0.add("a", .observed) {
        $0.lastLogIndex = .known(LogIndex(3))
        $0.lastLogTerm = .known(Term(2))
        $0.votedFor = .known(ServerID(0))
      }
      $0.add("a", .observed) {
        $0.currentTerm = .known(Term(5))
        $0.lastLogIndex = .known(LogIndex(7))
      }
    }
    #expect(state.term == .exactly(Term(5)) && state.lastLogIndex == .exactly(LogIndex(7)))
    #expect(state.role == .unknown && state.leader == .unknown && state.votedFor == .unknown)
    #expect(state.lastLogTerm == .unknown)
  }

  @Test("Numbers become bounds at the next line, unless the trace is complete", arguments: [false, true])
  func bounds(isComplete: Bool) {
    let state = Self.state(isComplete: isComplete) {
      $0.start("a", term: 3, last: 9, commit: 4)
      $0.add("a", .reported(Diagnostic(.trouble(.slowDisk))))
    }
    #expect(state.term == (isComplete ? .exactly(Term(3)) : .atLeast(Term(3))))
    #expect(state.commitIndex == (isComplete ? .exactly(LogIndex(4)) : .atLeast(LogIndex(4))))
    // A leader may have removed the entries that were not committed.
    #expect(state.lastLogIndex == (isComplete ? .exactly(LogIndex(9)) : .atLeast(LogIndex(4))))
  }

  @Test("A follower's term stays exact if its program logs every change of term")
  func loggedTerms() {
    var trace = TraceBuilder()
    trace.role("a", .follower, term: 3)
    trace.add("a", .reported(Diagnostic(.trouble(.slowDisk))))
    var events = trace.events
    events[0].alwaysLogs = [.termChange]
    func term(_ coverage: SourceDialect.Coverage) -> ShownNumber<Term> {
      trace.dialect.coverage = coverage
      return events.reduce(into: ShownState()) {
        $0.follow($1, dialect: trace.dialect, symbols: trace.symbols)
      }.term
    }
    #expect(term(.unknown) == .exactly(Term(3)))
    #expect(term(.partial) == .atLeast(Term(3)))
  }

  @Test("A vote is known again when a line shows that the term has not changed")
  func vote() {
    func vote(thenIn term: UInt64?) -> Observed<ServerID?> {
      Self.state {
        $0.grant("a", to: "a", term: 4)
        $0.add("a", .roleChanged(.follower))
        if let term { $0.term("a", term) }
      }.votedFor
    }
    #expect(vote(thenIn: nil) == .unknown && vote(thenIn: 5) == .unknown)
    #expect(vote(thenIn: 4) == .known(ServerID(0)))
  }

  @Test("Entries from a leader bring its term, and delayed ones change nothing")
  func messages() {
    func state(receiving term: UInt64) -> ShownState {
      Self.state {
        $0.role("a", .leader, term: 4)
        $0.receive("a", from: "b", term: term, .appendEntriesRequest(AppendEntriesRequest()))
      }
    }
    #expect(state(receiving: 3).ledTerm == Term(4))
    let follower = state(receiving: 6)
    #expect(follower.role == .known(.follower) && follower.term == .exactly(Term(6)))
    #expect(follower.leader == .known(ServerID(1)))
  }

  @Test("A removed leader is no longer shown as leader, and a joining server is not removed")
  func membership() {
    let removed = Self.state {
      Self.use(["a", "b", "c"], &$0)
      $0.role("a", .leader, term: 2)
      Self.use(["b", "c"], &$0)
    }
    #expect(removed.isRemoved && removed.role == .unknown)
    #expect(!Self.state { Self.use(["b", "c"], &$0) }.isRemoved)
    let returned = Self.state {
      $0.add("a", .reported(Diagnostic(.notice(.memberRemoved))))
      Self.use(["a", "b"], &$0)
    }
    #expect(!returned.isRemoved)
    let other = Self.state {
      $0.add("a", .reported(Diagnostic(.notice(.memberRemoved), peer: .known($0.id("b")))))
    }
    #expect(!other.isRemoved)
  }

  @Test("A stopped server has no role, and a start forgets what it does not show")
  func restarts() {
    let stopped = Self.state {
      $0.role("a", .leader, term: 2)
      $0.add("a", .stop)
    }
    #expect(stopped.isStopped && stopped.role == .unknown && stopped.lastRole == .known(.leader))
    let started = Self.state {
      $0.role("a", .leader, term: 2)
      $0.commit("a", 9)
      $0.start("a")
    }
    #expect(started.isRunning == .known(true) && started.lastRole == .unknown)
    #expect(started.term == .unknown && started.commitIndex == .unknown)
  }

  @Test(
    "In a simulated run that loses most observations and messages, every value agrees with the model",
    arguments: TestScale.sample(1...6, quick: 2))
  func simulation(seed: Int) {
    var bounds = Bounds()
    bounds.termMaximum = 50
    bounds.logLengthMaximum = 12
    bounds.restartMaximum = 50
    bounds.messageMaximum = 12
    let model = RaftModel(rules: Raft(options: ModelOptions()), bounds: bounds, serverCount: 3)
    var options = SimulationOptions()
    options.seed = UInt64(seed)
    options.stepMaximum = 600
    options.restart = 0.01
    options.timeout = 0.02
    var simulator = Simulator(model, options)
    let symbols = TraceSymbols()
    var trace = BehaviorTrace(of: model, symbols: symbols)
    trace.begin(model.initialState)
    var random = SeededRandom(seed: UInt64(seed))
    var logs = Array(repeating: CarriedLog(), count: 3)
    var states = Array(repeating: ShownState(), count: 3)
    var line: UInt32 = 0
    var exactTerms = 0
    while let step = simulator.next() {
      trace.record(step)
      var last: (server: ServerID, isKept: Bool)?
      for var event in trace.events {
        let isKept = event.message == nil || Bool.random(using: &random)
        if case .messageDropped = event.kind { continue }
        last = (event.server, isKept)
        guard isKept else { continue }
        if Int.random(in: 0..<4, using: &random) > 0 { event.observation = Observation() }
        line += 1
        event.position.line = line
        states[Int(event.server.rawValue)].follow(
          event, with: &logs[Int(event.server.rawValue)], dialect: SourceDialect(), symbols: symbols)
      }
      trace.events = []
      guard let last, last.isKept else { continue }
      let shown = states[Int(last.server.rawValue)]
      let real = step.after[last.server]
      #expect(shown.term.agrees(with: .exactly(real.currentTerm)), "line \(line)")
      #expect(shown.role.agrees(with: .known(real.role)), "line \(line)")
      #expect(shown.votedFor.agrees(with: .known(real.votedFor)), "line \(line)")
      #expect(shown.commitIndex.agrees(with: .exactly(real.commitIndex)), "line \(line)")
      #expect(shown.lastLogIndex.agrees(with: .exactly(real.log.lastIndex)), "line \(line)")
      if shown.term.isExact { exactTerms += 1 }
    }
    #expect(exactTerms > 50)
  }
}
