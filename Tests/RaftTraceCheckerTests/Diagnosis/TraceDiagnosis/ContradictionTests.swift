import Testing

@testable import RaftTraceChecker
@testable import TraceDiagnosis

/// Adds a claim to the ledger of a cluster, and repeats the last pass.
@Suite struct ContradictionTests {
  private func ledger(_ cluster: WrittenCluster) throws -> Ledger {
    try #require(try cluster.check().diagnosis.cluster?.ledger)
  }

  private func add(_ says: Proposition, to ledger: inout Ledger) {
    ledger.observe(says, during: Interval(at: ledger.timelines.end!), .current, lines: [])
    ledger.withdrawContradictedGuesses()
  }

  @Test(arguments: [Proposition.Kind.noLeader, .noQuorum, .down, .removed, .lacksLeader])
  func aGuessGivesWayWithAllThatRestsOnIt(to kind: Proposition.Kind) throws {
    var ledger = try ledger(WrittenCluster().then { $0.keep([2, 3]) })
    let leads = try #require(ledger.current(.leads).first)
    try #require(leads.isGuess && ledger.standing.contains { $0.premises.contains(leads.id) })
    add(Proposition(kind, leads.says.subjects), to: &ledger)
    #expect(ledger.current(.leads).isEmpty && ledger.current(kind).count == 1)
    #expect(!ledger.derivation(of: ledger.standing).contains { $0.id == leads.id })
  }

  @Test func aClaimAboutAnotherServerWithdrawsNothing() throws {
    var ledger = try ledger(WrittenCluster().then { $0.keep([2, 3]) })
    add(Proposition(.down, [.address("10.0.0.9:2380")]), to: &ledger)
    #expect(ledger.withdrawn.isEmpty)
  }

  @Test func aVanishedIncidentIsNoRecoveryWhileItsServerIsDown() throws {
    let killed = WrittenCluster().then {
      $0.fail([1, 2], toReach: [3], during: 10...30, "connection refused")
    }
    var announcer = HistoryAnnouncer(settlingTime: .zero)
    _ = announcer.news(in: try killed.check().diagnosis.statistics, now: nil)
    let recoveries = try [killed, killed.then { $0.start(3, at: 31, term: 2) }].map { cluster in
      var statistics = try cluster.check().diagnosis.statistics
      statistics?.groups[0].situation?.incidents = []
      return announcer.news(in: statistics, now: nil).count { if case .recovery = $0 { true } else { false } }
    }
    #expect(recoveries == [0, 1])
  }

  @Test func twoCertainClaimsBothStay() throws {
    var ledger = try ledger(WrittenCluster())
    add(Proposition(.noLeader), to: &ledger)
    #expect(ledger.current(.leads, .noLeader, .acceptsWrites).map(\.kind) == [.leads, .noLeader])
  }

  @Test(arguments: [true, false]) func oneAttemptRaisesLeaderlessUnlessItSucceeds(isElected: Bool) throws {
    let diagnosis = try WrittenCluster().then {
      if isElected { $0.elect(2, term: 3, at: 9, by: []) } else { $0.campaign(2, term: 3, at: 9) }
      $0.keep([2])
    }.check().diagnosis
    #expect(diagnosis.cluster?.ledger?.current(.lacksLeader).isEmpty == isElected)
    #expect(diagnosis.warnings.contains { $0.kind == .leaderless } != isElected)
  }

  @Test(arguments: [[2, 3], [3], [1, 2, 3]]) func aLostQuorumIsAWarningUnlessAllShutDown(stopped: [Int])
    throws
  {
    let diagnosis = try WrittenCluster().then {
      for server in stopped { $0.shutDown(server, at: 9) }
    }.check().diagnosis
    #expect(diagnosis.warnings.contains { $0.kind == .noQuorum } == (stopped.count == 2))
  }
}
