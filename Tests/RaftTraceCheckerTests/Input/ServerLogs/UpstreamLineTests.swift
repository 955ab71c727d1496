import RaftTraceChecker
import RaftTraceTestSupport
import Testing
import TraceFormat

/// The lines are synthetic, and follow the format strings of the upstream sources.
@Suite("Verdicts on the lines of Kafka 4 and NuRaft")
struct UpstreamLineTests {
  private func check(_ logs: [String]...) throws -> CheckReport {
    let sources = logs.enumerated().map { i, lines in
      ByteSource(bytes: Array(lines.map { $0 + "\n" }.joined().utf8), name: "n\(i).log")
    }
    return try TestTrace(sources: sources).check()
  }

  private static func state(_ name: String, epoch: Int, vote: Int?) -> String {
    let key = vote.map { "Optional[ReplicaKey(id=\($0), directoryId=<undefined>)]" } ?? "Optional.empty"
    return name == "Follower"
      ? "FollowerState(fetchTimeoutMs=2000, epoch=\(epoch), leader=1, leaderEndpoints=Endpoints(endpoints="
        + "{ListenerName(CONTROLLER)=c1/<unresolved>:9093}), votedKey=\(key), voters=[1, 2, 3])"
      : "\(name)State(epoch=\(epoch), leaderId=OptionalInt.empty, votedKey=\(key), highWatermark=Optional.empty)"
  }

  private func transitions(_ states: String...) -> [String] {
    zip(states, ["null"] + states).map {
      "[2031-05-06 07:08:01,250] INFO [RaftManager id=3] Completed transition to \($0) from \($1) "
        + "(org.apache.kafka.raft.QuorumState)"
    }
  }

  @Test(
    "Kafka 4 shows a vote in three states", arguments: ["Unattached", "Prospective", "Follower"], [1, 2])
  func kafkaVotes(name: String, second: Int) throws {
    let first = Self.state("Unattached", epoch: 5, vote: 1)
    let next = Self.state(name, epoch: 5, vote: second)
    let voted = try check(transitions(Self.state("Unattached", epoch: 4, vote: nil), first, next))
    #expect(voted.status(.oneVotePerTerm) == (second == 1 ? .held : .violated))
    let recovered = try check(transitions(first, next))
    #expect(recovered.status(.oneVotePerTerm) == (second == 1 ? .held : .violated))
    #expect([voted, recovered].allSatisfy { $0.verdict == (second == 1 ? .conforms : .violates) })
  }

  @Test(
    "The vote of the previous state is not a vote of the new epoch",
    arguments: ["Unattached", "Prospective", "Follower"])
  func kafkaPreviousState(name: String) throws {
    let log = transitions(
      Self.state("Unattached", epoch: 5, vote: 1), Self.state(name, epoch: 6, vote: nil),
      Self.state(name, epoch: 6, vote: 2))
    #expect(try check(log).verdict == .conforms)
  }

  @Test("A Kafka 4 leader that moves to a later epoch has led the earlier one")
  func kafkaFormerLeader() throws {
    let leader =
      "Leader(localReplicaKey=ReplicaKey(id=3, directoryId=<undefined>), epoch=5, epochStartOffset=9)"
    let former = Array(transitions(leader, Self.state("Unattached", epoch: 6, vote: nil)).dropFirst())
    let follower = transitions(
      Self.state("Unattached", epoch: 4, vote: nil), Self.state("Follower", epoch: 5, vote: nil)
    ).map { $0.replacing("RaftManager id=3", with: "RaftManager id=2") }
    #expect(try check(former, follower).violated == [.electionSafety])
  }

  private static let nuRaft = "2031.06.01 10:00:00.000001 [ 77 ] {} <Information> RaftInstance: "

  private func elected(_ server: Int) -> [String] {
    [
      "[VOTE INIT] my id \(server), my role candidate, term 2, log idx 5, log term 1, priority (target 1 / mine 1)",
      "Server is elected as leader for term 2",
    ].map { Self.nuRaft + $0 }
  }

  @Test("NuRaft's leader field may be stale or empty", arguments: [1, -1])
  func nuRaftLeaderField(leader: Int) throws {
    let follower = [
      Self.nuRaft + "[BECOME FOLLOWER] term 2", Self.nuRaft + "new configuration: log idx 5, prev log idx 1",
      "my id: 2, leader: \(leader), term: 2",
    ]
    #expect(try check(follower, elected(3)).verdict == .conforms)
    #expect(try check(elected(1), elected(3)).violated == [.electionSafety])
  }
}
