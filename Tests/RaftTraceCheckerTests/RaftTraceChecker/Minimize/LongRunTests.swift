import RaftTraceTestSupport
import Testing
import TraceFormat

@testable import RaftTraceChecker

@Suite("Neither an excerpt nor its search grows with the correct part of a run")
struct LongRunTests {
  /// Correct terms on three servers.
  ///
  /// Then a server loses a committed entry in a restart, and elects one that lacks it.
  private struct Run {
    private(set) var lines: [String] = []
    private let showsMessages: Bool
    private var term = 0
    private var last = (index: 0, term: 0)

    init(terms: Int, entriesPerTerm: Int, showsMessages: Bool) {
      self.showsMessages = showsMessages
      let servers = ["a", "b", "c"]
      for server in servers { start(server, vote: "null") }
      // The last of these terms is led by a.
      for remaining in (0..<terms).reversed() {
        let leader = servers[remaining % servers.count]
        let others = servers.filter { $0 != leader }
        elect(leader, by: others)
        for _ in 0..<entriesPerTerm { replicate(from: leader, to: others) }
      }
      let shared = last
      replicate(from: "a", to: ["b"])
      start("b", vote: #""a""#)
      last = shared
      elect("c", by: ["b"])
    }

    func written() throws -> WrittenRun { try WrittenRun(lines.map { $0 + "\n" }.joined()) }

    private mutating func start(_ server: String, vote: String) {
      let state = #""votedFor":\#(vote),"role":"follower","lastLogIndex":0,"lastLogTerm":0,"commitIndex":0"#
      add("start", server, #""after":{"currentTerm":\#(term),\#(state)}"#)
    }

    private mutating func elect(_ leader: String, by voters: [String]) {
      term += 1
      change(leader, to: "candidate")
      for voter in voters {
        send(
          "RequestVoteRequest", leader, voter, #""lastLogIndex":\#(last.index),"lastLogTerm":\#(last.term)"#)
        change(voter, to: "follower")
        add("voteGranted", voter, #""candidate":"\#(leader)","term":\#(term)"#)
        send("RequestVoteResponse", voter, leader, #""voteGranted":true"#)
      }
      change(leader, to: "leader")
    }

    private mutating func replicate(from leader: String, to followers: [String]) {
      let previous = #""prevLogIndex":\#(last.index),"prevLogTerm":\#(last.term)"#
      last = (index: last.index + 1, term: term)
      let entries = #""entries":[{"index":\#(last.index),"term":\#(term)}]"#
      add("entriesAppended", leader, entries)
      for follower in followers {
        send("AppendEntriesRequest", leader, follower, "\(previous),\(entries)")
        add("entriesAppended", follower, entries)
        send("AppendEntriesResponse", follower, leader, #""success":true,"matchIndex":\#(last.index)"#)
      }
      add("committed", leader, #""index":\#(last.index)"#)
    }

    private mutating func change(_ server: String, to role: String) {
      add("roleChanged", server, #""role":"\#(role)","after":{"currentTerm":\#(term)}"#)
    }

    private mutating func send(_ type: String, _ source: String, _ destination: String, _ fields: String) {
      guard showsMessages else { return }
      let ends = #""from":"\#(source)","to":"\#(destination)""#
      let message = #""message":{"type":"\#(type)",\#(ends),"term":\#(term),\#(fields)}"#
      add("messageSent", source, message)
      add("messageReceived", destination, message)
    }

    private mutating func add(_ event: String, _ server: String, _ fields: String) {
      lines.append(#"{"event":"\#(event)","server":"\#(server)",\#(fields)}"#)
    }
  }

  @Test("Only the elections of the last two terms stay", arguments: TestScale.sample([true, false]))
  func manyTerms(showsMessages: Bool) throws {
    let run = try Run(terms: 12, entriesPerTerm: 1, showsMessages: showsMessages).written()
    let kept = try run.minimization().result.lines.map(\.event)
    let elections = kept.filter { $0.kind == .roleChanged(.leader) }
    #expect(elections.map(\.observation.currentTerm) == [.known(Term(12)), .known(Term(13))])
  }

  @Test("A lost log may be longer than a summary lists", .long, arguments: TestScale.sample([true, false]))
  func manyEntries(showsMessages: Bool) throws {
    let short = try Run(terms: 2, entriesPerTerm: 5, showsMessages: showsMessages).written().minimization()
    let long = try Run(terms: 2, entriesPerTerm: 50, showsMessages: showsMessages).written().minimization()
    #expect(long.after.events == short.after.events)
    #expect(long.oracleCalls == short.oracleCalls)
  }

  @Test("The search for a copy finds what a scan finds, and tests two states of a term")
  func copies() throws {
    let run = try Run(terms: 3, entriesPerTerm: 40, showsMessages: false).written()
    let record = run.trace.supports(in: TraceSymbols.defaultGroup, run.symbols).record
    for (number, history) in record.histories.enumerated() {
      for index in UInt64(1)...120 {
        let entry = LogPosition(term: Term((index - 1) / 40 + 1), index: LogIndex(index))
        let scanned = try #require(history.states.firstIndex { $0.mayHaveStored(entry) })
        #expect(record.copy(of: entry, at: history.server)?.index == scanned)

        var testCount = 0
        let first = TermRecord.Place(history: number, index: 0)
        _ = record.firstPlace(
          from: first, through: entry.term, peaking: { $0.stored >= entry.index },
          where: { state in
            testCount += 1
            return state.mayHaveStored(entry)
          })
        #expect(testCount <= 2 * (Int(entry.term.rawValue) + 1))
      }
    }
  }
}
