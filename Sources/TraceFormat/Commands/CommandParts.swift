/// The values of a printed command, without the punctuation of its notation.
///
/// Quotation marks count for nothing, so a command within a string has the same parts as the command itself.
struct CommandParts {
  private(set) var parts: [CommandPart] = []
  /// Its values together with the signs and the null values that `parts` leaves out.
  private(set) var tokens: [CommandPart] = []
  private(set) var keys: Set<String> = []
  /// Its opening brackets, in order.
  private(set) var brackets: [UInt8] = []
  /// Its outer bracket and whether a type precedes that; empty for plain text.
  private(set) var outline = ""
  /// Whether the print leaves something out.
  private(set) var isElided = false

  /// What stands between one pair of brackets.
  private struct Level {
    /// The field that holds the brackets.
    let outerKey: String?
    /// That field as the print spells it.
    let outerName: String?
    var key: String?
    var name: String?
    /// The sign after its first key.
    var mark: UInt8?
  }

  private var levels: [Level] = []
  private var valueCount = 0
  /// Whether the latest token was a key.
  private var followsKey = false

  /// The values that JSON drops or turns into `null`.
  private static let nothings: Set = [
    "null", "none", "nil", "undefined", "nothing", "nullopt", "optional.empty", "nan", "infinity", "inf",
  ]
  private static let containers: Set = [
    "hash", "some", "just", "optional", "struct", "byte", "bytes", "tuple", "vec", "u8", "uint8", "hashset",
    "frozenset", "arraylist", "linkedlist",
  ]
  private static let containerEndings = ["map", "dict", "object", "array", "buffer", "namespace"]

  init(_ bytes: [UInt8]) {
    let text = bytes.span
    var i = 0
    while i < text.count {
      if let end = text.endOfElision(at: i) {
        isElided = true
        i = end
      } else if let end = text.endOfToken(at: i) {
        i = read(i..<end, of: text)
      } else {
        read(sign: text[i], isFirst: i == 0)
        i += 1
      }
    }
  }

  /// Whether it is a string or a single value, and no struct or list.
  var isPlain: Bool { outline.isEmpty && keys.isEmpty }

  /// Its outline, which for plain text tells one word from several.
  var shape: String { !outline.isEmpty ? outline : tokens.count > 1 ? "text" : "word" }

  /// Whether it may be the hash of a command.
  var mayBeDigest: Bool {
    guard isPlain, parts.count == 1 else { return false }
    let digits = parts[0].text.utf8
    return parts[0].isLong || digits.count >= 6 && digits.allSatisfy(\.isHexadecimal)
  }

  static func isNothing(_ word: String) -> Bool { nothings.contains(word.lowercased()) }

  private mutating func read(sign: UInt8, isFirst: Bool) {
    if sign.isOpeningBracket {
      if isFirst { outline = String(Unicode.Scalar(sign)) }
      brackets.append(sign)
      let outer = levels.last
      levels.append(
        Level(outerKey: outer?.key ?? outer?.outerKey, outerName: outer?.name ?? outer?.outerName))
      followsKey = false
    } else if sign.isClosingBracket {
      _ = levels.popLast()
      followsKey = false
    } else if sign.is(","), !levels.isEmpty {
      levels[levels.count - 1].key = nil
      levels[levels.count - 1].name = nil
      followsKey = false
    } else if sign.isOne(of: "+-*/!|^") {
      add(.symbol, String(Unicode.Scalar(sign)))
    } else if !sign.isOne(of: " \t\r\n\"'\\"), !(followsKey && sign.isOne(of: ":=>")) {
      tokens.append(part(.symbol, String(Unicode.Scalar(sign))))
    }
  }

  /// Returns the offset at which reading goes on.
  private mutating func read(_ range: Range<Int>, of text: Span<UInt8>) -> Int {
    let word = text.extracting(range).decoded.split(separator: ":").joined(separator: ".")
    let next = text.byte(range.upperBound)
    let isName = text[range.lowerBound].isLetter || text[range.lowerBound].isOne(of: "_")
    if word == "b" || word == "u", text.opensQuotation(at: range.upperBound) { return range.upperBound }
    if isName, let mark = text.mark(after: range.upperBound), addKey(word, mark: mark) {
      return range.upperBound
    }
    let isSpacedType = text[range.lowerBound].isCapital && text.matches(" {", at: range.upperBound)
    if isName, next.isOpeningBracket || isSpacedType {
      let isContainer = Self.isContainer(word.lowercased())
      if range.lowerBound == 0 { outline = isContainer ? word : next.is("[") ? "Type[" : "Type{" }
      if !isContainer { add(.type, word) }
    } else if let end = text.endOfElision(at: range.upperBound), !text[range.upperBound].is("@") {
      // The word may be cut off.
      isElided = true
      return end
    } else {
      addValue(word)
    }
    followsKey = false
    return range.upperBound
  }

