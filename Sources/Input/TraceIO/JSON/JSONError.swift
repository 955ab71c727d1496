import TraceEvents

/// A position at which the bytes are not the expected JSON (RFC 8259).
package struct JSONError: Error, Equatable, Sendable {
  /// What the scanner expected.
  package enum Expectation: String, Sendable {
    case value = "a JSON value"
    case object = "an object"
    case array = "an array"
    case string = "a string"
    case number = "a number"
    case boolean = "true or false"
    case null = "null"
    case key = "a key in quotation marks"
    case keyOrEnd = "a key in quotation marks or }"
    case colon = "a colon"
    case commaOrObjectEnd = "a comma or }"
    case commaOrArrayEnd = "a comma or ]"
    case end = "nothing after the value"
    case closingQuote = "a closing quotation mark"
    case controlEscape = "an escape sequence instead of a control character"
    case escape = #"an escape: \" \\ \/ \b \f \n \r \t or \u and four hexadecimal digits"#
    case surrogatePair = "a surrogate pair"
    case utf8 = "valid UTF-8"
    case digit = "a digit"
    case noLeadingZero = "a number without leading zeros"
    case unsignedInteger = "a whole number from 0 to 18446744073709551615"
    case signedInteger = "a whole number from -9223372036854775808 to 9223372036854775807"
    case double = "a number up to 1.8e308"
    case depth = "at most 128 levels of objects and arrays"
  }

  /// The offset in the scanned bytes, counted from 0.
  package let offset: Int
  package let expected: Expectation
  /// A quotation of the bytes at the offset; nil if the input ends there.
  package let found: String?

  @inline(never)
  package init(_ expected: Expectation, at offset: Int, length: Int? = nil, in bytes: Span<UInt8>) {
    self.offset = offset
    self.expected = expected
    guard offset < bytes.count else {
      found = nil
      return
    }
    let rest = bytes.extracting(offset..<bytes.count)
    found = ReadingError.quote(rest.extracting(first: length ?? Self.tokenLength(rest)))
  }

  /// Whether the error may result from truncated input.
  package var isOfMissingBytes: Bool {
    switch expected {
    case .boolean, .null, .surrogatePair, .utf8: true
    case .value, .object, .array, .string, .number, .key, .keyOrEnd, .colon, .commaOrObjectEnd,
      .commaOrArrayEnd, .end, .closingQuote, .controlEscape, .escape, .digit, .noLeadingZero,
      .unsignedInteger, .signedInteger, .double, .depth:
      found == nil
    }
  }

  /// Converts the error to a `ReadingError` at a file and line.
  package func reading(file: String, line: Int?) -> ReadingError {
    ReadingError(file: file, line: line, column: offset + 1, kind: kind)
  }

  private var kind: ReadingError.Kind {
    guard let found else { return .unexpectedEnd(expected: expected.rawValue) }
    switch expected {
    case .unsignedInteger, .signedInteger, .double:
      return .numberOutOfRange(found: found, expected: expected.rawValue)
    case .utf8: return .invalidUTF8(found: found)
    case .value, .object, .array, .string, .number, .boolean, .null, .key, .keyOrEnd, .colon,
      .commaOrObjectEnd, .commaOrArrayEnd, .end, .closingQuote, .controlEscape, .escape, .surrogatePair,
      .digit, .noLeadingZero, .depth:
      return .malformed(found: found, expected: expected.rawValue)
    }
  }

  /// A word is quoted whole, anything else up to the quote's maximum.
  private static func tokenLength(_ bytes: Span<UInt8>) -> Int {
    let maximum = min(bytes.count, ReadingError.quoteLengthMaximum + 1)
    var length = 0
    while length < maximum, isWord(bytes[length]) { length += 1 }
    return length > 0 ? length : min(bytes.count, 20)
  }

  private static func isWord(_ byte: UInt8) -> Bool { byte.isAlphanumeric || byte.isOne(of: "-+._") }
}

extension JSONError: CustomStringConvertible {
  package var description: String { "byte \(offset + 1): \(kind.sentence)" }
}
