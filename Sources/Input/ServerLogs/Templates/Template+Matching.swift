import TraceEvents
import TraceIO

extension Template {
  /// Matches a whole text and appends the captures in order.
  ///
  /// It never backtracks, so the time is linear in the text. After a failed match, the appended captures are meaningless.
  func matches(_ text: Span<UInt8>, _ captures: inout [Capture]) -> Bool {
    var position = 0
    for i in parts.indices {
      guard let end = end(of: i, in: text, at: position, &captures) else { return false }
      position = end
    }
    return position == text.count
  }

  /// Whether a text does not match only because something was appended to it.
  func matchesOnlyStart(of text: Span<UInt8>) -> Bool {
    var position = 0
    var captures = [Capture]()
    for i in parts.indices {
      guard let end = end(of: i, in: text, at: position, &captures) else {
        return i == parts.count - 1 && parts[i].syntax != .any
          && capture(parts[i], in: text, at: position, before: parts.count) != nil
      }
      position = end
    }
    return position < PageText.end(of: text) && !LineEnvelope.isPartOfWord(text[position])
  }

  /// Matches one part at a position, appends its capture if it is a placeholder, and returns its end; nil on a mismatch.
  @inline(__always)
  func end(of number: Int, in text: Span<UInt8>, at position: Int, _ captures: inout [Capture]) -> Int? {
    let part = parts[number]
    guard part.isPlaceholder else {
      return hasLiteral(part, text, at: position) ? position + Int(part.end - part.start) : nil
    }
    guard var capture = capture(part, in: text, at: position, before: number + 1) else { return nil }
    let end = capture.end
    // Only a final placeholder can swallow text that a logger appended. A phrase can also do so just before
    // the final literal, because the appended text may end in the same literal.
    if part.syntax != .any, number >= parts.count - (part.syntax == .phrase ? 2 : 1) {
      guard let endOfValue = part.syntax.end(ofValueIn: capture.range, of: text) else { return nil }
      capture.end = endOfValue
    }
    captures.append(capture)
    return end
  }

  @inline(__always)
  private func hasLiteral(_ part: Part, _ text: Span<UInt8>, at position: Int) -> Bool {
    let start = Int(part.start)
    let count = Int(part.end) - start
    guard position + count <= text.count else { return false }
    for i in 0..<count where text[position + i] != literals[start + i] { return false }
    return true
  }

  private func capture(_ part: Part, in text: Span<UInt8>, at start: Int, before next: Int) -> Capture? {
    switch part.taking {
    case .digits: return integer(in: text, at: start)
    case .hexadecimal: return nonEmpty(start, text.endOfHexadecimal(from: start))
    case .word, .wordOrNothing:
      let end = endOfWord(in: text, at: start, before: next)
      return end > start || part.taking == .wordOrNothing ? Capture(start: start, end: end) : nil
    case .text:
      let end =
        if case .members = placeholders[Int(part.placeholder)].target {
          endOfList(in: text, at: start, before: next)
        } else {
          endOfText(in: text, at: start, before: next)
        }
      return end.map { Capture(start: start, end: $0) }
    case .rest: return Capture(start: start, end: text.count)
    case .date:
      return Self.date(in: text, at: start, endsText: next == parts.count).map { Capture($0, at: start) }
    case .other: return capture(placeholders[Int(part.placeholder)].type, in: text, at: start, before: next)
    }
  }

  /// Matches a placeholder whose `Taking` is `.other`; `next` is the index of the part after it.
  private func capture(_ type: PlaceholderType, in text: Span<UInt8>, at start: Int, before next: Int)
    -> Capture?
  {
    if type.isList { return list(type.element, in: text, at: start, before: next) }
    switch type.element {
    case .quoted: return quoted(in: text, at: start)
    case .seconds: return unixTime(in: text, at: start, .seconds)
    case .milliseconds: return unixTime(in: text, at: start, .milliseconds)
    case .microseconds: return unixTime(in: text, at: start, .microseconds)
    case .nanoseconds: return unixTime(in: text, at: start, .nanoseconds)
    case .duration: return DurationText.duration(in: text, at: start)
    case .table(let table): return word(of: table, in: text, at: start)
    case .int, .decimalAsHex, .hex, .word, .text, .rest, .date:
      preconditionFailure("taken as Taking says")
    }
  }

  /// The timestamp that a `date` placeholder matches.
  ///
  /// Within a line it must begin with a digit, so that the date in a collector's prefix is not mistaken for the program's. A word
  /// after an ISO or glog timestamp is left to the template.
  static func date(in text: Span<UInt8>, at start: Int, endsText: Bool = false) -> Timestamp? {
    guard endsText || start < text.count && text[start].isDigit else { return nil }
    if let time = Timestamp.readFixedWidth(text, at: start), !endsText || time.end == text.count {
      guard mayHaveZone(text, at: time.end), var zoned = Timestamp.read(text, at: start) else { return time }
      zoned.end = time.end
      return zoned
    }
    guard endsText || mayBeginDate(text, at: start), let time = Timestamp.read(text, at: start) else {
      return nil
    }
    return time.hasDate && time.hasSeconds ? time : nil
  }

