import RaftModel
import RaftTraceChecker
import RaftTraceTestSupport
import Testing
import TraceFormat

@Suite("The replay raises no false alarm on logs of correct runs")
struct LogReplayAlarmTests {
  private func check(_ logs: [[Substring]], as format: InputFormat?, isWhole: Bool) throws -> CheckResult {
    var options = CheckOptions(reading: ReadingOptions(format: format))
    options.reading.assumesWholeLogs = isWhole
    let sources = logs.enumerated().map { number, lines in
      ByteSource(bytes: Array(lines.map { $0 + "\n" }.joined().utf8), name: "n\(number).log")
    }
    return try TraceChecker.check(sources: sources, options: options)
  }

  /// Expects no violation with lines dropped at random, and if the run is correct, no suspicion with all lines.
  ///
  /// - Returns: how many of the thinned logs lacked a step.
  @discardableResult
  private func expectNoAlarm(_ paths: [String], isCorrect: Bool = true, seeds: Int) throws -> Int {
    let logs = try paths.map { path in
      String(
        decoding: try LineReader(ByteSource(path: path)).readToEnd(lengthMaximum: 1 << 28), as: UTF8.self
      )
      .split(separator: "\n")
    }
    let whole = try check(logs, as: nil, isWhole: true)
    if isCorrect {
      #expect(whole.violations == [])
      #expect(whole.diagnosis.warnings.map(\.kind).filter { $0.category == .suspectedViolation } == [])
    }
    #expect(whole.deviations == [])
    #expect(whole.report.conformance?.replayedEvents == whole.report.events)
    var lacking = 0
    for seed in 0..<seeds {
      var random = SeededRandom(seed: UInt64(seed))
      let share = [2, 5, 20][seed % 3]
      let thinned = logs.map { $0.filter { _ in !random.isOnce(in: share) } }
      let result = try check(thinned, as: whole.files[0].format, isWhole: false)
      #expect(result.violations == [], "seed \(seed)")
      if result.diagnosis.warnings.contains(where: { $0.kind == .missingStep }) { lacking += 1 }
    }
    return lacking
  }

  private func sample(_ name: String) -> [String] {
    (1...3).map { "\(PackageFile.root)/samples/\(name)/n\($0).log" }
  }

  @Test("Samples with lines dropped at random have warnings and no violation", .long)
  func samples() throws {
    #expect(try expectNoAlarm(sample("etcd-leader-killed"), seeds: 9) > 0)
    try expectNoAlarm(sample("nats-double-vote"), isCorrect: false, seeds: 9)
  }

  @Test(
    "Real runs have no suspicion when whole, and no violation with lines dropped at random", .long,
    arguments: TestScale.sample(RealCluster.all.filter { !$0.losesData }))
  func real(cluster: RealCluster) throws {
    try expectNoAlarm(cluster.logs, seeds: 3)
  }

  @Test("Simulated runs conform as whole etcd logs", arguments: TestScale.sample(Features.all, quick: 2))
  func simulated(_ features: Features) throws {
    var options = SimulationOptions()
    options.seed = 1
    options.stepMaximum = 400
    var simulator = Simulator(features.model, options)
    var steps: [ModelStep] = []
    while let step = simulator.next() { steps.append(step) }
    let result = try EtcdLogs(steps, of: features.model).check(isWhole: true)
    #expect(result.violations == [])
    #expect(result.report.conformance?.status == .conforms && result.deviations.isEmpty)
  }
}
