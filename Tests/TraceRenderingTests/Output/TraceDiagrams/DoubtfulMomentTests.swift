import RaftTraceChecker
import Testing
import TraceFormat
import TraceWording

@testable import TraceDiagrams
@testable import TraceScenes

/// PROVENANCE.md, beside the fixtures, says what was done to each cluster.
@Suite("A picture of a recorded run agrees with what was done to it")
struct DoubtfulMomentTests {
  private func run(_ name: String) throws -> CheckedRun {
    try CheckedRun(at: "Tests/Fixtures/Output/DoubtfulMoments/\(name)")
  }

  private func scene(_ name: String) throws -> Scene {
    try #require(try run(name + ".ndjson.gz").storySelection.beats)
  }

  @Test("The configurations that a restart replays remove nobody")
  func replayedConfigurations() throws {
    let events = try run("member-replaced").selection(.all).events
    #expect(events.contains { $0.event.kind == .start && !$0.isFirst })
    #expect(!events.contains { $0.isRemoval })
  }

  @Test("A server that starts an election has neither its old term nor its old vote")
  func newCandidate() throws {
    let run = try run("leaders-killed")
    let last = try #require(StatePath(run.storySelection, symbols: run.result.symbols).steps.last)
    let candidate = try #require(last.servers.first { $0.name == "pd3" })
    #expect(candidate.text(.term) == "≥8" && candidate.text(.vote) == nil)
  }

  @Test(
    "A leader's bar is no fact after its process has stopped",
    arguments: [
      ("all-killed", "osaka", "21:10:16"), ("leaders-killed", "pd2", "21:10:55"),
      ("leaders-killed", "pd4", "21:11:02"), ("leader-frozen", "vm103", "21:10:54"),
    ])
  func stoppedLeader(name: String, server: String, time: String) throws {
    let run = try run(name)
    let lanes = try run.lanes
    let bar = try #require(lanes.servers.first { $0.name == server }?.bar(at: time))
    #expect(bar.tone == .absent && bar.isGuess)
    let group = try #require(run.result.diagnosedClusters.first)
    let timeline = try #require(group.timelines.servers.first { lanes.words.name($0.party) == server })
    let period = try #require(timeline.periods.first { $0.during.contains(timeOfDay: time) })
    #expect(period.condition.isUnknown)
  }

  @Test(
    "Not all voters are said to work while one is cut off",
    arguments: [
      ("follower-isolated", "20:10:24", "20:10:27"), ("follower-isolated", "20:10:24", "20:10:34"),
      ("leader-reconnected", "21:11:17", "21:11:05"), ("leader-reconnected", "21:11:17", "21:11:14"),
    ])
  func isolatedVoter(name: String, healthy: String, isolated: String) throws {
    let cluster = try run(name).lanes.cluster
    #expect(cluster.bar(at: healthy)?.tone == .healthy)
    #expect(cluster.bar(at: isolated)?.tone == .idle)
  }

  @Test("The strip of all logs marks the time in which a frozen leader may have been out")
  func stripOfFrozenLeader() throws {
    #expect(HistoryStrip(try run("leader-frozen").lanes, left: 0).hasGuess)
    #expect(!HistoryStrip(try run("leader-reconnected").lanes, left: 0).hasGuess)
  }

  @Test("A server that follows the leader again leaves no fault open")
  func reconnection() throws {
    #expect(try run("leader-reconnected").lanes.course.phase.state == .noFault)
  }

  @Test("The time without a reply is not given as that of the requests")
  func unansweredRequests() throws {
    let notes = try run("follower-isolated").diagram().scene.notes.map(\.text)
    #expect(
      notes.contains(
        "etcd2 asked for votes 3 times, and no line shows a reply from etcd3 and etcd1 within 8 s"))
  }

  @Test("A downtime that ends during a wait ends within the wait's stripe")
  func endWithinPause() throws {
    let layout = try run("leader-reconnected").diagram().layout
    let down = try #require(layout.stretches(of: 1).first { $0.band.condition?.state == .down })
    let stripe = try #require(layout.pauses.first { $0.text == "14 s later" })
    #expect(abs(down.bottom - stripe.y) < SpaceTimeLayout.pauseHeight / 2)
  }

  @Test("A paused server's own line ends its pause")
  func lineEndsPause() throws {
    let bands = try run("leader-paused").diagram().layout.stretches(of: 0).map(\.band)
    #expect(bands.suffix(2) == [.condition(ServerCondition(.paused)), .role(.follower)])
  }

  @Test("A leader's band does not begin at the height of an earlier event")
  func lateLeader() throws {
    let layout = try run("leader-sends-first.ndjson.gz").diagram().layout
    let crash = try #require(layout.stretches(of: 0).first { $0.band == .down })
    let office = try #require(layout.stretches(of: 2).first { $0.band == .role(.leader) })
    #expect(office.top > crash.top)
  }

  @Test("A commit that only a leader's request shows is underlined")
  func announcedCommit() throws {
    let notes = try run("announced-commit.ndjson.gz").diagram().scene.notes
    let commit = try #require(notes.first { $0.text.hasPrefix("commits entry 5") })
    #expect(commit.log?.cells.map(\.isCommitted) == Array(repeating: true, count: 5))
  }

  @Test("A follower's reply is drawn with the log that it acknowledges")
  func acknowledgedLog() throws {
    let reply = try #require(try scene("reply-before-state").all.first { $0.part == .wrongStep })
    #expect(reply.values[reply.server]?.log[LogIndex(7)].term == .known(Term(4)))
  }

  @Test("A crash cuts off nobody")
  func crashInPartition() throws {
    let run = try run("crash-in-partition.ndjson.gz")
    let restart = try #require(run.storySelection.beats?.all.first { $0.part == .wrongStep })
    let cutOff = restart.values.filter(\.value.isCutOff).map { run.result.symbols[$0.key] }
    #expect(cutOff.sorted() == ["kv-2", "kv-4"])
  }

  @Test("No panel is furthest apart if a lag without a panel is greater")
  func greaterLag() throws {
    #expect(
      try scene("later-lag").panels.map(\.title) == [
        "before the fault", "apart", "apart", "repaired", "at the end",
      ])
  }

  @Test("A majority's crash ends the quorum, and its restart alone repairs no log")
  func majorityCrashes() throws {
    let scene = try scene("majority-crashes")
    #expect(
      scene.all.compactMap(\.detail).filter { $0.hasPrefix("no quorum") } == [
        "no quorum: 2 of 3 voters are down"
      ])
    #expect(scene.panels.map(\.title) == ["before the fault", "apart", "during the fault", "at the end"])
  }
}

extension CheckedRun {
  fileprivate var storySelection: EventSelection {
    EventSelection(of: events, dialect: dialect, checkedAs: result, for: .stateGraph, extent: .story)
  }

  fileprivate var lanes: PhaseLanes {
    get throws {
      let course = try #require(result.diagnosis.statistics.flatMap { ClusterCourse($0, result.symbols) })
      return try #require(PhaseLanes(course, StatisticsSentences(forDiagrams: result)))
    }
  }
}

extension Lane {
  fileprivate func bar(at time: String) -> Bar? { bars.first { $0.during.contains(timeOfDay: time) } }
}

extension Interval {
  /// - Parameter timeOfDay: as in "21:10:16", on the day of the beginning.
  fileprivate func contains(timeOfDay: String) -> Bool {
    let seconds = timeOfDay.split(separator: ":").reduce(0) { 60 * $0 + Int($1)! }
    let time = begin.midnight + .seconds(seconds)
    return begin <= time && time < end
  }
}
