/// What the values of a shape are, by the words around them.
struct ShapeValues {
  /// Words between a value's name and what it was before: `term changed from 4 to 5`.
  private static let changes: Set<String> = [
    "from", "changed", "changes", "changing", "updated", "updating", "moved", "advanced", "advancing",
    "increased",
  ]

  private let shape: MessageForm
  private let tokens: [Phrase.Token]
  private var meanings: [(place: Int, meaning: ValueMeaning)] = []

  /// `ownTerm` is the place of a term that is known to be that of who prints the line.
  init(_ shape: MessageForm, _ phrase: Phrase, ownTerm: Int? = nil) {
    self.shape = shape
    tokens = phrase.tokens
    var end = 0
    for (i, token) in phrase.tokens.enumerated() {
      guard case .value(let place) = token else { continue }
      if let last = meanings.last, shape.isChange(from: last.place, to: place) {
        meanings[meanings.count - 1].meaning = .former
        while end > 0, phrase.tokens[end - 1].isOne(of: Self.changes) { end -= 1 }
      } else {
        end = i
      }
      let meaning = shape.isNegative(place) ? .nobody : ValueMeaning(behind: phrase.tokens[..<end])
      meanings.append((place, place == ownTerm ? .ownTerm : meaning))
    }
    for (number, key) in shape.keys.enumerated() {
      let meaning = ValueMeaning(behind: Phrase([.text(key.key)]).tokens[...])
      // Of `raft.term` only the last word is the value's name; an entry's term may stand there too.
      let isPath = key.key.contains(".") && meaning == .ownTerm
      meanings.append((shape.pieces.count + number, isPath ? .term : meaning))
    }
  }

  /// The place of the one term that the line's server can be in; nil where there is none, or more than one.
  var term: Int? { only(.ownTerm) ?? only(.term) }

  /// Whether a term is said to be that of the line's server.
  var tellsOwnTerm: Bool { only(.ownTerm) != nil }

  /// The place of the name of the Raft group, where a process has many.
  ///
  /// Not the first member of a group whose members are listed.
  var group: Int? { meanings.first { $0.meaning == .group && !isOfList($0.place) }?.place }

  private func isOfList(_ place: Int) -> Bool {
    if piece(place).value?.contains(":") == true { return true }
    guard place + 2 < shape.pieces.count, case .text(let text) = shape.pieces[place + 1] else { return false }
    return text == "," || text == ", "
  }

  /// The place of the one value that is called a candidate, or of the one leader.
  func named(_ meaning: ValueMeaning) -> Int? {
    let places = meanings.filter { $0.meaning == meaning }
    return places.count == 1 ? places[0].place : nil
  }

  /// The place of the one value that is called a command.
  var command: Int? {
    shape.pieces.firstIndex(where: \.isCommand)
      ?? shape.keys.firstIndex { CommandText.labels.contains($0.key.lowercased()) }.map {
        shape.pieces.count + $0
      }
  }

  /// The places of all numbers with one of some meanings, in the order of the line.
  func places(of wanted: ValueMeaning...) -> [Int] {
    meanings.filter { wanted.contains($0.meaning) && piece($0.place).isNumber }.map(\.place)
  }

  /// The place of the term of a vote.
  var voteTerm: Int? { only(.messageTerm) ?? only(.term) ?? only(.ownTerm) }

  /// Whether a value is a term that its line's server may be in.
  func isTerm(_ place: Int) -> Bool {
    meanings.contains { $0.place == place && ($0.meaning == .term || $0.meaning == .ownTerm) }
      && piece(place).isNumber
  }

  /// Whether a key names a server that is not the line's, and whose the other keys may be.
  func namesOthers(except own: [String]) -> Bool {
    meanings.contains { place, meaning in
      meaning == .server && place >= shape.pieces.count
        && !own.contains(shape.keys[place - shape.pieces.count].key)
    }
  }

  /// The place of a key that says `true` or `false` to whether a vote was given.
  var answer: Int? {
    keys { key, values in
      Phrase([.text(key)]).tokens.last?.isOne(of: ["granted"]) == true
        && values.isSubset(of: ["true", "false"])
    }
  }

  /// The key that holds a server's new role, and the roles that it had: `to=Leader`.
  var newRole: (place: Int, roles: [(word: String, role: Role)])? {
    for name in ["to", "role", "state"] {
      let place = keys { key, values in
        Phrase([.text(key)]).tokens.last?.isOne(of: [name]) == true
          && values.allSatisfy { Self.role($0) != nil }
      }
      guard let place else { continue }
      return (place, words(place).sorted().compactMap { word in Self.role(word).map { (word, $0) } })
    }
    return nil
  }

