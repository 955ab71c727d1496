import RaftTraceTestSupport
import Testing

@Suite("The habits that a mapping declares", .long, .serialized)
struct MappingHabitTests {
  @Test func aMappingsHabitsAreChecked() throws {
    let sandbox = try Sandbox()
    try sandbox.write(
      """
      mapping: kv
      title: kv
      servers: {file: one}
      lines: [{text: "{time} {_:word} {message}"}]
      rules: [{line: "leading term {currentTerm}", event: roleChanged, set: {role: leader}}]
      habits: {retrySeconds: soon}

      """, to: "kv.yaml")
    try sandbox.write("2031-03-04T05:06:07Z INFO leading term 2\n", to: "n1.log")
    let errors = try sandbox.run("raft-trace check --mapping kv.yaml n1.log").errors
    #expect(errors.contains("kv.yaml:6") && errors.contains("a number of seconds"), "\(errors)")
  }
}
