import RaftTraceChecker
import TraceFormat

/// The logs of Vault servers, written line by line.
///
/// n1 leads, and n2 follows it.
struct WrittenVault: WrittenLogs {
  private var files: [String: String] = [:]

  init() {
    for host in 1...2 { join(host, as: host, at: 0) }
    log(1, at: 1, #"storage.raft: entering candidate state: node="Node at 10.0.0.1:8201 [Candidate]" term=2"#)
    log(1, at: 1, #"storage.raft: entering leader state: leader="Node at 10.0.0.1:8201 [Leader]""#)
  }

  mutating func log(_ host: Int, at second: Int, _ text: String, level: String = "INFO") {
    let time = "2031-03-04T10:00:\(second < 10 ? "0" : "")\(second).001Z"
    files["n\(host).log", default: ""] += "\(time) [\(level)]  \(text)\n"
  }

  /// Starts a process, which is sealed.
  mutating func start(_ host: Int, at second: Int) {
    log(host, at: second, "core: Initializing version history cache for core")
  }

  /// Starts Raft on a host, with the ID of server 1 or 2.
  mutating func join(_ host: Int, as server: Int, at second: Int) {
    let servers = (1...2).map { "{Suffrage:Voter ID:n\($0) Address:10.0.0.\($0 == server ? host : $0):8201}" }
    log(
      host, at: second,
      #"storage.raft: initial configuration: index=1 servers="[\#(servers.joined(separator: " "))]""#)
    log(
      host, at: second,
      #"storage.raft: entering follower state: follower="Node at 10.0.0.\#(host):8201 [Follower]" leader-address= leader-id="#
    )
  }

  mutating func refuse(_ host: Int, during period: ClosedRange<Int>) {
    for second in period {
      log(
        1, at: second,
        #"storage.raft: failed to heartbeat to: peer=10.0.0.\#(host):8201 error="dial tcp 10.0.0.\#(host):8201: connect: connection refused""#,
        level: "ERROR")
    }
  }

  func check() throws -> CheckResult {
    let sources = files.sorted { $0.key < $1.key }.map {
      ByteSource(bytes: Array($0.value.utf8), name: $0.key)
    }
    return try TraceChecker.check(sources: sources, options: CheckOptions())
  }
}
