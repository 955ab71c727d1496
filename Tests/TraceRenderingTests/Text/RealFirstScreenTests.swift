import RaftTraceChecker
import RaftTraceTestSupport
import Testing
import TraceFormat
import TraceRendering

@Suite(
  "The first screen of a real cluster agrees with what was done to it",
  .enabled(
    if: SharedFiles.nearest != nil, "no folder 'shared' with real logs lies beside or above the package"))
struct RealFirstScreenTests {
  /// Something that the script of a scenario did.
  private struct Action {
    var time: Int64
    var name: String
    var line: String
  }

  /// All scenarios if `REAL` is set, otherwise those with short logs.
  private static let scenarios: [String] = {
    let short = [
      "etcd-3.5/s1b-default-level", "etcd-3.4/s3-partition-leader", "hashicorp-1.7/s2-kill9-leader",
      "hashicorp-1.7/s5-members-transfer", "hashicorp-1.7/s8b-wipe-majority", "ovsdb-3.1/s1q-default-level",
    ]
    guard SharedFiles.root != nil else { return short }
    return SharedFiles.names(in: "logs").filter { $0 != "issues" && $0 != "README.md" }.flatMap { system in
      SharedFiles.names(in: "logs/\(system)").filter { $0.hasPrefix("s") }.map { "\(system)/\($0)" }
    }
  }()

  private static let second: Int64 = 1_000_000_000

  @Test(arguments: scenarios)
  func scenario(_ name: String) throws {
    let folder = try #require(SharedFiles.nearest) + "/logs/" + name
    let logs = (1...4).flatMap { ["\(folder)/n\($0).log", "\(folder)/n\($0).log.gz"] }
    let result = try TraceChecker.check(paths: logs.filter { (try? ByteSource(path: $0)) != nil })
    #expect(ReportText(result).text.split(separator: "\n", omittingEmptySubsequences: false).count <= 25)
    if name.contains("/s1") { #expect(result.diagnosis.warnings.map(\.name) == []) }

    let actions = try actions(in: folder)
    let sentences = Sentences(symbols: result.symbols)
    // Some logs have whole seconds, and the clocks of one kind of scenario are up to 2.5 s off.
    let slack =
      name.contains("skew") ? 3 * Self.second : name.contains("capnslog") ? Self.second : Self.second / 10
    for group in try #require(result.diagnosis.statistics).groups {
      for (previous, row) in zip(group.leaders, group.leaders.dropFirst()) {
        guard let change = row.change, let from = previous.elected.time, let to = row.elected.time else {
          continue
        }
        let between = actions.filter {
          $0.time >= from.nanoseconds - slack && $0.time <= to.nanoseconds + slack
        }
        let old = sentences.name(previous.leader)
        let causes = between.filter { explains($0, change.reason, leader: old) }
        #expect(
          !causes.isEmpty || !needsAction(change.reason),
          "\(old), term \(row.term): \(String(describing: change.reason))")
        guard change.reason == .died, !name.contains("skew"), let kill = causes.first,
          let bounds = row.gap.duration
        else { continue }
        let outage = to.nanoseconds - kill.time
        #expect(bounds.lower.value ?? 0 <= outage + slack, "term \(row.term)")
        #expect(bounds.upper.value ?? .max >= outage - slack, "term \(row.term)")
      }
    }
    guard case .lostState(let losses, _)? = result.diagnosis.story?.cause else { return }
    let damage = actions.filter {
      $0.name.contains("wiped") || $0.name.contains("replaced") || name.contains("no-journal")
    }
    for server in losses.compactMap(\.server).map(sentences.name) {
      #expect(damage.contains { $0.line.contains("\"\(server)\"") }, "\(server) lost nothing")
    }
  }

  /// Elections can also fail by chance, so these reasons need no action.
  private func needsAction(_ reason: FindingReason?) -> Bool {
    ![.higherTerm, .unknown, nil].contains(reason)
  }

  private func explains(_ action: Action, _ reason: FindingReason?, leader: String) -> Bool {
    let isAboutLeader = action.line.contains("\"node\": \"\(leader)\"")
    let isCommand = ["api", "etcdctl", "ovs-appctl"].contains(action.name)
    let isPartition = action.name == "partition" && action.line.contains("[\"\(leader)\"]")
    switch reason {
    case .died?: return action.name == "kill -9" && isAboutLeader
    case .stopped?: return action.name == "SIGTERM" && isAboutLeader
    case .transfer?:
      return isAboutLeader
        && (action.name == "SIGTERM" || isCommand && action.line.contains(/transfer|move-leader/))
    case .removal?: return isCommand && action.line.contains(/remove|kick|leave/)
    case .quorumLost?, .steppedDownAlone?: return isPartition
    default: return isPartition || isAboutLeader && ["kill -9", "SIGSTOP", "SIGTERM"].contains(action.name)
    }
  }

  private func actions(in folder: String) throws -> [Action] {
    let bytes = try ByteSource(path: folder + "/events.jsonl").readToEnd(lengthMaximum: 1 << 24)
    return try String(decoding: bytes, as: UTF8.self).split(separator: "\n").map { line in
      let fields = try #require(line.firstMatch(of: /"t": "([^"]+)", "event": "([^"]+)"/))
      let time = try #require(WallTime(iso8601: String(fields.1)))
      // A run of etcdctl is recorded when it returns, which is after it took effect.
      let delay = fields.2 == "etcdctl" ? Self.second / 2 : 0
      return Action(time: time.nanoseconds - delay, name: String(fields.2), line: String(line))
    }
  }
}
