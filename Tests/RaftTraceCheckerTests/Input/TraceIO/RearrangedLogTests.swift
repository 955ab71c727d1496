import RaftTraceChecker
import RaftTraceTestSupport
import Testing
import TraceFormat

@Suite("Cutting, reversing, joining, exporting and omitting logs neither makes nor hides a violation")
struct RearrangedLogTests {
  private static let seeds =
    1...TestScale.value(quick: 1, full: 12) * TestScale.seeds(full: 1).upperBound

  /// Whether the report says CONFORMS without a remark on the order or a suspected violation.
  private func isPlain(_ result: CheckResult) -> Bool {
    let report = result.report
    return report.verdict == .conforms && report.orderDoubts.isEmpty && report.serversInSeveralFiles.isEmpty
      && !result.diagnosis.warnings.contains { $0.kind.category == .suspectedViolation }
  }

  @Test(.long, arguments: TestScale.sample(RearrangedSample.Run.all), TestScale.sample([false, true]))
  func `A healthy or recovered run never violates, and a violating run never plainly conforms`(
    run: RearrangedSample.Run, isComplete: Bool
  ) throws {
    let clean = try RearrangedSample(unchanged: run).check(isComplete: isComplete)
    #expect(isPlain(clean) == (run.kind != .violating))
    #expect(run.kind != .violating || !isComplete || clean.verdict == .violates)
    #expect(clean.report.recording.lifetimes.later.isEmpty == (run.kind != .recovered))
    var verdicts: [Verdict] = []
    for seed in Self.seeds {
      var random = SeededRandom(seed: seed * 1000 + UInt64(run.salt) * 2 + (isComplete ? 1 : 0))
      let sample = try RearrangedSample(run, using: &random)
      let result = try sample.check(isComplete: isComplete)
      if run.kind != .violating {
        #expect(result.verdict != .violates, "seed \(seed): \(sample)")
      } else if sample.hasAllLogs {
        #expect(!isPlain(result), "seed \(seed): \(sample)")
      }
      if sample.hasAllLogs { verdicts.append(result.verdict) }
    }
    // Doubting everything would satisfy the rule above.
    #expect(verdicts.count { $0 == clean.verdict } * 2 >= max(verdicts.count, 1))
  }

  @Test(
    .long,
    arguments: [
      ("etcd-wipe-all", UInt64(3114), false), ("etcd-wipe-all", 7114, false), ("etcd-wipe-all", 8115, true),
      ("etcd-wipe-all", 15079, true), ("nomad-peers-file", 5121, true), ("etcd-restore", 20076, false),
      ("etcd-restore", 23076, false), ("etcd-restore-new-token", 13097, true),
      ("etcd-3.5/s1b-default-level", 13222, false),
    ])
  func `A recovery is not accused if the order of its lines is in doubt`(
    name: String, seed: UInt64, isComplete: Bool
  ) throws {
    let run = try #require(RearrangedSample.Run.all.first { $0.description.hasSuffix("/\(name)") })
    var random = SeededRandom(seed: seed)
    let sample = try RearrangedSample(run, using: &random)
    #expect(try sample.check(isComplete: isComplete).verdict != .violates, "\(sample)")
  }

  @Test(.long) func `A repeated line before a start belongs to the new process`() throws {
    let run = try #require(RearrangedSample.Run.all.first { $0.description.hasSuffix("/etcd-wipe-all") })
    let sources = try RearrangedSample(unchanged: run).files.map { file in
      let lines = String(decoding: file.bytes, as: UTF8.self).split(separator: "\n")
      let repeated = lines.flatMap { $0.contains("became follower at term 0") ? [$0, $0] : [$0] }
      #expect(repeated.count == lines.count + 2)
      return ByteSource(bytes: Array((repeated.joined(separator: "\n") + "\n").utf8), name: file.path)
    }
    let result = try TraceChecker.check(sources: sources, options: CheckOptions())
    #expect(result.verdict == .conforms)
    #expect(result.report.recording.lifetimes.later.count == 1)
  }
}
