import RaftTraceChecker
import RaftTraceTestSupport
import Testing
import TraceFormat

/// Logs in which the lines of several programs stand, or of several processes of one.
@Suite("A line's prefix identifies its server, and proves nothing about any other")
struct LogSourceTests {
  private func check(_ files: [(name: String, log: String)]) throws -> CheckReport {
    try TestTrace(sources: files.map { ByteSource(bytes: Array(($0.log + "\n").utf8), name: $0.name) })
      .check()
  }

  private func check(_ log: String) throws -> CheckReport { try check([("all.log", log)]) }

  @Test(
    "Two processes of one journal may be of two clusters",
    arguments: [
      """
      Mar 07 10:00:01 hv1 ovsdb-server[812]: ovs|00041|raft|INFO|server 51aa is leader for term 9
      Mar 07 10:00:02 hv1 ovsdb-server[835]: ovs|00041|raft|INFO|server 7c01 is leader for term 9
      Mar 07 10:00:03 hv1 ovsdb-server[812]: ovs|00042|raft|INFO|server 51ab is leader for term 10
      """,
      """
      {"_PID":"812","SYSLOG_IDENTIFIER":"ovsdb-server","_HOSTNAME":"hv1","MESSAGE":"ovs|00041|raft|INFO|server 51aa is leader for term 9"}
      {"_PID":"835","SYSLOG_IDENTIFIER":"ovsdb-server","_HOSTNAME":"hv1","MESSAGE":"ovs|00041|raft|INFO|server 7c01 is leader for term 9"}
      """,
      """
      Mar 07 10:00:01 hv1 consul[77]: 2031-03-07T10:00:01.100Z [INFO]  agent.server.raft: election won: term=31 tally=2
      Mar 07 10:00:02 hv1 nomad[78]: 2031-03-07T10:00:02.100Z [INFO]  nomad.raft: election won: term=5 tally=2
      """,
      """
      2031-03-07T10:00:01.100Z [INFO]  agent.server.raft: election won: term=31 tally=2
      2031-03-07T10:00:02.100Z [INFO]  storage.raft: election won: term=5 tally=2
      """,
      """
      Mar 07 10:00:01 hv1 clickhouse-keeper[77]: 2031.03.07 10:00:01.100000 [ 12 ] {} <Information> RaftInstance: === LEADER (term 31) ===
      Mar 07 10:00:02 hv1 clickhouse-keeper[78]: 2031.03.07 10:00:02.100000 [ 12 ] {} <Information> RaftInstance: === LEADER (term 5) ===
      """,
    ])
  func processes(_ log: String) throws { expectNoAlarm(try check(log)) }

  @Test("A new process belongs to the server of the previous process, and is checked against it")
  func successor() throws {
    let log = """
      Mar 07 10:00:00 k1 systemd[1]: Started clickhouse-keeper.service.
      Mar 07 10:00:01 k1 clickhouse-keeper[77]: 2031.03.07 10:00:01.100000 [ 12 ] {} <Information> RaftInstance: === LEADER (term 31) ===
      Mar 07 10:00:04 k1 systemd[1]: clickhouse-keeper.service: Scheduled restart job.
      Mar 07 10:00:05 k1 clickhouse-keeper[91]: 2031.03.07 10:00:05.100000 [ 12 ] {} <Information> RaftInstance:    === INIT RAFT SERVER ===
      Mar 07 10:00:06 k1 clickhouse-keeper[91]: 2031.03.07 10:00:06.100000 [ 12 ] {} <Information> RaftInstance: === LEADER (term 30) ===
      """
    let report = try check([("all.log", log)])
    #expect(report.servers.count == 1)
    #expect(report.violations.compactMap(\.property) == [.termMonotonic])
  }

