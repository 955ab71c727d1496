import RaftTraceChecker
import RaftTraceTestSupport
import Testing

/// Files that are one trace: a sample, a correct run, the logs of a real cluster, a trace of etcd's raft library.
struct TraceSource: Sendable, CustomTestStringConvertible {
  let testDescription: String
  let paths: [String]

  static let all = samples + correctRuns + etcdLogs + libraryTraces

  /// The correct runs, and the other sources without a violation.
  ///
  /// A source that cannot be read is included, so that its tests fail.
  static let conforming =
    correctRuns
    + TestScale.sample(samples + etcdLogs + libraryTraces).filter {
      (try? $0.read().check().verdict) != .violates
    }

  func read() throws -> TestTrace { try TestTrace(paths: paths) }

  /// The logs of a folder are one trace, and each native trace is one.
  private static let samples = PackageFile.names(in: "samples") { !$0.contains(".") }.flatMap { name in
    let files = files(in: "samples/\(name)")
    let logs = files.filter { $0.hasSuffix(".log") }
    let traces = files.filter { $0.hasSuffix(".ndjson") }
    return (logs.isEmpty ? [] : [TraceSource("samples/\(name)", logs)]) + traces.map { TraceSource($0, [$0]) }
  }

  private static let correctRuns = files(in: "Tests/Fixtures/Verdict/CorrectRuns").map {
    TraceSource($0, [$0])
  }

  private static let etcdLogs = ["etcd-3.4", "etcd-3.4-capnslog", "etcd-3.5"].flatMap(RealCluster.runs(of:))
    .map { TraceSource($0.name, $0.logs) }

  /// Empty without the external folder, in which case `TransformationTests.libraryTraces` is skipped or fails.
  static let libraryTraces: [TraceSource] = {
    let paths = try? ExternalFolder.traces.files(
      in: "etcd-raft", "etcd-raft-faulty", endingIn: [".ndjson", ".ndjson.gz"])
    return (paths ?? []).map { TraceSource($0, [$0]) }
  }()

  /// - Parameter name: abridged to its last two parts.
  private init(_ name: String, _ paths: [String]) {
    testDescription = name.split(separator: "/").suffix(2).joined(separator: "/")
    self.paths = paths
  }

  private static func files(in folder: String) -> [String] {
    PackageFile.names(in: folder).map { "\(PackageFile.root)/\(folder)/\($0)" }
  }
}
