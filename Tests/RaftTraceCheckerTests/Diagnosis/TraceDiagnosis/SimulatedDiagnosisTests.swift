import RaftTraceChecker
import RaftTraceTestSupport
import Testing
import TraceFormat
import TraceReports

@Suite("The diagnosis of a simulated run agrees with what was done to it")
struct SimulatedDiagnosisTests {
  private func check(_ run: TimedCluster, window: TimeWindow = TimeWindow()) throws -> CheckResult {
    var options = CheckOptions(layers: [.facts])
    options.statistics?.window = window
    let bytes = Array((run.lines.joined(separator: "\n") + "\n").utf8)
    let result = try TraceChecker.check(sources: [ByteSource(bytes: bytes)], options: options)
    try #require(result.readErrors.isEmpty)
    #expect(result.verdict == .conforms)
    return result
  }

  private func warnings(_ run: TimedCluster) throws -> [WarningKind] {
    try check(run).diagnosis.warnings.map(\.kind)
  }

  @Test(arguments: [3, 5], TestScale.seeds(full: 3))
  func aCleanRunRaisesNoWarning(servers: Int, seed: UInt64) throws {
    #expect(try warnings(TimedCluster(servers: servers, duration: 1500, seed: seed)) == [])
  }

  @Test(arguments: TestScale.sample([TimedCluster.Fault.killLeader, .stopLeader, .killFollower]))
  func oneFailoverRaisesNoWarning(fault: TimedCluster.Fault) throws {
    #expect(try warnings(TimedCluster(duration: 2500, faults: [700: fault], seed: 4)) == [])
  }

  @Test(arguments: TestScale.seeds(full: 4))
  func aLossyNetworkIsNotMistakenForABug(seed: UInt64) throws {
    let names = try warnings(TimedCluster(duration: 5000, lossPercent: 45, seed: seed))
    #expect(
      Set(names).isDisjoint(with: [.timeoutsNotRandomized, .timerNotReset, .commitStalled, .followerStuck]))
  }

  @Test(
    arguments: TestScale.sample(
      [
        (TimedCluster.Bug.timeoutsNotRandomized, WarningKind.timeoutsNotRandomized),
        (.timerNotReset, .timerNotReset),
        (.commitNeverAdvances, .commitStalled), (.nextIndexNeverLowered, .followerStuck),
      ]), UInt64(1)...2)
  func aLivenessBugIsTheFirstWarning(bug: (TimedCluster.Bug, WarningKind), seed: UInt64) throws {
    // A follower misses entries, and the next leader starts at the end of its own log.
    let faults: [Int: TimedCluster.Fault] =
      bug.0 == .nextIndexNeverLowered ? [500: .killFollower, 1000: .stopLeader] : [:]
    #expect(
      try warnings(
        TimedCluster(servers: faults.isEmpty ? 3 : 5, duration: 4000, bug: bug.0, faults: faults, seed: seed)
      ).first == bug.1)
  }

  @Test(.long) func theSameFaultsWithoutTheBugLeaveNoFollowerStuck() throws {
    let run = TimedCluster(
      servers: 5, duration: 4000, faults: [500: .killFollower, 1000: .stopLeader], seed: 1)
    #expect(try !warnings(run).contains(.followerStuck))
  }

  @Test(.long, arguments: [0, 3000], TestScale.seeds(full: 3))
  func causesAndBoundsMatchTheFaults(skew: Int, seed: UInt64) throws {
    let faults: [Int: TimedCluster.Fault] = [600: .killLeader, 2200: .partitionLeader, 3800: .stopLeader]
    let run = TimedCluster(duration: 5200, faults: faults, skew: skew, seed: seed)
    let result = try check(run)
    let leaders = try #require(result.diagnosis.statistics?.groups.first?.electedLeaders)
    #expect(run.incidents.count == 3)
    for incident in run.incidents {
      let row = try #require(leaders.first { $0.change?.earlierTerm == Term(UInt64(incident.term)) })
      #expect(row.change?.server.map(result.symbols.displayName) == incident.server)
      let expected: FindingReason =
        switch incident.fault {
        case .killLeader: .died
        case .stopLeader: .stopped
        case .partitionLeader, .killFollower: .timeoutAfterSilence
        }
      #expect(row.change?.reason == expected, "\(incident)")
      let outage = Int64(try #require(run.firstCommits[Int(row.term.rawValue)]) - incident.time) * 1_000_000
      // A heartbeat that was in flight arrives up to 8 ms after the fault.
      #expect(row.gap.duration?.lower.value ?? 0 <= outage, "\(incident)")
      #expect(try #require(row.gap.duration?.upper.value) >= outage - 8_000_000, "\(incident)")
    }
  }

  @Test(.long) func aWindowNarrowsTheLeadersAndWarnings() throws {
    let run = TimedCluster(duration: 4200, faults: [600: .killLeader, 2800: .killLeader], seed: 1)
    let whole = try check(run).diagnosis
    #expect(whole.warnings.map(\.kind) == [.leaderCrashes])
    let all = try #require(whole.statistics?.groups.first?.electedLeaders)
    let late = try check(run, window: TimeWindow(since: TimeWindow.Bound("00:00:02.5"))).diagnosis
    #expect(late.warnings.isEmpty)
    #expect(late.statistics?.groups.first?.electedLeaders.map(\.term) == all.suffix(2).map(\.term))
    let early = try check(run, window: TimeWindow(until: TimeWindow.Bound("2026-01-01 00:00:00.5"))).diagnosis
    #expect(early.statistics?.groups.first?.electedLeaders.map(\.term) == [all[0].term])
  }

  @Test func boundsOfAWindowAreParsed() {
    #expect(TimeWindow.Bound("07:30") == .timeOfDay(27_000_000_000_000))
    #expect(TimeWindow.Bound("1970-01-02") == .moment(WallTime(nanoseconds: 86_400_000_000_000)))
    #expect(TimeWindow.Bound("1970-01-01T02:00:01+02:00") == .moment(WallTime(nanoseconds: 1_000_000_000)))
    for text in ["", "noon", "7", "25:00", "2026-13-01"] { #expect(TimeWindow.Bound(text) == nil, "\(text)") }
  }
}