  @Test("An election win that names no server, pasted after a follower's lines, makes no second leader")
  func pastedElection() throws {
    let head = "2031-03-07T10:00:01.100Z [INFO]  raft: "
    let start =
      "initial configuration: index=1 servers=\"[{Suffrage:Voter ID:a Address:a:1} {Suffrage:Voter ID:b Address:b:1}]\""
    let won = "election won: term=5 tally=2"
    let pasted = [start, #"entering follower state: follower="Node at a:1 [Follower]""#, won]
    let own = [start, won, #"entering leader state: leader="Node at b:1 [Leader]""#]
    let report = try check(
      [("a.log", pasted), ("b.log", own)].map { ($0, $1.map { head + $0 + "\n" }.joined()) })
    #expect(report.status(.electionSafety) == .held && report.verdict == .conforms)
  }

  @Test(
    "Servers are distinguished by a collector's metadata",
    arguments: [
      #"{"_HOSTNAME":"hv1","_PID":"7","MESSAGE":"2031-03-07T10:00:01.100Z [INFO]  raft: election won: term=5 tally=2"}"#,
      #"2031-03-07T10:00:01Z {app="x", pod="consul-1"} 2031-03-07T10:00:01.100Z [INFO]  raft: election won: term=5 tally=2"#,
      #"{"labels":{"pod":"consul-1"},"line":"2031-03-07T10:00:01.100Z [INFO]  raft: election won: term=5 tally=2"}"#,
      "2031-03-07T10:00:01.100Z [INFO]  raft: election won: term=5 tally=2\tconsul-1",
    ])
  func collectors(_ line: String) throws {
    let other = line.replacing("consul-1", with: "consul-2").replacing("hv1", with: "hv2")
    #expect(try check([("all.log", line + "\n" + other)]).servers.count == 2)
  }

  @Test("A line whose object names no server is not attributed to the server of the previous line")
  func unnamed() throws {
    func line(_ key: String, _ term: Int) -> String {
      #"{\#(key),"MESSAGE":"2031-03-07T10:00:01.100Z [INFO]  raft: election won: term=\#(term) tally=2"}"#
    }
    let lines = [
      line(#""_HOSTNAME":"hv1""#, 9), line(#""_HOSTNAME":"hv2""#, 31), line(#""_TRANSPORT":"stdout""#, 12),
    ]
    expectNoAlarm(try check(lines.joined(separator: "\n")))
  }

  @Test("A reopened log file begins no process")
  func rotation() throws {
    let report = try check([
      (
        "n1.log",
        """
        2031-03-07T10:00:00.100Z|04711|vlog|INFO|opened log file /var/log/n1.log
        2031-03-07T10:00:01.100Z|04712|raft|INFO|term 6: 1380 ms timeout expired, starting election
        2031-03-07T10:00:01.200Z|04713|raft|INFO|term 6: elected leader by 2+ of 3 servers
        """
      )
    ])
    #expect(report.properties.first { $0.kind == .electionSafety }?.status == .held)
  }

  @Test("A server that rejoins under another name does not inherit the earlier server's history")
  func rejoined() throws {
    let report = try check([
      ("n2.log", "2031-03-07T10:00:01.100Z|00621|raft|INFO|server 51aa is leader for term 6"),
      (
        "n3.log",
        """
        2031-03-07T10:00:01.000Z|00998|raft|INFO|term 6: elected leader by 2+ of 3 servers
        2031-03-07T10:09:01.000Z|00002|raft|INFO|local server ID is 7c01
        """
      ),
    ])
    expectNoAlarm(report)
  }

  @Test("A re-created cluster is detected, whatever its lines' order and frame")
  func recreatedCluster() throws {
    func incarnation(_ second: Int, leader: Int) -> [String] {
      (1...3).flatMap { n in
        [
          "n\(n) | 2031-03-07T10:0\(second):00.10\(n)Z [INFO]  raft: initial configuration: index=0 servers=[]",
          "n\(n) | 2031-03-07T10:0\(second):00.20\(n)Z [INFO]  raft: entering follower state: follower=\"Node at 10.9.0.\(n):8300 [Follower]\" leader-address= leader-id=",
        ]
      } + [
        "n\(leader) | 2031-03-07T10:0\(second):03.100Z [DEBUG] raft: vote granted: from=n\(leader) term=2 tally=1",
        "n\(leader) | 2031-03-07T10:0\(second):03.200Z [INFO]  raft: election won: term=2 tally=2",
        "n\(leader) | 2031-03-07T10:0\(second):03.300Z [INFO]  raft: pipelining replication: peer=\"{Voter n\(leader % 3 + 1) 10.9.0.\(leader % 3 + 1):8300}\"",
      ]
    }
    let lines = incarnation(1, leader: 1) + incarnation(5, leader: 2)
    expectNoAlarm(try check(lines.joined(separator: "\n")))
    expectNoAlarm(try check(lines.reversed().joined(separator: "\n")))
  }

  @Test("Elections of a queue are safe where no two nodes say that they lead one term", arguments: [1, 2])
  func queueLeaders(term: Int) throws {
    let head =
      "2031-03-07 10:00:01.100000+00:00 [notice] <0.512.0> queue 'q' in vhost '/': candidate -> leader in term: "
    let report = try check([("a.log", head + "1"), ("b.log", head + "\(term)")])
    #expect(report.status(.electionSafety) == (term == 1 ? .notObservable : .held))
    expectNoAlarm(report)
  }
}
