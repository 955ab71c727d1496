import RaftTraceChecker
import RaftTraceTestSupport
import Testing
import TraceFormat

/// For each rule of the diagnosis, logs in which it draws a claim, and similar logs in which it must not.
@Suite struct RuleTests {
  struct Example: CustomTestStringConvertible, Sendable {
    let claim: String
    let fires: any WrittenLogs
    let nearly: any WrittenLogs

    var testDescription: String { claim }
  }

  private static let refused = "connect: connection refused"
  private static let timeout = "i/o timeout"
  private static let healthy = WrittenCluster()
  private static let killed = healthy.then { $0.fail([1, 2], toReach: [3], during: 10...30, refused) }
  private static let silent = healthy.then { $0.fail([1, 2], toReach: [3], during: 10...30, timeout) }
  private static let partitioned = silent.then {
    $0.fail([3], toReach: [1, 2], during: 10...30, timeout)
    $0.campaign(3, during: 11...30)
  }
  private static let replaced = healthy.then { $0.elect(2, term: 3, at: 12, by: [3]) }
  private static let transferred = healthy.then {
    $0.shutDown(1, at: 10)
    $0.elect(2, term: 3, at: 12, by: [3])
  }

  private static func withoutMajority(_ cluster: WrittenCluster, lost: [Int]) -> WrittenCluster {
    cluster.then {
      for server in lost { $0.shutDown(server, at: 9) }
      $0.fail([2], toReach: lost, during: 10...30, refused)
      $0.campaign(2, during: 11...30)
    }
  }

  private static func ignored(during period: ClosedRange<Int>) -> WrittenCluster {
    healthy.then {
      $0.campaign(3, during: period)
      for second in period {
        $0.raft(
          2, at: Double(second),
          "[logterm: 2, index: 9, vote: 0] ignored MsgVote from \(WrittenCluster.id(3)) [logterm: 2, index: 9] "
            + "at term 2: lease is not expired (remaining ticks: 8)")
      }
    }
  }

  private static func asking(in term: Int) -> WrittenCluster {
    healthy.then {
      $0.raft(
        3, at: 10, "[logterm: 12, index: 9] sent MsgVote request to \(WrittenCluster.id(1)) at term \(term)")
      $0.keep([3], since: 5)
    }
  }

