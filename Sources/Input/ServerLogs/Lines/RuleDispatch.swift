/// Selects the patterns that a text can match from three of its bytes, before any pattern is tried.
///
/// It uses the first byte and the two after the first space, because a message often begins with a server ID and then says what
/// happened. Each byte selects a bit set of patterns. The intersection of the three sets is tried in the mapping's order.
struct RuleDispatch: Sendable {
  /// The number of 64-bit words in one bit set.
  private let wordCount: Int
  /// Three consecutive tables of 256 bit sets.
  private let sets: [UInt64]

  init(_ templates: [Template]) {
    let wordCount = max(1, (templates.count + 63) / 64)
    var sets = [UInt64](repeating: 0, count: 3 * 256 * wordCount)
    for (number, template) in templates.enumerated() {
      let required = template.requiredBytes
      for (table, bytes) in [required.first, required.second, required.third].enumerated() {
        for byte in bytes ?? Array(0...255) {
          sets[(table * 256 + Int(byte)) * wordCount + number / 64] |= 1 << UInt64(number % 64)
        }
      }
    }
    self.wordCount = wordCount
    self.sets = sets
  }

  /// The number of the first candidate pattern after `last` for which `matches` returns true.
  @inline(__always)
  func first(for text: Span<UInt8>, after last: Int? = nil, where matches: (Int) -> Bool) -> Int? {
    let start = last.map { $0 + 1 } ?? 0
    let blank = text.endOfWord(from: 0)
    let a = Int(text.isEmpty ? 0 : text[0]) * wordCount
    let b = (256 + Int(blank + 1 < text.count ? text[blank + 1] : 0)) * wordCount
    let c = (512 + Int(blank + 2 < text.count ? text[blank + 2] : 0)) * wordCount
    for word in start / 64..<max(start / 64, wordCount) {
      var set = sets[a + word] & sets[b + word] & sets[c + word]
      if word == start / 64 { set &= ~0 << UInt64(start % 64) }
      while set != 0 {
        let number = word * 64 + set.trailingZeroBitCount
        if matches(number) { return number }
        set &= set - 1
      }
    }
    return nil
  }
}

extension Template {
  /// The bytes that a matching text can have at its start and at the two offsets after its first space.
  ///
  /// Nil allows any byte; 0 stands for an offset beyond the end.
  fileprivate var requiredBytes: (first: [UInt8]?, second: [UInt8]?, third: [UInt8]?) {
    let first = parts.isEmpty ? [0] : bytesAtBegin(of: 0)
    for i in parts.indices {
      if parts[i].isPlaceholder {
        guard placeholders[Int(parts[i].placeholder)].type.hasNoBlank else { return (first, nil, nil) }
        continue
      }
      let literal = Array(self.literal(parts[i]))
      guard let blank = literal.firstIndex(of: UInt8(ascii: " ")) else { continue }
      let rest = literal[(blank + 1)...]
      if rest.count >= 2 { return (first, [literal[blank + 1]], [literal[blank + 2]]) }
      let next = i + 1 < parts.count ? bytesAtBegin(of: i + 1) : [0]
      if rest.isEmpty { return (first, next, i + 1 < parts.count ? nil : [0]) }
      return (first, [literal[blank + 1]], next)
    }
    return (first, [0], [0])
  }

  private func bytesAtBegin(of part: Int) -> [UInt8]? {
    guard parts[part].isPlaceholder else { return [literals[Int(parts[part].start)]] }
    switch placeholders[Int(parts[part].placeholder)].type.element {
    case .int, .decimalAsHex, .seconds, .milliseconds, .microseconds, .nanoseconds, .date, .duration:
      return Array("0123456789".utf8)
    case .hex: return Array("0123456789abcdefABCDEF".utf8)
    case .quoted: return [UInt8(ascii: "\"")]
    case .word, .text, .rest, .table: return nil
    }
  }
}

extension PlaceholderType {
  /// Whether the placeholder never matches a space.
  fileprivate var hasNoBlank: Bool {
    guard !isList else { return false }
    switch element {
    case .int, .hex, .decimalAsHex, .word, .seconds, .milliseconds, .microseconds, .nanoseconds, .duration:
      return true
    case .quoted, .text, .rest, .date: return false
    case .table(let table): return table.entries.allSatisfy { !$0.word.contains(UInt8(ascii: " ")) }
    }
  }
}
