import RaftTraceTestSupport
import Testing

@Suite("State graphs of render and explore", .long)
struct StateGraphCommandTests {
  @Test("Several traces are one graph, in which each violation has its file and line")
  func each() throws {
    let sandbox = try Sandbox()
    let outcome = try sandbox.run(
      "raft-trace render --each samples/tutorial-replication/lo*.ndjson -o all.svg")
    #expect(
      outcome.errors.hasPrefix("all.svg: showing 2 traces, folded by roles and terms"), "\(outcome.errors)")
    let text = try sandbox.text(of: "all.svg")
    for words in ["2 of 2 traces have a violation", "matching.ndjson:", "formed.ndjson:"] {
      #expect(text.contains(words), "\(words)")
    }
  }

  @Test("A large layout runs in a child process, and is folded further if that exceeds the time limit")
  func timeLimit() throws {
    let sandbox = try Sandbox()
    let explore = """
      raft-trace explore --terms 1 --log-length 0 --messages 2 --restarts 0 --only ElectionSafety --no-symmetry \
      --fold none --max-nodes 51 --graph space.svg --max-layout-seconds
      """
    let patient = try sandbox.run(explore + " 600")
    #expect(patient.errors.contains("not folded") && !patient.errors.contains("further"), "\(patient.errors)")
    #expect(try sandbox.text(of: "space.svg").contains("<title>s50</title>"))
    let hasty = try sandbox.run(explore + " 0")
    #expect(hasty.status == 0)
    #expect(
      hasty.errors.contains("folded further because the layout of 51 nodes exceeded"), "\(hasty.errors)")
    #expect(try sandbox.text(of: "space.svg").contains("folded by roles"))
  }

  @Test("Names that mean something to Graphviz or XML stay text")
  func names() throws {
    let sandbox = try Sandbox()
    let outcome = try sandbox.run(
      #"""
      sed 's/n1/<b>\\\\N/g; s/n2/\&lt;\\u0007/g' samples/vote-forgotten/trace.ndjson > t.ndjson \
      && raft-trace render t.ndjson -o one.svg && raft-trace render --each t.ndjson -o each.svg
      """#)
    #expect(outcome.status == 0, "\(outcome.errors)")
    for file in ["one.svg", "each.svg"] {
      let text = try sandbox.text(of: file)
      #expect(
        text.contains("&lt;b&gt;\\N") && text.contains("&amp;lt;") && !text.contains("\u{7}"), "\(file)")
    }
  }

  @Test(
    "A wrong projection is a usage error",
    arguments: [
      ("explore --fold roles", "--fold needs --graph"),
      ("explore --graph g.svg --fold votes", "Unknown projection 'votes'"),
      ("explore --graph g.svg --fold server:n9", "The servers are n1, n2, n3."),
      ("render --each samples/vote-forgotten -o t.mmd", "apply only to a state graph"),
    ])
  func mistakes(_ arguments: String, _ message: String) throws {
    let outcome = try Sandbox().run("raft-trace " + arguments)
    #expect(outcome.status == 64)
    #expect(outcome.errors.contains(message), "\(outcome.errors)")
  }
}
