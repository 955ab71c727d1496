import RaftTraceTestSupport
import Testing

@testable import TraceFormat

@Suite("Modules in which TLC leaves a counterexample")
struct TLAModuleReaderTests {
  private static let first =
    "[currentTerm |-> (n1 :> 0 @@ n2 :> 0), votedFor |-> (n1 :> Nil @@ n2 :> Nil), state |-> (n1 :> Follower @@ n2 :> Follower)]"
  private static let second =
    first.replacing("n1 :> 0", with: "n1 :> 1").replacing("n1 :> Nil", with: "n1 :> n1")
    .replacing("n1 :> Follower", with: "n1 :> Candidate")

  @Test("Beside each counterexample: a sequence of states")
  func trace() throws {
    let text = """
      ---- MODULE M_TTrace_17 ----
      EXTENDS M

      _next == i = Len(_TETrace)

      trace == IODeserialize("M_TTrace_17.bin", TRUE)

      trace ==
          <<
          (\(Self.first)),
          (\(Self.second))
          >>
      ----
      """
    let reading = try StateFixtures.read(text)
    #expect(reading.errors.isEmpty)
    #expect(
      reading.lines.map { String($0.drop { $0 != " " }.dropFirst()) } == [
        "start", "start", "campaignStarted", "roleChanged candidate", "vote n1 true",
      ])
  }

  @Test("With -dumpTrace tla: steps with their actions, in any order")
  func dump() throws {
    let step =
      "<<<<1, \(Self.first)>>, [name |-> \"Timeout\", context |-> [i |-> n1], parameters |-> <<\"i\">>], <<2, \(Self.second)>>>>"
    let text =
      "---- MODULE dump ----\nLOCAL INSTANCE TLC\n\nCounterExample == \n\t[action |-> {\(step)}, state |-> {<<1, \(Self.first)>>}]\n\n===="
    let reading = try StateFixtures.read(text)
    #expect(reading.errors.isEmpty && reading.lines.count == 5)
  }

  @Test("A module without a counterexample is refused with what is missing")
  func none() throws {
    let reading = try StateFixtures.read("---- MODULE M ----\n_next == _TETrace\n====")
    #expect(reading.errors.count == 1)
  }
}
