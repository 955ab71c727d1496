import RaftTraceTestSupport
import Testing

@Suite("--every-step is one promise for every input")
struct DeclarationStageTests {
  private static let messages = "Tests/Fixtures/Verdict/EveryStep/messages.ndjson"
  private static let events = "Tests/Fixtures/Verdict/EveryStep/events.jsonl"

  /// Line 9 commits an entry before any follower has it.
  private static let earlyCommit = """
    node=a term=0 role=follower vote=none log=[] commit=0
    node=b term=0 role=follower vote=none log=[] commit=0
    node=c term=0 role=follower vote=none log=[] commit=0
    node=a term=1 role=candidate vote=a log=[] commit=0
    node=b term=1 role=follower vote=a log=[] commit=0
    node=c term=1 role=follower vote=a log=[] commit=0
    node=a term=1 role=leader vote=a log=[] commit=0
    node=a term=1 role=leader vote=a log=[1] commit=0
    node=a term=1 role=leader vote=a log=[1] commit=1
    node=b term=1 role=follower vote=a log=[1] commit=0
    node=c term=1 role=follower vote=a log=[1] commit=0

    """

  private func run(_ command: String) throws -> Sandbox.Outcome {
    let sandbox = try Sandbox()
    try sandbox.write(Self.earlyCommit, to: "run.log")
    return try sandbox.run(command)
  }

  private func commands(in report: String) -> [String] {
    report.replacing(/\\\n\s+/, with: "").matches(of: /raft-trace [a-z]+ .*/).map { String($0.0) }
  }

  @Test func theSuggestedCommandProvesTheStep() throws {
    let copy = "cp Documentation/Verdicts/commit.jsonl ."
    let suggested = commands(in: try run("\(copy); raft-trace check --allow LogMatching commit.jsonl").output)
    #expect(suggested == ["raft-trace check --allow LogMatching --every-step commit.jsonl"])
    let outcome = try run("\(copy); \(try #require(suggested.first))")
    #expect(outcome.status == 1 && outcome.output.contains("> commit.jsonl:2 "), "\(outcome)")
  }

  @Test func theOrderOfOneFileIsAProof() throws {
    let outcome = try run("raft-trace check --every-step run.log")
    #expect(outcome.status == 1 && outcome.output.contains("> run.log:9 "), "\(outcome)")
  }

  @Test(
    "Lines without an order among the servers prove nothing by it",
    arguments: TestScale.sample([
      "sort -s -k1,1 run.log > joined.log; raft-trace check --every-step joined.log",
      "for n in a b c; do grep node=$n run.log > $n.log; done; raft-trace check --every-step a.log b.log c.log",
      "for n in a b c; do grep node=$n run.log > $n.log; done; raft-trace convert -o all.ndjson a.log b.log c.log;"
        + "raft-trace check --every-step all.ndjson",
      "sort -s -t, -k2,2 \(messages) > joined.ndjson; raft-trace check --every-step joined.ndjson",
    ]))
  func unorderedLines(command: String) throws {
    let outcome = try run(command)
    #expect(outcome.status == 0 && !outcome.output.contains("check --every-step"), "\(outcome)")
  }

  @Test(arguments: TestScale.sample(["convert", "minimize"]))
  func aWrittenTraceKeepsThePromise(command: String) throws {
    let outcome = try run(
      "raft-trace \(command) --every-step -o out.ndjson run.log > /dev/null; raft-trace check out.ndjson")
    #expect(outcome.status == 1 && outcome.words.contains("quorum"), "\(outcome)")
  }

  @Test func redactionCoversTheDeclaredVoters() throws {
    let rename = "sed 's/=a/=mallard/g;s/=b/=widgeon/g;s/=c /=gadwall /g' run.log > r.log"
    for (last, stored) in [("gadwall", #""servers":["#), ("gadwall,pintail", #""count":4"#)] {
      let output = try run("\(rename); raft-trace convert --redact --voters mallard,widgeon,\(last) r.log")
        .output
      #expect(output.contains(stored) && !output.contains(/mallard|widgeon|gadwall|pintail/), "\(output)")
    }
  }

  @Test(
    arguments: TestScale.sample(["--every-step", "--complete --voters 3", "--complete --voters n1,n2,n3"]))
  func declaredVotersReachTheReplay(options: String) throws {
    let correct = try run("raft-trace check \(options) \(Self.messages)")
    #expect(correct.status == 0 && !correct.output.contains(/Quorums were not|--voters is not/), "\(correct)")
    // Without line 23, no acknowledgement has reached the leader when it commits.
    let faulty = try run("sed 23d \(Self.messages) > t.ndjson; raft-trace check \(options) t.ndjson")
    #expect(faulty.status == 1 && faulty.output.contains("> t.ndjson:23 "), "\(faulty)")
  }

  @Test(.long) func aLateServerWithdrawsTheVoters() throws {
    let idle = #"{"event":"observed","server":"n2","after":{"commitIndex":1}}"#
    let late = #"{"event":"start","server":"n4"}"#
    let trace = "{ sed 23d \(Self.messages); yes '\(idle)' | head -17000; } > t.ndjson"
    let check = "raft-trace check --complete --voters 3 t.ndjson"
    #expect(try run("\(trace); \(check)").status == 1)
    let outcome = try run("\(trace); echo '\(late)' >> t.ndjson; \(check)")
    #expect(outcome.status == 0 && outcome.words.contains("Quorums were not checked"), "\(outcome)")
  }

  @Test(
    arguments: TestScale.sample([
      (
        "sed 's/ commit=.//' run.log > r.log; raft-trace check --every-step r.log", "no commit index was read"
      ),
      (
        "sed 's/ log=[^ ]*//;/node=[bc]/s/ commit=.//' run.log > r.log; raft-trace check --every-step r.log",
        "could not be compared"
      ),
      ("raft-trace check --trust-guess --every-step \(events)", "could not be compared"),
      ("raft-trace check --trust-guess --complete --voters 3 \(events)", "could not be compared"),
    ]))
  func anUnusedPromiseDoesNotConform(command: String, reason: String) throws {
    let outcome = try run(command)
    #expect(outcome.status == 2 && outcome.words.contains(reason), "\(outcome)")
  }

  @Test func anOptionThatCannotHelpIsNotSuggested() throws {
    let outcome = try run("raft-trace check --dialect coverage=partial run.log")
    #expect(!outcome.output.contains("--every-step"), "\(outcome)")
    #expect(outcome.status == 0)
    #expect(commands(in: outcome.output) == ["raft-trace view --dialect coverage=partial run.log"])
  }

  @Test(.long) func theProofOutlastsTheRemarks() throws {
    let unpack = "gzip -dc Tests/Fixtures/Verdict/Programs/lab-matchlen.log.gz > lab.log"
    let short = try run("\(unpack); raft-trace check lab.log").output
    #expect(!short.contains(/more line|Fields read|sentinel|Read \d/), "\(short)")
    #expect(short.count { $0 == "\n" } <= 24 && short.contains("> lab.log:93 "), "\(short)")
    #expect(commands(in: short) == ["raft-trace check --every-step lab.log"])
    let details = try run("\(unpack); raft-trace check --details lab.log").output
    #expect(details.contains("Fields read") && details.contains("sentinel"), "\(details)")
  }
}
