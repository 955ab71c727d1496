import Foundation
import RaftTraceChecker
import TraceFormat

/// The logs of three etcd servers, written line by line.
///
/// n1 is elected in term 2 after one second.
struct WrittenCluster: WrittenLogs {
  private var lines: [[(time: Double, text: String)]] = [[], [], []]
  private var offsets = [0.0, 0, 0]
  private var given = [1, 2, 3]
  private var since = -Double.infinity

  /// How many hours the journal's zone is ahead of the servers'; nil for plain logs.
  var journalZone: Int?

  static func id(_ server: Int) -> String { String(repeating: ["a1", "b2", "c3"][server - 1], count: 8) }

  init(logsVoters: Bool = true) {
    let voters = (1...3).map { "\(UInt64(Self.id($0), radix: 16) ?? 0)" }.joined(separator: " ")
    for server in 1...3 {
      start(server, at: 0, term: 0)
      if logsVoters { raft(server, at: 0.01, "switched to configuration voters=(\(voters))") }
      for peer in 1...3 where peer != server { connect(server, to: peer, at: 0.1) }
    }
    elect(1, term: 2, at: 1, by: [2, 3])
  }

  mutating func log(_ server: Int, at time: Double, _ text: String) {
    // A time without a fraction would stand for any moment in its second.
    lines[server - 1].append((time + 0.001, text))
  }

  /// A line of another program in the journal of a server's host, with its tag.
  mutating func journal(_ server: Int, at time: Double, _ line: String) {
    journalZone = journalZone ?? 0
    log(server, at: time, "@" + line)
  }

  mutating func raft(_ server: Int, at time: Double, _ text: String) {
    log(server, at: time, "I | raft: \(Self.id(server)) \(text)")
  }

  mutating func start(_ server: Int, at time: Double, term: Int) {
    let id = Self.id(server)
    let index = term * 50
    log(server, at: time, "I | etcdmain: etcd Version: 3.3.25")
    log(
      server, at: time,
      "I | raft: newRaft \(id) [peers: [], term: \(term), commit: \(index), applied: 0, lastindex: \(index), lastterm: \(term)]"
    )
  }

  mutating func shutDown(_ server: Int, at time: Double) {
    log(server, at: time, "N | pkg/osutil: received terminated signal, shutting down...")
  }

  mutating func connect(_ server: Int, to peer: Int, at time: Double) {
    log(server, at: time, "I | rafthttp: peer \(Self.id(peer)) became active")
  }

  mutating func campaign(_ server: Int, term: Int, at time: Double) {
    raft(server, at: time, "is starting a new election at term \(term - 1)")
    raft(server, at: time, "became candidate at term \(term)")
  }

  /// One failed election in each second of a period.
  mutating func campaign(_ server: Int, during period: ClosedRange<Int>) {
    for second in period { campaign(server, term: 3 + second - period.lowerBound, at: Double(second)) }
  }

  mutating func elect(_ leader: Int, term: Int, at time: Double, by voters: [Int]) {
    campaign(leader, term: term, at: time)
    raft(leader, at: time + 0.02, "became leader at term \(term)")
    for voter in voters {
      raft(voter, at: time + 0.01, "became follower at term \(term)")
      log(
        voter, at: time + 0.03,
        "I | raft: raft.node: \(Self.id(voter)) elected leader \(Self.id(leader)) at term \(term)")
    }
  }

  /// One failed probe in each second of a period.
  mutating func fail(_ servers: [Int], toReach peers: [Int], during period: ClosedRange<Int>, _ error: String)
  {
    for second in period {
      for server in servers {
        for peer in peers {
          log(
            server, at: Double(second),
            "W | rafthttp: health check for peer \(Self.id(peer)) could not connect: dial tcp 10.0.0.\(peer):2380: \(error)"
          )
        }
      }
    }
  }

  mutating func idle(_ servers: [Int], at time: Double) {
    for server in servers { log(server, at: time, "I | mvcc: finished scheduled compaction at 7 (took 1ms)") }
  }

  mutating func shiftClock(of server: Int, by seconds: Double) { offsets[server - 1] = seconds }

  mutating func keep(_ servers: [Int] = [1, 2, 3], since time: Double = -.infinity) {
    given = servers
    since = time
  }

  func check() throws -> CheckResult {
    let sources = given.map { server in
      var process = 4000
      let text = lines[server - 1].filter { $0.time >= since }.sorted { $0.time < $1.time }.map { line in
        let time = 36_000 + line.time + offsets[server - 1]
        let hour = Int(time) / 3600
        let minute = Int(time) / 60 % 60
        let clock = String(format: "%02d:%02d:%09.6f", hour, minute, time - Double(hour * 3600 + minute * 60))
        let own = "2031-03-04 \(clock) \(line.text)\n"
        guard let journalZone else { return own }
        if line.text.contains("etcd Version") { process += 1 }
        let prefix = String(
          format: "Mar 04 %02d:%02d:%02d n%d ", hour + journalZone, minute, Int(time) % 60, server)
        return prefix + (line.text.hasPrefix("@") ? "\(line.text.dropFirst())\n" : "etcd[\(process)]: \(own)")
      }
      return ByteSource(bytes: Array(text.joined().utf8), name: "n\(server).log")
    }
    return try TraceChecker.check(sources: sources, options: CheckOptions())
  }
}
