/// Reads the output of `go test -json` as that of `go test -v`.
///
/// Each record has a line, or 1,024 bytes of one, as its `Output`. Records without one only repeat what the lines say.
final class GoTestEntries: EntryReader {
  private let records: LineEntries

  init(_ input: LineReader) { records = LineEntries(input) }

  /// Whether the first lines have such a record; the compiler's messages may precede it.
  static func occur(in sample: [ArraySlice<UInt8>]) -> Bool {
    sample.contains { output(of: $0.span)?.isEmpty == false }
  }

  func next() throws(ReadingError) -> CollectedEntry? {
    while var entry = try records.next() {
      guard let output = Self.output(of: entry.text.span) else { return entry }
      if output.isEmpty { continue }
      entry.text = output
      entry.isPartial = output.last != UInt8(ascii: "\n")
      return entry
    }
    return nil
  }

  /// Empty for a record without output, and nil for any other line.
  private static func output(of line: Span<UInt8>) -> [UInt8]? {
    guard line.matches(#"{"Time":"#) || line.matches(#"{"Action":"#) || line.matches(#"{"ImportPath":"#)
    else {
      return nil
    }
    var scanner = JSONScanner(toleratesInvalidUTF8: true)
    var hasAction = false
    var output: [UInt8] = []
    do throws(JSONError) {
      try scanner.enterObject(line)
      while let key = try scanner.nextKey(line) {
        if key.equals("Action", in: line) { hasAction = true }
        if key.equals("Output", in: line) {
          output = try scanner.string(line).utf8(in: line)
        } else {
          try scanner.skipValue(line)
        }
      }
    } catch {
      return nil
    }
    return hasAction ? output : nil
  }
}
