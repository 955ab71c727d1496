import TraceIO

/// Words to look for in an error, in any case; `*` stands for any text.
struct ErrorPhrase: Sendable {
  /// The shortest text that a search can find.
  static let lengthMinimum = 4

  /// The texts between the wildcards, in lowercase.
  private let parts: [[UInt8]]
  /// The longest of them, which every matching line contains.
  let keyword: [UInt8]

  init(_ text: String) {
    parts = text.utf8.split(separator: UInt8(ascii: "*")).map { $0.map(\.lowercased) }
    keyword = parts.max { $0.count < $1.count } ?? []
  }

  /// The offsets from the first part to the last one in a lowercase text; nil if it does not have them in order.
  func range(in text: [UInt8]) -> Range<Int>? {
    var (start, end): (Int?, Int) = (nil, 0)
    for part in parts {
      guard let offset = text.span.offset(ofPhrase: part, from: end) else { return nil }
      (start, end) = (start ?? offset, offset + part.count)
    }
    return start.map { $0..<end }
  }
}
