/// The meanings of a message's values, inferred from the words around them.
struct ShapeValues {
  /// Words between a label and the old value: `term changed from 4 to 5`.
  private static let changes: Set<String> = [
    "from", "changed", "changes", "changing", "updated", "updating", "moved", "advanced", "advancing",
    "increased",
  ]

  private let pieces: [MessagePiece]
  private let tokens: [Phrase.Token]
  private var meanings: [(place: Int, meaning: ValueMeaning)] = []

  /// - Parameter ownTerm: the place of a term that is known to be the logging server's.
  init(_ pieces: [MessagePiece], _ phrase: Phrase, ownTerm: Int? = nil, style: LogStyle = LogStyle()) {
    self.pieces = pieces
    tokens = phrase.tokens
    let dump = style.dumpsRequests ? RequestDump(pieces) : nil
    var previous = 0
    for case (let i, .value(let place)) in tokens.enumerated() {
      defer { previous = i }
      var meaning = ValueMeaning(after: tokens[..<i])
      // In `term 4 -> 5`, the label before the old value applies to the new one.
      if let last = meanings.last, pieces.isChange(from: last.place, to: place) {
        var end = previous
        while end > 0, tokens[end - 1].isOne(of: Self.changes) { end -= 1 }
        let changed = ValueMeaning(after: tokens[..<end])
        if changed.isNumbered {
          meanings[meanings.count - 1].meaning = .former
          meaning = changed
        }
      }
      if place == dump?.term || pieces.isTermOfReply(place) && phrase.has(Vocabulary.responses) {
        meaning = .messageTerm
      }
      if let dump, place == dump.sender { meaning = dump.isForVote ? .candidate : .leader }
      if style.countsTime, phrase.word(before: place) == "t" { meaning = .former }
      if pieces.isNegative(place) { meaning = .nobody }
      meanings.append((place, place == ownTerm ? .ownTerm : meaning))
    }
  }

  /// The place of the Raft group's name; the first item of a member list does not count.
  var group: Int? { meanings.first { $0.meaning == .group && !isPartOfList($0.place) }?.place }

  private func isPartOfList(_ place: Int) -> Bool {
    if pieces[place].value?.contains(":") == true { return true }
    return place + 2 < pieces.count && [",", ", "].contains(pieces[place + 1].text)
  }

  /// The place of the only value with this meaning, such as the candidate or the leader.
  func named(_ meaning: ValueMeaning) -> Int? {
    let places = meanings.filter { $0.meaning == meaning }
    return places.count == 1 ? places[0].place : nil
  }

  var command: Int? { pieces.firstIndex(where: \.isCommand) }

  /// The places of all numbers with any of these meanings, in line order.
  func places(of wanted: ValueMeaning...) -> [Int] {
    meanings.filter { wanted.contains($0.meaning) && pieces[$0.place].isNumber }.map(\.place)
  }

  /// The place of the old value, if `place` holds the new value of a change: the 4 in `4 -> 5`.
  func former(of place: Int) -> Int? { pieces.isChange(from: place - 2, to: place) ? place - 2 : nil }

  /// The place of the only number with this meaning.
  func only(_ meaning: ValueMeaning) -> Int? {
    let places = places(of: meaning)
    return places.count == 1 ? places[0] : nil
  }

  /// Whether a value is a term or an index of any kind.
  func isNumbered(_ place: Int) -> Bool {
    pieces[place].isNumber && meanings.first { $0.place == place }?.meaning.isNumbered == true
  }

  /// Whether nothing around a value speaks against its being a server.
  func mayBeServer(_ place: Int) -> Bool {
    !isNumbered(place) && !isPartOfPair(place) && !pieces.isNegative(place) && !pieces[place].isCommand
  }

  /// Whether a value is one of two quoted names side by side: `{'queue-1','n1'}`.
  private func isPartOfPair(_ place: Int) -> Bool {
    guard place + 2 < pieces.count, let text = pieces[place + 1].text, case .word = pieces[place + 2]
    else { return false }
    return text.utf8.count <= 3 && text.contains(",")
  }

  /// Whether a value says if a vote was granted: `granted:1`.
  var isAnswerAValue: Bool {
    let words = tokens.indices.dropLast().filter { tokens[$0].isOne(of: ["granted", "grant", "vote"]) }
    return words.contains { word in
      let next = tokens[word + 1] == .stop && word + 2 < tokens.count ? tokens[word + 2] : tokens[word + 1]
      return next.place != nil
    }
  }
}
