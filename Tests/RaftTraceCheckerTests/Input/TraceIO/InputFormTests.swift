import RaftTraceChecker
import RaftTraceTestSupport
import Testing

@Suite("The form of an input changes neither the verdict nor the witnesses")
struct InputFormTests {
  /// The outcome of each sample without any form.
  private static let clean = InputSample.all.map { try? WrappedSample($0, in: []).check() }

  private func expectCleanOutcome(ofSample number: Int, in forms: [InputForm]) throws {
    let sample = InputSample.all[number]
    var expected = try #require(Self.clean[number])
    var outcome = try WrappedSample(sample, in: forms).check()
    if !forms.allSatisfy(\.citesLines) {
      expected = expected.withoutWitnesses
      outcome = outcome.withoutWitnesses
    }
    // Only hashicorp's own timestamps show that a member survived the wipe. One frame cuts them off, and around the
    // others the collector's times count, which these forms invent.
    let stages = forms.map(\.stage)
    let lacksTimes =
      "\(forms)".contains("JSON with a trimmed start")
      || stages.contains(.frame) && stages.contains(.collector)
    if sample.kind == .hashicorp, sample.violates, lacksTimes, outcome.verdict == .inconclusive {
      #expect(outcome.warnings == ["SuspectedTwoLeaders"], "\(sample) as \(forms)")
      return
    }
    #expect(outcome == expected, "\(sample) as \(forms)")
  }

  @Test(arguments: TestScale.sample(InputSample.all.indices, quick: 2))
  func `A clean sample has its known verdict`(number: Int) throws {
    let sample = InputSample.all[number]
    let outcome = try #require(Self.clean[number])
    #expect(outcome.verdict == (sample.violates ? .violates : .conforms))
    #expect(outcome.readErrors.isEmpty)
    #expect(sample.violates ? outcome.violations.allSatisfy { $0.count > 1 } : outcome.warnings.isEmpty)
  }

  @Test(.long, arguments: TestScale.sample(InputForm.all, quick: 1))
  func `One form`(form: InputForm) throws {
    let samples = InputSample.all.indices.filter { form.kinds.contains(InputSample.all[$0].kind) }
    // To keep the test short, the forms take turns with the healthy samples.
    let healthy = samples.filter { !InputSample.all[$0].violates }
    let turn = healthy[form.description.count % healthy.count]
    for number in samples where InputSample.all[number].violates || number == turn {
      try expectCleanOutcome(ofSample: number, in: [form])
    }
  }

  @Test(arguments: TestScale.sample(0..<36))
  func `A random combination of forms`(seed: Int) throws {
    var random = SeededRandom(seed: UInt64(seed))
    let number = seed % InputSample.all.count
    try expectCleanOutcome(
      ofSample: number, in: InputForm.combination(for: InputSample.all[number].kind, using: &random))
  }
}
