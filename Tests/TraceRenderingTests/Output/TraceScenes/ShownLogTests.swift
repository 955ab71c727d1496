import RaftModel
import RaftTraceChecker
import Testing
import TraceFormat

@testable import TraceDiagrams
@testable import TraceScenes
@testable import TraceRendering

@Suite("The part of a log that a trace shows")
struct ShownLogTests {
  /// A server's events, and its log after them as text: the term of each entry, then "…" if the end is unknown.
  private struct Server {
    private var trace = SampleTrace()
    private(set) var log = ShownLog()

    init(_ terms: UInt64...) {
      add(.start, log: (0, 0))
      for (index, term) in zip(1..., terms) { append(UInt64(index), term) }
    }

    mutating func add(_ kind: EventKind, log end: (index: UInt64, term: UInt64)? = nil, commit: UInt64? = nil)
    {
      trace.add("n1", kind, log: end, commit: commit)
      log.follow(trace.events[trace.events.count - 1])
    }

    mutating func append(_ index: UInt64, _ term: UInt64) {
      add(.entriesAppended(EntryBatch([LogEntry(index: LogIndex(index), term: .known(Term(term)))])))
    }

    mutating func requestVote(_ index: UInt64, _ term: UInt64) {
      let request = RequestVoteRequest(lastLogIndex: .known(LogIndex(index)), lastLogTerm: .known(Term(term)))
      add(.messageSent(trace.message("n1", "n2", 9, .requestVoteRequest(request))))
    }

    var text: String {
      stride(from: 1, through: log.lastKnownIndex.rawValue, by: 1)
        .map { log[LogIndex($0)].term.value.map { "\($0)" } ?? "?" }.joined() + (log.end.isKnown ? "" : "…")
    }
  }

  private static func text(_ change: (inout Server) -> Void) -> String {
    var server = Server(1, 1, 2)
    change(&server)
    return server.text
  }

  @Test("Appends and truncations are tracked")
  func appends() {
    #expect(Self.text { _ in } == "112")
    #expect(Self.text { $0.append(2, 3) } == "13")
    #expect(Self.text { $0.add(.logTruncated(from: LogIndex(2))) } == "1")
    #expect(Self.text { $0.add(.entriesAppended(EntryBatch(count: 2))) } == "112…")
  }

  @Test("After a gap in the trace, earlier entries are kept only if the last term is the same")
  func gaps() {
    #expect(Self.text { $0.append(5, 2) } == "112?2")
    #expect(Self.text { $0.append(5, 3) } == "????3")
    #expect(Self.text { $0.add(.observed, log: (5, 2)) } == "112?2")
    #expect(Self.text { $0.add(.observed, log: (3, 4)) } == "??4")
    #expect(Self.text { $0.add(.logTruncated(from: LogIndex(9))) } == "…")
  }

  @Test("A commit beyond the known end shows that the end is out of date")
  func commits() {
    #expect(Self.text { $0.add(.observed, commit: 3) } == "112")
    #expect(Self.text { $0.add(.observed, commit: 4) } == "…")
    let advance = CommitAdvance(index: LogIndex(4), entryTerm: .known(Term(2)))
    #expect(Self.text { $0.add(.committed(advance)) } == "1122…")
    #expect(Self.text { $0.add(.committed(advance), log: (3, 2)) } == "112", "a server may commit wrongly")
  }

  @Test("A restart keeps the entries only if the recovered log ends in one of them")
  func restarts() {
    #expect(Self.text { $0.add(.start) } == "…")
    #expect(Self.text { $0.add(.start, log: (2, 1)) } == "11")
    #expect(Self.text { $0.add(.start, log: (4, 2)) } == "???2")
    #expect(Self.text { $0.add(.start, log: (0, 0)) } == "")
  }

  @Test("An installed snapshot ends the log only if the log was not longer")
  func snapshots() {
    func snapshot(_ index: UInt64, _ term: UInt64) -> EventKind {
      .snapshotInstalled(Snapshot(lastIncludedIndex: LogIndex(index), lastIncludedTerm: .known(Term(term))))
    }
    #expect(Self.text { $0.add(snapshot(4, 3)) } == "???3")
    #expect(Self.text { $0.add(snapshot(2, 1)) } == "?1…")
  }

  @Test("A vote request extends the log, but one that contradicts it makes it unknown")
  func requests() {
    #expect(Self.text { $0.requestVote(4, 2) } == "1122")
    #expect(Self.text { $0.requestVote(2, 1) } == "…")
    #expect(Self.text { $0.requestVote(3, 7) } == "…")
  }

  @Test("Memory is bounded, and the largest index does not overflow")
  func bounds() {
    var server = Server()
    for i in 1...UInt64(200) { server.append(i, i) }
    #expect(server.log.runs.count == ShownLog.runMaximum)
    server.append(.max, 200)
    server.add(.observed, log: (.max, 200))
    #expect(server.log[LogIndex(.max)].term == .known(Term(200)))
  }

  @Test("In a simulated run, every known entry is the model's")
  func simulation() {
    var features = ModelOptions()
    features.hasSnapshots = true
    var bounds = Bounds()
    bounds.termMaximum = 50
    bounds.logLengthMaximum = 12
    bounds.restartMaximum = 50
    bounds.messageMaximum = 12
    let model = RaftModel(rules: Raft(options: features), bounds: bounds, serverCount: 3)
    var options = SimulationOptions()
    options.seed = 2
    options.stepMaximum = 300
    options.restart = 0.02
    options.timeout = 0.02
    var simulator = Simulator(model, options)
    var trace = BehaviorTrace(of: model, symbols: TraceSymbols())
    trace.begin(model.initialState)
    var logs = Array(repeating: ShownLog(), count: 3)
    var compared = 0
    while let step = simulator.next() {
      trace.record(step)
      for event in trace.events { logs[Int(event.server.rawValue)].follow(event) }
      trace.events = []
      for server in step.after.allServers {
        let known = logs[Int(server.rawValue)]
        let real = step.after[server].log
        #expect(known.end == .known(real.lastIndex))
        for index in (0...real.lastIndex.rawValue).map({ LogIndex($0) }) {
          guard let term = known[index].term.value, let entry = real[index] else { continue }
          #expect(term == entry.term)
          compared += 1
        }
      }
    }
    #expect(compared > 300)
  }
}
