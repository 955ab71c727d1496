/// The meanings of a shape's values, inferred from the words around them.
struct ShapeValues {
  /// Words between a label and the old value: `term changed from 4 to 5`.
  private static let changes: Set<String> = [
    "from", "changed", "changes", "changing", "updated", "updating", "moved", "advanced", "advancing",
    "increased",
  ]

  private let shape: MessageForm
  private let tokens: [Phrase.Token]
  private var meanings: [(place: Int, meaning: ValueMeaning)] = []

  /// `ownTerm` is the position of a term that is known to be the logging server's.
  init(_ shape: MessageForm, _ phrase: Phrase, ownTerm: Int? = nil) {
    self.shape = shape
    tokens = phrase.tokens
    var end = 0
    for (i, token) in phrase.tokens.enumerated() {
      guard case .value(let place) = token else { continue }
      // In `term 4 -> 5`, the label before the old value applies to the new one.
      if let last = meanings.last, shape.isChange(from: last.place, to: place) {
        meanings[meanings.count - 1].meaning = .former
        while end > 0, phrase.tokens[end - 1].isOne(of: Self.changes) { end -= 1 }
      } else {
        end = i
      }
      let meaning = shape.isNegative(place) ? .nobody : ValueMeaning(after: phrase.tokens[..<end])
      meanings.append((place, place == ownTerm ? .ownTerm : meaning))
    }
    for (number, key) in shape.keys.enumerated() {
      let meaning = ValueMeaning(after: Phrase(text: key.key))
      // In a path such as `raft.term`, only the last word labels the value, which may also be an entry's term.
      let isPath = key.key.contains(".") && meaning == .ownTerm
      meanings.append((shape.pieces.count + number, isPath ? .term : meaning))
    }
  }

  /// The position of the only term that can be the logging server's; nil if there is none or more than one.
  var term: Int? { only(.ownTerm) ?? only(.term) }

  /// Whether a term is explicitly labelled as the logging server's.
  var showsOwnTerm: Bool { only(.ownTerm) != nil }

  /// The position of the Raft group's name; the first item of a member list does not count.
  var group: Int? { meanings.first { $0.meaning == .group && !isPartOfList($0.place) }?.place }

  private func isPartOfList(_ place: Int) -> Bool {
    if piece(place).value?.contains(":") == true { return true }
    guard place + 2 < shape.pieces.count, case .text(let text) = shape.pieces[place + 1] else { return false }
    return text == "," || text == ", "
  }

  /// The position of the only value with this meaning, such as the candidate or the leader.
  func named(_ meaning: ValueMeaning) -> Int? {
    let places = meanings.filter { $0.meaning == meaning }
    return places.count == 1 ? places[0].place : nil
  }

  /// The position of the command.
  var command: Int? {
    shape.pieces.firstIndex(where: \.isCommand)
      ?? shape.keys.firstIndex { CommandText.labels.contains($0.key.lowercased()) }.map {
        shape.pieces.count + $0
      }
  }

  /// The positions of all numbers with any of these meanings, in line order.
  func places(of wanted: ValueMeaning...) -> [Int] {
    meanings.filter { wanted.contains($0.meaning) && piece($0.place).isNumber }.map(\.place)
  }

  /// The position of a vote's term.
  var voteTerm: Int? { only(.messageTerm) ?? only(.term) ?? only(.ownTerm) }

  /// Whether a value may be the logging server's current term.
  func isTerm(_ place: Int) -> Bool {
    meanings.contains { $0.place == place && ($0.meaning == .term || $0.meaning == .ownTerm) }
      && piece(place).isNumber
  }

  /// Whether a key names another server, which the remaining keys may describe.
  func namesOthers(except own: [String]) -> Bool {
    meanings.contains { place, meaning in
      meaning == .server && place >= shape.pieces.count
        && !own.contains(shape.keys[place - shape.pieces.count].key)
    }
  }

  /// The position of a Boolean key that says whether a vote was granted.
  var answer: Int? {
    keys { key, values in
      Phrase(text: key).tokens.last?.isOne(of: ["granted"]) == true
        && values.isSubset(of: ["true", "false"])
    }
  }

