import RaftTraceTestSupport
import RaftTraceChecker
import Testing
import TraceFormat

@Suite("The attempts of a server to run")
struct AttemptTests {
  private static let healthy = WrittenCluster().then { $0.idle([1, 2, 3], at: 5) }
  private static let portInUse = "C | etcdmain: listen tcp 10.0.0.3:2380: bind: address already in use"
  private static let denied = "C | etcdmain: open /var/lib/etcd/member: permission denied"

  private static let stopped = healthy.then {
    $0.shutDown(3, at: 60)
    $0.log(3, at: 60.1, "I | embed: closed etcd server")
  }

  private static let looping = stopped.then { $0.failToStart(3, at: [61, 62, 63, 64], portInUse) }

  /// Each incident as its cause, "ongoing" or "ended", and its failed starts.
  private func incidents(_ cluster: WrittenCluster) throws -> [String] {
    try (cluster.check().diagnosis.cluster?.incidents ?? []).map {
      "\($0.cause?.name ?? "none") \($0.isOngoing ? "ongoing" : "ended") \($0.failedStarts)"
    }
  }

  @Test(.long) func aStopAndTheFailedStartsAfterItAreOneFault() throws {
    #expect(try incidents(Self.looping) == ["AddressInUse ongoing 4"])
  }

  @Test func aReadyAttemptEndsTheFault() throws {
    let repaired = Self.looping.then {
      $0.start(3, at: 65, term: 2)
      $0.raft(3, at: 65.1, "became follower at term 2")
      $0.log(3, at: 65.2, "I | etcdserver: published local member to cluster through raft")
    }
    #expect(try incidents(repaired) == ["AddressInUse ended 4"])
  }

  @Test func aStartThatIsNotReadyYetEndsNothing() throws {
    let starting = Self.looping.then { $0.start(3, at: 65, term: 2) }
    #expect(try incidents(starting) == ["AddressInUse ongoing 4"])
    #expect(try starting.claims().contains("ProcessEnded guessed current down n3"))
  }

  @Test func aStartThatOutlastsTheFailedOnesEndsTheFault() throws {
    let running = Self.looping.then {
      $0.start(3, at: 65, term: 2)
      $0.idle([1, 2, 3], at: 90)
    }
    #expect(try incidents(running) == ["AddressInUse ended 4"])
  }

  @Test func onlyTheLastCauseHoldsNow() throws {
    let changed = Self.looping.then { $0.failToStart(3, at: [65, 66], Self.denied) }
    #expect(try incidents(changed) == ["FilePermission ongoing 2", "AddressInUse ended 4"])
  }

  @Test func aStopLongBeforeTheFailedStartsHasItsOwnDowntime() throws {
    let late = Self.stopped.then { $0.failToStart(3, at: [5000, 5001], Self.portInUse) }
    #expect(try incidents(late) == ["AddressInUse ongoing 2", "ShutDown ended 0"])
  }

  @Test func theEndOfAProcessThatHadWorkedIsNoFailedStart() throws {
    #expect(
      try incidents(Self.healthy.then { $0.log(3, at: 60, Self.denied) }) == ["FilePermission ongoing 0"])
  }

  @Test(.long) func everyStartOfALongAndFastLoopIsCounted() throws {
    let fast = Self.stopped.then {
      $0.failToStart(3, at: (0..<700).map { 61 + Double($0) / 10 }, Self.portInUse)
    }
    #expect(try incidents(fast) == ["AddressInUse ongoing 700"])
  }

  @Test func aRunningServerSurvivesARejectedSetting() throws {
    let reloaded = Self.healthy.then {
      $0.log(3, at: 60, "E | embed: tls: private key does not match public key")
      $0.idle([1, 2, 3], at: 61)
    }
    let claims = try reloaded.claims()
    #expect(!claims.contains { $0.contains(" down ") })
    #expect(claims.contains("SignOfLife inferred current runs n3"), "\(claims)")
  }
}

extension WrittenCluster {
  fileprivate mutating func failToStart(_ server: Int, at times: [Double], _ error: String) {
    for time in times { log(server, at: time, error) }
  }
}
