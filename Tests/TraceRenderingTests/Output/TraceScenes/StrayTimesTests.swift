import RaftTraceChecker
import Testing
import TraceEvents
import TraceIO

@testable import TraceDiagrams
@testable import TraceRendering
@testable import TraceScenes

@Suite("Timestamps that contradict their neighbours")
struct StrayTimesTests {
  private static let year: Int64 = 365 * 86_400

  @Test(
    "A single wrong timestamp is found wherever it is, and a quiet month or a clock that is set back is not",
    arguments: [
      ([1, 2, -year, 4, 5], [2]), ([1, 2, 3_600, 3_600, 4, 5], [2, 3]), ([1, 2, 3, year], [3]),
      ([year, 2, 3, 4], [0]), ([-year, 2, 3], [0]), ([1, 2, 3, -year], [3]), ([1, year, 3], [1]),
      ([1, year + 2, year + 3, 4, year + 5], [1, 2, 4]),
      ([0, year / 12, year / 12 + 1, 0, year / 12 + 9], [0, 3]),
      ([1, 2, year / 12, year / 12 + 1, 3, 4], [2, 3]),
      ([1, 2, 3, year / 12], []), ([3_600, 3_601, 2, 3], []), ([1, 3, 2, 4], []),
    ] as [([Int64], Set<Int>)])
  func strays(_ seconds: [Int64], _ places: Set<Int>) {
    #expect(StrayTimes.places(in: seconds.map { WallTime(nanoseconds: $0 * 1_000_000_000) }) == places)
  }
}
