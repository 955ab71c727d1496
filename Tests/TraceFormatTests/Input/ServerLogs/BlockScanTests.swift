import RaftTraceTestSupport
import Testing

@testable import ServerLogs
@testable import TraceFormat

/// The scan of blocks must skip exactly the lines that a test of each line would skip.
@Suite struct BlockScanTests {
  private static let headers = [
    #"{"level":"debug","ts":"2026-01-05T10:00:0%Z","msg":""#, #"{"level":"warn","msg":""#,
    "[4%] 2026/01/05 10:00:0%.1 [DBG] ", "[4%] 2026/01/05 10:00:0%.1 [WRN] ",
    "[4:] 2026/01/05 10:00:0%.1 [DBG",
    "I010% 10:00:01.1 ", "I010% 10;00 error", "E010% 10:00:01.1 ", "2026-01-05 10:00:0% I | ", "INFO",
    "# INFO ",
    "Test: INFO ", "Error ", "Errors ", "",
  ]

  private static func line(_ keywords: [ArraySlice<UInt8>], _ random: inout SeededRandom) -> [UInt8] {
    func number(below limit: Int) -> Int { random.element(of: Array(0..<limit)) }
    let header = headers[number(below: 8) == 0 ? number(below: headers.count) : 2 * number(below: 2)]
    var line = header.utf8.map { $0.is("%") ? UInt8(48 + number(below: 10)) : $0 }
    let isObject = line.first?.is("{") == true
    for _ in 0..<number(below: 6) {
      // Most keywords are cut by a byte, so that the search has near misses.
      let keyword = keywords[number(below: keywords.count)]
      line += number(below: 40) == 0 ? keyword : keyword.dropLast()
      line += (number(below: 100) == 0 ? "{" : "~").utf8
    }
    return line + (isObject && number(below: 50) > 0 ? "\"}" : "").utf8
  }

  private static func has(_ keywords: [ArraySlice<UInt8>], in line: [UInt8]) -> Bool {
    keywords.contains { line.span.contains(phrase: Array($0)) }
  }

  @Test(
    "The scan agrees with a plain search of each line", .long,
    arguments: ["etcd", "nats", "hashicorp", "tikv"])
  func randomLines(name: String) throws {
    let filter = try #require(LogMappings.mapping(named: name)?.filter)
    let keywords = filter.words + CauseFilter.builtIn.routineKeywords
    var random = SeededRandom(seed: 56)
    let short = keywords.filter { $0.count < 9 }
    let lines = (0..<1500).map { Self.line($0 % 4 == 0 && !short.isEmpty ? short : keywords, &random) }
    let isIrrelevant = lines.map { line in
      LineHeader(line.span)?.level == .routine && !line[0].isOne(of: "#T") && !filter.mayBeDamaged(line.span)
        && !Self.has(keywords, in: line)
    }
    #expect(300...1400 ~= isIrrelevant.count { $0 })
    // The last line has no newline, so it may be incomplete.
    let text = Array(lines.joined(separator: [0x0a]))
    var scan = BlockScan(filter, .builtIn, tunedTo: text.span)
    var offset = 0
    for first in lines.indices {
      let expected = lines[first..<first + isIrrelevant[first...].dropLast().prefix { $0 }.count]
      let run = scan.irrelevantLines(in: text.span.extracting(offset...))
      #expect(run.lineCount == expected.count, "line \(first)")
      #expect(run.length == expected.reduce(0) { $0 + $1.count + 1 })
      #expect(run.last.count == expected.last?.count ?? 0)
      let line = lines[first]
      let isError = (LineHeader(line.span)?.level ?? .routine) > .routine
      let plain = BlockScan.Hit(
        header: LineHeader(line.span), hasMappingWord: Self.has(filter.words, in: line),
        hasCauseWord: isError ? nil : Self.has(CauseFilter.builtIn.routineKeywords, in: line),
        stamp: isError ? LineHeader.Stamp(line.span) : nil)
      #expect(scan.examine(line.span) == plain, "line \(first)")
      offset += line.count + 1
    }
  }

  @Test(
    "A long log gives the same events, counts and errors with and without the scan", .long,
    arguments: [("\n", 0), ("\r\n", 0), ("\n", 600)])
  func longLog(newline: String, blankCount: Int) throws {
    let mapping = try #require(LogMappings.mapping(named: "etcd"))
    let sample = try PackageFile.text("samples/etcd-two-leaders/n1.log").split(separator: "\n")
    // Lines that are out of order would be sorted, and not scanned.
    let text = try sample.map { line in
      let time = try #require(line.firstMatch(of: /"ts":"[^"]*"/)).output
      return line + String(repeating: newline, count: 1 + blankCount)
        + String(repeating: #"{"level":"debug",\#(time),"msg":"request stats"}"# + newline, count: 60)
    }.joined()
    // Only a long file is scanned.
    #expect(text.utf8.count > 2 * LineReader.probeLength)
    // The scan needs a buffer in which no line can be too long.
    let results = try [1 << 20, 4000].map { lengthMaximum in
      let lines = LineReader(ByteSource(bytes: Array(text.utf8)), lineLengthMaximum: lengthMaximum)
      var reader = TextLogReader(lines, mapping: mapping, symbols: TraceSymbols())
      var events: [TraceEvent] = []
      while try reader.read(into: &events) {}
      let errors = reader.loggedErrors
      return (events, reader.tally, errors.groups.map(\.last.position), errors.last?.position)
    }
    #expect(results[0] == results[1])
    #expect(results[0].0.contains { $0.position.line > 3000 })
    #expect(results[0].3?.line == UInt32(sample.count * (61 + blankCount)))
  }
}