  private static func isContainer(_ type: String) -> Bool {
    containers.contains(type) || containerEndings.contains(where: type.hasSuffix)
  }

  /// False if the word belongs to a value, as `x` does in `{command: set x=1}`.
  private mutating func addKey(_ word: String, mark: UInt8) -> Bool {
    guard let level = levels.last, level.mark.mayEqual(mark), !followsKey else { return false }
    if level.mark == nil, let outer = level.outerName { parts.append(CommandPart(kind: .type, text: outer)) }
    let key = CommandPart.folded(word)
    levels[levels.count - 1].mark = mark
    levels[levels.count - 1].key = key
    levels[levels.count - 1].name = word
    keys.insert(key)
    followsKey = true
    return true
  }

  private mutating func addValue(_ word: String) {
    let lowercase = word.lowercased()
    if Self.isNothing(word) { return tokens.append(part(.word, word)) }
    if lowercase == "true" || lowercase == "false" { return add(.word, lowercase) }
    if word.utf8.contains(where: \.isControl) { return add(.binary, word) }
    // Java writes `3L` and `1.5f`, JavaScript `3n`, and Clojure `1.5M`.
    let hasSuffix = word.utf8.last?.isOne(of: word.contains(".") ? "fM" : "Ln") == true
    let digits = hasSuffix ? String(lowercase.dropLast()) : lowercase
    let isDecimal = digits.utf8.allSatisfy { $0.isDigit || $0.isOne(of: "+-.e") }
    if isDecimal, Double(digits)?.isFinite == true { add(.number, digits) } else { add(.word, word) }
  }

  private mutating func add(_ kind: CommandPart.Kind, _ text: String) {
    let new = part(kind, text)
    parts.append(new)
    tokens.append(new)
    if kind != .type { valueCount += 1 }
  }

  private func part(_ kind: CommandPart.Kind, _ text: String) -> CommandPart {
    let own = levels.last?.key
    let outer = levels.last?.outerKey
    return CommandPart(
      kind: kind, text: text, key: own ?? outer, isNested: own == nil && outer != nil, place: valueCount)
  }
}

extension UInt8 {
  var isControl: Bool { self < 0x20 && !isOne(of: "\n\r\t") || self == 0x7f }
  fileprivate var isInToken: Bool { isWordByte || isControl || self >= 0x80 }
}

extension Span<UInt8> {
  /// The end of a word or a number, which may have `.`, `-` or `::` within it.
  fileprivate func endOfToken(at start: Int) -> Int? {
    let isNegative =
      self[start].is("-") && byte(start + 1).isDigit && (start == 0 || !self[start - 1].isInToken)
    guard self[start].isInToken || isNegative else { return nil }
    var end = start + 1
    while end < count, !matches("…", at: end) {
      let isExponent = self[end].is("+") && self[end - 1].isOne(of: "eE") && byte(end - 2).isDigit
      let step = matches("::", at: end) ? 2 : self[end].isOne(of: ".-") || isExponent ? 1 : 0
      guard end + step < count, self[end + step].isInToken else { break }
      end += step + 1
    }
    return end
  }

  /// The end of an ellipsis, or of the identity hash in `Put@1b6d3586`.
  fileprivate func endOfElision(at start: Int) -> Int? {
    if matches("…", at: start) || matches("...", at: start) { return start + 3 }
    guard byte(start).is("@"), byte(skippingBack(from: start, while: \.isWordByte)).isCapital else {
      return nil
    }
    let end = skipping(from: start + 1, while: \.isHexadecimal)
    return 5...9 ~= end - start && !byte(end).isWordByte && !byte(end).is(".") ? end : nil
  }

  /// Whether a quotation mark opens a text, as in `b'x'`, and does not close one, as in `"b"`.
  fileprivate func opensQuotation(at offset: Int) -> Bool {
    guard byte(offset).isOne(of: "'\"") else { return false }
    var isOpening = true
    for i in 0..<offset where self[i] == self[offset] { isOpening.toggle() }
    return isOpening
  }

  /// The `:` or `=` that makes a key of the word before an offset.
  fileprivate func mark(after end: Int) -> UInt8? {
    let mark = byte(skipping(from: end) { $0.isOne(of: "\\\"' ") })
    return mark.isOne(of: ":=") ? mark : nil
  }
}
