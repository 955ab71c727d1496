/// How serious a program says a line is.
package enum LogLevel: UInt8, Comparable, Sendable, BitwiseCopyable {
  /// Debug, info or notice, or no level at all.
  case routine
  case warning
  case error
  /// The process ends.
  case fatal

  package static func < (a: Self, b: Self) -> Bool { a.rawValue < b.rawValue }

  /// The level that a word names, in either case.
  package init?(named word: Span<UInt8>) {
    guard 3...11 ~= word.count else { return nil }
    let key = Self.key(of: word)
    guard let name = Self.names.first(where: { $0.key == key }) else { return nil }
    self = name.level
  }

  /// The level of a letter that a logger writes in place of a name.
  package init?(letter: UInt8) {
    switch Unicode.Scalar(letter) {
    case "I", "D", "N", "V": self = .routine
    case "W": self = .warning
    case "E": self = .error
    case "F", "C": self = .fatal
    default: return nil
    }
  }

  private static let names: [(key: UInt64, level: LogLevel)] = [
    (LogLevel.routine, "info inf information debug dbg dbug debu debg trace trc trac notice ntc noti fine"),
    (.warning, "warn warning wrn"), (.error, "error err erro eror severe crit critical"),
    (.fatal, "fatal fata fatl ftl panic pani dpanic"),
  ].flatMap { level, words in words.split(separator: " ").map { (key(of: Array($0.utf8).span), level) } }

  /// Five bits for each letter; 0 for a word with any other byte.
  private static func key(of word: Span<UInt8>) -> UInt64 {
    var key: UInt64 = 0
    for i in word.indices {
      guard word[i].isLetter else { return 0 }
      key = key << 5 | UInt64(word[i] & 0x1f)
    }
    return key
  }
}
