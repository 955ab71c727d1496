import Foundation
import RaftTraceChecker
import RaftTraceTestSupport
import Testing
import TraceFormat

@Suite("Random runs of correct Raft raise no alarm, whatever is hidden")
struct SimulationTests {
  /// As many as the variable SEEDS says.
  private static let seeds =
    TestScale.seeds(quick: 8, full: 8)

  @Test("Runs that show all of it conform, and decide every property", .long)
  func whole() {
    var decided: Set<PropertyKind> = []
    for seed in Self.seeds {
      let trace = SimulatedCluster.run(seed: seed)
      expectNoAlarm(trace.check(), "seed \(seed)")
      decided.formUnion(trace.check().properties.filter { $0.status == .held }.map(\.kind))
    }
    #expect(Set(PropertyKind.all.filter { !$0.isAboutClients }).subtracting(decided).isEmpty)
  }

  /// A trace that omits single events cannot claim to be complete.
  private static let variants: [(Hiding.Extent, Bool)] =
    Hiding.Extent.allCases.map { ($0, false) } + [(.fields, true), (.details, true), (.kinds, true)]

  @Test("Less of a run conforms as well", arguments: TestScale.sample(variants))
  func hidden(_ extent: Hiding.Extent, isComplete: Bool) {
    for seed in Self.seeds {
      var hiding = Hiding(extent, seed: seed, keepsCompleteness: isComplete)
      let trace = hiding.apply(to: SimulatedCluster.run(seed: seed))
      expectNoAlarm(trace.check(), "seed \(seed), rate \(hiding.rate)")
    }
  }
}
