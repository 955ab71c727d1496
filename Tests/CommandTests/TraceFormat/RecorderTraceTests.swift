import RaftTraceTestSupport
import Testing

@Suite("A recorder's trace needs no option, and its report names the code")
struct RecorderTraceTests {
  private static let header =
    #"{"format":"raft-trace","version":10,"isIntact":true ,"test":"T","kind":"test","#
    + #""dialect":{"isComplete":true,"isOrdered":true,"coverage":"whole"}}"#

  private static func step(
    _ server: String, _ function: String, _ changed: String = "", event: String = "observed",
    keys: String = ""
  ) -> String {
    #"{"event":"\#(event)","server":"\#(server)","caller":"raft.go:10-20 \#(function)",\#(keys)"changed":{\#(changed)}}"#
  }

  private static let starts = ["a", "b", "c"].map {
    step(
      $0, "Make",
      #""currentTerm":0,"votedFor":null,"role":"follower","commitIndex":0,"lastApplied":0,"snapshotIndex":0,"#
        + #""configuration":{"voters":["a","b","c"]},"logFrom":1,"log":[]"#, event: "start")
  }
  private static let election = [
    step("a", "campaign", #""currentTerm":1,"votedFor":"a","role":"candidate""#),
    step("b", "RequestVote", #""currentTerm":1,"votedFor":"a""#),
    step("a", "countVotes", #""role":"leader""#),
  ]

  /// The steps in which a and b commit and apply an entry.
  private static func agreement(on index: Int, copiedIn function: String = "AppendEntries") -> [String] {
    let entry = #""logFrom":\#(index),"log":[{"term":1,"payload":"x=\#(index)"}]"#
    let commit = #""commitIndex":\#(index),"lastApplied":\#(index)"#
    return [
      step("a", "Start", entry), step("b", function, entry), step("a", "advance", commit),
      step("b", "heartbeat", commit),
    ]
  }

  private static let opening = [header] + starts + election + agreement(on: 1)
  private static let heldLock =
    #"{"event":"troubleReported","server":"b","caller":"raft.go:88 applier","trouble":"lockHeld","duration":2000000000}"#

  private func run(_ lines: [String], _ command: String = "check --fail-on step") throws -> (
    status: Int32, text: String
  ) {
    let sandbox = try Sandbox()
    _ = try sandbox.run("mkdir -p lab/traces && touch lab/raft.go")
    try sandbox.write(lines.joined(separator: "\n") + "\n", to: "lab/traces/T.ndjson")
    let outcome = try sandbox.run("raft-trace \(command) lab/traces/T.ndjson")
    return (outcome.status, outcome.output.split(whereSeparator: \.isWhitespace).joined(separator: " "))
  }

  private func expect(_ lines: [String], status: Int32, _ phrases: String...) throws {
    let report = try run(lines)
    #expect(report.status == status, "\(report.text)")
    for phrase in phrases { #expect(report.text.contains(phrase), "\(phrase) is not in \(report.text)") }
  }

  @Test("A wrong step has its function on the first screen, and stands at its code in SARIF")
  func wrongStep() throws {
    let lines =
      Self.opening + [
        Self.step("a", "Start", #""logFrom":2,"log":[1]"#),
        Self.step("a", "commitEarly", #""commitIndex":2"#),
      ]
    try expect(
      lines, status: 1, "a committed an entry that no quorum had stored", "raft.go:10-20 commitEarly")
    let sarif = try run(lines, "check --output-format sarif").text.replacing(" ", with: "")
    let place =
      #""locations":[{"physicalLocation":{"artifactLocation":{"uri":"lab/raft.go"},"#
      + #""region":{"startLine":10,"endLine":20}},"logicalLocations":[{"name":"commitEarly","kind":"function"}]}]"#
    #expect(sarif.contains(place), "\(sarif.suffix(3000))")
  }

  @Test("A restart that loses a vote or an entry names the step that wrote it")
  func lostState() throws {
    let lostVote = Self.step("b", "Make", #""votedFor":null,"commitIndex":0,"lastApplied":0"#, event: "start")
    try expect(
      Self.opening + [lostVote], status: 1, "b forgot its vote",
      "b last wrote that state at raft.go:10-20 RequestVote.")

    let long = (2...80).flatMap { Self.agreement(on: $0) } + Self.agreement(on: 81, copiedIn: "fastPath")
    let lostEntry = Self.step(
      "b", "Make", #""commitIndex":0,"lastApplied":0,"logFrom":81,"log":[]"#, event: "start")
    try expect(
      Self.opening + long + [lostEntry], status: 1, "b lost entry 81",
      "b last wrote that state at raft.go:10-20 fastPath.")
  }

  @Test("A lock is a stall only if its process takes no further step")
  func lock() throws {
    try expect(
      Self.opening + [Self.heldLock], status: 1, "safe, but b never releases its lock", "raft.go:88 applier")
    try expect(Self.opening + [Self.heldLock, Self.step("b", "applier")], status: 0, "CONFORMS")
    let replaced = [
      #"{"event":"crash","server":"b"}"#, Self.step("b", "Make", event: "start"), Self.step("b", "tick"),
    ]
    try expect(Self.opening + [Self.heldLock] + replaced, status: 1, "b never releases its lock")
  }

  @Test("A trace that its recorder could not finish does not conform, and a missing line proves nothing")
  func failedWrite() throws {
    let header = Self.header.replacing("true ,", with: "false,")
    let withoutCopy = Self.opening.dropFirst().filter {
      !$0.contains("AppendEntries") && !$0.contains("heartbeat")
    }
    try expect([header] + Self.opening.dropFirst(), status: 2, "the recorder could not record all steps")
    #expect(try run([header] + Self.opening.dropFirst() + [#"{"event":"obse"#], "check").status == 2)
    #expect(try run(Self.opening + [header] + Self.opening.dropFirst(), "check").status == 2)
    #expect(try run([header] + withoutCopy, "check").status == 2)
    #expect(try run([Self.header] + withoutCopy, "check").status == 1)
  }

  @Test("Steps without lines show a stall under a simulated clock, but not a test's brief polling")
  func skippedSteps() throws {
    func idle(_ counts: [Int], millisecondsApart: Int) -> [String] {
      let lines = counts.enumerated().map { number, count in
        let time = 1_712_331_329_000 + (number + 1) * millisecondsApart
        return Self.step("c", "tick", keys: #""time":\#(time),"skipped":\#(count),"#)
      }
      return Self.opening + [Self.step("c", "tick", #""currentTerm":1"#, keys: #""time":1712331329000,"#)]
        + lines
    }
    try expect(idle([31, 31, 63, 127], millisecondsApart: 1), status: 1, "c is stuck with an empty log")
    try expect(idle([31, 31, 63], millisecondsApart: 250), status: 0, "CONFORMS")
  }

  @Test("A follower that lags is no stall if the tester says that the test passed")
  func passedTest() throws {
    let sandbox = try Sandbox()
    let lagging =
      [Self.step("c", "tick", #""currentTerm":1"#)] + repeatElement(Self.step("c", "tick"), count: 40)
    try sandbox.write((Self.opening + lagging).joined(separator: "\n") + "\n", to: "T.ndjson")
    try sandbox.write("PASS\nok  \traft\t60.1s\n", to: "run.log")
    #expect(try sandbox.run("raft-trace check --fail-on step T.ndjson").status == 1)
    #expect(try sandbox.run("raft-trace check --fail-on step T.ndjson run.log").status == 0)
  }

  @Test("A cluster whose servers each have a trace of their own does not conform")
  func dividedCluster() throws {
    let sandbox = try Sandbox()
    for (server, file) in [("a", "T"), ("b", "T-2")] {
      let own = Self.opening.filter { $0.contains(#""server":"\#(server)""#) }
      try sandbox.write(([Self.header] + own).joined(separator: "\n") + "\n", to: "\(file).ndjson")
    }
    let outcome = try sandbox.run("raft-trace check T.ndjson T-2.ndjson")
    #expect(outcome.status == 2 && outcome.output.contains("has a trace of its own"), "\(outcome)")
  }

  @Test("A follower is not blamed for what it got from a step that never ended")
  func unfinishedStep() throws {
    let copy = Self.step("b", "AppendEntries", #""logFrom":2,"log":[1]"#)
    let lock = Self.heldLock.replacing(#""b""#, with: #""a""#)
    let numbered = (Self.opening + [copy, lock]).enumerated().map { number, line in
      line.replacing(#""server":"#, with: #""order":\#(number),"server":"#)
    }
    try expect(numbered, status: 1, "CONFORMS", "a never releases its lock")
    try expect(numbered.dropLast(), status: 1, "VIOLATES")
  }

  @Test("A suite's summary says what its runs leave unchecked, and reads traces with a byte order mark")
  func uncheckedParts() throws {
    let sandbox = try Sandbox()
    let text = "\u{feff}" + ([Self.header] + Self.starts).joined(separator: "\n") + "\n"
    for file in ["T", "T-2"] { try sandbox.write(text, to: "\(file).ndjson") }
    let output = try sandbox.run("raft-trace check T.ndjson T-2.ndjson").output
    #expect(output.contains("In 2 runs, elections and replication were not checked."), "\(output)")
  }

  @Test("A state that the test has set is no step, and the report says so")
  func assignedState() throws {
    let assigned = Self.step("b", "TestX", #""role":"candidate""#, keys: #""summarizes":"steps","#)
    try expect(Self.opening + [assigned], status: 0, "The test set the state at T.ndjson:12")
  }

  @Test("The tester's final crashes raise no warning")
  func cleanUp() throws {
    let crashes = ["a", "b", "c"].map { #"{"event":"crash","server":"\#($0)"}"# }
    let report = try run(Self.opening + crashes, "check --fail-on warning")
    #expect(report.status == 0, "\(report.text)")
  }

  @Test("A candidate that keeps its term asks for pre-votes, unless it wins that term")
  func preVote() throws {
    let campaign = Self.step("b", "timeout", #""role":"candidate""#)
    try expect(Self.opening + [campaign], status: 0, "CONFORMS", "was taken to ask for pre-votes")
    let victory = Self.step("b", "countVotes", #""role":"leader""#)
    try expect(Self.opening + [campaign, victory], status: 1, "without raising its term")
    try expect(Self.opening + [campaign.replacing("candidate", with: "preCandidate")], status: 0, "CONFORMS")
  }

  @Test("A server that is alone in its trace is told how processes share one")
  func loneServer() throws {
    let own = Self.opening.filter { !$0.contains(#""server":"b""#) && !$0.contains(#""server":"c""#) }
    try expect(own, status: 0, "were not checked", "set RAFT_TRACE_FILE")
  }
}
