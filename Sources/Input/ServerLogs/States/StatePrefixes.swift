/// Finds the server and the role that stand before the fields of a state, as in `[Node 1] [LEADER] term=2 …`.
struct StatePrefixes {
  private static let lengthMaximum = 200

  private let splitter = LineSplitter(names: [])
  private var known: [MessageShape: (server: Int?, isLabelled: Bool)] = [:]

  mutating func complete(_ record: inout StateRecord, from printed: PrintedRecord) {
    if !record.hasRole {
      record.role = Self.role(in: printed)
      record.labelCount = printed.prose.count
    }
    guard record.server == nil || record.field(.server)?.key.meaning == .peer,
      case let prefix = printed.prefix.prefix(Self.lengthMaximum),
      !prefix.isEmpty, let line = splitter.split(prefix.span).first
    else { return }
    let found = known[line.shape] ?? Self.server(in: line)
    if known.count < RuleBook.shapeCountMaximum { known[line.shape] = found }
    guard let place = found.server else { return }
    record.remove(.server)
    record.server = line.pieces[place].value
    record.hasVagueServer = !found.isLabelled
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

  /// A role in a sentence may be another server's, so it counts only among labels.
  private static func role(in printed: PrintedRecord) -> Role? {
    let words = printed.prose.flatMap { $0.text.split { !$0.isLetter && !$0.isNumber } }
      .filter { !$0.contains(where: \.isNumber) }.map { $0.lowercased() }
      .filter {
        !Vocabulary.serverLabels.contains($0) && $0 != "state" && LogLevel(named: Array($0.utf8).span) == nil
      }
    return words.sole.flatMap { $0.count > 1 ? Lexicon.role(word: $0) : nil }
  }
}