  private static func role(_ word: String) -> Role? {
    Role.allCases.first { "\($0)".lowercased() == word.lowercased() }
  }

  /// The place of the first key whose name and values are such.
  private func keys(_ isSuch: (String, Set<String>) -> Bool) -> Int? {
    for (number, key) in shape.keys.enumerated() {
      let place = shape.pieces.count + number
      let values = words(place)
      if !values.isEmpty, isSuch(key.key, values) { return place }
    }
    return nil
  }

  /// The first values of a place in each file.
  func some(_ place: Int) -> Set<String> { Set(shape.values.values.flatMap { $0[place]?.some ?? [] }) }

  /// All values of a place; none where they were too many to be kept.
  private func words(_ place: Int) -> Set<String> {
    let values = shape.values.values.compactMap { $0[place] }
    return values.contains(where: \.areMore) ? [] : Set(values.flatMap(\.some))
  }

  /// The place of what a value was before the change of which another place has the end: the 4 of `4 -> 5`.
  func former(of place: Int) -> Int? {
    place > 1 && shape.isChange(from: place - 2, to: place) ? place - 2 : nil
  }

  /// The place of the only number with a meaning.
  func only(_ meaning: ValueMeaning) -> Int? {
    let places = meanings.filter { $0.meaning == meaning && piece($0.place).isNumber }
    guard let first = places.first?.place else { return nil }
    return places.dropFirst().allSatisfy { isRepeated(first, $0.place) } ? first : nil
  }

  /// Whether the values are a server's term and how far its log is committed or applied.
  var isStatus: Bool { term != nil && (only(.commitIndex) != nil || only(.appliedIndex) != nil) }

  /// Whether two places have the same values in all lines, as where a message and a key tell one term.
  private func isRepeated(_ a: Int, _ b: Int) -> Bool {
    shape.values.values.allSatisfy { $0[a] != nil && $0[a] == $0[b] } && piece(a) == piece(b)
  }

  /// Whether a value is a term or an index, whatever stands before it.
  func isNumbered(_ place: Int) -> Bool {
    switch meanings.first(where: { $0.place == place })?.meaning {
    case .ownTerm, .term, .messageTerm, .entryTerm, .otherTerm, .former, .commitIndex, .appliedIndex,
      .lastIndex, .index,
      .otherIndex:
      true
    case .leader, .candidate, .source, .destination, .server, .group, .nobody, .unknown, nil: false
    }
  }

  /// Whether a value is one of two names side by side: `{'queue-1','n1'}`.
  func isPartOfPair(_ place: Int) -> Bool {
    guard place + 2 < shape.pieces.count, case .text(let text) = shape.pieces[place + 1],
      case .word = shape.pieces[place + 2]
    else { return false }
    return text.utf8.count <= 3 && text.contains(",")
  }

  /// Whether a value says if a vote was given: `granted:1`.
  var isAnswerAValue: Bool {
    let words = tokens.indices.dropLast().filter { tokens[$0].isOne(of: ["granted", "grant", "vote"]) }
    return words.contains { word in
      let next = tokens[word + 1] == .stop && word + 2 < tokens.count ? tokens[word + 2] : tokens[word + 1]
      guard case .value = next else { return false }
      return true
    }
  }

  /// The first number of the message of which nothing says what it is.
  func unnamedNumber(except known: Set<Int>) -> Int? {
    meanings.first { place, meaning in
      meaning == .unknown && !known.contains(place) && place <= 4 && place < shape.pieces.count
        && piece(place).isNumber && isBehindMark(place) && !isConstant(place)
    }?.place
  }

  /// Whether many lines have the same number there, as that of a container's only process.
  private func isConstant(_ place: Int) -> Bool { shape.count > 2 && some(place).count == 1 }

  /// Whether no longer text stands before a value, which would say what it is.
  private func isBehindMark(_ place: Int) -> Bool {
    guard place > 0, case .text(let text) = shape.pieces[place - 1] else { return true }
    return text.utf8.count <= 3
  }

  /// The value of the first such line, as a comment names it.
  func text(_ place: Int) -> String { "\"\(piece(place).value ?? "")\"" }

  private func piece(_ place: Int) -> MessagePiece {
    place < shape.pieces.count ? shape.pieces[place] : shape.keys[place - shape.pieces.count].value
  }
}
