import RaftTraceChecker
import Testing
import TraceFormat

@testable import TraceDiagrams
@testable import TraceScenes
@testable import TraceRendering
@testable import TraceWording

@Suite("A diagram states only what its trace shows")
struct DiagramTruthTests {
  private func pooled(_ trace: SampleTrace, isComplete: Bool = false) -> [SelectedEvent] {
    var pool = EventPool(
      marks: marks, tracker: StateTracker(symbols: trace.symbols), capacity: 0, endsWithMarks: false)
    var dialect = SourceDialect()
    dialect.isComplete = isComplete
    for (i, event) in trace.events.enumerated() {
      pool.add(pool.advance(event, ordinal: i + 1, dialect: dialect))
    }
    return pool.events
  }

  private let marks: StoryMarks

  init() throws { marks = StoryMarks(try CheckedRun.native([CheckedRun.role("n1", "leader", 1)]).result) }

  /// The servers' states after the events that match, if only those are drawn.
  private func states(_ trace: SampleTrace, drawing isDrawn: (SelectedEvent) -> Bool) -> [[StateSketch
    .Server]]
  {
    let ranking = PooledEvents(pooled(trace, isComplete: true), marks: marks)
    let kept = ranking.events.filter(isDrawn)
    var selection = EventSelection(
      events: kept, omission: EventTally().omission(keeping: []), context: WitnessContext([]))
    selection.isComplete = true
    selection.background = ranking.background(besides: kept)
    selection.preceding = ranking.latest(before: kept)
    return StatePath(selection, symbols: trace.symbols).steps.map(\.servers)
  }

  private func commit(_ index: UInt64) -> EventKind {
    .committed(CommitAdvance(index: LogIndex(index), entryTerm: .unknown))
  }

  @Test("An omitted message still orders the events of servers with skewed clocks")
  func skew() {
    var trace = SampleTrace()
    let message = trace.message("n1", "n2", 1, .timeoutNow)
    trace.add("n1", .roleChanged(.leader), term: 1, seconds: 100)
    trace.add("n1", .messageSent(message), seconds: 101)
    trace.add("n2", .messageReceived(message), seconds: 1)
    trace.add("n2", .roleChanged(.leader), term: 2, seconds: 2)
    let leaders = PooledEvents(pooled(trace), marks: marks).events.filter { $0.becomes(.leader) }
    let pairing = MessagePairing(leaders.map(\.event))
    #expect(DisplayOrder(leaders, pairing: pairing, byTime: true).places == [0, 1])
  }

  @Test("A state has the other servers' latest values, although their files are read later")
  func severalFiles() {
    var trace = SampleTrace()
    trace.add("n1", .roleChanged(.leader), term: 1, seconds: 5)
    trace.add("n2", .roleChanged(.follower), term: 1, commit: 1, seconds: 1)
    trace.add("n2", commit(7), seconds: 2)
    trace.add("n2", commit(9), seconds: 8)
    #expect(states(trace) { $0.becomes(.leader) }.map { $0[1].text(.commit) } == ["7"])
  }

  @Test("In the middle of a long trace a value is exact or a lower bound", arguments: [true, false])
  func longTrace(isOneFile: Bool) {
    var trace = SampleTrace(isOneFile: isOneFile)
    trace.add("n2", .roleChanged(.follower), term: 1)
    for index in UInt64(1)...4_000 {
      trace.add("n2", commit(index), seconds: Int64(index))
      if index == 2_000 { trace.add("n1", .roleChanged(.leader), term: 1, seconds: 2_000) }
    }
    let commits = states(trace) { $0.becomes(.leader) }.map { $0[1].text(.commit) }
    #expect(commits == [isOneFile ? "2000" : "≥1499"])
  }

  @Test("In an incomplete trace, a leader whose lines have ended has no role after the next election")
  func overtakenLeader() throws {
    let run = try CheckedRun.native([CheckedRun.role("n1", "leader", 1), CheckedRun.role("n2", "leader", 2)])
    let selection = EventSelection(
      of: run.events, dialect: run.dialect, checkedAs: run.result, for: .stateGraph)
    let last = try #require(StatePath(selection, symbols: run.result.symbols).steps.last)
    #expect(last.servers.map { $0.text(.role) } == [nil, "leader"])
  }

  @Test("A role without a term does not inherit the term before the election")
  func terms() {
    var trace = SampleTrace()
    trace.add("n1", .roleChanged(.follower), term: 1)
    trace.add("n1", .roleChanged(.candidate))
    trace.add("n1", .messageSent(trace.voteRequest("n1", "n2", 2)))
    trace.add("n2", .roleChanged(.follower), term: 1)
    trace.add("n2", .messageReceived(trace.voteResponse("n3", "n2", 3)))
    trace.add("n2", .roleChanged(.leader))
    #expect(pooled(trace).map(\.after.term.value?.rawValue) == [1, nil, 2, 1, nil, 3])
  }

  @Test("A first start is no restart, and several lines about one start or shutdown are one event")
  func starts() {
    var trace = SampleTrace()
    trace.add("n1", .observed)
    for seconds: Int64 in [1, 9, 9] { trace.add("n1", .start, seconds: seconds) }
    for _ in 0..<2 { trace.add("n1", .stop) }
    let labels = EventLabels(Sentences(symbols: trace.symbols))
    let events = pooled(trace).dropFirst()
    #expect(
      events.map { labels.label($0) } == [
        "starts", "restarts", "is still starting", "stops", "is still shutting down",
      ])
    #expect(events.map(\.isBookkeeping) == [true, false, true, false, true])
  }

  @Test("A request for votes without a destination reaches each server once")
  func broadcast() {
    var trace = SampleTrace()
    var request = trace.voteRequest("n1", "n2", 1)
    request.destination = .unknown
    trace.add("n1", .messageSent(request))
    for voter in ["n2", "n3", "n3"] { trace.add(voter, .messageReceived(trace.voteRequest("n1", voter, 1))) }
    #expect(MessagePairing(trace.events).departures == [nil, 0, 0, nil])
  }

  @Test("A request begins at the candidate's vote for itself, also in its second campaign")
  func secondCampaign() throws {
    let requests = try CheckedRun.sample("nats-double-vote").diagram(.all).scene.arrows.filter {
      !$0.isResponse
    }
    #expect(requests.count >= 2 && requests.allSatisfy { $0.course == .delivered })
  }

  @Test("A batch of several terms is not labeled with one")
  func mixedTerms() {
    let symbols = TraceSymbols()
    let labels = EventLabels(Sentences(symbols: symbols))
    let first = LogEntry(index: LogIndex(4), term: .known(Term(4)))
    let last = LogEntry(index: LogIndex(5), term: .known(Term(5)))
    #expect(labels.words(EntryBatch([first, last])) == "entries 4–5")
  }
}
