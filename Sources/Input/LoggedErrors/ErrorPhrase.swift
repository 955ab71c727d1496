import TraceEvents
import TraceIO

/// Whole words to look for in an error, in any case; `*` stands for any text.
struct ErrorPhrase: Sendable {
  /// The shortest text that a search can find.
  static let lengthMinimum = 4

  /// The texts between the wildcards, in lowercase.
  private let parts: [[UInt8]]
  /// The longest of them, which every matching line contains.
  let keyword: [UInt8]
  /// The programs and libraries that log it with this meaning; empty for any.
  let sources: [String]
  /// Whether a match has to begin, and to end, where a word does.
  private let beginsWord: Bool
  private let endsWord: Bool
  /// A single word could be part of a name or a path.
  private let isOneWord: Bool

  /// - Parameter isStem: whether it may end inside a word, as the phrases of a user's mapping may.
  init(_ text: String, sources: [String] = [], isStem: Bool = false) {
    parts = text.utf8.split(separator: UInt8(ascii: "*")).map { $0.map(\.lowercased) }
    keyword = parts.max { $0.count < $1.count } ?? []
    self.sources = sources
    beginsWord = text.utf8.first?.isWordByte == true
    endsWord = text.utf8.last?.isWordByte == true && !isStem
    isOneWord = !text.includes(" ")
  }

  /// Whether a program can log it; any can if it is unknown.
  ///
  /// What looks like one program may be another that embeds it, as k3s does etcd.
  func isLogged(by program: Program?) -> Bool {
    guard let program, !sources.isEmpty else { return true }
    return sources.contains {
      $0 == program.name || program.parts.contains($0)
        || Program.named($0)?.parts.contains(program.name) == true
    }
  }

  /// The offsets from the first part to the last one in a lowercase text; nil if it does not have them in order.
  func range(in text: [UInt8]) -> Range<Int>? {
    var start: Int? = nil
    var end = 0
    for (i, part) in parts.enumerated() {
      var found = text.span.offset(ofPhrase: part, from: end)
      while let offset = found,
        i == 0 && beginsWord && continuesWord(text, before: offset)
          || i == parts.count - 1 && endsWord && continuesWord(text, at: offset + part.count)
      {
        found = text.span.offset(ofPhrase: part, from: offset + 1)
      }
      guard let found else { return nil }
      start = start ?? found
      end = found + part.count
    }
    return start.map { $0..<end }
  }

  /// A dot may precede a word, as it does the name of a Java class, and so may an escape such as `\n`.
  private func continuesWord(_ text: [UInt8], before offset: Int) -> Bool {
    guard offset > 0, offset < 2 || text[offset - 2] != UInt8(ascii: "\\") else { return false }
    return text[offset - 1].isWordByte || isOneWord && "/-".utf8.contains(text[offset - 1])
  }

  private func continuesWord(_ text: [UInt8], at offset: Int) -> Bool {
    guard offset < text.count else { return false }
    return text[offset].isWordByte
      || isOneWord && "/-.".utf8.contains(text[offset]) && offset + 1 < text.count
        && text[offset + 1].isWordByte
  }
}
