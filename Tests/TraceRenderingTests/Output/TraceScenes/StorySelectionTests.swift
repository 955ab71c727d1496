import RaftTraceChecker
import Testing
import TraceFormat

@testable import TraceDiagrams
@testable import TraceScenes
@testable import TraceRendering

@Suite("The events that explain a result")
struct StorySelectionTests {
  @Test("The marks have the report's sentences, and number its proof and cause")
  func marks() throws {
    let marks = StoryMarks(try CheckedRun.sample("etcd-two-leaders").result)
    #expect(marks.heading.name == "Violates ElectionSafety: n2 and n3 lost state, and term 2 had two leaders")
    #expect(marks.heading.sentence == "n2 and n3 restarted with empty state and forgot their votes and logs.")
    #expect(
      marks.numbered.map { "\($0.number ?? 0) \($0.word) \($0.location)" } == [
        "1 proof n3.log:73", "2 cause n2.log:93", "3 cause n3.log:108", "4 proof n2.log:148",
      ])
    #expect(marks.all.count { $0.part == .context } == 3)
  }

  @Test("A violation is drawn with its candidacies and votes, and without bookkeeping")
  func violation() throws {
    let selection = try CheckedRun.sample("etcd-two-leaders").selection()
    #expect(selection.events.count { $0.mark != nil } == 4)
    #expect(selection.events.count { $0.becomes(.candidate) } == 2)
    #expect(selection.events.count { $0.event.kind.message?.body.type == .requestVoteResponse } == 2)
    #expect(!selection.events.contains { [.configurations, .observations].contains($0.event.kind.category) })
    #expect(selection.omission.total == 113)
  }

  @Test("A run without a violation is drawn with its elections, faults and warnings")
  func conforming() throws {
    let killed = try CheckedRun.sample("etcd-leader-killed").selection().events
    #expect(
      killed.filter { $0.becomes(.leader) }.compactMap(\.after.term.value?.rawValue).sorted() == [2, 3, 4])
    #expect(killed.count { $0.event.kind == .start } == 1)
    let warned = try CheckedRun.sample("nats-double-vote").selection().events.compactMap(\.mark)
    #expect(warned.map { "\($0.word) \($0.location)" } == ["warning n2.log:19"])
  }

  @Test("Whatever the maximum, a message is drawn with both ends or not at all", arguments: [5, 9, 14, 23])
  func wholeMessages(maximum: Int) throws {
    let run = try CheckedRun.sample("tutorial-replication", ["commit-monotonic.ndjson"])
    let diagram = run.diagram(.upTo(maximum))
    #expect(run.selection(.upTo(maximum)).events.count <= maximum)
    #expect(diagram.scene.arrows.allSatisfy { $0.course == .delivered })
    #expect(diagram.scene.notes.compactMap(\.mark?.number) == [1, 2, 3, 4])
  }

  @Test("A story in the middle of a long trace is found in bounded memory")
  func longTrace() throws {
    let run = try CheckedRun.native([
      CheckedRun.role("n1", "candidate", 1), CheckedRun.role("n1", "leader", 1),
      CheckedRun.role("n2", "candidate", 1), CheckedRun.role("n2", "leader", 1),
      CheckedRun.heartbeat("messageSent", commit: 0),
    ])
    var selector = StorySelector(for: .sequenceDiagram, of: run.result)
    for event in run.events.prefix(4) {
      for _ in 0..<5_000 { selector.add(run.events[4], dialect: run.dialect) }
      selector.add(event, dialect: run.dialect)
    }
    #expect(selector.held < 5_000)
    #expect(selector.finish().traceEvents == Array(run.events.prefix(4)))
  }

  @Test("Messages are paired across many that never arrive, although their ends show different fields")
  func pairingPastLosses() {
    var trace = SampleTrace(isOneFile: true)
    var expected: [Int] = []
    for i in 0..<2_000 {
      let previous = Observed.known(LogIndex(UInt64(i)))
      let sent = AppendEntriesRequest(prevLogIndex: previous, entries: EntryBatch([]))
      trace.add("n1", .messageSent(trace.message("n1", "n2", 1, .appendEntriesRequest(sent))))
      guard i.isMultiple(of: 2) else { continue }
      expected.append(trace.events.count - 1)
      let received = AppendEntriesRequest(prevLogIndex: previous)
      trace.add("n2", .messageReceived(trace.message("n1", "n2", 1, .appendEntriesRequest(received))))
    }
    #expect(MessagePairing(trace.events).departures.compactMap { $0 } == expected)
  }

  @Test("Mermaid draws a request before its reply, and no message of a server to itself")
  func mermaidOrder() throws {
    let run = try CheckedRun.sample("etcd-leader-killed")
    var requests: Set<[Int]> = []
    var replies = 0
    for case .arrow(let arrow) in SequenceDiagram(run.selection(.all), symbols: run.result.symbols).elements {
      #expect(arrow.source != arrow.destination)
      if arrow.isResponse {
        replies += 1
        #expect(requests.remove([arrow.destination, arrow.source]) != nil, "\(arrow)")
      } else {
        requests.insert([arrow.source, arrow.destination])
      }
    }
    #expect(replies >= 3)
  }
}
