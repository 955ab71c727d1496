import Testing

@testable import TraceFormat

/// Whose line a line is where it does not say so.
@Suite struct LineOwnerTests {
  private static let rules = """
    servers: {file: one}
    rules:
      - line: "recovered {currentTerm}"
        event: start
        ownerFollows: true
      - line: "{server} follows in {currentTerm}"
        event: roleChanged
        set: {role: follower}
      - line: "leads in {currentTerm}"
        event: roleChanged
        set: {role: leader}
      - line: "listens at {server.alias}"
      - line: "knows {leader}"
        event: leaderObserved
    """

  private static func lines(_ log: String) throws -> [String] {
    try TextLogFixtures.lines(log, TextLogFixtures.text(rules))
  }

  /// The names of the servers of all events of files, after all names are known.
  private static func servers(_ files: [(name: String, log: String)]) throws -> [[String]] {
    let symbols = TraceSymbols()
    let names = ServerAliases(symbols: symbols)
    let mapping = try TextLogFixtures.text(rules)
    var readers = files.map { file in
      TextLogReader(
        LineReader(ByteSource(bytes: Array((file.log + "\n").utf8), name: file.name)), mapping: mapping,
        symbols: symbols, names: names)
    }
    var events: [[TraceEvent]] = []
    for i in readers.indices {
      events.append([])
      while try readers[i].read(into: &events[i]) {}
    }
    return events.map { $0.map { symbols[symbols.canonical($0.server)] } }
  }

