package import TraceCore

/// The server whose higher term made a leader step down.
package struct Disruptor: Hashable, Sendable {
  package var server: ServerID
  /// The server's voting status as the leader logged it, such as "Nonvoter".
  package var suffrage: NameID?

  /// The words that follow "stepped down for a higher term".
  func phrase(_ words: any Wording) -> String {
    " from \(suffrage.map { words.text($0) } == "Nonvoter" ? "non-voter " : "")\(words.name(server))"
  }
}
