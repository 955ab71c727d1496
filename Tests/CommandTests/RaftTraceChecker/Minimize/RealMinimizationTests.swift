import RaftTraceTestSupport
import Testing

@Suite("Violations in real logs and traces are minimized", .long, .serialized)
struct RealMinimizationTests {
  @Test(
    "Logs of real clusters",
    arguments: [
      "dqlite/s8-restored-backup-loses-commits", "etcd-3.4/s8b-wipe-one-loses-commits",
      "etcd-3.5/s8-wipe-majority", "hashicorp-1.7/s8b-wipe-majority", "nats-2.9/s8b-wipe-majority",
      "ovsdb-3.1/s8-restored-backup-loses-commits", "pysyncobj/s8-default-no-journal",
    ])
  func cluster(name: String) throws { try expectMinimized(RealCluster(name).logs) }

  @Test(
    "Traces of faulty servers and counterexamples of model checkers",
    .enabled(if: ExternalFolder.traces.isGiven, "\(ExternalFolder.traces.skipReason)"),
    arguments: try violatingTraces())
  func trace(path: String) throws { try expectMinimized([path]) }

  private static func violatingTraces() throws -> [String] {
    let folder = ExternalFolder.traces
    var paths = try folder.files(
      in: "etcd-raft-faulty", "itf", "sandtable", "tlc",
      endingIn: [".mut.ndjson", ".json", ".txt", ".out.gz"])
    for run in ["c2_CIMON", "c2_SMS", "le_no_quorum", "le_volatile_vote"] {
      paths += try ["error-graph.json", "console.txt"].map { try folder.path("fizzbee/\(run)/\($0)") }
    }
    return paths
  }

  /// Expects that the result still violates, has no more lines or steps than the input, and is 1-minimal.
  private func expectMinimized(_ paths: [String]) throws {
    let files = paths.map(RecordedRun.quoted).joined(separator: " ")
    let sandbox = try Sandbox()
    let outcome = try sandbox.run(
      "raft-trace minimize --max-candidates 20000 --json -o small.ndjson \(files)")
    #expect(outcome.status == 0, "\(outcome.errors)")
    let report = try JSONValue(outcome.output)
    #expect(report["oneMinimal"] == .boolean(true), "\(outcome.output)")
    let before = report["before"]
    let after = report["after"]
    let steps = Self.number(after?["steps"])
    let events = Self.number(after?["events"])
    if let steps, let all = Self.number(before?["steps"]) {
      #expect(steps <= all)
    } else {
      #expect(try #require(events) < #require(Self.number(before?["events"])))
    }
    let check = try sandbox.run("raft-trace check small.ndjson")
    #expect(check.status == 1)
  }

  private static func number(_ value: JSONValue?) -> Int128? {
    if case .integer(let number)? = value { number } else { nil }
  }
}
