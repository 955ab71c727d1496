import RaftTraceTestSupport
import Testing

@Suite("A correct run is told in chapters", .long)
struct ChapterTests {
  private static let folder = "Tests/Fixtures/Story/RunsInChapters"
  private static let sample = "samples/partition-and-crash/trace.ndjson"
  private static let outputs = [
    "check", "check --output-format markdown", "render --output-format svg -o -",
    "render --output-format dot -o -",
    "render --output-format mmd -o -", "render --view sequence --output-format svg -o -",
  ]

  /// The output without the markup between the lines of a sentence.
  private func text(_ command: String) throws -> String {
    let outcome = try Sandbox().run(command)
    #expect(outcome.status == 0, "\(outcome)")
    return outcome.output.replacing(/<[^<>\n]*>/, with: " ").replacing(/\s+/, with: " ")
  }

  @Test("Each output has the faults, the loss, the recovery and the end", arguments: outputs)
  func wholeRun(output: String) throws {
    let text = try text("raft-trace \(output) \(Self.sample)")
    let expected = [
      "ash is cut off and loses 2 uncommitted entries, then elm crashes", "appends entries 2–3, never",
      "is connected again", "drops entries 2–3 of term 1", "restarts", "catches up to entry 4",
      "At the end oak leads term 3, and all have the 4 committed entries",
    ]
    for phrase in expected { #expect(text.contains(phrase), "\(phrase) is not in \(text)") }
  }

  @Test("Timestamps change no picture", arguments: ["svg", "dot", "mmd"])
  func timestamps(format: String) throws {
    let file = "\(Self.folder)/timestamps.ndjson"
    let timed = try text("cat \(file) | raft-trace render --output-format \(format) -o - -")
    let untimed = try text(
      #"sed 's/,"time":[0-9.]*//' \#(file) | raft-trace render --output-format \#(format) -o - -"#)
    #expect(timed == untimed)
    #expect(timed.contains("elm and oak have the 2 committed entries") && !timed.contains("DEGRADED"))
  }

  @Test("A simulator's run gets no operator's advice, unless it is declared to be a cluster's")
  func noAdvice() throws {
    let file = "\(Self.folder)/timestamps.ndjson"
    let report = try text("raft-trace check \(file)")
    #expect(report.contains("ash crashes") && !report.contains(/heartbeat|memory|DEGRADED/), "\(report)")
    #expect(try text("raft-trace check --kind cluster \(file)").contains("DEGRADED"))
    #expect(try Sandbox().run("raft-trace check --fail-on degraded \(file)").status == 1)
  }

  @Test("A test's clean-up is no outage", arguments: outputs)
  func cleanUp(output: String) throws {
    let text = try text("raft-trace \(output) \(Self.folder)/clean-up.ndjson")
    #expect(text.contains("At the end ash leads term 1") && text.contains("because the test ends"), "\(text)")
    #expect(!text.contains("crashes"), "\(text)")
  }

  @Test("A leader is not said to commit entries that none of its lines has")
  func commitBeyondLeader() throws {
    let text = try text("raft-trace check \(Self.folder)/commit-beyond-leader.ndjson")
    #expect(text.contains("n1 commits entries 1–2") && !text.contains(/commits entries \d–5/), "\(text)")
  }

  @Test("Printed states get all lanes and inferred arrows")
  func printedStates() throws {
    let text = try Sandbox().run(
      "raft-trace render --output-format mmd -o - \(Self.folder)/printed-states.jsonl"
    ).output
    #expect(text.contains("participant oak") && text.contains("drops entries 2–3"), "\(text)")
    #expect(text.contains("elm->>oak: RequestVote(term 2) (inferred)"), "\(text)")
    #expect(text.contains("elm->>ash: entry 2 (inferred)"), "\(text)")
    #expect(!text.contains("cut off"), "No line shows a partition.")
  }

  @Test("A violation without messages gets the appends, and the arrows of its quorum")
  func violation() throws {
    let text = try Sandbox().run(
      "raft-trace render --output-format mmd -o - \(Self.folder)/figure-8-states.jsonl"
    )
    .output
    #expect(text.contains("Note over s1: leader in term 2<br/>appends entry 2 of term 2"), "\(text)")
    #expect(text.contains("Note over s5: leader in term 3<br/>appends entry 2 of term 3"), "\(text)")
    #expect(text.contains("s1->>s2: entry 2 (inferred)") && text.contains("participant s4"), "\(text)")
  }

  @Test(
    "A log that is truncated in several steps has one loss, which stays open in a long run",
    arguments: outputs.dropFirst())
  func longRun(output: String) throws {
    let text = try text(
      "raft-trace \(output) Tests/Fixtures/Verdict/LibraryRuns/noraft-base-fixed-01.ndjson.xz")
    #expect(
      text.contains("n2 loses 12 uncommitted entries") && text.contains("drops entries 45–56"), "\(text)")
  }

  @Test(
    "The chapters say what the lines show",
    arguments: [
      ("commit-before-clean-up.ndjson", ["c crashes", "a and b have the 2 committed entries", "c is down"]),
      ("stuck-before-clean-up.ndjson", ["a crashes", "At the end no server leads"]),
      ("learners-in-minority.ndjson", ["c, d and e are cut off"]),
      ("split-with-one-down.ndjson", ["a, b, c and d are cut off"]),
      ("etcd-leader-cut-off.ndjson.gz", ["loses 3 uncommitted entries", ":116 Server 1 is cut off"]),
      ("etcd-snapshots.ndjson.gz", ["Server 3 installs a snapshot up to entry 15"]),
      ("file-per-server", ["catches up to entry 14, probably by a snapshot", "earlier or later"]),
      ("guessed-states.jsonl", ["drops entries 4–5", "were guessed"]),
    ])
  func truth(file: String, phrases: [String]) throws {
    let check = "raft-trace check \(Self.folder)/\(file)"
    let report = try Sandbox().run("\(check); \(check) --details").output
    let text = report.replacing(/\s+/, with: " ")
    for phrase in phrases { #expect(text.contains(phrase), "\(phrase) is not in \(report)") }
  }

  @Test(
    "A fault hides no warning that it does not explain",
    arguments: [
      ("stuck-beside-old-leader.ndjson", "no leader is elected", "Votes were split"),
      ("churn-after-one-crash.ndjson", "elections, won by a, b and c", "kept changing"),
    ])
  func warnings(file: String, finding: String, detail: String) throws {
    let check = "raft-trace check \(Self.folder)/\(file)"
    let screen = try text(check)
    #expect(screen.contains(finding) && !screen.contains(detail), "\(screen)")
    #expect(try text("\(check) --details").lowercased().contains(detail.lowercased()))
  }

  @Test("An arrow and a box agree with the lines beside them")
  func agreement() throws {
    let repair = try text(
      "raft-trace render --output-format mmd -o - \(Self.folder)/etcd-leader-cut-off.ndjson.gz")
    #expect(repair.contains(/entries 6–8 deactivate server_1 %% \S+:206\s/), "\(repair)")
    let graph = try text("raft-trace render --output-format dot -o - \(Self.folder)/printed-states.jsonl")
    #expect(graph.contains(/furthest apart.* ash leader, term 1 .* elm leader, term 2\s/), "\(graph)")
  }

  @Test("A converted trace keeps its partitions")
  func conversion() throws {
    let text = try text("raft-trace convert -o - \(Self.sample) | raft-trace check -")
    #expect(text.contains("ash is cut off.") && text.contains("ash is connected again."), "\(text)")
  }

  @Test("A long run has at most five boxes and 25 rows")
  func size() throws {
    let simulate = "raft-trace simulate --seed 2 --max-steps 2000 --servers 5 -o - | raft-trace render -o -"
    let graph = try Sandbox().run("\(simulate) --output-format dot -").output
    #expect((2...5).contains(graph.matches(of: /s\d+ -> s\d+/).count), "\(graph)")
    let sequence = try Sandbox().run("\(simulate) --output-format mmd -").output
    #expect((10...25).contains(sequence.matches(of: /(?m)^ *(Note over|n\d->>)/).count), "\(sequence)")
  }
}
