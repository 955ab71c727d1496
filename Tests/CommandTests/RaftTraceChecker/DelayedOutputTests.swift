import RaftTraceChecker
import RaftTraceTestSupport
import Testing

@Suite("Late output does not make a correct run look wrong", .long)
struct DelayedOutputTests {
  @Test func noneViolatesAndAtMostOneInAHundredIsInconclusive() throws {
    var reorderedCount = 0
    var inconclusive: [String] = []
    for seed in TestScale.seeds(quick: 1, full: 150) {
      var run = DelayedOutput(seed: seed)
      for delay in DelayedOutput.Delay.allCases {
        let (verdict, isReordered) = try run.check(with: delay)
        #expect(verdict != .violates, "seed \(seed), \(delay)")
        if isReordered { reorderedCount += 1 }
        if verdict == .inconclusive { inconclusive.append("seed \(seed), \(delay)") }
      }
    }
    print("\(inconclusive.count) of \(reorderedCount) delayed recordings are inconclusive")
    #expect(reorderedCount > 0)
    #expect(100 * inconclusive.count <= reorderedCount, "\(inconclusive)")
  }
}
