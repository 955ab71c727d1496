import RaftTraceTestSupport
import Testing

@Suite("A report mentions each state that only a habit excuses")
struct ExcusedStateTests {
  /// Eight lines, after which a leads term 1 and all have committed its entry.
  private static let beginning = """
    node=a term=1 role=candidate vote=a commit=0 log=[]
    node=b term=1 role=follower vote=a commit=0 log=[]
    node=c term=1 role=follower vote=a commit=0 log=[]
    node=a term=1 role=leader vote=a commit=0 log=[1]
    node=b term=1 role=follower vote=a commit=0 log=[1]
    node=a term=1 role=leader vote=a commit=1 log=[1]
    node=b term=1 role=follower vote=a commit=1 log=[1]
    node=c term=1 role=follower vote=a commit=1 log=[1]
    """
  /// Three more, in which b wins term 2 with the vote of c.
  private static let election = """
    node=b term=2 role=candidate vote=b commit=1 log=[1]
    node=c term=2 role=follower vote=b commit=1 log=[1]
    node=b term=2 role=leader vote=b commit=1 log=[1]
    """

  private func check(_ ending: String, options: String = "") throws -> Sandbox.Outcome {
    let sandbox = try Sandbox()
    try sandbox.write("\(Self.beginning)\n\(ending)\n", to: "run.log")
    return try sandbox.run("raft-trace check \(options) run.log")
  }

  private func json(_ ending: String) throws -> String {
    try check(ending, options: "--json").output.filter { !$0.isWhitespace }
  }

  @Test func `A lower term that may be printed late is not called a restart`() throws {
    let ending = """
      \(Self.election)
      node=c term=1 role=follower vote=a commit=1 log=[1]
      node=c term=2 role=follower vote=b commit=1 log=[1]
      """
    let outcome = try check(ending)
    #expect(outcome.status == 0, "\(outcome)")
    #expect(outcome.words.contains("A term falls at run.log:12, which may be a restart or a late print."))
    #expect(!outcome.words.contains("restarted") && !outcome.words.contains("restarts"), "\(outcome)")
    #expect(try json(ending).contains(#""ignoredDecreaseLine":12"#))
    #expect(try check(ending, options: "--every-step").words.hasPrefix("VIOLATES TermMonotonic"))
  }

  @Test func `JSON has the line of a restart that no line marks`() throws {
    let ending = "\(Self.election)\nnode=c term=0 role=follower vote=None commit=0 log=[]"
    let json = try json(ending)
    #expect(json.contains(#""assumedStarts":[12]"#) && !json.contains("ignoredDecreaseLine"), "\(json)")
  }

  @Test func `JSON has the line of a commit index that falls`() throws {
    let ending = """
      node=a term=1 role=leader vote=a commit=1 log=[1,1]
      node=b term=1 role=follower vote=a commit=1 log=[1,1]
      node=a term=1 role=leader vote=a commit=2 log=[1,1]
      node=b term=1 role=follower vote=a commit=2 log=[1,1]
      node=b term=1 role=follower vote=a commit=1 log=[1,1]
      """
    let json = try json(ending)
    #expect(json.contains(#""ignoredDecreaseLine":13"#) && !json.contains("assumedStarts"), "\(json)")
  }

  @Test(arguments: [
    (
      "node=c term=1 role=candidate vote=a commit=1 log=[1]",
      "was taken to ask for pre-votes.", "Otherwise record the role as preCandidate."
    ),
    (
      "node=c term=2 role=candidate vote=a commit=1 log=[1]",
      "A candidate still shows its vote of an earlier term at run.log:9", "must set votedFor to itself"
    ),
  ])
  func `A candidate without its own vote gets a remark`(ending: String, remark: String, advice: String) throws
  {
    let outcome = try check(ending)
    #expect(outcome.status == 0 && outcome.words.contains(remark), "\(outcome)")
    #expect(try check(ending, options: "--details").words.contains(advice))
  }

  @Test func `A leader that clears its own vote departs from Figure 2`() throws {
    let ending = "node=a term=1 role=leader vote=None commit=1 log=[1]"
    let outcome = try check(ending)
    #expect(outcome.status == 0 && outcome.words.contains("cleared its vote"), "\(outcome)")
    #expect(try check(ending, options: "--fail-on step").status == 1)
  }

  @Test func `A negative snapshot term stands for none`() throws {
    let outcome = try Sandbox().run(
      "raft-trace check --every-step Tests/Fixtures/Verdict/StatesInAnyForm/snapshot-without-term.log")
    #expect(outcome.status == 0 && outcome.words.hasPrefix("CONFORMS"), "\(outcome)")
  }
}
