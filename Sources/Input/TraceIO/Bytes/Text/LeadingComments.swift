import TraceEvents

/// The `//` and `/* */` comments that a person or an exporter has put above JSON, which has no syntax for them.
enum LeadingComments {
  private static let lengthMaximum = 4096

  /// The number of lines before the JSON; 0 if the input does not begin with comments, or if something else follows them.
  static func lineCount(aboveJSONIn input: BufferedStream) -> Int {
    let start = input.available.starts(with: LineCleaner.byteOrderMark) ? LineCleaner.byteOrderMark.count : 0
    guard input.available.dropFirst(start).first == UInt8(ascii: "/") else { return 0 }
    input.lookAhead(lengthMaximum)
    let bytes = Array(input.available.prefix(lengthMaximum))
    let text = bytes.span
    var position = start
    while text.matches("//", at: position) || text.matches("/*", at: position) {
      let isBlock = text.matches("/*", at: position)
      while position < text.count, !text.matches(isBlock ? "*/" : "\n", at: position) { position += 1 }
      guard position < text.count else { return 0 }
      position = text.skipping(from: position + (isBlock ? 2 : 1), while: \.isWhiteSpace)
    }
    guard text.byte(position).isOne(of: "[{"),
      text.byte(text.skipping(from: position + 1, while: \.isWhiteSpace)).isOne(of: "[{\"")
    else { return 0 }
    return text.extracting(first: position).newlineCount
  }
}
