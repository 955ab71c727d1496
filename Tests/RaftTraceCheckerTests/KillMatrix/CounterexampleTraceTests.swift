import RaftModel
import RaftTraceChecker
import RaftTraceTestSupport
import Testing

@Suite("The trace of a counterexample")
struct CounterexampleTraceTests {
  private func trace(_ name: String) throws -> CounterexampleTrace {
    let mutation = try #require(MutationCatalogue.named(name))
    let shortest = try #require(try mutation.counterexamples().counterexamples.first)
    var behavior = Behavior(initialState: mutation.model.initialState)
    for step in try Scenario(shortest.lines, in: mutation.model).steps {
      behavior.append(step.action, step.after)
    }
    return CounterexampleTrace(behavior, of: mutation.model)
  }

  @Test("It ends with the faulty step if that step shows")
  func exact() throws {
    let trace = try trace("read-without-heartbeat")
    #expect(trace.isRejected)
    #expect(trace.addedStepCount == 0)
  }

  @Test("It continues until the fault shows")
  func continued() throws {
    let trace = try trace("membership-on-commit")
    #expect(trace.isRejected)
    #expect(trace.addedStepCount == 2)
  }
}
