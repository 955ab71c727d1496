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
    let events = try StateFixtures.interpret([state("lastApplied", 0), state("lastApplied", .max)]).events
    #expect(events.count { $0.kind.name == .applied } == 1)
  }

  @Test("A bag with billions of copies of a message is an error", arguments: [2, 1 << 32, Int64.max])
  func copies(count: Int64) throws {
    let message = "[mtype |-> RequestVoteRequest, mterm |-> 1, msource |-> n1, mdest |-> n2]"
    let bag = Array("(\(message) :> \(count))".utf8)
    let states = [.sequence([]), try TLAValueScanner.value(bag.span)].map {
      StateFixtures.state(terms: [1, 1], messages: $0)
    }
    if count == 2 {
      #expect(try StateFixtures.interpret(states).events.count { $0.kind.name == .messageSent } == 2)
    } else {
      #expect(throws: StateError.self) { try StateFixtures.interpret(states) }
    }
  }

  @Test("A log that would continue beyond the largest integer is an error")
  func logOffset() {
    #expect(throws: StateError.self) { try StateFixtures.interpret([state("logOffset", .max)]) }
  }
}