  /// Whether a word such as `+08:00`, `UTC` or `CEST` follows; it counts for the time, although the template skips it.
  private static func mayHaveZone(_ text: Span<UInt8>, at end: Int) -> Bool {
    guard text.byte(end).is(" ") else { return false }
    if text.byte(end + 1).isOne(of: "+-") { return text.byte(end + 2).isDigit }
    let last = text.skipping(from: end + 1, while: \.isCapital) - 1
    return 3...4 ~= last - end && text[last].isOne(of: "TC")
  }

  /// A quick test that rejects most numbers: a date begins with many digits, or with a few and a separator.
  private static func mayBeginDate(_ text: Span<UInt8>, at start: Int) -> Bool {
    let end = text.endOfDigits(from: start)
    guard end < text.count, end - start <= 4 else { return end - start >= 8 }
    return text[end] >= UInt8(ascii: "-") && text[end] <= UInt8(ascii: "/")
      || text[end] == UInt8(ascii: " ") && end - start <= 2
  }

  private func unixTime(in text: Span<UInt8>, at start: Int, _ unit: Timestamp.Unit) -> Capture? {
    Timestamp.read(text, at: start, unit: unit).map { Capture($0, at: start) }
  }

  private func nonEmpty(_ start: Int, _ end: Int) -> Capture? {
    end > start ? Capture(start: start, end: end) : nil
  }

  private func integer(in text: Span<UInt8>, at start: Int) -> Capture? {
    var capture = Capture(start: start, end: start)
    while capture.end < text.count {
      let digit = text[capture.end] &- UInt8(ascii: "0")
      if digit > 9 { break }
      let (product, overflows) = capture.number.multipliedReportingOverflow(by: 10)
      let (sum, carries) = product.addingReportingOverflow(UInt64(digit))
      if overflows || carries { capture.isTooLarge = true }
      capture.number = sum
      capture.end += 1
    }
    return capture.end > start ? capture : nil
  }

  /// The start of the literal after a placeholder, or the end of the text if there is no such literal; nil on a mismatch.
  private func endOfText(in text: Span<UInt8>, at start: Int, before next: Int) -> Int? {
    guard next < parts.count else { return text.count }
    let part = parts[next]
    let last = text.count - Int(part.end - part.start)
    // A template's last literal must end the text.
    if next == parts.count - 1 { return last >= start && hasLiteral(part, text, at: last) ? last : nil }
    var position = start
    while position <= last, let found = text.firstIndex(of: literals[Int(part.start)], in: position...last) {
      if hasLiteral(part, text, at: found) { return found }
      position = found + 1
    }
    return nil
  }

  /// The start of the literal after a list, outside the brackets of its elements.
  private func endOfList(in text: Span<UInt8>, at start: Int, before next: Int) -> Int? {
    guard next < parts.count else { return text.count }
    var depth = 0
    for i in start..<text.count {
      if depth == 0, hasLiteral(parts[next], text, at: i) { return i }
      switch text[i] {
      case UInt8(ascii: "("), UInt8(ascii: "["), UInt8(ascii: "{"): depth += 1
      case UInt8(ascii: ")"), UInt8(ascii: "]"), UInt8(ascii: "}"): depth -= 1
      default: break
      }
    }
    return nil
  }

  /// The next space, or the start of the following literal if that comes first.
  private func endOfWord(in text: Span<UInt8>, at start: Int, before next: Int) -> Int {
    let word = text.endOfWord(from: start)
    guard next < parts.count, literals[Int(parts[next].start)] != UInt8(ascii: " ") else { return word }
    for end in start..<word where hasLiteral(parts[next], text, at: end) { return end }
    return word
  }

  private func quoted(in text: Span<UInt8>, at start: Int) -> Capture? {
    guard start < text.count, text[start] == UInt8(ascii: "\"") else { return nil }
    var end = start + 1
    while end < text.count, text[end] != UInt8(ascii: "\"") {
      end += text[end] == UInt8(ascii: "\\") ? 2 : 1
    }
    return end < text.count ? Capture(start: start, end: end + 1) : nil
  }

  private func word(of table: ValueTable, in text: Span<UInt8>, at start: Int) -> Capture? {
    for entry in table.entries where text.has(entry.word, at: start) {
      return Capture(start: start, end: start + entry.word.count, number: entry.value)
    }
    return nil
  }

  /// A list of words also ends where the literal after it matches, because it would otherwise consume that literal.
  private func list(_ element: PlaceholderType.Element, in text: Span<UInt8>, at start: Int, before part: Int)
    -> Capture?
  {
    var capture = Capture(start: start, end: start)
    while true {
      let next = text.endOfElement(element, from: capture.end)
      guard next > capture.end else { return nil }
      if element == .decimalAsHex, integer(in: text, at: capture.end)?.isTooLarge == true {
        capture.isTooLarge = true
      }
      let separator = text.endOfSeparator(from: next)
      let isLast = element == .word && part < parts.count && hasLiteral(parts[part], text, at: next)
      guard !isLast, separator > next, text.endOfElement(element, from: separator) > separator else {
        capture.end = next
        return capture
      }
      capture.end = separator
    }
  }
}
