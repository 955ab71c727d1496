import RaftTraceChecker
import Testing
import TraceFormat

/// What single lines show about leaders whose elections are not in the logs.
@Suite struct LeaderSightingTests {
  /// Lines of hashicorp/raft, each at a second of one minute.
  private struct Excerpt: WrittenLogs {
    var lines: [(second: Int, text: String)]

    func check() throws -> CheckResult {
      let text = lines.map {
        "2031-03-04T10:00:\(10 + $0.second).100Z [WARN]  agent.server.raft: \($0.text)\n"
      }
      return try TraceChecker.check(
        sources: [ByteSource(bytes: Array(text.joined().utf8), name: "a.log")], options: CheckOptions())
    }
  }

  private static let refusal =
    "rejecting vote request since we have a leader: from=10.0.0.3:8300 leader=10.0.0.2:8300"

  private static func stepDown(silentAt seconds: [Int]) -> Excerpt {
    let silence = seconds.flatMap { second in
      [2, 3].map { (second, "failed to contact: server-id=10.0.0.\($0):8300 time=611ms") }
    }
    return Excerpt(
      lines: [(0, refusal)] + silence + [(40, "failed to contact quorum of nodes, stepping down")])
  }

  private static func leaders(_ lines: String...) throws -> [UnplacedLeader] {
    let logs = WrittenCluster().then { cluster in
      for (i, line) in lines.enumerated() { cluster.raft(1, at: Double(10 + i), line) }
      cluster.keep([1], since: 5)
    }
    return try #require(try logs.check().diagnosis.cluster).history.unplacedLeaders
  }

  @Test func onlyRepeatedRefusalsShowALeaderAtWork() throws {
    let once = try Excerpt(lines: [(0, Self.refusal)]).claims()
    #expect(once.contains("LeaderInOffice guessed leads ?") && !once.contains { $0.contains("lacksLeader") })
    let often = try Excerpt(lines: [0, 7, 14].map { ($0, Self.refusal) }).claims()
    #expect(often.contains("LeaderInOffice guessed current leads ?"))
    #expect(often.contains("NoLeaderKnown guessed current lacksLeader ?"))
  }

  @Test func aStepDownOutdatesTheLeaderThatTheServerNamedBefore() throws {
    let claims = try Self.stepDown(silentAt: []).claims()
    #expect(claims.contains("EndOfLeadership inferred leadershipEnded ?"))
    #expect(!claims.contains { $0.hasPrefix("LeaderInOffice") })
  }

  @Test func aLostLeaderHasLeftOnlyIfItsFollowerNamesAnother() throws {
    let hasLeft = try [3, 2].map { server in
      let loss = "heartbeat timeout reached, starting election: last-leader=10.0.0.\(server):8300"
      return try Excerpt(lines: [(0, loss), (9, Self.refusal)]).claims()
        .contains("EndOfLeadership guessed leadershipEnded ?")
    }
    #expect(hasLeft == [true, false])
  }

  @Test func onlyABriefSilenceOfTheFollowersPointsToTheLeader() throws {
    let causes = try [[40], [30, 35, 40]].map {
      try Self.stepDown(silentAt: $0).check().diagnosis.leadingIncident?.cause?.name
    }
    #expect(causes[0] == "FollowersSilentAtOnce" && causes[1] != causes[0])
  }

  @Test func aReplyToEntriesSuggestsALeaderUnlessItsRoleIsShown() throws {
    let reply =
      "[term: 52] received a MsgAppResp message with higher term from \(WrittenCluster.id(3)) [term: 53]"
    let led = try #require(try Self.leaders(reply).first)
    #expect(led.term == Term(52) && led.reason == .higherTerm && led.doubt == .leadership)
    #expect(try Self.leaders("became follower at term 52", reply).isEmpty)
  }

  @Test func eitherEndOfATransferShowsTheLeader() throws {
    let peer = WrittenCluster.id(2)
    let sent = try Self.leaders("sent MsgTimeoutNow to \(peer) after received MsgAppResp")
    #expect(sent.map(\.reason) == [.transfer] && sent.first?.heir != nil)
    let received = try Self.leaders(
      "[term 7] received MsgTimeoutNow from \(peer) and starts an election to get leadership.")
    #expect(received.map(\.reason) == [.transfer] && received.first?.witness != nil)
  }
}
