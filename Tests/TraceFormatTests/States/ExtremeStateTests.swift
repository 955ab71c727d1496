import RaftTraceTestSupport
import Testing

@testable import SpecTraces
@testable import TraceFormat

@Suite("Extreme indices in the states of a specification")
struct ExtremeStateTests {
  private func state(_ variable: String, _ value: Int64) -> SpecState {
    var state = StateFixtures.state(terms: [1], logs: [[1]], commits: [1])
    state.variables[variable] = .byServer([.integer(value)])
    return state
  }

  @Test("lastApplied far beyond the log applies only the entries that exist")
  func lastApplied() throws {
    let events = try StateFixtures.tell([state("lastApplied", 0), state("lastApplied", .max)]).events
    #expect(events.count { $0.kind.name == .applied } == 1)
  }

  @Test("A log that would continue beyond the largest integer is an error")
  func logOffset() {
    #expect(throws: StateError.self) { try StateFixtures.tell([state("logOffset", .max)]) }
  }
}
