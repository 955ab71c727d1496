import TraceEvents
import TraceIO

/// Splits a message into fixed text and values: numbers, and words that contain digits.
struct MessageSplitter {
  /// Letters that a number may follow without a blank: `T3`, `term3`.
  private static let numberPrefixes: Set<String> = [
    "T", "t", "term", "Term", "TERM", "idx", "index", "Index",
  ]

  private var pieces: [MessagePiece] = []
  private var literal: [UInt8] = []

  /// - Parameter names: the words without digits that are names of servers.
  static func pieces(of text: [UInt8], names: Set<String> = []) -> [MessagePiece] {
    var splitter = MessageSplitter()
    var position = 0
    let command = CommandText.range(in: text)
    while position < text.count {
      var end = position + 1
      if let command, position == command.lowerBound {
        end = command.upperBound
        splitter.add(.command(String(decoding: text[command], as: UTF8.self)))
      } else if text[position] == .escape {
        end = text.endOfColour(from: position)
        splitter.literal += text[position..<end]
      } else if text[position].isWordByte {
        end = text.endOfJoinedWords(from: position)
        if let command, position < command.lowerBound { end = min(end, command.lowerBound) }
        if !names.isEmpty, case let word = String(decoding: text[position..<end], as: UTF8.self),
          names.contains(word)
        {
          splitter.add(.name(word))
        } else if text.isBracketedName(position..<end) || splitter.literal.endsWithGroupLabel {
          splitter.add(.word(String(decoding: text[position..<end], as: UTF8.self)))
        } else {
          splitter.add(text[position..<end])
        }
      } else {
        splitter.literal.append(text[position])
        if let close = ListText.end(in: text, from: position),
          command?.overlaps(position..<close) != true
        {
          end = close
          splitter.add(.list)
        }
      }
      position = end
    }
    splitter.flush()
    return splitter.pieces
  }

  /// Adds a run of joined words, split where it combines a label and a value, or two values.
  private mutating func add(_ run: ArraySlice<UInt8>) {
    guard run.contains(where: \.isDigit) else { return literal += run }
    let text = String(decoding: run, as: UTF8.self)
    if run.allSatisfy(\.isDigit) { return add(.number(text)) }
    if let joint = Self.labelEnd(run) ?? Self.numberLabelEnd(run) ?? Self.groupEnd(run) ?? Self.middle(run)
      ?? Self.nameEnd(run) ?? Self.pathEnd(run)
    {
      add(run[..<joint])
      literal.append(run[joint])
      return add(run[(joint + 1)...])
    }
    if let digit = run.firstIndex(where: \.isDigit), run[digit...].allSatisfy(\.isDigit),
      Self.numberPrefixes.contains(String(decoding: run[..<digit], as: UTF8.self))
    {
      literal += run[..<digit]
      return add(run[digit...])
    }
    if let term = Self.termStart(run) {
      add(run[..<term])
      return add(run[term...])
    }
    add(.word(text))
  }

  /// The `T` that joins a server and its term, as in `S0T2`.
  private static func termStart(_ run: ArraySlice<UInt8>) -> Int? {
    guard let last = run.lastIndex(where: { !$0.isDigit }), run[last] == UInt8(ascii: "T"),
      last + 1 < run.endIndex, ServerName(String(decoding: run[..<last], as: UTF8.self))?.isUsual == true
    else { return nil }
    return last
  }

  /// The colon after a label, as in `term:5`; not the colon of an address, as in `host:7000`.
  private static func labelEnd(_ run: ArraySlice<UInt8>) -> Int? {
    guard let colon = run.firstIndex(of: UInt8(ascii: ":")), !run[..<colon].contains(where: \.isDigit) else {
      return nil
    }
    // A source location, such as `src/start.c:143`, is one value.
    guard !run[..<colon].contains(UInt8(ascii: ".")) else { return nil }
    let rest = run[(colon + 1)...]
    let isPort = rest.allSatisfy(\.isDigit) && 4...5 ~= rest.count
    return isPort ? nil : colon
  }

  /// The mark in `term-5`, `term_5` and `index:1024`.
  private static func numberLabelEnd(_ run: ArraySlice<UInt8>) -> Int? {
    guard let mark = run.lastIndex(where: { !$0.isDigit }), run[mark].isOne(of: "-_:"),
      mark + 1 < run.endIndex,
      !run[..<mark].contains(where: \.isDigit)
    else { return nil }
    return ValueMeaning(after: Phrase(text: String(decoding: run[..<mark], as: UTF8.self))).isNumbered
      ? mark : nil
  }

  /// The slash before the server in an actor's path, such as `user/node-1`.
  private static func pathEnd(_ run: ArraySlice<UInt8>) -> Int? {
    guard let slash = run.lastIndex(of: UInt8(ascii: "/")), !run[..<slash].contains(where: \.isDigit) else {
      return nil
    }
    return ServerName(String(decoding: run[(slash + 1)...], as: UTF8.self))?.isUsual == true ? slash : nil
  }

