import Testing
import TraceFormat

@Suite("Help")
struct HelpTests {
  @Test(
    "A help page shows examples before its usage line",
    arguments: [
      "", "view", "minimize", "diff", "render", "convert", "simulate", "explore", "hunt", "formats",
      "explain",
      "dialect",
    ])
  func examples(command: String) throws {
    let help = try Sandbox().run("raft-trace \(command) --help").output
    let examples = try #require(help.firstRange(of: "\n\nExamples:\n  raft-trace "))
    let usage = try #require(help.firstRange(of: "USAGE:"))
    #expect(examples.lowerBound < usage.lowerBound)
  }

  @Test("The dialect page lists every parameter", arguments: ["dialect", "help dialect"])
  func dialect(command: String) throws {
    let outcome = try Sandbox().run("raft-trace \(command)")
    #expect(outcome.status == 0)
    for parameter in SourceDialect.parameterHelp {
      #expect(outcome.output.contains("\n  \(parameter)\n      "), "\(parameter)")
    }
  }
}
