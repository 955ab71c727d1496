import Testing

@testable import TraceFormat

/// Lines that do not stand in the order in which they were written.
@Suite struct PastedOrderTests {
  private static let mapping = """
    lines:
      - text: "{time:date} {message}"
    rules:
      - line: "{server} is in {currentTerm}"
        event: observed
    """

  private func terms(_ log: String) throws -> [(line: UInt32, term: UInt64?)] {
    let events = try TextLogFixtures.events(log, TextLogFixtures.mapping(Self.mapping))
    return events.map { ($0.position.line, $0.observation.currentTerm.value?.rawValue) }
  }

  @Test("A log whose newest line is the first is read from its end, and its lines keep their numbers")
  func newestFirst() throws {
    let read = try terms(
      """
      2031-04-05 10:00:03 a is in 4
      2031-04-05 10:00:02 a is in 3
      2031-04-05 10:00:02 a is in 2
      2031-04-05 10:00:01 a is in 1
      """)
    #expect(read.map(\.line) == [4, 3, 2, 1])
    #expect(read.map(\.term) == [1, 2, 3, 4])
  }

  @Test("Steps back among steps forward do not turn a log round")
  func jitter() throws {
    let read = try terms(
      """
      2031-04-05 10:00:01.9 a is in 1
      2031-04-05 10:00:01.1 a is in 2
      2031-04-05 10:00:03.0 a is in 3
      2031-04-05 10:00:02.9 a is in 4
      """)
    #expect(read.map(\.line) == [1, 2, 3, 4])
  }

  @Test("The last line of a log that is turned round is taken only where it is whole")
  func cut() throws {
    var reader = TextLogFixtures.reader(
      """
      2031-04-05 10:00:03 a is in 4
      2031-04-05 10:00:02 a is in 3
      2031-04-05 10:00:01 a is in 2
      """, try TextLogFixtures.mapping(Self.mapping), isCut: true)
    var events: [TraceEvent] = []
    while try reader.read(into: &events) {}
    #expect(events.map(\.position.line) == [2, 1])
    #expect(reader.tally.cutLines == 1)
  }

  /// The number of parts that the events' lines are of.
  private func parts(_ log: String) throws -> Int {
    let events = try TextLogFixtures.events(log, TextLogFixtures.mapping(Self.mapping))
    return Set(events.map(\.position.file)).count
  }

  @Test(
    "After an excerpt that is newer by both clocks, a server's lines are a new part with the same name"
  )
  func olderExcerpt() throws {
    let log = """
      2031-04-05 10:00:20 a is in 7
      2031-04-05 10:00:21 b is in 7
      2031-04-05 10:00:01 a is in 2
      2031-04-05 10:00:02 a is in 3
      """
    let symbols = TraceSymbols()
    let events = try TextLogFixtures.events(log, TextLogFixtures.mapping(Self.mapping), symbols)
    #expect(events[0].position.file != events[2].position.file)
    #expect(events[2].position.file == events[3].position.file)
    #expect(Set(events.map { symbols[$0.position.file] }) == ["n1.log"])
  }

  @Test("Another server's clock, one that is set back, and a term that is lost begin no part")
  func noPart() throws {
    #expect(try parts("2031-04-05 10:00:03 a is in 2\n2031-04-05 10:00:04 a is in 1") == 1)
    #expect(
      try parts("2031-04-05 10:00:30 a is in 1\n2031-04-05 10:00:01 b is in 2\n2031-04-05 10:00:31 a is in 2")
        == 1)
    #expect(try parts("2031-04-05 12:00:03 a is in 2\n2031-04-05 10:00:03 a is in 2") == 1)
  }

  @Test(
    "Neither another group's term nor the commits of a new process make a clock that is set back an excerpt")
  func groupsAndStarts() throws {
    let mapping = try TextLogFixtures.mapping(
      """
      lines:
        - text: "{time:date} {message}"
      rules:
        - line: "{server} of {group} is in {currentTerm}"
          event: observed
        - line: "{server} starts at {commitIndex}"
          event: start
        - line: "{server} commits {commitIndex}"
          event: observed
      """)
    func parts(_ lines: String...) throws -> Int {
      let log = lines.joined(separator: "\n")
      return Set(try TextLogFixtures.events(log, mapping).map(\.position.file)).count
    }
    #expect(try parts("2031-04-05 10:00:09 a of x is in 7", "2031-04-05 10:00:01 a of y is in 2") == 1)
    let early = "2031-04-05 10:00:00 a of x is in 1"
    #expect(
      try parts(early, "2031-04-05 10:00:09 a of x is in 7", "2031-04-05 10:00:01 a of x is in 2") == 2)
    let late = "2031-04-05 10:00:09 a commits 7"
    let restart = "2031-04-05 10:00:01 a starts at 2"
    #expect(try parts(late, restart, "2031-04-05 10:00:02 a commits 3") == 1)
    #expect(try parts(early, late, "2031-04-05 10:00:01 a commits 2") == 2)
  }

  @Test("Lines whose times and terms fall a little are out of order too")
  func jitterWithTerms() throws {
    #expect(try parts("2031-04-05 10:00:03.0 a is in 2\n2031-04-05 10:00:02.9 a is in 1") == 2)
  }

  @Test("Lines of one instant are in order where a program is in the making, not where it is in use")
  func oneInstantOfKnownSystem() throws {
    let etcd = try #require(LogMappings.builtIn.first { $0.name == "etcd" })
    let log = """
      2031-04-05 10:00:02.1 I | raft: a1 became follower at term 3
      2031-04-05 10:00:03.1 I | raft: a1 became candidate at term 4
      2031-04-05 10:00:03.1 I | raft: a1 is starting a new election at term 3
      """
    #expect(Set(try TextLogFixtures.events(log, etcd).map(\.position.file)).count == 2)
  }

  @Test("Lines of one instant whose terms fall may appear in any order")
  func oneInstant() throws {
    #expect(try parts("2031-04-05 10:00:03 a is in 3\n2031-04-05 10:00:03 a is in 2") == 2)
    #expect(
      try parts("2031-04-05 10:00:03 a is in 2\n2031-04-05 10:00:03 a is in 3\n2031-04-05 10:00:03 a is in 2")
        == 1)
    let rising = "2031-04-05 10:00:02 a is in 1\n"
    #expect(try parts(rising + "2031-04-05 10:00:03 a is in 3\n2031-04-05 10:00:03 a is in 2") == 1)
  }

  @Test(
    "If a file has excerpts of two servers, lines that name none have no owner from the first on")
  func merge() throws {
    let mapping = """
      servers: {file: one}
      lines:
        - text: "{time:date} {message}"
      rules:
        - line: "{server} is in {currentTerm}"
          event: observed
        - line: "term {currentTerm}"
          event: observed
        - line: "recovered"
          event: start
          ownerFollows: true
      """
    let log = """
      2031-04-05 10:00:01 a is in 9
      2031-04-05 10:00:01 term 3
      2031-04-05 10:00:02 b is in 3
      """
    #expect(try TextLogFixtures.events(log, TextLogFixtures.mapping(mapping)).map(\.position.line) == [1, 3])
    // One server that came back under another name.
    let restarted = """
      2031-04-05 10:00:01 a is in 9
      2031-04-05 10:00:01 term 9
      2031-04-05 10:00:02 recovered
      2031-04-05 10:00:02 b is in 9
      """
    #expect(
      try TextLogFixtures.events(restarted, TextLogFixtures.mapping(mapping)).map(\.position.line) == [
        1, 2, 3, 4,
      ])
  }
}
