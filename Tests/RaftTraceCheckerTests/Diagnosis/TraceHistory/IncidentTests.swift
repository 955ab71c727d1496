import RaftTraceChecker
import RaftTraceTestSupport
import Testing
import TraceFormat

/// The histories of real runs agree with what was done to the clusters.
@Suite struct IncidentTests {
  /// n3 was killed, and n2 took over 1.7 s later.
  ///
  /// Only the peers' lost connections date the kill.
  @Test func peersDateTheEndOfAKilledLeader() throws {
    let run = try Incident("etcd-leader-killed")
    let history = try run.history()
    #expect(run.leaders(history) == ["n3", "n2"])
    #expect(history.leaderships.first?.end?.reason == .killed)
    #expect(try #require(history.outages.last).bounds(1.7, slack: 1))
  }

  /// n2 was frozen, and n1 was elected 1.51 s later.
  @Test func theBoundsOfAPauseContainItsLength() throws {
    let run = try Incident("etcd-leader-paused")
    let history = try run.history()
    #expect(run.leaders(history) == ["n2", "n1"])
    #expect(history.leaderships.first?.end?.reason == .stalled)
    #expect(try #require(history.outages.last).bounds(1.51, slack: 2))
    #expect(run.ends(history).isEmpty)
  }

  /// n2 was frozen, and later got a certificate from another authority; the clock of n1 is 90 s ahead.
  @Test(.long) func aShiftedClockAddsNoIncident() throws {
    let incidents = try Incident("etcd-clock-ahead").result.diagnosis.incidents.filter { !$0.isRoutine }
    #expect(incidents.map(\.cause?.name) == ["CertificateAuthority", "Paused"])
  }

  /// n2 turned from n3 to n1 as n3 was elected again, and followed n3 after a restart without naming it.
  @Test(.long) func aRestartedFollowerMayFollowAnEarlierLeader() throws {
    let run = try Incident("nomad-leader-returns")
    let history = try run.history()
    #expect(run.leaders(history) == ["n3", "n1", "n3"])
    #expect(history.leaderships.last?.end == nil)
    #expect(history.finalState.hasLeader == true)
  }

  @Test func everyRestartIsInTheHistory() throws {
    let run = try Incident("etcd-two-restarts")
    #expect(try run.ends(run.history()).keys.sorted() == ["n2", "n3"])
  }

  /// n1 noticed that it had no quorum 7 s after n3 had replaced it.
  @Test func aReasonPrecedesItsEffect() throws {
    let run = try Incident("nomad-leader-paused")
    let history = try run.history()
    #expect(run.leaders(history) == ["n1", "n3"])
    #expect(history.leaderships.first?.end?.reason == .silent)
  }

  /// n1 and n2 were down for 14 s, while n3 asked for pre-votes nine times.
  @Test func aQuorumThatWasLostAndRegainedIsReported() throws {
    let run = try Incident("nomad-quorum-lost")
    let history = try run.history()
    #expect(history.outages.contains { $0.atLeast ?? 0 > 10_000_000_000 })
    #expect(history.finalState.hasLeader == true)
    #expect(!run.warnings.isEmpty)
  }

  @Test(
    arguments: TestScale.sample([
      ("nomad-wrong-port", "n1"), ("nomad-server-removed", "n3"), ("vault-initialized", "n1"),
    ]))
  func aLeaderThatStaysHasNoEnd(name: String, leader: String) throws {
    let run = try Incident(name)
    let history = try run.history()
    let last = try #require(history.leaderships.last)
    #expect(run.name(last.leader) == leader && last.end == nil)
    #expect(history.finalState.leader == last.reference)
    #expect(run.ends(history)[leader] == nil)
  }

  @Test func theRemovalOfAServerIsInTheHistory() throws {
    let history = try Incident("nomad-server-removed").history()
    #expect(history.membershipChanges.contains { $0.kind == .removed })
  }

  @Test func serversOfOneClusterAreNamedAlike() throws {
    let run = try Incident("nomad-json")
    #expect(Set(run.result.servers.map { $0.hasSuffix(".global") }).count == 1)
  }

  /// Each node leads a metadata store of its own before it joins n1.
  @Test(.long) func aClusterOfOneIsNoPartOfTheClusterThatItsServerJoins() throws {
    let run = try Incident("rabbitmq-healthy")
    let history = try run.history("metadata")
    #expect(Set(run.leaders(history)) == ["n1"])
    #expect(history.membershipChanges.filter { $0.ownCluster != nil }.count == 2)
    #expect(run.ends(history).isEmpty && run.warnings.isEmpty)
  }

  @Test(.long) func theShutdownOfAProcessEndsAllItsGroups() throws {
    let run = try Incident("rabbitmq-rolling-restart")
    #expect(run.groups.count > 1)
    for group in run.groups {
      #expect(run.ends(group.history) == ["n1": [.shutdown], "n2": [.shutdown], "n3": [.shutdown]])
      #expect(group.history.leaderships.allSatisfy { $0.end?.reason.isPlanned ?? true })
    }
    #expect(run.warnings.isEmpty)
  }

