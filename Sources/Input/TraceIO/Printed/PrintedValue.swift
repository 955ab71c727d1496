import TraceEvents

/// A value as a program prints it: in JSON, logfmt or EDN, or as Go, Rust, Java, Python, Ruby and Node do by default.
///
///     value = word | quotation | [type] bracket items bracket
///     item  = [key mark] value                mark = ":" | "=" | "=>"
///
/// Each level is parsed when it is asked for, so that an unused field costs one pass over its bytes. A value that does not
/// fit the grammar has no items, no elements and no number.
package struct PrintedValue: Equatable, Sendable {
  /// Without white space around them.
  package let bytes: ArraySlice<UInt8>

  package init(_ bytes: ArraySlice<UInt8>) {
    let span = bytes.span
    let start = span.skipping(from: 0, while: \.isWhiteSpace)
    let end = max(span.skippingBack(from: span.count, while: \.isWhiteSpace), start)
    self.bytes = bytes[bytes.startIndex + start..<bytes.startIndex + end]
  }

  /// The text of a short word, with or without quotation marks; nil for any other value.
  ///
  /// Most names and roles have this form, which needs no parsing.
  package var plainWord: String? {
    let span = bytes.span
    let margin = span.byte(0).is("\"") && span.byte(span.count - 1).is("\"") ? 1 : 0
    let end = span.count - margin
    guard end > margin, span.count < 16, span.skipping(from: margin, while: \.isWordByte) == end else {
      return nil
    }
    return span.extracting(margin..<end).decoded
  }

  package init(text: some StringProtocol) { self.init(Array(text.utf8)[...]) }

  package static func == (a: PrintedValue, b: PrintedValue) -> Bool {
    a.bytes.count == b.bytes.count
      && (a.bytes.isEmpty || Platform.bytes(a.bytes.span, beginWith: b.bytes.span))
  }

  /// The part at some offsets.
  package func part(_ range: Range<Int>) -> PrintedValue { PrintedValue(slice(range)) }

  func slice(_ range: Range<Int>) -> ArraySlice<UInt8> {
    bytes[bytes.startIndex + range.lowerBound..<bytes.startIndex + range.upperBound]
  }

  /// The offsets between its quotation marks; nil unless it is one quotation.
  var quotation: Range<Int>? {
    let span = bytes.span
    let start = span.byte(0).is("b") || span.byte(0).is("u") ? 1 : 0
    guard span.byte(start).isQuotationMark, span.endOfQuotation(at: start) == span.count else { return nil }
    return start + 1..<span.count - 1
  }

  package var isQuoted: Bool { quotation != nil }

  /// The bytes of a text without its quotation marks and escapes, or of a symbol without its colon.
  package var decoded: ArraySlice<UInt8> {
    guard let quotation else {
      return bytes.span.byte(0).is(":") && bytes.span.byte(1).isLetter ? bytes.dropFirst() : bytes
    }
    let content = slice(quotation)
    return content.span.offset(of: "\\") == nil ? content : content.span.withoutEscapes()[...]
  }

  package var text: String { plainWord ?? String(decoding: decoded, as: UTF8.self) }

  /// What a quotation holds, as a value; any other value is itself.
  package var unquoted: PrintedValue { isQuoted ? PrintedValue(decoded) : self }

  /// A whole number, also as `"3"`, `Some(3)`, `Cell { value: 3 }`, a spreadsheet's `3.0`, Node's `3n` or Go's `0x3`.
  package var number: Int? {
    if let number = bytes.span.wholeNumber { return number }
    let inner = held.decoded
    return inner.span.wholeNumber ?? inner.span.shortHexadecimal
  }

  package var boolean: Bool? {
    bytes.count <= 16 ? Lexicon.answer(word: unwrapped.text) : nil
  }

  private static let nothings: Set = [
    "", "null", "None", "nil", "<nil>", "undefined", "Optional.empty", "none", "NULL",
  ]

  package var isNothing: Bool {
    bytes.count <= 16 && bytes.first?.isDigit != true && Self.nothings.contains(text)
  }

  /// Whether it shows where a value is, or that one was left out, instead of the value.
  ///
  /// These differ from server to server: `0xc000a4`, `Entry@1b6d3586`, `<Entry object at 0x7f>` and Node's `[Object]`.
  package var isReference: Bool {
    let span = bytes.span
    guard !isQuoted else { return false }
    if span.matches("[Object]") || span.matches("[Array]") || span.matches("...") || span.matches("[Circular")
    {
      return true
    }
    if let at = span.offset(of: "@"), 4...8 ~= span.count - at - 1,
      span.skipping(from: at + 1, while: \.isHexadecimal) == span.count
    {
      return true
    }
    guard let zero = Platform.firstOffset(of: "0x", in: span), !span.byte(zero - 1).isWordByte else {
      return false
    }
    return span.skipping(from: zero + 2, while: \.isHexadecimal) - zero >= 8
  }
}

