import RaftTraceChecker
import RaftTraceTestSupport
import Testing
import TraceFormat

@Suite struct TextCleaningTests {
  /// Delivers its bytes in pieces of one length, as a pipe may.
  private final class Pieces: ByteStream {
    private var rest: ArraySlice<UInt8>
    private let length: Int

    init(_ bytes: [UInt8], length: Int) {
      rest = bytes[...]
      self.length = length
    }

    func read(into output: UnsafeMutableRawBufferPointer) -> Int {
      let piece = rest.prefix(min(length, output.count))
      output.copyBytes(from: piece)
      rest = rest.dropFirst(piece.count)
      return piece.count
    }
  }

  private func cleaned(_ bytes: [UInt8], pieceLength: Int = .max) throws -> [UInt8] {
    try LineReader(ByteSource(stored: Pieces(bytes, length: pieceLength), name: "t")).readToEnd(
      lengthMaximum: 1 << 24)
  }

  @Test(arguments: [
    ("\u{feff}a\r\n\u{feff}b\r\r\nc\r", "a\nb\nc"),
    ("a\rb\r\rc\r", "a\nb\n\nc\n"),
    ("a\rb\r\n", "a\nb\n"),
    ("\u{1b}[1;31ma\u{1b}[0m b\u{1b}]0;title\u{7}\u{1b}]8;;\u{1b}\\c\n", "a bc\n"),
    ("a\n```\nb\n  ````json\n", "a\n\nb\n\n"),
    ("$ cat a\na\nme@host dir % kubectl logs b\nb\n(venv) me@host:~$ \n", "\na\n\nb\n\n"),
    ("a\nbash-5.2$", "a\n"),
  ])
  func `Text around a log is removed, wherever a read ends`(text: String, expected: String) throws {
    for length in [1, 2, 5, .max] {
      #expect(String(decoding: try cleaned(Array(text.utf8), pieceLength: length), as: UTF8.self) == expected)
    }
  }

  @Test(arguments: [
    "10%\r50%\r100%\na\n", "a\u{feff}b\n", "a \u{1b} b \u{1b}[\n", "```n1 became leader```\n",
    "# a comment\n#\n",
    "n1@host# leader in term 2\n", "a\n$ cat b\n$\nc\n", "~~~~~ round 2 of 3\n", "BZh9 is a name\n",
  ])
  func `Text that only resembles it stays`(text: String) throws {
    #expect(try cleaned(Array(text.utf8)) == Array(text.utf8))
  }

  @Test(arguments: [1000, 4099, .max])
  func `A line longer than a read is cleaned too`(pieceLength: Int) throws {
    let text = String(repeating: "ab\u{1b}[38;5;246m", count: 3000) + "\r\nc\n"
    #expect(
      try cleaned(Array(text.utf8), pieceLength: pieceLength)
        == Array((String(repeating: "ab", count: 3000) + "\nc\n").utf8))
  }

  @Test(
    arguments: [[4, 0, 0, 0, 0, 0, 0, 0x84], [0x08, 0x96, 0x01], [0x0a, 0x96, 0x01, 0x7b, 0x22]] as [[UInt8]])
  func `Binary formats pass unchanged`(start: [UInt8]) throws {
    let bytes = start + Array("a\r\n\u{feff}\u{1b}[0m\n```\n".utf8)
    #expect(try cleaned(bytes) == bytes)
  }

  @Test func `A mapping whose templates have colour codes still reads them`() throws {
    let yaml = #"""
      mapping: coloured
      title: a coloured log
      lines: [{text: "\e[{_:text}m{server} {message}\e[0m"}]
      rules: [{line: "leads in {currentTerm}", event: roleChanged, set: {role: leader}}]
      """#
    var files = TextFiles(
      "\u{1b}[31ma leads in 2\u{1b}[0m\n\u{1b}[32mb leads in 2\u{1b}[0m\n", name: "all.log")
    files.options.table = FormatTable(mappings: [try LogMapping(yaml: Array(yaml.utf8), file: "m.yaml")])
    #expect(try files.check().violations.map(\.name) == ["ElectionSafety"])
  }
}
