import TraceEvents

/// Finds the ends of the quotations and brackets in printed text.
extension Span<UInt8> {
  /// The deepest nesting of brackets that is read.
  package static var bracketDepthMaximum: Int { 64 }

  /// The end of the quotation that opens at an offset; nil if the mark is an apostrophe or is never closed.
  @inline(__always)
  func endOfQuotation(at start: Int) -> Int? {
    let before = byte(start - 1)
    if before.isWordByte || before.is("\\") {
      // Python writes bytes as `b'…'`.
      guard before.isOne(of: "bu"), !byte(start - 2).isWordByte else { return nil }
    }
    let mark = self[start]
    var i = start + 1
    while i < count {
      if self[i] == mark { return byte(i + 1).isWordByte ? nil : i + 1 }
      i += self[i].is("\\") ? 2 : 1
    }
    return nil
  }

  /// The end of the brackets that open at an offset; nil if they do not match, or nest too deeply.
  package func endOfBrackets(at start: Int) -> Int? {
    var stack = BracketStack()
    return follow(&stack, from: start).flatMap { stack.depth == 0 ? $0 : nil }
  }

  /// Whether brackets nest more deeply than is read, before any fail to match.
  package var nestsTooDeeply: Bool {
    var stack = BracketStack()
    var start = 0
    while start < count, let end = follow(&stack, from: start) { start = end }
    return stack.depth > Self.bracketDepthMaximum
  }

  /// Goes on until all brackets are closed or the text ends; nil if they do not match, or nest too deeply.
  @inline(__always)
  func follow(_ stack: inout BracketStack, from start: Int) -> Int? {
    var i = start
    while i < count {
      let byte = self[i]
      i += 1
      if byte.isQuotationMark {
        if let end = endOfQuotation(at: i - 1) { i = end } else { stack.hasLoneQuotationMark = true }
      } else if byte.isOpeningBracket, !beginsArrayAddress(at: i - 1) {
        guard stack.open(byte) else { return nil }
      } else if byte.isClosingBracket {
        guard stack.close(byte) else { return nil }
        if stack.depth == 0 { return i }
      }
    }
    return i
  }

  /// Whether a bracket is that of Java's `[B@7f0101a`, which nothing closes.
  @inline(__always)
  func beginsArrayAddress(at start: Int) -> Bool {
    byte(start + 2).is("@") && self[start].is("[") && byte(start + 1).isOne(of: "BCDFIJSZ")
      && skipping(from: start + 3, while: \.isHexadecimal) > start + 6
  }

  /// The end of Python's `<Role.LEADER: 3>` or Go's `<nil>`; nil if the sign is only text.
  func endOfAngles(at start: Int) -> Int? {
    guard byte(start + 1).isLetter || byte(start + 1).is("_"), !byte(start - 1).isWordByte else { return nil }
    var depth = 0
    var i = start
    while i < count, depth <= Self.bracketDepthMaximum {
      if self[i].is("<") { depth += 1 }
      if self[i].is(">"), !byte(i - 1).isOne(of: "-=") { depth -= 1 }
      guard let end = endOfNested(at: i) else { return nil }
      if depth == 0 { return end }
      i = end
    }
    return nil
  }

  /// The end of the quotation, the brackets or the single byte at an offset; nil if a bracket has no partner.
  @inline(__always)
  func endOfPart(at start: Int) -> Int? {
    self[start].is("<") ? endOfAngles(at: start) ?? start + 1 : endOfNested(at: start)
  }

  @inline(__always)
  private func endOfNested(at start: Int) -> Int? {
    let byte = self[start]
    if byte.isQuotationMark { return endOfQuotation(at: start) ?? start + 1 }
    if byte.isOpeningBracket { return beginsArrayAddress(at: start) ? start + 1 : endOfBrackets(at: start) }
    return byte.isClosingBracket ? nil : start + 1
  }
}

/// The brackets that are open, with two bits for each.
struct BracketStack {
  private(set) var depth = 0
  private var kinds: UInt128 = 0
  /// Whether a quotation mark between them has opened no quotation.
  var hasLoneQuotationMark = false

  /// False if it nests too deeply.
  @inline(__always)
  mutating func open(_ bracket: UInt8) -> Bool {
    kinds = kinds &<< 2 | Self.kind(of: bracket)
    depth += 1
    return depth <= Span<UInt8>.bracketDepthMaximum
  }

  /// False if it is not the partner of the innermost one.
  @inline(__always)
  mutating func close(_ bracket: UInt8) -> Bool {
    guard depth > 0, kinds & 3 == Self.kind(of: bracket) else { return false }
    kinds &>>= 2
    depth -= 1
    return true
  }

  /// In ASCII, both brackets of a pair are in the same block of 32 characters.
  @inline(__always)
  private static func kind(of bracket: UInt8) -> UInt128 { UInt128(bracket &>> 5) }
}

extension UInt8 {
  @inline(__always) var isQuotationMark: Bool { self == 0x22 || self == 0x27 || self == 0x60 }
  @inline(__always) package var isOpeningBracket: Bool { self | 0x20 == 0x7b || self == 0x28 }
  @inline(__always) package var isClosingBracket: Bool { self | 0x20 == 0x7d || self == 0x29 }
}
