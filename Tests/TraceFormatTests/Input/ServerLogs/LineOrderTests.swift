import Testing

@testable import ServerLogs
@testable import TraceFormat

/// Logs that begin with their newest line.
@Suite struct LineOrderTests {
  private static let lines = (0..<6).map { i in
    #"{"ts":"2026-11-23T07:00:42.\#(100 + i)Z","msg":"a1 became follower at term \#(i + 2)"}"#
  }

  private static func terms(_ lines: [String]) throws -> [(term: UInt64?, line: UInt32)] {
    let source = ByteSource(bytes: Array((lines.joined(separator: "\n") + "\n").utf8), name: "n1.log")
    var input = try TraceInput(sources: [source], table: FormatTable(), symbols: TraceSymbols())
    var events: [TraceEvent] = []
    while input.read(into: &events) != nil {}
    return events.map { ($0.observation.currentTerm.value?.rawValue, $0.position.line) }
  }

  private static func isReversed(_ text: String) -> Bool {
    let lines = LineReader(ByteSource(bytes: Array(text.utf8)))
    lines.restoreOrder { _ in true }
    return lines.unwrapping.isReversed
  }

  @Test("A log that begins with its newest line is read from its end, with the numbers that its lines have")
  func newestFirst() throws {
    let read = try Self.terms(Self.lines.reversed())
    #expect(read.map(\.term) == [2, 3, 4, 5, 6, 7])
    #expect(read.map(\.line) == [6, 5, 4, 3, 2, 1])
  }

  @Test("A clock that steps back now and then turns nothing around")
  func steps() throws {
    var lines = Self.lines
    lines.swapAt(1, 2)
    #expect(try Self.terms(lines).map(\.line) == [1, 2, 3, 4, 5, 6])
    #expect(!Self.isReversed("no time\nnone here\nnor here\n"))
  }

  @Test("In a short excerpt one fall of the time shows reversed order, if no time rises")
  func oneFall() throws {
    let later = #"{"ts":"2026-11-23T07:00:43Z","msg":"a1 became follower at term 9"}"#
    #expect(try Self.terms([later, Self.lines[0], Self.lines[0]]).map(\.line) == [3, 2, 1])
    #expect(try Self.terms([Self.lines[0], later, Self.lines[0]]).map(\.line) == [1, 2, 3])
  }

  @Test("A date without a year is not earlier than a full date")
  func mixedDates() {
    let text = "2031-03-07T10:00:10Z a\n2031-03-07T10:00:10Z b\nI0307 10:00:13.200000 c\n"
    #expect(!Self.isReversed(text))
  }

  @Test("Nanoseconds since 1970 are times too")
  func nanoseconds() {
    let lines = (0..<6).map {
      "LIBRAFT   17954173698\(40_716_696 - $0 * 1000) src/election.c:280 vote granted"
    }
    #expect(Self.isReversed(lines.joined(separator: "\n")))
    #expect(!Self.isReversed(lines.reversed().joined(separator: "\n")))
  }
}
