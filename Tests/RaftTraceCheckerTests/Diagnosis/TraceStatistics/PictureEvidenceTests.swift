import RaftTraceChecker
import RaftTraceTestSupport
import Testing
import TraceFormat

@Suite("Statistics: the diagram shows each leader and the end of its term")
struct PictureEvidenceTests {
  @Test("other values on a startup line belong to the next incarnation")
  func lineOfStart() {
    let trace = StatisticsTrace { trace in
      trace.role("n1", .leader, term: 1)
      for _ in 0..<9 { trace.add("n2", .observed) }
      trace.term("n1", 1)
      trace.start("n1", term: 1)
    }
    var events = trace.events
    events[events.count - 1].position = events[events.count - 2].position
    events[events.count - 1].time = events[events.count - 2].time
    let spans = trace.report(of: events).groups.first?.timeline.lanes.first?.spans
    #expect(spans?.first?.state == .leader && spans?.first?.end == spans?.first?.begin)
  }

  @Test("a dead leader is followed until its last message, if its follower shows messages")
  func lastMessage() {
    func end(_ messages: Int) -> StatisticsTimeline.Span? {
      StatisticsTrace { trace in
        trace.role("n1", .leader, term: 1)
        trace.follow("n2", "n1", term: 1)
        for _ in 0..<messages {
          trace.receive("n2", from: "n1", term: 1, .appendEntriesRequest(AppendEntriesRequest()))
        }
        for _ in 0..<20 { trace.add("n2", .observed) }
        trace.role("n2", .candidate, term: 2)
        trace.start("n1", term: 1)
      }.report.groups.first?.timeline.lanes.first?.spans.first { $0.state == .followed }
    }
    func steps(_ span: StatisticsTimeline.Span?) -> Int64? {
      span?.end.time.value.map { $0.nanoseconds / StatisticsTrace.step }
    }
    #expect(steps(end(2)) == 24)
    #expect(steps(end(30)) == 31)
  }

  @Test("a leader that has no lines of its own has a lane, as long as it is followed")
  func laneOfOthers() {
    let trace = StatisticsTrace { trace in
      trace.follow("n1", "n2", term: 4)
      trace.add("n1", .observed)
      trace.role("n1", .candidate, term: 5)
    }
    let lanes = trace.report.groups.first?.timeline.lanes
    #expect(lanes?.map(\.server) == [trace.id("n1"), trace.id("n2")])
    #expect(lanes?.last?.spans.map(\.state) == [.followed] && lanes?.last?.spans.first?.term == Term(4))
  }

  @Test("a clock that lets a server follow a leader before its election is shifted in the diagram")
  func clock() {
    var trace = StatisticsTrace { trace in
      trace.role("n1", .leader, term: 1)
      trace.follow("n2", "n1", term: 1)
    }
    trace.shifts = ["n2": -180_000_000_000]
    #expect(trace.report.groups.first?.timeline.shifts == [0, 180_000_000_000 - StatisticsTrace.step])
  }
}