  /// The key that holds a server's new role, and the roles seen in it: `to=Leader`.
  var newRole: (place: Int, roles: [(word: String, role: Role)])? {
    for name in ["to", "role", "state"] {
      let place = keys { key, values in
        Phrase(text: key).tokens.last?.isOne(of: [name]) == true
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

  /// The position of the first key whose name and values satisfy the predicate.
  private func keys(_ isSuch: (String, Set<String>) -> Bool) -> Int? {
    for (number, key) in shape.keys.enumerated() {
      let place = shape.pieces.count + number
      let values = words(place)
      if !values.isEmpty, isSuch(key.key, values) { return place }
    }
    return nil
  }

  /// The first few values at a position, from all files.
  func some(_ place: Int) -> Set<String> { Set(shape.values.values.flatMap { $0[place]?.some ?? [] }) }

  /// All values at a position; empty if there were too many to keep.
  private func words(_ place: Int) -> Set<String> {
    let values = shape.values.values.compactMap { $0[place] }
    return values.contains(where: \.areMore) ? [] : Set(values.flatMap(\.some))
  }

  /// The position of the old value, if `place` holds the new value of a change: the 4 in `4 -> 5`.
  func former(of place: Int) -> Int? {
    place > 1 && shape.isChange(from: place - 2, to: place) ? place - 2 : nil
  }

  /// The position of the only number with this meaning, ignoring repetitions of it.
  func only(_ meaning: ValueMeaning) -> Int? {
    let places = meanings.filter { $0.meaning == meaning && piece($0.place).isNumber }
    guard let first = places.first?.place else { return nil }
    return places.dropFirst().allSatisfy { isRepeated(first, $0.place) } ? first : nil
  }

  /// Whether the values include a term and a commit index or applied index.
  var isStatus: Bool { term != nil && (only(.commitIndex) != nil || only(.appliedIndex) != nil) }

  /// Whether two positions always have the same value, as when the message and a key both show the term.
  private func isRepeated(_ a: Int, _ b: Int) -> Bool {
    shape.values.values.allSatisfy { $0[a] != nil && $0[a] == $0[b] } && piece(a) == piece(b)
  }

  /// Whether a value is a term or an index of any kind.
  func isNumbered(_ place: Int) -> Bool { meanings.first { $0.place == place }?.meaning.isNumbered ?? false }

  /// Whether a value is one of two names side by side: `{'queue-1','n1'}`.
  func isPartOfPair(_ place: Int) -> Bool {
    guard place + 2 < shape.pieces.count, case .text(let text) = shape.pieces[place + 1],
      case .word = shape.pieces[place + 2]
    else { return false }
    return text.utf8.count <= 3 && text.contains(",")
  }

  /// Whether a value says if a vote was granted: `granted:1`.
  var isAnswerAValue: Bool {
    let words = tokens.indices.dropLast().filter { tokens[$0].isOne(of: ["granted", "grant", "vote"]) }
    return words.contains { word in
      let next = tokens[word + 1] == .stop && word + 2 < tokens.count ? tokens[word + 2] : tokens[word + 1]
      guard case .value = next else { return false }
      return true
    }
  }

  /// The first unlabelled, non-constant number near the start of the message.
  func unnamedNumber(except known: Set<Int>) -> Int? {
    meanings.first { place, meaning in
      meaning == .unknown && !known.contains(place) && place <= 4 && place < shape.pieces.count
        && piece(place).isNumber && isAfterMark(place) && !isConstant(place)
    }?.place
  }

  /// Whether the number is the same in all of three or more lines, like the process ID in a container.
  private func isConstant(_ place: Int) -> Bool { shape.count > 2 && some(place).count == 1 }

  /// Whether at most three bytes of text precede a value, too few for a label.
  private func isAfterMark(_ place: Int) -> Bool {
    guard place > 0, case .text(let text) = shape.pieces[place - 1] else { return true }
    return text.utf8.count <= 3
  }

  /// The value in the first such line, quoted for a comment in the draft.
  func text(_ place: Int) -> String { "\"\(piece(place).value ?? "")\"" }

  private func piece(_ place: Int) -> MessagePiece {
    place < shape.pieces.count ? shape.pieces[place] : shape.keys[place - shape.pieces.count].value
  }
}
