/// Parses regular expressions in the syntax of JavaScript and Python.
struct ShiVizExpressionParser {
  /// The control characters, by the letters of their escapes.
  private static let controls: [UInt8: UInt8] = [
    UInt8(ascii: "n"): 0x0a, UInt8(ascii: "r"): 0x0d, UInt8(ascii: "t"): 0x09,
  ]

  private(set) var names: [String] = []
  private let text: [UInt8]
  private var position = 0
  private var depth = 0

  init(_ text: Span<UInt8>) { self.text = text.copied }

  /// - Throws: the unsupported construct and its column, without file and line.
  mutating func parse() throws(ReadingError) -> ShiVizExpressionTree {
    let tree = try alternatives()
    guard position == text.count else {
      throw error(expected: "an opening parenthesis before this closing one")
    }
    return tree
  }

  private mutating func alternatives() throws(ReadingError) -> ShiVizExpressionTree {
    var parts = [try sequence()]
    while skip("|") { parts.append(try sequence()) }
    return parts.count == 1 ? parts[0] : .alternatives(parts)
  }

  private mutating func sequence() throws(ReadingError) -> ShiVizExpressionTree {
    var parts: [ShiVizExpressionTree] = []
    while let byte = peek(), byte != UInt8(ascii: "|"), byte != UInt8(ascii: ")") {
      parts.append(try repeated(try atom()))
    }
    return .sequence(parts)
  }

  private mutating func repeated(_ atom: ShiVizExpressionTree) throws(ReadingError) -> ShiVizExpressionTree {
    guard let (least, most) = quantifier() else { return atom }
    guard least <= 1000, (most ?? least) >= least, (most ?? 0) <= 1000 else {
      throw error(expected: "at most 1000 repetitions, and a minimum no greater than the maximum")
    }
    let isLazy = skip("?")
    return .repetition(atom, from: least, through: most, isLazy: isLazy)
  }

  private mutating func quantifier() -> (least: Int, most: Int?)? {
    if skip("*") { return (0, nil) }
    if skip("+") { return (1, nil) }
    if skip("?") { return (0, 1) }
    return count()
  }

  /// Reads `{2}`, `{2,}` or `{2,3}`; any other brace is a literal character.
  private mutating func count() -> (least: Int, most: Int?)? {
    let start = position
    if skip("{"), let least = number() {
      if skip("}") { return (least, least) }
      if skip(",") {
        if skip("}") { return (least, nil) }
        if let most = number(), skip("}") { return (least, most) }
      }
    }
    position = start
    return nil
  }

  private mutating func atom() throws(ReadingError) -> ShiVizExpressionTree {
    let byte = text[position]
    switch byte {
    case UInt8(ascii: "("): return try group()
    case UInt8(ascii: "["): return .byte(try characterClass())
    case UInt8(ascii: "\\"): return .byte(try escape())
    case UInt8(ascii: "*"), UInt8(ascii: "+"), UInt8(ascii: "?"):
      throw error(expected: "something to repeat")
    default: break
    }
    position += 1
    switch byte {
    case UInt8(ascii: "."): return .byte(ByteSet(0x0a).inverted)
    case UInt8(ascii: "^"): return .lineStart
    case UInt8(ascii: "$"): return .lineEnd
    default: return .byte(ByteSet(byte))
    }
  }

  private mutating func group() throws(ReadingError) -> ShiVizExpressionTree {
    let start = position
    guard depth < 32 else { throw error(expected: "at most 32 nested groups") }
    position += 1
    depth += 1
    let number = try groupNumber()
    let tree = try alternatives()
    depth -= 1
    guard skip(")") else {
      position = start
      throw error(expected: "a closing parenthesis")
    }
    return number.map { .group(tree, number: $0) } ?? tree
  }

  /// Consumes a group's name and returns its number; nil for an unnamed group.
  private mutating func groupNumber() throws(ReadingError) -> Int? {
    guard skip("?"), !skip(":") else { return nil }
    let start = position
    _ = skip("P")
    guard skip("<"), let name = word(), skip(">") else {
      position = start
      throw error(expected: "a name such as <host>, or a colon; lookahead and lookbehind are not supported")
    }
    names.append(name)
    return names.count - 1
  }

  private mutating func characterClass() throws(ReadingError) -> ByteSet {
    let start = position
    position += 1
    let isInverted = skip("^")
    var set = ByteSet()
    while let byte = peek(), byte != UInt8(ascii: "]") {
      let first = try classMember()
      guard let low = first.byte, position + 1 < text.count, text[position] == UInt8(ascii: "-"),
        text[position + 1] != UInt8(ascii: "]")
      else {
        set.formUnion(first.set)
        continue
      }
      position += 1
      guard let high = try classMember().byte, low <= high else {
        throw error(expected: "a range from a lower to a higher character")
      }
      set.insert(low...high)
    }
    guard skip("]") else {
      position = start
      throw error(expected: "] to close the character class")
    }
    return isInverted ? set.inverted : set
  }

  private mutating func classMember() throws(ReadingError) -> (set: ByteSet, byte: UInt8?) {
    let byte = text[position]
    guard byte == UInt8(ascii: "\\") else {
      position += 1
      return (ByteSet(byte), byte)
    }
    let set = try escape()
    let members = (UInt8.min...UInt8.max).filter { set.contains($0) }
    return (set, members.count == 1 ? members[0] : nil)
  }

  private mutating func escape() throws(ReadingError) -> ByteSet {
    guard position + 1 < text.count else { throw error(expected: "a character after the backslash") }
    let letter = text[position + 1]
    let control = Self.controls[letter].map { ByteSet($0) }
    guard let set = ByteSet(classLetter: letter) ?? control ?? (letter.isAlphanumeric ? nil : ByteSet(letter))
    else {
      throw error(expected: #"one of \d \w \s \D \W \S \n \r \t, or an escaped punctuation character"#)
    }
    position += 2
    return set
  }

  private func peek() -> UInt8? { position < text.count ? text[position] : nil }

  private mutating func skip(_ mark: Unicode.Scalar) -> Bool {
    guard peek() == UInt8(ascii: mark) else { return false }
    position += 1
    return true
  }

  private mutating func number() -> Int? {
    let start = position
    var value = 0
    while let byte = peek(), byte.isDigit, position - start < 6 {
      value = value * 10 + Int(byte - 0x30)
      position += 1
    }
    return position > start ? value : nil
  }

  private mutating func word() -> String? {
    let start = position
    while let byte = peek(), byte.isAlphanumeric || byte == UInt8(ascii: "_") { position += 1 }
    return position > start ? String(decoding: text[start..<position], as: UTF8.self) : nil
  }

  private func error(expected: String) -> ReadingError {
    let rest = text.dropFirst(position).prefix(20)
    let found = rest.isEmpty ? "the end" : ReadingError.quote(rest.span)
    return NativeScanner.malformed(found, expected: expected, column: position + 1)
  }
}
