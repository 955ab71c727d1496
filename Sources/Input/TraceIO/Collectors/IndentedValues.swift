/// Joins the lines of each value that a pretty-printer has spread out, as Rust's `{:#?}` and Node's `console.log` do.
///
/// A line continues a value only if it is indented further or closes a bracket, so a cut line does not swallow the next record.
final class IndentedValues: EntryReader {
  /// The most values that are examined for a term.
  private static let sampledValueMaximum = 20

  private let lines: LineEntries
  private let lengthMaximum: Int
  private var ahead: CollectedEntry?

  init(_ input: LineReader) {
    lines = LineEntries(input)
    lengthMaximum = input.lineLengthMaximum
  }

  /// Whether a text has a value of several lines with a term and another of Raft's fields.
  static func occur(in text: [UInt8]) -> Bool {
    let breaks: [StaticString] = ["{\n ", "[\n ", "(\n ", ",\n ", "{\r\n ", ",\r\n ", "{\n\t"]
    guard breaks.contains(where: { Platform.firstOffset(of: $0, in: text.span) != nil }) else { return false }
    let values = IndentedValues(LineReader(text: text))
    let parser = RecordParser()
    var count = 0
    while count < sampledValueMaximum, let (entry, lineCount) = try? values.nextValue() {
      guard lineCount > 1 else { continue }
      count += 1
      let record = parser.record(in: PrintedValue(entry.text[...]))
      let others: [FieldMeaning] = [.role, .log, .vote, .commitIndex, .prevIndex, .lastIndex, .index]
      if record[.term]?.value.number != nil, others.contains(where: { record[$0] != nil }) { return true }
    }
    return false
  }

  func next() throws(ReadingError) -> CollectedEntry? { try nextValue()?.entry }

  private func nextValue() throws(ReadingError) -> (entry: CollectedEntry, lineCount: Int)? {
    guard var entry = try nextLine() else { return nil }
    var stack = BracketStack()
    var lineCount = 1
    let indentation = entry.text.span.skipping(from: 0, while: \.isWhiteSpace)
    var isOpen = Self.leavesOpen(entry.text.span, &stack)
    while isOpen, entry.text.count <= lengthMaximum, let line = try nextLine() {
      let start = line.text.span.skipping(from: 0, while: \.isWhiteSpace)
      let continues = start > indentation || line.text.span.byte(start).isClosingBracket
      guard continues, line.fault == nil, line.origin.source == entry.origin.source else {
        ahead = line
        break
      }
      entry.text += [0x20] + line.text[start...]
      entry.isTerminated = line.isTerminated
      lineCount += 1
      isOpen = Self.leavesOpen(line.text.span, &stack)
    }
    return (entry, lineCount)
  }

  private func nextLine() throws(ReadingError) -> CollectedEntry? {
    if let line = ahead.take() { return line }
    return try lines.next()
  }

  private static func leavesOpen(_ line: Span<UInt8>, _ stack: inout BracketStack) -> Bool {
    var position = 0
    while position < line.count {
      guard let end = line.follow(&stack, from: position) else { return false }
      position = end
    }
    return stack.depth > 0
  }
}