extension Span<UInt8> {
  fileprivate var wholeNumber: Int? {
    let start = byte(0).is("-") ? 1 : 0
    let end = skipping(from: start, while: \.isDigit)
    guard end > start, end - start < 19 else { return nil }
    let isWhole =
      end == count || end + 2 == count && matches(".0", at: end)
      || end + 1 == count && self[end].isOne(of: "nL")
    guard isWhole, let value = decimal(start..<end) else { return nil }
    return Int(start == 1 ? -value : value)
  }

  /// A longer one is an address.
  fileprivate var shortHexadecimal: Int? {
    guard 3...7 ~= count, matches("0x"), skipping(from: 2, while: \.isHexadecimal) == count else {
      return nil
    }
    return Int(extracting(2..<count).decoded, radix: 16)
  }

  /// Decodes the escapes of all the notations; an unknown one stands for its letter.
  fileprivate func withoutEscapes() -> [UInt8] {
    var text: [UInt8] = []
    var i = 0
    while i < count {
      guard self[i].is("\\"), i + 1 < count else {
        text.append(self[i])
        i += 1
        continue
      }
      if let (scalar, end) = escapedScalar(at: i) {
        text += String(scalar).utf8
        i = end
      } else {
        let controls: [Unicode.Scalar: UInt8] = ["n": 0x0a, "r": 0x0d, "t": 0x09, "b": 0x08, "f": 0x0c]
        text.append(controls[Unicode.Scalar(self[i + 1])] ?? self[i + 1])
        i += 2
      }
    }
    return text
  }

  /// The character of `\xe9`, `\u00e9`, `\u{e9}`, `\U0001f600` or a pair of surrogates.
  private func escapedScalar(at start: Int) -> (scalar: Unicode.Scalar, end: Int)? {
    guard let (code, end) = escapedCode(at: start) else { return nil }
    if let scalar = Unicode.Scalar(code) { return (scalar, end) }
    guard 0xd800...0xdbff ~= code, let (trail, last) = escapedCode(at: end), 0xdc00...0xdfff ~= trail else {
      return nil
    }
    return Unicode.Scalar(0x10000 + (code - 0xd800) << 10 + trail - 0xdc00).map { ($0, last) }
  }

  private func escapedCode(at start: Int) -> (code: UInt32, end: Int)? {
    guard byte(start).is("\\"), byte(start + 1).isOne(of: "xuU") else { return nil }
    let isBraced = byte(start + 2).is("{")
    let first = start + (isBraced ? 3 : 2)
    let length = self[start + 1].is("x") ? 2 : self[start + 1].is("u") && !isBraced ? 4 : 8
    var end = first
    while end < first + length, byte(end).isHexadecimal { end += 1 }
    guard isBraced ? byte(end).is("}") : end == first + length,
      let code = UInt32(extracting(first..<end).decoded, radix: 16)
    else { return nil }
    return (code, isBraced ? end + 1 : end)
  }
}
