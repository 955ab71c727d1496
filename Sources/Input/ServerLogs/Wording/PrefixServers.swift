import TraceEvents

/// Finds the server that the beginning of a line names, as in `[Node 1] [LEADER]`.
package struct PrefixServers {
  private let splitter = LineSplitter(names: [])
  private var known: [MessageShape: (server: Int?, isLabelled: Bool)] = [:]

  package init() {}

  /// The name, and whether a word such as `node` says that it is a server's.
  package mutating func server(in prefix: Span<UInt8>) -> (name: String?, isLabelled: Bool)? {
    guard let line = splitter.split(prefix).first else { return nil }
    let found = known[line.shape] ?? Self.server(in: line)
    if known.count < RuleBook.shapeCountMaximum { known[line.shape] = found }
    guard let place = found.server else { return nil }
    return (line.pieces[place].value, found.isLabelled)
  }

  private static func server(in line: GuessedLine) -> (server: Int?, isLabelled: Bool) {
    let mentions = ServerMention.all(in: line, Phrase(line.wording))
    if let labelled = mentions.first(where: { $0.form == .labelled }) { return (labelled.place, true) }
    let tags = mentions.filter { mention in
      let opens = line.pieces.text(before: mention.place).last.map("[(<".contains) ?? true
      let next = line.pieces.dropFirst(mention.place + 1).first?.text?.first
      return opens && next.map("])>:".contains) == true
    }
    return (tags.sole?.place, false)
  }
}
