/// Reads the output of `go test -json` as that of `go test -v`.
///
/// Each record has a line, or 1,024 bytes of one, as its `Output`. Records without one only repeat what the lines say.
/// The records of several packages alternate, so those of the others wait until a package has ended.
final class GoTestEntries: EntryReader {
  private struct Fields {
    var output: [UInt8] = []
    /// Empty for a record of the compiler.
    var package: [UInt8] = []
    var endsPackage = false
  }

  /// A line, whose fields are nil unless it is a record.
  private typealias Line = (entry: CollectedEntry, fields: Fields?)

  private static let heldLengthMaximum = 256 << 20
  private static let results = ["pass", "fail", "skip"]

  private let name: String
  private let records: LineEntries
  /// The package that is being read; empty between two.
  private var package: [UInt8] = []
  private var held: [Line] = []
  private var heldLength = 0
  private var released: ArraySlice<Line> = []

  init(_ input: LineReader) {
    name = input.name
    records = LineEntries(input)
  }

  /// Whether the first lines have such a record; the compiler's messages may precede it.
  static func occur(in sample: [ArraySlice<UInt8>]) -> Bool {
    sample.contains { fields(of: $0.span)?.output.isEmpty == false }
  }

  func next() throws(ReadingError) -> CollectedEntry? {
    while var line = try nextLine() {
      guard let fields = line.fields else { return line.entry }
      if package.isEmpty { package = fields.package }
      let isOfOtherPackage = !fields.package.isEmpty && fields.package != package
      if isOfOtherPackage {
        try hold(line)
        continue
      }
      if fields.endsPackage { endPackage() }
      if fields.output.isEmpty { continue }
      line.entry.text = fields.output
      line.entry.isPartial = fields.output.last != UInt8(ascii: "\n")
      return line.entry
    }
    return nil
  }

  private func nextLine() throws(ReadingError) -> Line? {
    if let line = released.popFirst() { return line }
    if let entry = try records.next() { return (entry, Self.fields(of: entry.text.span)) }
    endPackage()
    return released.popFirst()
  }

  private func hold(_ line: Line) throws(ReadingError) {
    held.append(line)
    heldLength += line.entry.text.count
    guard heldLength > Self.heldLengthMaximum else { return }
    let found = "more than 256 MiB of output from packages that ran at the same time"
    let expected = "one package after another, as `go test -json -p 1` writes them"
    throw ReadingError(file: name, kind: .unknownFormat(found: found, expected: expected))
  }

  private func endPackage() {
    package = []
    released = (held + released)[...]
    held = []
    heldLength = 0
  }

  /// Nil for a line that is no record.
  private static func fields(of line: Span<UInt8>) -> Fields? {
    guard line.matches(#"{"Time":"#) || line.matches(#"{"Action":"#) || line.matches(#"{"ImportPath":"#)
    else {
      return nil
    }
    var scanner = JSONScanner(toleratesInvalidUTF8: true)
    var fields = Fields()
    var action: String?
    var namesTest = false
    do throws(JSONError) {
      try scanner.enterObject(line)
      while let key = try scanner.nextKey(line) {
        if key.equals("Test", in: line) { namesTest = true }
        if key.equals("Action", in: line) {
          action = try scanner.string(line).text(in: line)
        } else if key.equals("Package", in: line) {
          fields.package = try scanner.string(line).utf8(in: line)
        } else if key.equals("Output", in: line) {
          fields.output = try scanner.string(line).utf8(in: line)
        } else {
          try scanner.skipValue(line)
        }
      }
    } catch {
      return nil
    }
    guard let action else { return nil }
    fields.endsPackage = !namesTest && results.contains(action)
    return fields
  }
}