  /// The mark after the server in `S1:became`, `2:term` and `server2-0017`.
  private static func nameEnd(_ run: ArraySlice<UInt8>) -> Int? {
    guard let digit = run.firstIndex(where: \.isDigit),
      let mark = run[digit...].firstIndex(where: { !$0.isDigit }),
      let next = run[(mark + 1)...].first
    else { return nil }
    let isNumber = digit == run.startIndex
    let isName = ServerName(String(decoding: run[..<mark], as: UTF8.self))?.isUsual == true
    if run[mark].is(":") { return next.isLetter && (isNumber || isName) ? mark : nil }
    return isName && run[mark].isOne(of: "-/") ? mark : nil
  }

  /// The hyphen between a group label and the group's name, as in `group-7A2B`.
  private static func groupEnd(_ run: ArraySlice<UInt8>) -> Int? {
    guard let mark = run.firstIndex(of: UInt8(ascii: "-")) else { return nil }
    let label = Phrase(text: String(decoding: run[..<mark], as: UTF8.self))
    return ValueMeaning(after: label) == .group ? mark : nil
  }

  /// The separator between two numbers, as in `3-41` and `3_41`.
  private static func middle(_ run: ArraySlice<UInt8>) -> Int? {
    let marks = run.indices.filter { !run[$0].isDigit }
    guard marks.count == 1, ":-/_".utf8.contains(run[marks[0]]), marks[0] > run.startIndex,
      marks[0] + 1 < run.endIndex
    else { return nil }
    return marks[0]
  }

  private mutating func add(_ piece: MessagePiece) {
    flush()
    pieces.append(piece)
  }

  private mutating func flush() {
    if !literal.isEmpty { pieces.append(.text(String(decoding: literal, as: UTF8.self))) }
    literal = []
  }
}

extension UInt8 {
  /// The first byte of an ANSI colour code.
  static let escape: UInt8 = 0x1b

  /// Whether the byte joins words to one name, as in `10.0.0.1:7000` and `node-1`.
  var isJoint: Bool {
    switch self {
    case UInt8(ascii: "."), UInt8(ascii: ":"), UInt8(ascii: "-"), UInt8(ascii: "/"): true
    default: false
    }
  }
}

extension [UInt8] {
  /// The end of a colour code such as `ESC[32m`.
  func endOfColour(from start: Int) -> Int {
    guard span.byte(start + 1).is("[") else { return start + 1 }
    return Swift.min(span.skipping(from: start + 2) { !$0.isLetter } + 1, count)
  }

  /// Whether a word without digits is a bracketed name or state near the start of the line: `(f)`, `[alpha]`.
  fileprivate func isBracketedName(_ word: Range<Int>) -> Bool {
    guard word.lowerBound < 48, word.upperBound < count, isInBrackets(word),
      !self[word].contains(where: \.isDigit)
    else {
      return false
    }
    // In `became [Leader]` and `[Candidate] -> [Leader]`, the role is part of the sentence.
    let before = Phrase(text: String(decoding: self[..<word.lowerBound], as: UTF8.self)).tokens.last
    let after = self[word.upperBound...].dropFirst().drop { $0.is(" ") }
    let isInSentence =
      before == .arrow || after.starts(with: "->".utf8)
      || before?.isOne(of: Vocabulary.becomes.union(["to", "from", "state", "role", "is"])) == true
    return !isInSentence
  }

  private func isInBrackets(_ word: Range<Int>) -> Bool {
    if self[..<word.lowerBound].suffix(3).elementsEqual(" - ".utf8), self[word.upperBound].is("]") {
      return true
    }
    switch (word.lowerBound == 0 ? 0 : self[word.lowerBound - 1], self[word.upperBound]) {
    case (UInt8(ascii: "("), UInt8(ascii: ")")), (UInt8(ascii: "["), UInt8(ascii: "]")),
      (UInt8(ascii: "<"), UInt8(ascii: ">")):
      return true
    default: return false
    }
  }

  /// Whether the text ends with a Raft group label and a quote or `=`: `queue '`, `region_id=`.
  fileprivate var endsWithGroupLabel: Bool {
    guard let last = lastIndex(where: \.isWordByte), last + 1 < count, count - last <= 3 else { return false }
    guard self[count - 1].isOne(of: "'\"=") else { return false }
    let start = self[...last].lastIndex { !$0.isWordByte }.map { $0 + 1 } ?? 0
    return ValueMeaning(after: Phrase(text: String(decoding: self[start...last], as: UTF8.self))) == .group
  }

  func endOfJoinedWords(from start: Int) -> Int {
    var end = start
    while end < count {
      let joins = self[end].isJoint && end + 1 < count && self[end + 1].isWordByte
      guard self[end].isWordByte || joins else { break }
      end += 1
    }
    return end
  }
}
