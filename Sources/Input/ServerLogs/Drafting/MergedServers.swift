/// The servers of a log that interleaves several servers' lines, each of which names its server.
///
/// Such lines differ only in the server: `S0 became leader` and `S1 became leader`. A single server's log may also begin lines
/// with the names of peers, but rarely in the formats that it begins with its own name.
struct MergedServers {
  /// How a line writes its server.
  enum Form: Hashable {
    /// A name, identified by its characters other than digits: `S` in `S0`.
    case name(String)
    /// A number after a fixed text: `[` in `[0]`, `{Node ` in `{Node 0}`.
    case number(after: String)
  }

  /// Words that mark the following number as a server.
  private static let labels = Vocabulary.serverLabels.union(["peer", "me", "instance", "raft", "rf"])

  /// Nil if the lines write their servers in several ways.
  private let form: Form?
  /// How a guess would read the log.
  private let style: LogStyle
  let names: Set<String>

  /// Nil if each file appears to be the log of one server.
  init?(_ survey: LogSurvey) {
    style = survey.style.style
    var tallies: [Form: Tally] = [:]
    var lines = 0
    for shape in survey.shapes {
      lines += shape.count
      for place in Self.places(of: shape.pieces) {
        guard let form = Form(shape.pieces, place) else { continue }
        tallies[form, default: Tally()].add(shape, place, among: survey.fileNames.count)
      }
    }
    // A form needs a third of the lines, or a twelfth in a test's log, where many lines name no server.
    let share = survey.testCount > 0 ? 12 : 3
    let found = tallies.filter { form, tally in
      tally.lines * share > lines && tally.sharedLines * 4 > tally.lines
        && 2...LogStyle.serverCountMaximum ~= tally.names.count
        && Self.areServers(form, tally, of: lines, survey)
    }
    // Prefer the form with the most lines, then with the fewest names, which picks the server in `LOG1 S0`.
    let best = found.max { a, b in
      (a.value.lines, b.value.names.count, "\(b.key)") < (b.value.lines, a.value.names.count, "\(a.key)")
    }
    guard best != nil || style.isMerged else { return nil }
    form = best?.key
    names = best?.value.names ?? Set(style.servers)
  }

  /// The position of the server in a line; nil if the line names none.
  func place(in pieces: [MessagePiece]) -> Int? {
    if let form, let place = Self.places(of: pieces).first(where: { Form(pieces, $0) == form }) {
      return place
    }
    // A mapping captures names verbatim, so `1` and `S1` would be different servers.
    return style.server(in: pieces, Phrase(pieces)).flatMap {
      names.contains(pieces[$0].value ?? "") ? $0 : nil
    }
  }

  /// The positions that may hold the server: the first value, a value directly after a first word, and a labelled number.
  private static func places(of pieces: [MessagePiece]) -> [Int] {
    guard let first = LineOwners.first(pieces) else { return [] }
    let isFollowed = first + 2 < pieces.count && pieces[first + 1] == .text(" ") && !pieces[first].isNumber
    let places = isFollowed ? [first, first + 2] : [first]
    return places + [labelled(pieces)].compactMap { $0 }.filter { !places.contains($0) }
  }

  /// The first number after a server label: `2` in `[0xc4] Term 1: {Node 2} leads`.
  private static func labelled(_ pieces: [MessagePiece]) -> Int? {
    pieces.indices.dropFirst().first { i in
      guard pieces[i].isNumber, case .text(let text) = pieces[i - 1] else { return false }
      // `to node 2` refers to a peer.
      let words = Phrase(text: text).words
      return words.count == 1 && labels.contains(words[0])
    }
  }

  /// Whether the leading values are servers: other lines mention them or, for numbers, a label says so.
  ///
  /// Leading numbers that only increase are more likely terms.
  private static func areServers(_ form: Form, _ tally: Tally, of lines: Int, _ survey: LogSurvey) -> Bool {
    switch form {
    case .name:
      return tally.mentioned.intersection(tally.names).count * 2 >= tally.names.count
    case .number(let text):
      let isLabelled = Phrase(text: text).words.last.map(labels.contains) == true
      guard survey.owners.numbersFall || isLabelled && tally.lines * 4 > lines * 3 else { return false }
      return isLabelled || tally.mentioned.intersection(tally.names).count * 2 >= tally.names.count
    }
  }

  private struct Tally {
    var lines = 0
    /// The number of lines whose shape occurs with several servers in one file.
    var sharedLines = 0
    var names: Set<String> = []
    /// The values at the other positions that may name a server.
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
      for other in MergedServers.mentions(shape, after: place) {
        for file in 0..<fileCount { mentioned.formUnion(shape.values[file]?[other]?.some ?? []) }
      }
    }
  }

  /// The positions after `place` that may name a server: any name, and any number after a word that introduces a server.
  private static func mentions(_ shape: MessageForm, after place: Int) -> [Int] {
    let tokens = Phrase(shape.pieces).tokens
    return tokens.indices.compactMap { i in
      guard case .value(let other) = tokens[i], other > place else { return nil }
      if !shape.pieces[other].isNumber { return other }
      switch ValueMeaning(after: tokens[..<i]) {
      case .server, .candidate, .leader, .source, .destination: return other
      case .unknown:
        guard other > 0, case .text(let text) = shape.pieces[other - 1] else { return nil }
        let names = ["<- ", "-> ", "to ", "with ", "of "].contains(where: text.hasSuffix)
        return names && !(other > 1 && shape.isChange(from: other - 2, to: other)) ? other : nil
      default: return nil
      }
    }
  }
}

extension MergedServers.Form {
  /// The form of the value at a position; nil if it cannot be a server.
  init?(_ pieces: [MessagePiece], _ place: Int) {
    switch pieces[place] {
    case .text, .list, .command: return nil
    case .word(let name):
      let form = String(name.filter { !$0.isNumber })
      guard form != name else { return nil }
      self = .name(form)
    case .number:
      guard place > 0 else {
        self = .number(after: "")
        return
      }
      guard case .text(let text) = pieces[place - 1] else { return nil }
      self = .number(after: text)
    }
  }
}