  @Test("A file of one server is named by its file until the server logs its identity")
  func fileOfOne() throws {
    #expect(try Self.servers([("logs/n1.log.gz", "leads in 1")]) == [["file:n1.log"]])
    #expect(try Self.servers([("n1.log", "leads in 1\nb follows in 2\nleads in 3")]) == [["b", "b", "b"]])
    #expect(
      try Self.servers([("n1.log", "leads in 1\nlistens at x:1\nleads in 2"), ("n2.log", "knows x:1")])
        == [["file:n1.log", "file:n1.log"], ["file:n2.log"]])
  }

  @Test(
    "A redacted name identifies no server",
    arguments: ["x.x.x.x:8300", "***", "<REDACTED>", "XX.XXX.X.XX", "[redacted]:8300"])
  func hiddenNames(_ name: String) throws {
    let log = "\(name) follows in 2"
    #expect(try Self.servers([("n1.log", log), ("n2.log", log)]) == [["file:n1.log"], ["file:n2.log"]])
  }

  @Test("A line that begins a cluster does so for all servers of the file, under its name or a number")
  func successiveClusters() throws {
    let mapping = """
      lines:
        - text: "{server} {message}"
      rules:
        - line: "RUN {cluster}"
          beginsCluster: true
        - line: "in {currentTerm}"
          event: observed
      """
    let log = "a in 1\n=== RUN TestA\na in 1\nb in 1\n=== RUN TestB\na in 1\n=== RUN TestA\nb in 1"
    let symbols = TraceSymbols()
    let events = try TextLogFixtures.events(log, TextLogFixtures.mapping(mapping), symbols)
    #expect(events.map { symbols[$0.group] } == ["default", "TestA", "TestA", "TestB", "TestA 2"])
  }

  @Test("Files of one name in different folders are different servers, rotated ones are the same")
  func fileNames() throws {
    let log = "leads in 1"
    #expect(
      try Self.servers([("a/vault.log", log), ("b/vault.log", log), ("b/vault.log.1.gz", log)])
        == [["file:a"], ["file:b"], ["file:b"]])
    #expect(
      try Self.servers([("10.0.0.1.log", log), ("10.0.0.2.log", log)]) == [
        ["file:10.0.0.1.log"], ["file:10.0.0.2.log"],
      ])
  }

  @Test("A file's name is no server's name in the log")
  func misleadingFileNames() throws {
    let servers = try Self.servers([("1", "leads in 1\nlistens at 2"), ("2", "leads in 2\nlistens at 1")])
    #expect(servers[0] != servers[1])
  }

  @Test("Two logs whose servers have one address belong to one server; one log with two is a merge")
  func addresses() throws {
    #expect(
      try Self.servers([("a.log", "listens at x:1\nleads in 1"), ("b.log", "listens at x:1\nleads in 2")])
        == [["file:b.log"], ["file:b.log"]])
    #expect(
      try Self.servers([("a.log", "listens at x:1\nleads in 1\nlistens at y:1\nleads in 2")]) == [[]])
  }

  @Test("Merged logs are those of several servers where a collector names the source of each line")
  func sources() throws {
    let log = """
      a-1  | leads in 5
      b-1  | leads in 4
      a-1  | x follows in 6
      b-1  | leads in 7
      leads in 3
      """
    #expect(
      try Self.servers([("all.log", log)]) == [["x", "file:all.log/b-1", "x", "file:all.log/b-1"]])
  }

  @Test("An address of every host names no server")
  func addressOfAll() throws {
    let log = "[::]:7 follows in 5\nleads in 6"
    #expect(
      try Self.servers([("a.log", log), ("b.log", log)]) == [
        ["file:a.log", "file:a.log"], ["file:b.log", "file:b.log"],
      ])
  }

  @Test("Lines of a new process wait for the line that names it")
  func waitingLines() throws {
    #expect(
      try Self.lines("recovered 4\nleads in 5\na follows in 6\nrecovered 2\nb follows in 3\nleads in 3") == [
        "1: assigned to the server that a later line names: recovered 4",
        "2: assigned to the server that a later line names: leads in 5",
        "3: start server=a after.currentTerm=4; roleChanged server=a after.currentTerm=5 role=leader; "
          + "roleChanged server=a after.currentTerm=6 role=follower",
        "4: assigned to the server that a later line names: recovered 2",
        "5: start server=b after.currentTerm=2; roleChanged server=b after.currentTerm=3 role=follower",
        "6: skipped, server unknown: leads in 3",
      ])
  }

  @Test(
    "An unnamed process's recovered state belongs to a server only between two of its incarnations",
    arguments: ["b", "c"])
  func unnamedProcess(next: String) throws {
    let events = try TextLogFixtures.events(
      "b follows in 5\nrecovered 4\nrecovered 2\n\(next) follows in 3\nrecovered 6",
      TextLogFixtures.text(Self.rules))
    let terms = events.compactMap(\.observation.currentTerm.value?.rawValue)
    #expect(terms == (next == "b" ? [5, 4, 2, 3] : [5, 2, 3]))
  }

  @Test("Lines wait in bounded memory; beyond it they have no owner until a server is named")
  func bound() throws {
    let log =
      "b follows in 1\nrecovered 1\n" + String(repeating: "leads in 1\n", count: 4140) + "b follows in 3"
    var reader = try TextLogFixtures.reader(log, TextLogFixtures.text(Self.rules))
    var events: [TraceEvent] = []
    while try reader.read(into: &events) {}
    #expect(reader.tally.linesWithoutServer == 45)
    #expect(events.map(\.position.line) == Array(1...4097) + [4143])
  }

  @Test("A start without an owner may belong to any server that the file names after it")
  func unknownStart() throws {
    let lines = try Self.lines("a follows in 1\nb follows in 1\nrecovered 1\nb follows in 1\na follows in 1")
    #expect(lines[2] == "3: skipped, server unknown: recovered 1")
    #expect(lines[3] == "4: start server=b; roleChanged server=b after.currentTerm=1 role=follower")
    #expect(lines[4] == "5: start server=a; roleChanged server=a after.currentTerm=1 role=follower")
  }

  @Test("Lines of a file belong to the server that began after the previous one stopped")
  func successors() throws {
    let mapping = try TextLogFixtures.text(
      Self.rules + "\n  - line: \"ends\"\n    event: stop")
    let lines = try TextLogFixtures.lines("a follows in 1\nends\nb follows in 1\nleads in 2", mapping)
    #expect(lines.last == "4: roleChanged server=b after.currentTerm=2 role=leader")
    let both = try TextLogFixtures.lines("a follows in 1\nb follows in 1\nends\nleads in 2", mapping)
    #expect(both.last == "4: skipped, server unknown: leads in 2")
  }

  @Test("The lines after a heading belong to the file that it names")
  func headings() throws {
    let log = "==> a/n1.log <==\nleads in 1\n\n==> a/n2.log <==\nleads in 2\n\n==> a/n1.log <==\nleads in 3"
    var reader = try TextLogFixtures.reader(
      log, TextLogFixtures.text(Self.rules))
    var events: [TraceEvent] = []
    while try reader.read(into: &events) {}
    #expect(events.count == 3)
    #expect(events.first?.server == events.last?.server)
    #expect(Set(events.map(\.server)).count == 2)
  }
}
