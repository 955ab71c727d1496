import TraceEvents

/// A name that consists of letters and a small number, such as `S1` or `node-2`.
package struct ServerName {
  private static let usualPrefixes: Set<String> = [
    "s", "n", "p", "r", "node", "server", "srv", "peer", "raft", "rf", "member", "replica", "process",
    "leader", "follower", "candidate",
  ]

  /// The text before the number, as it is written.
  let prefix: String
  package let number: Substring

  package init?(_ text: String) {
    guard let digit = text.firstIndex(where: \.isNumber), digit > text.startIndex,
      text[digit...].utf8.allSatisfy(\.isDigit), text[digit...].utf8.count <= 3,
      !text.contains("."), !text.contains("/")
    else { return nil }
    prefix = String(text[..<digit])
    number = text[digit...]
  }

  /// The number of the server after which a file or else its folder is named: `node1.log`, `raft_node_1/out.txt`.
  package static func number(ofPath path: String) -> Substring? {
    let numbers = path.split(separator: "/").suffix(2).compactMap { component -> Substring? in
      let stem = component.prefix { $0 != "." }
      let end = stem.lastIndex(where: \.isNumber).map(stem.index(after:)) ?? stem.startIndex
      return ServerName(String(stem[..<end])).flatMap { $0.isUsual ? $0.number : nil }
    }
    return numbers.last
  }

  /// Whether the name tells the server's role of the moment, as `Leader2` does.
  var isAfterRole: Bool { Role(word: prefix.filter(\.isLetter)) != nil }

  /// Whether the prefix only says that a server follows, unlike that of `eu-node-1`.
  var isOnlyLabel: Bool { isUsual && Phrase(text: prefix).words.allSatisfy(Self.usualPrefixes.contains) }

  /// Whether programs commonly name their servers like this.
  package var isUsual: Bool { Phrase(text: prefix).words.last.map(Self.usualPrefixes.contains) == true }
}
