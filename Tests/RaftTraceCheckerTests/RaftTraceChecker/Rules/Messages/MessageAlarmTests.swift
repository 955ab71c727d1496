import RaftModel
import RaftTraceChecker
import RaftTraceTestSupport
import Testing
import TraceFormat

/// Correct runs, reduced to their messages, must raise no alarm.
///
/// `SEEDS=2000 swift test --filter MessageAlarmTests` takes a larger sample.
@Suite struct MessageAlarmTests {
  private static let seedCount = TestScale.seeds(quick: 12, full: 60).upperBound

  @Test(.long) func `No way of recording a correct run's messages raises an alarm`() {
    var testedCommits = 0
    for seed in 1...Self.seedCount {
      var random = SeededRandom(seed: seed)
      let model = RaftModel.random(using: &random)
      var walk = WeightedWalk(model, seed: seed)
      var recording = MessageRecording((0..<250).compactMap { _ in walk.next() }, of: model)
      func expectNoAlarm(_ form: String) {
        let report = recording.check()
        let found = "\(report.conformance?.departures.first as Any) \(report.violations.first as Any)"
        #expect(report.verdict != .violates && report.deviations.isEmpty, "seed \(seed), \(form): \(found)")
        testedCommits += report.properties.first { $0.kind == .commitQuorum }?.facts ?? 0
      }
      recording.dialect.isComplete = seed.isMultiple(of: 2)
      if seed.isMultiple(of: 3) { recording.dialect.durability = .atOnce }
      expectNoAlarm("in order")
      recording.dialect.isComplete = false
      recording.blurOrder(using: &random)
      if seed.isMultiple(of: 4) { recording.hideMatchIndices() }
      if seed.isMultiple(of: 5) { recording.groupByServer() }
      expectNoAlarm("without the lock")
    }
    #expect(testedCommits > 0)
  }

  @Test(.long) func `No way of recording configurations, pre-votes and reads raises an alarm`() {
    var changes = 0
    for seed in 1...Self.seedCount {
      var random = SeededRandom(seed: seed)
      let model = RaftModel.random(using: &random)
      var walk = WeightedWalk(model, seed: seed)
      var recording = MessageRecording(
        (0..<400).compactMap { _ in walk.next() }, of: model, showsState: true, followsGuide: true)
      func expectNoAlarm(_ form: String) {
        let report = recording.check()
        let found = "\(report.conformance?.departures.first as Any) \(report.violations.first as Any)"
        #expect(report.verdict != .violates && report.deviations.isEmpty, "seed \(seed), \(form): \(found)")
      }
      changes += recording.events.count { $0.kind.name == .configurationProposed }
      expectNoAlarm("as in the guide")
      recording.hidePreCandidates()
      if random.isOnce(in: 3) {
        recording.hide(.configurationInUse)
      } else {
        recording.hideConfigurationsInStates()
      }
      if random.isOnce(in: 2) { recording.hide(.configurationProposed) }
      expectNoAlarm("with fewer fields")
      // A recording must show each change in some way.
      if recording.events.contains(where: {
        [.configurationInUse, .configurationProposed].contains($0.kind.name)
      }) {
        recording.hideSomeStates(using: &random)
      }
      recording.blurOrder(using: &random)
      if random.isOnce(in: 3) { recording.hideMatchIndices() }
      if random.isOnce(in: 3) { recording.groupByServer() }
      expectNoAlarm("without the lock")
    }
    #expect(changes > 0)
  }

  @Test(.long) func `The state after all steps, or after some, raises no alarm`() {
    for seed in 1...Self.seedCount {
      var random = SeededRandom(seed: seed)
      let model = RaftModel.random(using: &random)
      var walk = WeightedWalk(model, seed: seed)
      var recording = MessageRecording((0..<250).compactMap { _ in walk.next() }, of: model, showsState: true)
      func expectNoAlarm(_ form: String) {
        let report = recording.check()
        let found =
          "\(report.conformance?.departures.first?.values as Any) \(report.violations.first?.values as Any)"
        #expect(report.verdict != .violates && report.deviations.isEmpty, "seed \(seed), \(form): \(found)")
      }
      expectNoAlarm("after each step")
      recording.hideSomeStates(using: &random)
      recording.blurOrder(using: &random)
      if seed.isMultiple(of: 4) { recording.hideMatchIndices() }
      if seed.isMultiple(of: 5) { recording.groupByServer() }
      expectNoAlarm("now and then")
    }
  }
}
