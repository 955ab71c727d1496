/// A name that consists of letters and a small number, such as `S1` or `node-2`.
struct ServerName {
  private static let usualPrefixes: Set<String> = [
    "s", "n", "p", "r", "node", "server", "srv", "peer", "raft", "rf", "member", "replica",
  ]

  /// The text before the number, as it is written.
  let prefix: String
  let number: Substring

  init?(_ text: String) {
    guard let digit = text.firstIndex(where: \.isNumber), digit > text.startIndex,
      text[digit...].utf8.allSatisfy(\.isDigit), text[digit...].utf8.count <= 3,
      !text.contains("."), !text.contains("/")
    else { return nil }
    prefix = String(text[..<digit])
    number = text[digit...]
  }

  /// The usual name that a file or else its folder has: `node1.log`, `node1/out.txt`.
  static func of(path: String) -> ServerName? {
    let names = path.split(separator: "/").suffix(2).compactMap {
      ServerName(String($0.prefix { $0 != "." }))
    }
    return names.last(where: \.isUsual)
  }

  /// Whether programs commonly name their servers like this.
  var isUsual: Bool { Self.usualPrefixes.contains(prefix.lowercased().filter(\.isLetter)) }
}
