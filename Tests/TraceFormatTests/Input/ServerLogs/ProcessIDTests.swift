import Testing

@testable import TraceFormat

/// Holes `{life}`.
@Suite struct ProcessIDTests {
  private static let rules = """
    lines:
      - text: "[{life}] {server}/{group}: {message}"
      - text: "<{life}> {message}"
    servers: {file: one}
    rules:
      - line: "started"
        event: start
      - line: "campaigns in {$term}"
        event: campaignStarted
      - line: "leads"
        event: roleChanged
        set: {role: leader, currentTerm: $term}
      - line: "commit {commitIndex}"
        needsLife: true
        event: observed
      - line: "commit {_:int}"
    """

  private static func lines(_ log: String) throws -> [String] {
    try TextLogFixtures.lines(log, TextLogFixtures.mapping(rules))
  }

  @Test("Another process is a new incarnation of each group of its server, and forgets earlier values")
  func groups() throws {
    let lines = try Self.lines(
      """
      [4711] a/x: campaigns in 3
      [4711] a/y: leads
      [4811] b/x: leads
      [4712] a/x: leads
      [4712] a/x: leads
      [4712] a/y: leads
      [4712] a/z: leads
      [4712] a/y: noise
      """)
    #expect(
      lines == [
        "1: campaignStarted server=a group=x", "2: roleChanged server=a group=y role=leader",
        "3: roleChanged server=b group=x role=leader",
        "4: start server=a; roleChanged server=a group=x role=leader",
        "5: roleChanged server=a group=x role=leader",
        "6: start server=a; roleChanged server=a group=y role=leader",
        "7: roleChanged server=a group=z role=leader", "8: unmatched: noise",
      ])
  }

  @Test("A line without a rule shows a new process too, and a start of its own is not doubled")
  func otherLines() throws {
    let lines = try Self.lines("<701> leads\n<702> noise\n<702> leads\n<703> started\n<703> leads")
    #expect(
      lines == [
        "1: roleChanged server=file:n1.log role=leader", "2: unmatched: noise",
        "3: start server=file:n1.log; roleChanged server=file:n1.log role=leader",
        "4: start server=file:n1.log",
        "5: roleChanged server=file:n1.log role=leader",
      ])
  }

  @Test(
    "Numbers that all containers give prove nothing",
    arguments: [("1", false), ("299", false), ("300", true), ("02x", true)])
  func numbersOfContainers(processID: String, isDistinctive: Bool) throws {
    let output = try Self.lines("<\(processID)> commit 7")
    #expect(
      output == [
        isDistinctive
          ? "1: observed server=file:n1.log after.commitIndex=7" : "1: matched, no event: commit 7"
      ]
    )
  }

  @Test("Events held for a start belong to the incarnation before the new process")
  func heldEvents() throws {
    let mapping = try TextLogFixtures.mapping(
      """
      lines: [{text: "<{life}> {server} {message}"}]
      rules:
        - line: "follows"
          event: roleChanged
          set: {role: follower}
          mayPrecedeStart: true
        - line: "leads"
          event: roleChanged
          set: {role: leader}
      """)
    let events = try TextLogFixtures.events("<801> a follows\n<802> a leads", mapping)
    #expect(events.map(\.kind) == [.roleChanged(.follower), .start, .roleChanged(.leader)])
    #expect(events.map(\.position.line) == [1, 2, 2])
  }

  @Test("A process ID placeholder is allowed in shapes only, and is needed if a rule asks for it")
  func mistakes() {
    let inRule = TextLogFixtures.mistake(
      "lines: [{text: \"{message}\"}]\nrules: [{line: \"{server} in {life}\", event: observed}]")
    #expect(inRule?.found == "the field \"life\"")
    let nowhere = TextLogFixtures.mistake(
      "lines: [{text: \"{message}\"}]\nrules: [{line: \"{server} is\", event: observed, needsLife: true}]")
    #expect(nowhere?.expected == "a {life} placeholder under lines")
  }

  @Test("A killed process that prints what no rule takes does not end the next one")
  func killedProcessWithoutRule() throws {
    let lines = try Self.lines("<0x4a> leads\n<0x5b> leads\n<0x4a> noise\n<0x5b> commit 7")
    #expect(lines.last == "4: observed server=file:n1.log after.commitIndex=7")
  }

  @Test("Lines that a killed process prints after those of the next one are left out")
  func killedProcess() throws {
    #expect(
      try Self.lines("<0x4a> campaigns in 3\n<0x5b> campaigns in 2\n<0x4a> campaigns in 4\n<0x5b> commit 7")
        == [
          "1: campaignStarted server=file:n1.log",
          "2: start server=file:n1.log; campaignStarted server=file:n1.log",
          "3: matched, no event: campaigns in 4", "4: observed server=file:n1.log after.commitIndex=7",
        ])
  }
}

@Suite("Servers that an earlier test has killed")
struct KilledServersTests {
  private static let rules = """
    lines:
      - text: "=== {message}"
      - text: "[{server}] {message}"
    rules:
      - line: "RUN {cluster}"
        beginsCluster: true
      - line: "election in term {currentTerm}"
        event: observed
    """

  private func terms(_ lines: [String]) throws -> [UInt64?] {
    try TextLogFixtures.events(
      lines.joined(separator: "\n"), TextLogFixtures.mapping(Self.rules), TraceSymbols()
    )
    .map { $0.observation.currentTerm.value?.rawValue }
  }

  @Test("are left out if they continue in their old terms")
  func ghosts() throws {
    let first = ["=== RUN TestA", "[1] election in term 4"]
    let second = ["=== RUN TestB", "[2] election in term 1"]
    #expect(try terms(first + second + ["[1] election in term 5", "[1] election in term 6"]) == [4, 1])
    #expect(
      try terms(first + second + ["[1] election in term 2", "[1] election in term 3"]) == [4, 1, 2, 3])
  }

  @Test("are not suspected where the terms of the new test reach theirs, or its first ones are not shown")
  func reached() throws {
    func second(_ terms: [Int]) -> [String] {
      ["=== RUN TestA", "[1] election in term 6", "=== RUN TestB"]
        + terms.map { "[1] election in term \($0)" }
    }
    #expect(try terms(second([2, 3, 4])) == [6, 2, 3, 4])
    #expect(try terms(second([4, 4, 4, 4, 5])) == [6, 4, 5])
  }
}
