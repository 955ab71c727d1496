/// Joins the lines of a paste in which long lines were folded, with their continuations indented.
struct FoldedLines {
  /// Only a paste of at most this many bytes is tested for folds.
  private static let pasteLengthMaximum = 64 << 10

  private var pending: (bytes: [UInt8], line: LineReader.Line)?

  /// The text with its folds joined; nil if it has none or is no paste.
  static func joined(_ text: [UInt8]) -> [UInt8]? {
    guard text.count <= pasteLengthMaximum else { return nil }
    var lines: [[UInt8]] = []
    var hasFolds = false
    for line in text.nonEmptyLines {
      if !lines.isEmpty, append(line.span, to: &lines[lines.count - 1]) {
        hasFolds = true
      } else {
        lines.append(Array(line))
      }
    }
    return hasFolds ? Array(lines.joined(separator: [UInt8(ascii: "\n")])) : nil
  }

  /// Whether a mapping recognizes more lines of a text when its folds are joined.
  static func occur(in text: [UInt8], _ mapping: LogMapping) -> Bool {
    guard mapping.library != nil, let joined = joined(text) else { return false }
    let (after, before) = (FrameSurvey(mapping, of: joined), FrameSurvey(mapping, of: text))
    return after.plainLines + after.framedLines > before.plainLines + before.framedLines
  }

  /// Takes in a line, and returns the line before it once that is complete; that keeps the number of its first part.
  mutating func add(_ bytes: Span<UInt8>, _ line: LineReader.Line) -> (bytes: [UInt8], line: LineReader.Line)?
  {
    // A part that may have been cut is not joined, and is then left out like any other last line.
    if var joined = pending?.bytes, let first = pending?.line, line.isTerminated,
      Self.append(bytes, to: &joined)
    {
      pending = (joined, first)
      return nil
    }
    defer { pending = (bytes.withUnsafeBufferPointer { Array($0) }, line) }
    return pending
  }

  /// The last line, at the end of the input.
  mutating func finish() -> (bytes: [UInt8], line: LineReader.Line)? { pending.take() }

  /// Appends a line to the one before it, if it is indented further and does not begin with a time.
  private static func append(_ line: Span<UInt8>, to previous: inout [UInt8]) -> Bool {
    let indent = indentation(of: line)
    guard indent < line.count, indent > indentation(of: previous.span), previous.count < pasteLengthMaximum,
      Timestamp.read(line, at: indent) == nil
    else { return false }
    previous.removeLast(previous.count - PageText.end(of: previous.span))
    previous.append(UInt8(ascii: " "))
    for i in indent..<line.count { previous.append(line[i]) }
    return true
  }

  private static func indentation(of line: Span<UInt8>) -> Int {
    var count = 0
    while count < line.count, line[count] <= UInt8(ascii: " ") { count += 1 }
    return count
  }
}
