/// The servers of a log that has the lines of several, each of which names its own.
///
/// Such lines are alike but for the server: `S0 became leader` and `S1 became leader`, `[0] votes for 1` and `[1] votes for 0`.
/// The log of one server begins some lines with the names of others too, but hardly those that it begins with its own.
struct MergedServers {
  /// How a line writes its server.
  enum Form: Hashable {
    /// A name, known by what it has besides digits: `S` of `S0`.
    case name(String)
    /// A number behind a text that all lines have: `[` of `[0]`, `{Node ` of `{Node 0}`.
    case number(behind: String)
  }

  /// Raft servers of one cluster, and some more that took the place of others.
  static let countMaximum = 15
  /// Words that say of a number behind them that it is a server.
  private static let labels: Set<String> = [
    "node", "server", "peer", "id", "me", "member", "replica", "instance", "raft", "rf", "self",
  ]

  /// Nil if the lines write their servers in several ways.
  private let form: Form?
  private let style: LogStyle
  let names: Set<String>

  /// The servers that the lines of some files name; nil where each file seems to be the log of one server.
  init?(_ survey: LogSurvey, style: LogStyle) {
    self.style = style
    var tallies: [Form: Tally] = [:]
    var lines = 0
    for shape in survey.shapes {
      lines += shape.count
      for place in Self.places(of: shape.pieces) {
        guard let form = Form(shape.pieces, place) else { continue }
        tallies[form, default: Tally()].add(shape, place, among: survey.fileNames.count)
      }
    }
    // The log of a test has all servers, and may tell a server's state in many lines without its name.
    let share = survey.testCount > 0 ? 12 : 3
    let found = tallies.filter { form, tally in
      tally.lines * share > lines && tally.sharedLines * 4 > tally.lines
        && 2...Self.countMaximum ~= tally.names.count && Self.areServers(form, tally, of: lines, survey)
    }
    // Of two, that of most lines; behind a part of the program, `LOG1 S0`, the server.
    let best = found.max { a, b in
      (a.value.lines, b.value.names.count, "\(b.key)") < (b.value.lines, a.value.names.count, "\(a.key)")
    }
    guard best != nil || style.isMerged else { return nil }
    form = best?.key
    names = best?.value.names ?? Set(style.servers)
  }

  /// Where a line of a merge names its server; nil where it names none.
  func place(in pieces: [MessagePiece]) -> Int? {
    if let form, let place = Self.places(of: pieces).first(where: { Form(pieces, $0) == form }) {
      return place
    }
    // A mapping takes names as they are written, so `1` would be another server than `S1`.
    return style.server(in: pieces, Phrase(pieces)).flatMap {
      names.contains(pieces[$0].value ?? "") ? $0 : nil
    }
  }

  /// The first value of a message, the second behind a part of the program that has a digit in its name, and what a word says to be
  /// a server.
  private static func places(of pieces: [MessagePiece]) -> [Int] {
    guard let first = LineOwners.first(pieces) else { return [] }
    let isFollowed = first + 2 < pieces.count && pieces[first + 1] == .text(" ") && !pieces[first].isNumber
    let places = isFollowed ? [first, first + 2] : [first]
    return places + [labelled(pieces)].compactMap { $0 }.filter { !places.contains($0) }
  }

  /// The first number behind a word for a server: `2` of `[0xc4] Term 1: {Node 2} leads`.
  private static func labelled(_ pieces: [MessagePiece]) -> Int? {
    pieces.indices.dropFirst().first { i in
      guard pieces[i].isNumber, case .text(let text) = pieces[i - 1] else { return false }
      // `to node 2` speaks of another one.
      let words = Phrase([.text(text)]).tokens.filter { $0.word != nil }
      return words.count == 1 && words[0].isOne(of: labels)
    }
  }

  /// Whether names that lines begin with are those of servers: others speak of them, or for numbers a word says so.
  ///
  /// Terms that lines begin with only grow.
  private static func areServers(_ form: Form, _ tally: Tally, of lines: Int, _ survey: LogSurvey) -> Bool {
    switch form {
    case .name:
      return tally.mentioned.intersection(tally.names).count * 2 >= tally.names.count
    case .number(let text):
      let isLabelled = Phrase([.text(text)]).tokens.last { $0.word != nil }?.isOne(of: labels) == true
      guard survey.owners.numbersFall || isLabelled && tally.lines * 4 > lines * 3 else { return false }
      return isLabelled || tally.mentioned.intersection(tally.names).count * 2 >= tally.names.count
    }
  }

  private struct Tally {
    var lines = 0
    /// Lines of such shapes as several servers have in one file.
    var sharedLines = 0
    var names: Set<String> = []
    /// Values of other places where a server may stand.
    var mentioned: Set<String> = []

    mutating func add(_ shape: MessageForm, _ place: Int, among fileCount: Int) {
      lines += shape.count
      var isShared = false
      for file in 0..<fileCount {
        guard let values = shape.values[file]?[place] else { continue }
        names.formUnion(values.some)
        isShared = isShared || values.some.count > 1
      }
      if isShared { sharedLines += shape.count }
      for other in MergedServers.mentions(shape, behind: place) {
        for file in 0..<fileCount { mentioned.formUnion(shape.values[file]?[other]?.some ?? []) }
      }
    }
  }

  /// The places behind the first where a message may name a server: any name, and a number behind a word that asks for one.
  private static func mentions(_ shape: MessageForm, behind place: Int) -> [Int] {
    let tokens = Phrase(shape.pieces).tokens
    return tokens.indices.compactMap { i in
      guard case .value(let other) = tokens[i], other > place else { return nil }
      if !shape.pieces[other].isNumber { return other }
      switch ValueMeaning(behind: tokens[..<i]) {
      case .server, .candidate, .leader, .source, .destination: return other
      case .unknown:
        guard other > 0, case .text(let text) = shape.pieces[other - 1] else { return nil }
        let names = ["<- ", "-> ", "to ", "with ", "of "].contains(where: text.hasSuffix)
        return names && !(other > 1 && shape.isChange(from: other - 2, to: other)) ? other : nil
      case .ownTerm, .term, .messageTerm, .entryTerm, .otherTerm, .commitIndex, .appliedIndex, .lastIndex,
        .index,
        .otherIndex, .group, .former, .nobody:
        return nil
      }
    }
  }
}

extension MergedServers.Form {
  /// How the value of a place is written; nil where a server is not written so.
  init?(_ pieces: [MessagePiece], _ place: Int) {
    switch pieces[place] {
    case .text, .list, .command: return nil
    case .word(let name):
      let form = String(name.filter { !$0.isNumber })
      guard form != name else { return nil }
      self = .name(form)
    case .number:
      guard place > 0 else {
        self = .number(behind: "")
        return
      }
      guard case .text(let text) = pieces[place - 1] else { return nil }
      self = .number(behind: text)
    }
  }
}