  private static func restarted(atHost host: Int) -> WrittenVault {
    WrittenVault().then {
      let servers =
        "[{Suffrage:Voter ID:n1 Address:10.0.0.1:8201} {Suffrage:Voter ID:n2 Address:10.0.0.2:8201}]"
      let node = "Node at 10.0.0.\(host):8201"
      $0.log(2, at: 10, #"storage.raft: initial configuration: index=1 servers="\#(servers)""#)
      $0.log(
        2, at: 10,
        #"storage.raft: entering follower state: follower="\#(node) [Follower]" leader-address= leader-id="#)
      for second in 12...30 {
        $0.log(
          2, at: second,
          #"storage.raft: entering candidate state: node="\#(node) [Candidate]" term=\#(second - 9)"#)
      }
    }
  }

  private static let leftSealed = WrittenVault().then {
    $0.start(2, at: 11)
    $0.refuse(2, during: 10...30)
  }
  private static let grown = healthy.then {
    let ids = (1...3).map(WrittenCluster.id) + ["d4d4d4d4d4d4d4d4"]
    let voters = ids.map { "\(UInt64($0, radix: 16) ?? 0)" }.joined(separator: " ")
    for server in 1...3 { $0.raft(server, at: 9, "switched to configuration voters=(\(voters))") }
    for second in 10...30 {
      $0.log(
        1, at: Double(second),
        "W | rafthttp: health check for peer \(ids[3]) could not connect: dial tcp 10.0.0.4:2380: \(refused)")
    }
  }

  private static func stopped(times count: Int) -> WrittenCluster {
    healthy.then {
      for round in 1...count {
        if round > 1 { $0.start(3, at: Double(round * 100 - 70), term: 2) }
        $0.shutDown(3, at: Double(round * 100))
      }
    }
  }

  private static func asking(_ peers: [Int]) -> WrittenCluster {
    WrittenCluster(logsVoters: false).then {
      $0.campaign(2, during: 11...13)
      for second in 11...13 {
        for peer in peers {
          $0.raft(
            2, at: Double(second) + 0.01,
            "[logterm: 2, index: 9] sent MsgVote request to \(WrittenCluster.id(peer)) at term \(second - 8)")
        }
      }
    }
  }

  private static func crashing(times count: Int, thenRunningFor seconds: Double) -> WrittenCluster {
    healthy.then {
      for round in 1...count {
        $0.fail([1], toReach: [3], during: round * 60...round * 60 + 1, refused)
        $0.start(3, at: Double(round * 60 + 2), term: 2)
        $0.log(
          3, at: Double(round * 60 + 3),
          "I | raft: raft.node: \(WrittenCluster.id(3)) elected leader \(WrittenCluster.id(1)) at term 2")
      }
      $0.idle([1, 2, 3], at: Double(count * 60) + seconds)
    }
  }

  private static func alone(until end: Int) -> WrittenCluster {
    healthy.then {
      for second in 10...end { $0.raft(3, at: Double(second), "became pre-candidate at term 2") }
      $0.raft(3, at: Double(end) + 0.4, "became follower at term 2")
      $0.log(
        3, at: Double(end) + 0.5,
        "I | raft: raft.node: \(WrittenCluster.id(3)) elected leader \(WrittenCluster.id(1)) at term 2")
      $0.idle([1, 2, 3], at: 60)
    }
  }

  static let examples = [
    Example(
      claim: "AloneWithoutLeader inferred lacksLeader n3", fires: alone(until: 25), nearly: alone(until: 10)),
    Example(
      claim: "NoLeaderInAnyLog guessed current noQuorum n1 n3",
      fires: withoutMajority(WrittenCluster(logsVoters: false), lost: [1, 3]),
      nearly: withoutMajority(WrittenCluster(logsVoters: false), lost: [1])),
    Example(
      claim: "PolledVoters guessed current voters n1 n2 n3", fires: asking([1, 3]), nearly: asking([1])),
    Example(
      claim: "RecurringFault guessed current keepsFailing n3", fires: crashing(times: 3, thenRunningFor: 30),
      nearly: crashing(times: 3, thenRunningFor: 300)),
    Example(
      claim: "RecurringFault guessed current explains Killed n3",
      fires: crashing(times: 3, thenRunningFor: 30),
      nearly: crashing(times: 2, thenRunningFor: 30)),
    Example(
      claim: "OneIDTwoLogs guessed suffers DuplicateIdentity",
      fires: WrittenVault().then { $0.join(4, as: 2, at: 31) },
      nearly: WrittenVault().then {
        $0.refuse(2, during: 10...30)
        $0.join(4, as: 2, at: 31)
      }),
    Example(
      claim: "StoppedAtEachStart inferred suffers StoppedAfterStart n3", fires: stopped(times: 3),
      nearly: stopped(times: 2)),
    Example(
      claim: "LeftSealed inferred suffers Sealed", fires: leftSealed,
      nearly: leftSealed.then { $0.join(2, as: 2, at: 12) }),
    Example(
      claim: "RollCall inferred current absent", fires: leftSealed,
      nearly: leftSealed.then { $0.join(2, as: 2, at: 12) }),
    Example(
      claim: "StoppedTogether guessed allStopped",
      fires: healthy.then { for server in 1...3 { $0.start(server, at: 30, term: 2) } },
      nearly: healthy.then { for server in 2...3 { $0.start(server, at: 30, term: 2) } }),
    Example(claim: "NewAddress guessed suffers", fires: restarted(atHost: 9), nearly: restarted(atHost: 2)),
    Example(
      claim: "AddedWithoutAnswer inferred suffers NeverStarted", fires: grown,
      nearly: grown.then { $0.log(1, at: 9.5, "I | rafthttp: peer d4d4d4d4d4d4d4d4 became active") }),
    Example(
      claim: "SharedEvents inferred clockOffset n3", fires: healthy.then { $0.shiftClock(of: 3, by: 90) },
      nearly: replaced.then {
        $0.log(
          1, at: 102,
          "I | raft: raft.node: \(WrittenCluster.id(1)) elected leader \(WrittenCluster.id(2)) at term 3")
        $0.keep([1, 2], since: 5)
      }),
    Example(
      claim: "LatestConfiguration inferred current voters n1 n2 n3", fires: healthy,
      nearly: WrittenCluster(logsVoters: false)),
    Example(
      claim: "RisingTerms inferred termRose",
      fires: healthy.then { $0.elect(2, term: 40, at: 50, by: [1, 3]) },
      nearly: healthy.then { $0.campaign(3, during: 10...48) }),
    Example(
      claim: "StillReported inferred current reported NoAnswer n3", fires: silent,
      nearly: silent.then { $0.idle([1, 2], at: 60) }),
    Example(
      claim: "ProcessEnded inferred current down n3", fires: killed.then { $0.shutDown(3, at: 9) },
      nearly: killed.then {
        $0.shutDown(3, at: 9)
        $0.connect(1, to: 3, at: 31)
      }),
    Example(claim: "RefusedAfterLastLine inferred current down n3", fires: killed, nearly: silent),
    Example(
      claim: "NoShutdownMessage inferred suffers Killed n3",
      fires: killed.then { $0.start(3, at: 31, term: 2) },
      nearly: killed),
    Example(
      claim: "RefusedWhileRunning inferred suffers NotListening n3",
      fires: killed.then { $0.idle([3], at: 20) },
      nearly: killed.then { $0.idle([3], at: 9) }),
    Example(
      claim: "SmallerStateAtRestart inferred lostState n3",
      fires: healthy.then { $0.start(3, at: 20, term: 0) },
      nearly: healthy.then { $0.start(3, at: 20, term: 2) }),
    Example(claim: "EndOfLeadership inferred leadershipEnded n1", fires: transferred, nearly: replaced),
    Example(claim: "OutageBounds guessed outage n2", fires: replaced, nearly: healthy),
    Example(
      claim: "LeaderStalled guessed explains SlowDisk n1",
      fires: replaced.then { $0.log(1, at: 50, "W | wal: sync duration of 40.1s, expected less than 1s") },
      nearly: replaced.then { $0.log(1, at: 50, "W | wal: sync duration of 2.1s, expected less than 1s") }),
    Example(
      claim: "FailedLinks inferred current unreachable n3", fires: partitioned,
      nearly: healthy.then { $0.fail([2], toReach: [3], during: 10...30, timeout) }),
    Example(
      claim: "RunningButSilent guessed suffers NetworkPartition n3", fires: partitioned, nearly: silent),
    Example(
      claim: "UnansweredCandidate guessed suffers NetworkPartition n3",
      fires: healthy.then { $0.campaign(3, during: 11...30) },
      nearly: healthy.then { $0.campaign(3, during: 29...30) }),
    Example(
      claim: "ProcessEnded guessed current down n3",
      fires: healthy.then {
        $0.shutDown(3, at: 9)
        $0.fail([1], toReach: [3], during: 10...12, refused)
        $0.fail([2], toReach: [3], during: 25...40, refused)
      },
      nearly: healthy.then {
        $0.shutDown(3, at: 9)
        $0.fail([1], toReach: [3], during: 10...24, refused)
        $0.fail([2], toReach: [3], during: 25...40, refused)
      }),
    Example(
      claim: "NoLeaderKnown inferred current lacksLeader n3", fires: partitioned,
      nearly: partitioned.then { $0.idle([1, 2], at: 300) }),
    Example(
      claim: "RefusedForLeader guessed current hasLeader n2", fires: ignored(during: 10...20),
      nearly: ignored(during: 10...11)),
    Example(
      claim: "LeftOut guessed current explains LeftOut n3", fires: ignored(during: 10...20),
      nearly: ignored(during: 10...20).then { $0.campaign(2, term: 3, at: 21) }),
    Example(claim: "OldLastEntry inferred lacksEntries n3", fires: asking(in: 518), nearly: asking(in: 14)),
    Example(
      claim: "LeaderInOffice inferred current leads n1", fires: healthy.then { $0.idle([2], at: 60) },
      nearly: healthy.then {
        $0.idle([2], at: 60)
        $0.keep([1, 2])
      }),
    Example(
      claim: "OwnErrors inferred failing n2",
      fires: healthy.then {
        for second in 10...14 { $0.log(2, at: Double(second), "E | embed: accept: too many open files") }
        $0.idle([2], at: 60)
      },
      nearly: healthy.then {
        $0.log(2, at: 10, "E | embed: accept: too many open files")
        $0.idle([2], at: 60)
      }),
    Example(
      claim: "SignOfLife guessed current runs n3", fires: healthy.then { $0.idle([1, 2], at: 60) },
      nearly: healthy.then { $0.idle([1, 2], at: 6000) }),
    Example(
      claim: "VotersLeft inferred current noQuorum n1 n3", fires: withoutMajority(healthy, lost: [1, 3]),
      nearly: withoutMajority(WrittenCluster(logsVoters: false), lost: [1, 3])),
    Example(
      claim: "LastError inferred current explains DiskFull n3",
      fires: killed.then {
        $0.log(3, at: 9, "C | etcdserver: raft save state and entries error: no space left on device")
      },
      nearly: killed.then { $0.log(3, at: 3, "E | snap: failed to save: no space left on device") }),
    Example(
      claim: "FaultOfTheServer inferred current explains CertificateExpired n3",
      fires: healthy.then {
        $0.fail([1, 2], toReach: [3], during: 10...30, "x509: certificate has expired or is not yet valid")
      },
      nearly: healthy.then {
        $0.fail([1, 2], toReach: [3], during: 10...20, "x509: certificate has expired or is not yet valid")
        $0.connect(1, to: 3, at: 21)
        $0.fail([1, 2], toReach: [3], during: 60...80, timeout)
      }),
    Example(
      claim: "MissingVoters inferred current explains ShutDown",
      fires: withoutMajority(healthy, lost: [1, 3]),
      nearly: withoutMajority(healthy, lost: [1])),
  ]

  @Test(arguments: TestScale.sample(examples)) func aRuleFiresOnlyWithAllItsPremises(
    _ example: Example
  ) throws {
    let claims = try example.fires.claims()
    let others = try example.nearly.claims()
    #expect(claims.contains { $0.hasPrefix(example.claim) }, "\(claims)")
    #expect(!others.contains { $0.hasPrefix(example.claim) }, "\(others)")
  }

  @Test func everyRuleHasAnExample() {
    // RequiredStep needs a recording of messages, which `ProgressTests` makes.
    let names = Self.examples.map { String($0.claim.prefix { $0 != " " }) } + ["RequiredStep"]
    #expect(Set(names) == Set(DiagnosisRule.all.map(\.name)))
  }

  @Test(.long, arguments: [90.0, -90, 7200, -18_000], 1...3)
  func oneWrongClockChangesNoClaim(seconds: Double, server: Int) throws {
    for cluster in [
      Self.killed, Self.partitioned, Self.transferred, Self.withoutMajority(Self.healthy, lost: [1, 3]),
    ] {
      let claims = try [cluster, cluster.then { $0.shiftClock(of: server, by: seconds) }].map {
        try $0.claims().filter { !$0.hasPrefix("SharedEvents") && !$0.hasPrefix("OutageBounds") }.sorted()
      }
      #expect(claims[0] == claims[1])
    }
  }

  @Test func aClaimThatComparesUnrelatedClocksIsAGuess() throws {
    let claims = try Self.killed.then {
      $0.raft(3, at: 8, "became follower at term 2")
      $0.keep(since: 5)
    }.claims()
    #expect(claims.contains("RefusedAfterLastLine guessed current down n3"), "\(claims)")
  }

  @Test func theServerThatComplainsAboutAllItsPeersIsTheSuspect() throws {
    let claims = try Self.partitioned.then { $0.keep([3]) }.claims()
    #expect(claims.contains("FailedLinks inferred current cutOff n3"), "\(claims)")
    #expect(!claims.contains { $0.contains("unreachable") || $0.contains("noLeader") }, "\(claims)")
  }

  @Test func aShutdownAfterTheOutageBeganIsNotItsCause() throws {
    let cluster = Self.healthy.then {
      $0.campaign(1, during: 10...40)
      $0.campaign(2, during: 10...45)
      $0.campaign(3, during: 10...40)
      $0.shutDown(1, at: 41)
      $0.shutDown(3, at: 41)
      $0.fail([2], toReach: [1, 3], during: 42...45, Self.refused)
    }
    let result = try cluster.check()
    let ledger = try #require(result.diagnosis.cluster?.ledger)
    #expect(ledger.explanation(of: try #require(ledger.current(.noLeader).first)) == nil)
    #expect(result.diagnosis.leadingIncident?.cause?.name != "ShutDown")
  }

  @Test(.long) func theLimitOnMemoryInventsNoLongOutage() throws {
    let cluster = Self.healthy.then {
      for round in 1...300 {
        $0.fail([1], toReach: [3], during: round * 60...round * 60 + 1, Self.refused)
        $0.start(3, at: Double(round * 60 + 2), term: 2)
      }
    }
    let claims = try cluster.claims()
    #expect(claims.count { $0.hasSuffix("down n3") } == 300)
    #expect(!claims.contains { $0.contains("unreachable") || $0.contains("NotListening") })
  }
}
