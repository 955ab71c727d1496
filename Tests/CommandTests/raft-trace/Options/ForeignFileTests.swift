import RaftTraceTestSupport
import Testing

@Suite("No command replaces a file that could be an input")
struct ForeignFileTests {
  private static let trace = "samples/vote-forgotten/trace.ndjson"

  @Test func aForgottenNameKeepsTheFirstTable() throws {
    let sandbox = try Sandbox()
    for server in ["n1", "n2", "n3"] {
      let rows = String(repeating: "\(server),1,F,[1],0\n", count: 12)
      try sandbox.write("node,term,role,log,commit\n" + rows, to: "\(server).csv")
    }
    let recording = try sandbox.text(of: "n1.csv")
    let outcome = try sandbox.run("raft-trace convert -o *.csv")
    #expect(outcome.status == 64)
    #expect(outcome.errors.contains("--force"))
    #expect(try sandbox.text(of: "n1.csv") == recording)
  }

  @Test func aForgottenNameKeepsALogInWordsOfItsOwn() throws {
    let sandbox = try Sandbox()
    for server in 1...3 { try sandbox.write("S\(server) rules era 2\n", to: "s\(server).txt") }
    let command = "raft-trace minimize --line 'leader=S{server} rules era {term}' -o s?.txt"
    #expect(try sandbox.run(command).status == 64)
    #expect(try sandbox.text(of: "s1.txt") == "S1 rules era 2\n")
    #expect(try sandbox.run("\(command) --force").status == 0)
  }

  @Test(
    arguments: TestScale.sample(
      [
        ("convert \(trace) -o", "mine"),
        ("minimize \(trace) -o", "mine"),
        ("render \(trace) -o", "mine.svg"),
        ("view \(trace) --no-open -o", "mine.html"),
        ("diff \(trace) \(trace) -o", "mine.html"),
        ("stats \(trace) --timeline", "mine.svg"),
        ("simulate -o", "mine"),
        ("hunt -o", "mine"),
        ("explore -o", "mine"),
        ("explore --graph", "mine.svg"),
      ], quick: 2))
  func everyCommandRefuses(command: String, file: String) throws {
    let sandbox = try Sandbox()
    try sandbox.write("S1 rules era 2\n", to: file)
    let outcome = try sandbox.run("raft-trace \(command) \(file)")
    #expect(outcome.status == 64)
    #expect(outcome.errors.contains("was not written by raft-trace"))
    #expect(try sandbox.text(of: file) == "S1 rules era 2\n")
  }

  @Test func anEmptyFileAndAnEarlierOutputAreReplaced() throws {
    let command = "raft-trace convert \(Self.trace) -o mine"
    #expect(try Sandbox().run("touch mine && \(command) && \(command)").status == 0)
  }
}