  @Test func wordsAfterTheNameOfAGroupAreNoPartOfIt() throws {
    let run = try Incident("rabbitmq-one-queue")
    #expect(run.groups.filter { run.result.symbols[$0.group].contains("jobs") }.count == 1)
  }

  @Test func linesWithoutAYearHaveTimes() throws {
    #expect(try Incident("seaweedfs").history().leaderships.first?.start.time != nil)
  }

  @Test(
    .long,
    arguments: [
      "etcd-101-healthy", "etcd-120-rolling-restart", "rabbitmq-132-healthy", "vault-126-healthy",
    ])
  func plannedOperationRaisesNoWarning(name: String) throws {
    let run = try Incident(recording: name)
    #expect(run.warnings.isEmpty)
    #expect(!run.groups.isEmpty && run.groups.allSatisfy { $0.history.finalState.hasLeader == true })
  }

  @Test func membershipChangesAreReportedOnceAndInOrder() throws {
    let history = try Incident(recording: "etcd-3.4-108-add-member+remove-member").history()
    #expect(history.membershipChanges.map(\.kind).filter { $0 != .promoted }.count == 2)
    #expect(history.membershipChanges.last?.kind == .removed)
    #expect(history.servers.filter { $0.state == .removed }.count == 1)
  }

  /// Three of five servers were killed for 12 s, and the fourth heard from the leader for another 2 s.
  @Test(.long) func aLeaderServesOnlyWhileItReachesAQuorum() throws {
    let history = try Incident("etcd-majority-killed").history()
    #expect(history.leaderships.first?.end?.reason == .quorumLost)
    #expect(try #require(history.outages.last).bounds(12.67, slack: 1))
  }

  /// The paused servers log nothing while the others hold elections.
  @Test(
    arguments: TestScale.sample([
      ("etcd-follower-paused", "default", "n3"), ("nats-leader-paused", "_meta_", "n1"),
    ]))
  func aServerThatMissesAnElectionIsNotKnownToBeUp(name: String, group: String, paused: String) throws {
    let run = try Incident(name)
    let state = try run.history(group).servers.first { run.name($0.id) == paused }?.state
    #expect(state == .unknown || state == .unreachable)
  }

  /// The Raft library of etcd 3.4 logs whole seconds, and the transfer took 0.1 s.
  @Test(.long) func aRequestToStopDatesTheTransferThatItCauses() throws {
    #expect(try #require(Incident("etcd-whole-seconds").history().outages.last).bounds(0.1, slack: 1))
  }

  /// n1 disabled JetStream when its disk was full, and was restarted 22 s later.
  @Test func aProcessThatStopsRaftHasNotEnded() throws {
    let run = try Incident("nats-disk-full")
    let history = try run.history("_meta_")
    let end = try #require(history.servers.first { run.name($0.id) == "n1" }?.processes.first?.end)
    #expect(end.manner == .shutdown && end.moment.earliest?.iso8601.contains("14:21:22") == true)
  }

  @Test func aServerThatStartsEmptyInARunningClusterJoinsIt() throws {
    let run = try Incident("nats-member-added")
    let changes = try run.history("_meta_").membershipChanges
    #expect(changes.map { "\(run.name($0.server)) \($0.kind.rawValue)" } == ["n4 added", "n3 removed"])
  }

  /// n1 restarted without its data, and twice led a metadata store of its own before it joined again.
  @Test(.long) func aWipedServerDoesNotDeposeTheLeaderOfTheClusterThatItRejoins() throws {
    let run = try Incident("rabbitmq-wiped")
    #expect(!run.groups.isEmpty)
    for group in run.groups {
      let leaders = group.history.leaderships.map { run.result.symbols.displayName($0.leader) }
      #expect(leaders == ["rabbit@n1", "rabbit@n2"] && group.history.finalState.hasLeader == true)
      #expect(group.history.servers.map { $0.processes.compactMap(\.end?.manner) } == [[.shutdown], [], []])
    }
  }

  /// n1 named its leader and then its term, 2.4 s before that leader was stopped.
  @Test(.long) func aFollowerThatLearnsTheTermHasNotLostItsLeader() throws {
    let history = try Incident("rabbitmq-follower-catches-up").history("orders")
    #expect(try #require(history.outages.last).bounds(0.1, slack: 0.5))
  }

  @Test func leadershipsNeedNoTerms() throws {
    let history = try Incident(recording: "nats-3-kill").history()
    #expect(!history.leaderships.isEmpty && history.leaderships.allSatisfy { $0.term == nil })
    #expect(history.servers.flatMap(\.processes).contains { $0.end?.manner == .killed })
  }
}
