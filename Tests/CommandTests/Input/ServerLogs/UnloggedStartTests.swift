import RaftTraceTestSupport
import Testing

@Suite("With a custom mapping, a new process without a startup line is reported as a restart", .long)
struct UnloggedStartTests {
  @Test(arguments: [
    ("T3 C0", false, true), ("T0 C0", false, true), ("T3 C4", false, false), ("T2 C9", false, false),
    ("T3 C0", true, false),
  ])
  func fall(to state: String, isComplete: Bool, isRestart: Bool) throws {
    let mapping = """
      {mapping: m, title: m, dialect: {isComplete: \(isComplete)}, lines: [{text: "{server} {message}"}],
       rules: [{line: "T{currentTerm} C{commitIndex}", event: observed}]}
      """
    let outcome = try Sandbox().run(
      "echo '\(mapping)' > m.yaml; printf 'a %s\\n' 'T3 C8' 'T3 C9' '\(state)' > a.log; raft-trace check --mapping m.yaml a.log"
    )
    #expect(outcome.output.hasPrefix(isRestart ? "INCONCLUSIVE" : "VIOLATES"))
    #expect(outcome.output.contains("a restart was assumed\n  a.log:3 ") == isRestart)
  }
}
