import TraceEvents
import TraceIO

/// Finds a sentence that repeats a checked one, but has signs or a reference in place of its term, role, vote or commit index.
struct UnreadWords {
  private static let wordCountMaximum = 40

  private var shapes = DigestTable<Void>()
  private var shapesWithUnreadVote: Set<Int> = []
  /// The meaning of the value that is left out of each outline.
  private var read: [Int: FieldMeaning] = [:]
  /// The first line of each outline that has only had unreadable values.
  private var pending: [Int: Int] = [:]

  /// The slot and the line of an unreadable value that this line has, or shows an earlier one to have had.
  mutating func consider(_ line: GuessedLine, readBy rule: LineRule?, at number: Int) -> (
    key: String, line: Int
  )? {
    guard line.record == nil, shapes.count < RuleBook.shapeCountMaximum,
      shapes.insert(line.shape.digest)
    else { return nil }
    let parts = line.message.prefix(GuessedLine.lengthMaximum).split(whereSeparator: { $0.isOne(of: " =:,;") }
    )
    let words: [String] = parts.prefix(Self.wordCountMaximum).map { String(decoding: $0, as: UTF8.self) }
    let kinds: Set<LinePattern.Kind> = rule?.kinds ?? []
    for place in words.indices {
      if Self.isUnreadable(words[place]) {
        let outline = Self.outline(of: words, without: place)
        if read[outline] == .vote { shapesWithUnreadVote.insert(line.shape.digest) }
        if let meaning = read[outline] { return (Self.slot(meaning), number) }
        if pending.count < RuleBook.shapeCountMaximum, pending[outline] == nil { pending[outline] = number }
      } else if let meaning = Self.meaning(at: place, of: words, kinds) {
        let outline = Self.outline(of: words, without: place)
        if read.count < RuleBook.shapeCountMaximum { read[outline] = meaning }
        if let first = pending.removeValue(forKey: outline) { return (Self.slot(meaning), first) }
      }
    }
    return nil
  }

  /// Whether a line has an unreadable vote, which must not be taken for a server's name.
  func hidesVote(_ line: GuessedLine) -> Bool {
    !shapesWithUnreadVote.isEmpty && shapesWithUnreadVote.contains(line.shape.digest)
  }

  private static func slot(_ meaning: FieldMeaning) -> String { "{\(meaning.optionName)}" }

  private static func isUnreadable(_ word: String) -> Bool {
    if word == "NaN" || word == "undefined" || PrintedValue(text: word).isReference { return true }
    let isEnclosed = word.hasPrefix("[") || word.hasPrefix("<") || word.hasPrefix("{")
    let isOnlySigns = !word.contains { $0.isLetter || $0.isNumber }
    let hasValue = word.contains { $0.isNumber } || Lexicon.role(constant: word) != nil
    return (isEnclosed || isOnlySigns) && !hasValue && !VoteText.meansNobody(word)
  }

  /// Nil for a word that is none of the checked values.
  private static func meaning(at place: Int, of words: [String], _ kinds: Set<LinePattern.Kind>)
    -> FieldMeaning?
  {
    guard !kinds.isEmpty else { return nil }
    guard words[place].contains(where: { $0.isNumber }) else {
      let showsRole = kinds.contains(.leader) || kinds.contains(.candidate) || kinds.contains(.follower)
      return showsRole && Lexicon.role(word: words[place]) != nil ? .role : nil
    }
    if place > 0, words[place - 1].lowercased().hasSuffix("term") { return .term }
    if kinds.contains(.vote) { return .vote }
    return kinds.contains(.commit) ? .commitIndex : nil
  }

  /// A digest of the words without their numbers, and without the word at one place.
  private static func outline(of words: [String], without place: Int) -> Int {
    var hasher = Hasher()
    hasher.combine(place)
    for other in words.indices where other != place {
      let letters: String = words[other].filter { !$0.isNumber }
      hasher.combine(letters)
    }
    return hasher.finalize()
  }
}
