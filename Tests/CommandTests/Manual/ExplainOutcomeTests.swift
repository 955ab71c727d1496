import RaftTraceTestSupport
import Testing

@Suite("explain knows the words in capitals, and the values of --fail-on")
struct ExplainOutcomeTests {
  @Test(
    arguments: TestScale.sample([
      ("NO FAULT", "state of a cluster"), ("UNKNOWN", "state of a cluster"), ("OUTAGE", "state of a cluster"),
      ("outage", "value of --fail-on"), ("step", "value of --fail-on"), ("ALREADY MINIMAL", "minimize"),
    ]))
  func word(name: String, said: String) throws {
    #expect(try Sandbox().run("raft-trace explain '\(name)'").words.contains(said))
  }
}
