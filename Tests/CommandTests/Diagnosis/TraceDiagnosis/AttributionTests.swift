import RaftTraceTestSupport
import Testing

@Suite("A fault is attributed to the right server and cause", .long, .serialized)
struct AttributionTests {
  /// The paragraph about the state and the whole screen, each as one line.
  private func screen(_ logs: [String: [String]]) throws -> (state: String, all: String) {
    let sandbox = try Sandbox()
    for (name, lines) in logs { try sandbox.write(lines.joined(separator: "\n") + "\n", to: "\(name).log") }
    let paragraphs = try sandbox.run("raft-trace check *.log").output.split(separator: "\n\n").map {
      $0.split(whereSeparator: \.isWhitespace).joined(separator: " ")
    }
    return (try #require(paragraphs.dropFirst().first), paragraphs.joined(separator: " "))
  }

  @Test func aMissingLeaderComesBeforeTheTimeoutsThatItCauses() throws {
    let own = "4d1e77a0b3c95f28"
    let peers = ["6b02c8e1f7a43d59", "9f35d0a2c6e81b74"]
    let rounds = [6, 7].flatMap { term in
      ([
        "is starting a new election at term \(term - 1)", "became candidate at term \(term)",
        "received vote from \(own) at term \(term)",
      ] + peers.map { "[logterm: 5, index: 40] sent vote request to \($0) at term \(term)" })
      .map { "Mar 04 05:06:0\(term) oak etcd[7]: \(own) \($0)" }
    }
    let timeout = "Mar 04 05:06:08 oak etcd[7]: publish error: etcdserver: request timed out"
    let (state, all) = try screen(["oak": rounds + [timeout]])
    #expect(state.hasPrefix("FAULT \(own) has no leader"), "\(all)")
    #expect(all.contains("request timed out"), "\(all)")
  }

  @Test func aPeersIdentifierAndItsAddressAreOneServer() throws {
    let failure =
      #"[ERROR] storage.raft: failed to appendEntries to: peer="{Voter vault-1 10.0.0.8:8201}" error="dial tcp 10.0.0.8:8201: i/o timeout""#
    let silence = "[WARN]  storage.raft: failed to contact: server-id=vault-1 time="
    let lines = [failure, silence + "2.5s", silence + "5.5s", failure, silence + "9.5s", failure]
    let (state, all) = try screen([
      "vault": lines.enumerated().map { "2031-03-04T05:06:\(10 + 3 * $0).100Z \($1)" }
    ])
    #expect(state.ranges(of: /vault-1|10\.0\.0\.8/).count == 1, "\(all)")
    #expect(all.contains("including that of 10.0.0.8:8201,") && !all.contains("stand for the same"), "\(all)")
  }

  @Test func bothPeersWithExpiredCertificatesAreNamed() throws {
    let errors = ["192.0.2.11", "192.0.2.12"].flatMap {
      [
        "[ERR] raft: Failed to make RequestVote RPC to \($0):8300: remote error: bad certificate",
        "[ERR] consul.rpc: failed to read byte: tls: failed to verify client's certificate: "
          + "x509: certificate has expired or is not yet valid from=\($0):40100",
      ]
    }
    let lines = errors + ["[WARN] raft: Election timeout reached, restarting election"]
    let (state, all) = try screen([
      "elm": lines.enumerated().map { "2031/03/04 05:06:1\($0) \($1)" }
    ])
    #expect(state.contains("the certificates of 192.0.2.11:8300 and 192.0.2.12:8300 have expired"), "\(all)")
  }

  @Test func runningOutOfMemoryExplainsTheStepDownThatFollows() throws {
    let (state, all) = try screen([
      "fir": [
        "2031-03-04 05:06:07.100 [JRaft-LogManager-Disruptor-0] ERROR com.alipay.sofa.jraft.util.LogExceptionHandler - "
          + "Handle LogManagerImpl disruptor event error",
        "java.lang.OutOfMemoryError: Java heap space",
        "2031-03-04 05:06:07.500 [JRaft-StepDownTimer-0] WARN  com.alipay.sofa.jraft.core.NodeImpl - "
          + "Node <orders/192.0.2.1:7000> steps down when alive nodes don't satisfy quorum, term=4, "
          + "deadNodes=192.0.2.2:7000,192.0.2.3:7000, conf=192.0.2.1:7000,192.0.2.2:7000,192.0.2.3:7000",
      ]
    ])
    #expect(state.contains("192.0.2.1:7000 has no leader, probably because it ran out of memory"), "\(all)")
  }

  @Test func theResetOfOneStreamDoesNotExplainAMissingMetaLeader() throws {
    let (state, all) = try screen([
      "ash": [
        "05:06:07.100000 [WRN] Resetting stream cluster state for 'SHOP > orders'",
        "05:06:40.100000 [INF] JetStream cluster no metadata leader",
        "05:06:41.100000 [WRN] Error applying entries to 'SHOP > orders': first sequence mismatch",
        "05:07:05.100000 [INF] JetStream cluster no metadata leader",
      ].map { "[7] 2031/03/04 " + $0 }
    ])
    let first = try #require(state.split(separator: ". ").first)
    #expect(first.contains("has no leader") && !first.contains("stored state"), "\(all)")
    #expect(!all.contains(/([Cc]ause:|because) [Tt]he stored state/), "\(all)")
  }

  /// With one broken link, it depends on which server fails next.
  @Test(arguments: [
    (1, "One more failure can stop the cluster"), (2, "One more failure probably stops the cluster"),
  ])
  func aFollowerThatOnlyTheLeaderMissesMayStillVote(reporters: Int, sentence: String) throws {
    let ids = ["4d1e77a0b3c95f28", "6b02c8e1f7a43d59", "9f35d0a2c6e81b74"]
    let voters = ids.compactMap { UInt64($0, radix: 16) }.map(String.init).joined(separator: " ")
    func log(_ i: Int) -> [String] {
      let start =
        [
          "I | etcdserver: name = n\(i + 1)",
          "I | etcdserver: starting member \(ids[i]) in cluster 5c7e19d3a8b04f62",
          "I | raft: newRaft \(ids[i]) [peers: [], term: 0, commit: 0, applied: 0, lastindex: 0, lastterm: 0]",
          "I | raft: \(ids[i]) became follower at term 1",
          "I | raft: \(ids[i]) switched to configuration voters=(\(voters))",
        ]
        + ids.indices.map {
          "I | etcdserver/membership: added member \(ids[$0]) [http://192.0.2.\($0 + 1):2380] to cluster 5c7e19d3a8b04f62"
        } + [
          "I | raft: \(ids[i]) became \(i == 0 ? "leader" : "follower") at term 2",
          "I | raft: raft.node: \(ids[i]) elected leader \(ids[0]) at term 2",
        ]
      let errors = [
        "40.100000 W | rafthttp: lost the TCP streaming connection with peer \(ids[2]) (stream Message reader)",
        "40.200000 E | rafthttp: failed to read \(ids[2]) on stream Message (read tcp 192.0.2.\(i + 1):40100->192.0.2.3:2380: i/o timeout)",
        "40.300000 I | rafthttp: peer \(ids[2]) became inactive (message send to peer failed)",
        "45.100000 W | rafthttp: health check for peer \(ids[2]) could not connect: dial tcp 192.0.2.3:2380: i/o timeout",
      ]
      return (start.map { "07.100000 " + $0 } + (i < reporters ? errors : [])).map {
        "2031-03-04 05:06:" + $0
      }
    }
    let (state, all) = try screen(["n1": log(0), "n2": log(1), "n3": log(2)])
    #expect(state.contains(/n3 is (probably )?unreachable/) && state.contains(sentence), "\(all)")
  }

  @Test func manySnapshotsInACorrectSimulationAreNoFinding() throws {
    let sandbox = try Sandbox()
    let outcome = try sandbox.run(
      """
      raft-trace simulate --seed 77161 --servers 5 --features snapshots,pre-vote,check-quorum,transfer \
        --max-steps 2500 -o trace.ndjson && raft-trace check trace.ndjson
      """)
    try #require(sandbox.text(of: "trace.ndjson").ranges(of: "snapshotInstalled").count >= 20)
    #expect(outcome.status == 0, "\(outcome)")
    #expect(outcome.output.contains("\n\nThe check found no wrong step."), "\(outcome)")
    // The chapters count the snapshots, which is no finding.
    #expect(outcome.output.contains(/20\s+installed\s+snapshots/), "\(outcome)")
    let rest = outcome.output.replacing(/20\s+installed\s+snapshots/, with: "")
    #expect(!rest.contains(/[Ss]napshot|[Ww]arning|Also seen|To confirm/), "\(outcome)")
  }
}
