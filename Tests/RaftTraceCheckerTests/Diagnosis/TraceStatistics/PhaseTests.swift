import RaftTraceTestSupport
import RaftTraceChecker
import Testing
import TraceFormat

@Suite("A cluster's state at every moment")
struct PhaseTests {
  private static let refused = "connect: connection refused"
  private static let healthy = WrittenCluster().then { $0.idle([1, 2, 3], at: 5) }

  private static let followerDown = healthy.then {
    $0.shutDown(3, at: 9)
    $0.fail([1, 2], toReach: [3], during: 10...30, refused)
  }

  private static let majorityDown = followerDown.then {
    $0.shutDown(2, at: 31)
    $0.fail([1], toReach: [2, 3], during: 32...60, refused)
    $0.raft(1, at: 40, "became follower at term 2")
    $0.campaign(1, during: 41...60)
  }

  private static let recovered = majorityDown.then {
    for server in [2, 3] {
      $0.start(server, at: 61, term: 2)
      $0.connect(1, to: server, at: 61.5)
    }
    $0.elect(1, term: 30, at: 62, by: [2, 3])
    $0.idle([1, 2, 3], at: 100)
  }

  private func phases(_ cluster: WrittenCluster) throws -> [Phase] {
    try #require(try cluster.check().course).phases
  }

  /// The state at a number of seconds after the first line.
  private func state(at seconds: Int64, in phases: [Phase]) -> Phase.State? {
    phases.last { $0.during.begin <= phases[0].during.begin + .seconds(seconds) }?.state
  }

  @Test(.long) func theLastPhaseFollowsTheFaultsThatAreOpen() throws {
    let clusters = [Self.healthy, Self.followerDown, Self.majorityDown, Self.recovered]
    #expect(try clusters.map { try phases($0).last?.state } == [.noFault, .degraded, .outage, .noFault])
  }

  @Test func aRecoveryKeepsTheEarlierPhases() throws {
    let phases = try phases(Self.recovered)
    #expect(
      [5, 20, 35, 50, 90].map { state(at: $0, in: phases) } == [
        .noFault, .degraded, .outage, .outage, .noFault,
      ])
    #expect(zip(phases, phases.dropFirst()).allSatisfy { $0.during.end == $1.during.begin })
  }

  @Test func theReturnOfOneServerDoesNotEndTheFaultOfAnother() throws {
    let cluster = Self.majorityDown.then {
      $0.start(2, at: 61, term: 2)
      $0.connect(1, to: 2, at: 61.5)
      $0.elect(1, term: 30, at: 62, by: [2])
      $0.fail([1, 2], toReach: [3], during: 62...100, Self.refused)
    }
    let last = try #require(try phases(cluster).last)
    #expect(last.state == .degraded)
    #expect(last.servers.map(last.condition).count { $0 == .out } == 1)
  }

  @Test func aSymptomSetsNoState() throws {
    let cluster = Self.healthy.then {
      $0.log(
        2, at: 30,
        #"W | etcdserver: read-only range request "key:a" with result "size:5" took too long (120.1ms) to execute"#
      )
    }
    #expect(try phases(cluster).last?.state == .noFault)
  }

  @Test func noPhaseHasALeaderThatIsOut() throws {
    let cluster = WrittenCluster().then {
      $0.fail([2, 3], toReach: [1], during: 10...40, Self.refused)
      $0.elect(2, term: 3, at: 20, by: [3])
    }
    let phases = try phases(cluster)
    #expect(phases.last?.state == .degraded)
    for phase in phases {
      if case .server(let leader, _, _) = phase.leader { #expect(phase.condition(of: leader) != .out) }
    }
  }
}
