import RaftTraceChecker
import RaftTraceTestSupport
import Testing
import TraceFormat

@Suite("The files of a rotated log are one history")
struct RotatedLogTests {
  private func file(_ name: String, at second: Int, _ messages: String..., hole: Int = 0) -> ByteSource {
    let text = messages.map { "2031-03-07T10:00:\(second).100Z [INFO]  raft: \($0)\n" }.joined()
    return ByteSource(bytes: Array(repeating: 0, count: hole) + text.utf8, name: name)
  }

  private let won = "election won: term=5 tally=2"

  private func leads(_ name: String) -> String {
    #"entering leader state: leader="Node at \#(name):1 [Leader]""#
  }

  /// Both lead term 5; a's log is cut between the line with the term and the one with the role.
  private func rivals(_ older: String, _ newer: String, at second: Int = 11, hole: Int = 0) throws
    -> TestTrace
  {
    let start =
      #"initial configuration: index=1 servers="[{Suffrage:Voter ID:a Address:a:1} {Suffrage:Voter ID:b Address:b:1}]""#
    return try TestTrace(sources: [
      file(newer, at: second + 10, leads("a"), hole: hole), file("b.log", at: 10, start, won, leads("b")),
      file(older, at: 20, start, won),
    ])
  }

  private func proof(_ trace: TestTrace) -> Set<String> {
    let positions = trace.check().violations.flatMap(\.witnesses).map(\.position)
    return Set((positions + positions.flatMap(trace.symbols.earlierContext)).map(trace.symbols.describe))
  }

  @Test(
    "A proof goes over the seam, and names each line in its own file",
    arguments: [
      ("a.log.1", "a.log"), ("x/a.log.10.gz", "x/a.log.9"), ("a.log-20310306", "a.log-20310307"),
      ("a.log", "a.log.1"), ("a-1-1930000000.log", "a-1.log"), ("a-2031-03-07T10-00-00.000.log.gz", "a.log"),
    ])
  func joined(older: String, newer: String) throws {
    #expect(try proof(rivals(older, newer)) == [older + ":2", newer + ":1", "b.log:3"])
  }

  @Test(
    "Other files stay apart",
    arguments: [
      ("a.log.1", "a.log", 10),
      ("x/a.log.1", "y/a.log", 11),
      ("a-1.log", "a-2.log", 11), ("a.log.2", "a.log", 11), ("a-20310307-1.log", "a-20310307-2.log", 11),
      ("a-192.168.100.101.log", "a-192.168.100.102.log", 11),
    ])
  func apart(older: String, newer: String, second: Int) throws {
    let symbols = try rivals(older, newer, at: second).symbols
    #expect(!symbols.isSequel(symbols.file(newer)) && !symbols.isSequel(symbols.file(older)))
  }

  @Test("The zeros of a file that was truncated under its writer are skipped")
  func hole() throws { #expect(try proof(rivals("a.log.1", "a.log", hole: 300_000)).contains("a.log:1")) }

  @Test("A file that rotation has just begun is no fault")
  func empty() throws {
    let sources = [file("a.log", at: 11), file("a.log.1", at: 10, won, leads("a"))]
    #expect(try TraceInput(sources: sources, table: FormatTable(), symbols: TraceSymbols()).refusals.isEmpty)
  }

  @Test("A trace that is written keeps the order and the places")
  func written() throws {
    let trace = try rivals("a.log.1", "a.log")
    var writer = NativeTraceWriter(symbols: trace.symbols, dialect: trace.lines[0].dialect)
    for line in trace.lines { writer.write(line.event) }
    let again = try TestTrace(sources: [ByteSource(bytes: writer.takeBytes())])
    let position = try #require(
      again.lines.map(\.event.position).first { again.symbols.describe($0) == "a.log:1" })
    #expect(again.symbols[position.file] == "a.log.1" && position.line == 3)
  }

  @Test("A file without a time does not part those around it", arguments: ["", "Aborted\n"])
  func between(text: String) throws {
    let trace = try TestTrace(sources: [
      file("a.log", at: 11, leads("a")), ByteSource(bytes: Array(text.utf8), name: "a.log.1"),
      file("a.log.2", at: 10, won),
    ])
    let position = try #require(trace.lines.last?.event.position)
    #expect(trace.symbols[position.file] == "a.log.2" && trace.symbols.describe(position) == "a.log:1")
  }
}
