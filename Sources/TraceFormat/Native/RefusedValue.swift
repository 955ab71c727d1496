/// The value at which the reading of a line failed, with its key.
///
/// The line is scanned again after the error, so that reading a right line need not remember its keys.
struct RefusedValue {
  private let key: String
  private let kind: JSONKind
  /// The content of a string, or the digits of a number; nil for other values, and for one that is cut off.
  private let text: String?

  /// The error with the key of the value that it is about, and the fix if the mistake is a common one.
  static func explaining(_ error: ReadingError, in line: Span<UInt8>) -> ReadingError {
    var error = error
    var scanner = JSONScanner()
    guard let column = error.column, let value = try? find(at: column - 1, under: nil, &scanner, line) else {
      return error
    }
    switch error.kind {
    // Other errors describe what they found in words, such as `an entry without "index"`.
    case .malformed(let found, let expected) where found.hasPrefix("\""):
      error.kind = .malformed(found: value.description(found), expected: expected + value.fix(expected))
    case .numberOutOfRange(let found, let expected):
      error.kind = .numberOutOfRange(
        found: value.description(found), expected: expected + value.fix(expected))
    default: break
    }
    return error
  }

  /// Scans one value, and returns the value in it that begins at an offset.
  private static func find(
    at offset: Int, under key: String?, _ scanner: inout JSONScanner, _ line: Span<UInt8>
  )
    throws(JSONError) -> RefusedValue?
  {
    _ = scanner.skipWhiteSpace(line)
    if scanner.position == offset, let key {
      // Python's `None` and `True` are no JSON, and have no kind.
      let kind = (try? scanner.kind(line)) ?? .null
      var text: String?
      if kind == .string { text = try? scanner.string(line).text(in: line) }
      if kind == .number, let token = try? scanner.number(line) { text = line.extracting(token).decoded }
      return RefusedValue(key: key, kind: kind, text: text)
    }
    switch try scanner.kind(line) {
    case .object:
      try scanner.enterObject(line)
      while let name = try scanner.nextKey(line) {
        if let value = try find(at: offset, under: name.text(in: line), &scanner, line) { return value }
      }
    case .array:
      try scanner.enterArray(line)
      while try scanner.nextElement(line) {
        if let value = try find(at: offset, under: key, &scanner, line) { return value }
      }
    case .string, .number, .boolean, .null: try scanner.skipValue(line)
    }
    return nil
  }

  private func description(_ found: String) -> String {
    "\(text.map { ReadingError.quote($0) } ?? found) in the key \(ReadingError.quote(key))"
  }

  private func fix(_ expected: String) -> String {
    guard let text else { return "" }
    let isNegative = kind == .number && text.hasPrefix("-")
    switch JSONError.Expectation(rawValue: expected) {
    case .string? where isNegative && key == "votedFor": return "; write null for no vote"
    case .string? where kind == .number: return "; put the value in quotation marks"
    case .boolean? where text == "true" || text == "false": return "; remove the quotation marks"
    case .unsignedInteger? where isNegative:
      return key.lowercased().hasSuffix("index") || key.hasSuffix("LogTerm")
        ? "; number entries from 1, and write 0 for an empty log" : "; omit the key if it has no value"
    default: return ""
    }
  }
}
