import Foundation
import RaftTraceChecker
import RaftTraceTestSupport
import Testing
import TraceFormat

/// The result of checking the logs of a real run.
struct Incident {
  let result: CheckResult

  init(_ name: String, in parent: String = "Tests/Fixtures/Diagnosis/InjectedFaults") throws {
    let directory = "\(PackageFile.root)/\(parent)/\(name)"
    let logs = try FileManager.default.contentsOfDirectory(atPath: directory).filter {
      $0.hasSuffix(".log.gz")
    }
    result = try TraceChecker.check(paths: logs.sorted().map { "\(directory)/\($0)" })
  }

  init(recording name: String) throws { try self.init(name, in: "Tests/Clusters/Recordings") }

  var groups: [StatisticsReport.Group] { result.diagnosis.statistics?.groups ?? [] }

  var warnings: [WarningKind] { result.diagnosis.warnings.map(\.kind) }

  /// The history of the first group whose name contains a text.
  func history(_ name: String? = nil) throws -> ClusterHistory {
    try #require(groups.first { group in name.map(result.symbols[group.group].contains) ?? true }).history
  }

  /// A server's name up to its first dot or at sign.
  func name(_ server: ServerID) -> String {
    String(result.symbols.displayName(server).prefix { $0 != "." && $0 != "@" })
  }

  func leaders(_ history: ClusterHistory) -> [String] { history.leaderships.map { name($0.leader) } }

  /// How the processes of each server ended, for the servers with such an end.
  func ends(_ history: ClusterHistory) -> [String: [ClusterHistory.ProcessEnd.Manner]] {
    let ends = history.servers.map { (name($0.id), $0.processes.compactMap(\.end?.manner)) }
    return Dictionary(ends.filter { !$0.1.isEmpty }, uniquingKeysWith: +)
  }
}

extension ClusterHistory.Outage {
  /// Whether both bounds are known, contain a length in seconds and are at most `slack` seconds apart.
  func bounds(_ seconds: Double, slack: Double) -> Bool {
    guard let atMost else { return false }
    let lower = Double(atLeast ?? 0) / 1e9
    let upper = Double(atMost) / 1e9
    return lower <= seconds + 0.05 && seconds - 0.05 <= upper && upper - lower <= slack
  }
}
