/// Finds a template within a line, for `--line` and the `part` of a rule.
extension Template {
  /// The texts of the placeholders in the leftmost match; nil if there is none.
  func values(within text: [UInt8]) -> [String]? {
    guard parts.allSatisfy({ $0.isPlaceholder || text.span.contains(phrase: Array(literal($0))) }) else {
      return nil
    }
    var search = Search(template: self, text: text)
    for start in text.indices {
      let isWithinWord = text[start].isWordByte && text.span.byte(start - 1).isWordByte
      if isWithinWord, beginsWithPlaceholder { continue }
      if let ranges = search.match(from: 0, at: start) {
        return ranges.reversed().map { String(decoding: text[$0], as: UTF8.self) }
      }
    }
    return nil
  }

  /// Backtracks, but tries each part at each position only once.
  private struct Search {
    private static let wordLengthMaximum = 100

    let template: Template
    let text: [UInt8]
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
      if part.taking == .text { exhausted[number] = start }
      return nil
    }

    private func ends(of number: Int, at start: Int) -> [Int] {
      switch template.parts[number].taking {
      case .digits:
        let end = text.span.endOfDigits(from: start)
        return end > start && !text.span.byte(start - 1).isDigit ? [end] : []
      case .text where number < template.parts.count - 1:
        return Array(start..<(exhausted[number] ?? text.count + 1))
      case .text, .rest: return [text.count]
      default:
        // `S{server}` does not match `SNAP`, but `node{server}` matches `nodeA`.
        let before = text.span.byte(start - 1)
        let first = text.span.byte(start)
        let continuesWord = before.isLetter && first.isLetter && (before.isCapital || !first.isCapital)
        guard first.isWordByte, !continuesWord else { return [] }
        let end = min(text.endOfJoinedWords(from: start), start + Self.wordLengthMaximum)
        return (start + 1...end).reversed().filter { !(text[$0 - 1].isDigit && text.span.byte($0).isDigit) }
      }
    }
  }
}
