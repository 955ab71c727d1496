import TraceEvents
import TraceIO

/// Finds a template within a line, for `--line` and the `part` of a rule.
extension Template {
  /// The texts of the placeholders in the leftmost match; nil if there is none.
  ///
  /// - Parameter lists: the numbers of the placeholders that end with the bracket that they begin with.
  func values(within text: [UInt8], lists: Set<Int> = []) -> [String]? {
    guard parts.allSatisfy({ $0.isPlaceholder || text.span.contains(phrase: Array(literal($0))) }) else {
      return nil
    }
    var search = Search(template: self, text: text, lists: lists)
    for start in text.indices {
      let isWithinWord = text[start].isWordByte && text.span.byte(start - 1).isWordByte
      if isWithinWord, beginsWithPlaceholder { continue }
      if let ranges = search.match(from: 0, at: start) {
        return zip(parts.filter(\.isPlaceholder), ranges.reversed()).map { part, range in
          String(
            decoding: part.taking == .digits
              ? text[range].filter { $0.isDigit || $0.is("-") }[...] : text[range], as: UTF8.self)
        }
      }
    }
    return nil
  }

  /// Backtracks, but tries each part at each position only once.
  private struct Search {
    private static let wordLengthMaximum = 100

    let template: Template
    let text: [UInt8]
    let lists: Set<Int>
    var failures: Set<Int> = []
    /// By part, the position from which no text has matched.
    var exhausted: [Int: Int] = [:]

    /// The ranges of the placeholders from a part on, the last one first.
    mutating func match(from number: Int, at start: Int) -> [Range<Int>]? {
      guard number < template.parts.count else { return [] }
      let part = template.parts[number]
      guard part.isPlaceholder else {
        let literal = template.literal(part)
        return text[start...].starts(with: literal) ? match(from: number + 1, at: start + literal.count) : nil
      }
      guard start < exhausted[number] ?? .max, failures.insert(start * template.parts.count + number).inserted
      else { return nil }
      for end in ends(of: number, at: start) {
        if let later = match(from: number + 1, at: end) { return later + [start..<end] }
      }
      if part.taking == .text, !isList(part, at: start) { exhausted[number] = start }
      return nil
    }

    private func isList(_ part: Part, at start: Int) -> Bool {
      lists.contains(Int(part.placeholder)) && text.span.byte(start).isOpeningBracket
    }

    /// A number may be -1, and may have its thousands apart, as in `1,001`, unless the pattern goes on with that sign.
    private func endOfNumber(_ number: Int, at start: Int) -> Int? {
      let bytes = text.span
      let isNegative = bytes.matches("-1", at: start) && !bytes.byte(start - 1).isWordByte
      let first = isNegative ? start + 1 : start
      var end = bytes.endOfDigits(from: first)
      guard end > first, !bytes.byte(start - 1).isDigit else { return nil }
      let next = template.parts.dropFirst(number + 1).first.flatMap {
        $0.isPlaceholder ? nil : template.literal($0)
      }
      while bytes.byte(end).isOne(of: ",._'"), bytes.endOfDigits(from: end + 1) == end + 4,
        next?.elementsEqual([bytes[end]]) != true
      {
        end += 4
      }
      return end
    }

    private func ends(of number: Int, at start: Int) -> [Int] {
      if isList(template.parts[number], at: start) { return text.span.endOfBrackets(at: start).asList }
      switch template.parts[number].taking {
      case .digits: return endOfNumber(number, at: start).asList
      case .text where number < template.parts.count - 1:
        return Array(start..<(exhausted[number] ?? text.count + 1))
      case .text, .rest: return [text.count]
      default:
        // `S{server}` does not match `SNAP`, but `node{server}` matches `nodeA`.
        let before = text.span.byte(start - 1)
        let first = text.span.byte(start)
        let continuesWord = before.isLetter && first.isLetter && (before.isCapital || !first.isCapital)
        if text.span.matches("-1", at: start), !before.isWordByte { return [start + 2] }
        guard first.isWordByte, !continuesWord else { return [] }
        let end = min(text.endOfJoinedWords(from: start), start + Self.wordLengthMaximum)
        return (start + 1...end).reversed().filter { !(text[$0 - 1].isDigit && text.span.byte($0).isDigit) }
      }
    }
  }
}
