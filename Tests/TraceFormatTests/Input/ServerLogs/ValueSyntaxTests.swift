import Testing

@testable import TraceFormat

/// Text that a collector or a logger appends to a message.
@Suite struct ValueSyntaxTests {
  private static let mapping = """
    lines:
      - text: "{time} {message}"
    rules:
      - line: "{server} grants its vote to {candidate}"
        event: voteGranted
      - line: "{server} became leader at term {currentTerm}"
        event: roleChanged
        set: {role: leader}
    """

  private static func read(_ message: String) throws -> (candidate: String?, unread: Int) {
    let mapping = try TextLogFixtures.mapping(mapping)
    let symbols = TraceSymbols()
    let lines = LineReader(ByteSource(bytes: Array("2026-11-23 06:55:54 \(message)\n".utf8)))
    var reader = TextLogReader(lines, mapping: mapping, symbols: symbols)
    var events = [TraceEvent]()
    while try reader.read(into: &events) {}
    let shown = try TextLogFixtures.lines("2026-11-23 06:55:54 \(message)", mapping).joined(separator: " ")
    let candidate = shown.split(separator: " ").first { $0.hasPrefix("candidate=") }?.dropFirst(10)
    return (events.isEmpty ? nil : candidate.map(String.init), reader.tally.unreadElectionLines.count)
  }

  @Test(arguments: ["b\t17", "b,17", "b;x", "b|7", "b\\n", "b\"x", "b)x", "b host=h"])
  func `Appended text is never part of a name, and its line is reported`(name: String) throws {
    let result = try Self.read("a grants its vote to \(name)")
    #expect(result.candidate == nil)
    #expect(result.unread == 1)
  }

  @Test(arguments: ["b,", "b\"", "b\"}", "b\t", "b<br>"])
  func `Punctuation after a name is left out`(name: String) throws {
    #expect(try Self.read("a grants its vote to \(name)").candidate == "b")
  }

  @Test(arguments: ["[::1]:8300", "{queue,rabbit@b}", "'a,b'", "10.0.0.2:8110:0", "b.example.com."])
  func `A name keeps its own brackets and quotes`(name: String) throws {
    #expect(try Self.read("a grants its vote to \(name)").candidate?.contains(name) == true)
  }

  @Test func `A rule that discards all other messages hides no election`() throws {
    let mapping = try TextLogFixtures.mapping(Self.mapping + "\n  - line: \"{_:rest}\"\n")
    func read(_ line: String) throws -> (events: Int, unread: Int) {
      var reader = TextLogFixtures.reader(line + "\n", mapping)
      var events = [TraceEvent]()
      while try reader.read(into: &events) {}
      return (events.count, reader.tally.unreadElectionLines.count)
    }
    #expect(try read("[pod-1] 2026-11-23 06:55:54 a became leader at term 2 ") == (1, 0))
    #expect(try read("2026-11-23 06:55:54 a became leader at term 2,17") == (0, 1))
  }

  @Test func `A count that falls in lines of equal length was not truncated`() throws {
    let mapping = try TextLogFixtures.mapping(
      Self.mapping + "\n  - line: \"{server} appends at {index} n={count}\"\n    event: entriesAppended\n")
    let log = ["99 n=12", "111 n=1", "112 n=3"].map { "2026-11-23 06:55:54 a appends at \($0)\n" }.joined()
    var reader = TextLogFixtures.reader(log, mapping)
    var events = [TraceEvent]()
    while try reader.read(into: &events) {}
    #expect(events.count == 3)
    #expect(reader.tally.cutLines == 0)
  }

  @Test func `An election message with unknown text after it is not lost silently`() throws {
    #expect(try Self.read("a became leader at term 2 | host-1").unread == 1)
    #expect(try Self.read("a became leader at term 2").unread == 0)
    #expect(try Self.read("a became leader at term two").unread == 0)
  }
}
