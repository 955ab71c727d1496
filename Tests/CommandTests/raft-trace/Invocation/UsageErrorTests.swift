import RaftTraceTestSupport
import Testing

@Suite("Suggestions for the habits of other programs")
struct UsageErrorTests {
  private static let trace = "samples/vote-forgotten/trace.ndjson"

  @Test(
    "--verbose suggests --details", arguments: TestScale.sample(["check --verbose", "check -v", "--verbose"]))
  func verbose(words: String) throws {
    let outcome = try Sandbox().run("raft-trace \(words) \(Self.trace)")
    #expect(outcome.status == 64)
    #expect(outcome.errors.contains("Did you mean '--details'?"), "\(outcome)")
  }

  @Test("A command without --details does not suggest it")
  func verboseWithoutDetails() throws {
    let outcome = try Sandbox().run("raft-trace convert --verbose \(Self.trace)")
    #expect(outcome.status == 64)
    #expect(!outcome.errors.contains("--details"), "\(outcome)")
  }

  @Test("A diagram as the last input suggests -o, whether it is missing or was drawn before")
  func outputWithoutOption() throws {
    let sandbox = try Sandbox()
    let missing = try sandbox.run("raft-trace render \(Self.trace) out.svg")
    #expect(missing.status == 66)
    #expect(missing.errors.contains("use '-o out.svg'"), "\(missing)")
    _ = try sandbox.run("raft-trace render -o out.svg \(Self.trace)")
    #expect(try sandbox.run("raft-trace render \(Self.trace) out.svg").errors.contains("use '-o out.svg'"))
  }

  @Test(
    "Other inputs do not suggest -o",
    arguments: TestScale.sample([
      ("missing.log", 66, "missing.log: no such file"),
      ("pasted.md", 65, "pasted.md: found text without any line about Raft"),
      ("missing.svg -o x.svg", 66, "missing.svg: no such file"),
    ]))
  func realInput(words: String, status: Int, error: String) throws {
    let outcome = try Sandbox().run("echo notes > pasted.md; raft-trace render \(Self.trace) \(words)")
    #expect(!outcome.errors.contains("use '-o"), "\(outcome)")
    #expect(Int(outcome.status) == status && outcome.errors.contains(error), "\(outcome)")
  }
}
