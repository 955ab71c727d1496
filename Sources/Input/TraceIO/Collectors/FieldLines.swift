import TraceEvents

/// Joins the lines of a state that has one `name: value` in each, with the heading above them.
final class FieldLines: EntryReader {
  /// A line that begins with a name and its mark.
  private struct Field {
    let indentation: Int
    let name: String
    let value: PrintedValue

    init?(_ line: ArraySlice<UInt8>) {
      let span = line.span
      let start = span.skipping(from: 0) { $0.isWhiteSpace || $0.isOne(of: "-*") }
      guard let last = span.words(at: start).last, let key = span.key(named: start..<last.upperBound) else {
        return nil
      }
      indentation = start
      name = span.extracting(key.name).decoded
      value = PrintedValue(line.dropFirst(key.end))
    }

    var meaning: FieldMeaning? { Lexicon().sense(of: name)?.meaning }
  }

  private static let fieldCountMaximum = 64

  private let lines: LineEntries
  private var ahead: CollectedEntry?

  init(_ input: LineReader) { lines = LineEntries(input) }

  /// Whether several states have their term, their commit index and their role or vote each in a line of its own.
  static func occur(in sample: [ArraySlice<UInt8>]) -> Bool {
    let fields = sample.filter { $0.count < 100 }.compactMap { Field($0) }
    let numbers = fields.filter { $0.value.number != nil }.map(\.meaning)
    guard numbers.count(where: { $0 == .term }) > 1, numbers.count(where: { $0 == .commitIndex }) > 1 else {
      return false
    }
    // The heading may have the role.
    return fields.count { $0.meaning == .role || $0.meaning == .vote } > 1
  }

  func next() throws(ReadingError) -> CollectedEntry? {
    guard var entry = try nextLine() else { return nil }
    let indentation = entry.text.span.skipping(from: 0, while: \.isWhiteSpace)
    var fields = Field(entry.text[...]).asList.filter { !$0.value.bytes.isEmpty }
    while entry.fault == nil, fields.count < Self.fieldCountMaximum, let line = try nextLine() {
      let isOfSameWriter = line.fault == nil && line.origin.source == entry.origin.source
      guard isOfSameWriter, let field = Field(line.text[...]),
        Self.continues(fields, with: field, belowIndentation: indentation)
      else {
        // A value that goes on in further lines is unknown, and not empty.
        if let last = fields.last, last.value.bytes.isEmpty, Self.mayBeValue(line, of: last) {
          entry.text += " ?".utf8
        }
        ahead = line
        break
      }
      entry.text += (fields.isEmpty ? " " : ", ").utf8
      entry.text += line.text[field.indentation...]
      entry.isTerminated = line.isTerminated
      fields.append(field)
    }
    return entry
  }

  /// A state ends where a name is repeated, where the next server is named, or where the indentation changes.
  private static func continues(_ fields: [Field], with field: Field, belowIndentation first: Int) -> Bool {
    let namesServer = field.meaning == .server || field.meaning == .possibleServer
    guard !namesServer || field.indentation > first else { return false }
    guard let last = fields.last else { return field.indentation >= first }
    let isAligned = field.indentation == last.indentation || fields.count == 1 && field.indentation > first
    return isAligned && !fields.contains { $0.name == field.name }
  }

  private static func mayBeValue(_ line: CollectedEntry, of field: Field) -> Bool {
    let span = line.text.span
    let start = span.skipping(from: 0, while: \.isWhiteSpace)
    let isListItem =
      span.byte(start).isDigit || span.byte(start).isOpeningBracket || span.matches("- ", at: start)
    return start > field.indentation || isListItem
  }

  private func nextLine() throws(ReadingError) -> CollectedEntry? {
    if let line = ahead.take() { return line }
    return try lines.next()
  }
}
