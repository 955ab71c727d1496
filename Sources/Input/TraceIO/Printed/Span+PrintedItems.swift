import TraceEvents

/// The place of an item: a value, and its key if it has one.
struct ItemPlace {
  var key: Range<Int>?
  var value: Range<Int>
}

/// A key with the mark that follows it.
struct KeyPlace {
  enum Mark {
    case colon, equals, arrow
    /// EDN writes `:key value`.
    case space
  }

  /// Without quotation marks.
  let name: Range<Int>
  let mark: Mark
  /// The offset after the mark.
  let end: Int
}

/// Splits what stands between brackets into items.
extension Span<UInt8> {
  /// The key at an offset: `term:`, `term=`, `"term":`, `:term=>` or `:term `.
  func key(at start: Int, mayBeNumber: Bool = false) -> KeyPlace? {
    let opening = byte(start).is("u") && byte(start + 1).isQuotationMark ? start + 1 : start
    let isSymbol = byte(start).is(":") && byte(start + 1).isLetter
    let name: Range<Int>
    var end: Int
    if byte(opening).isQuotationMark {
      guard let close = endOfQuotation(at: opening) else { return nil }
      name = opening + 1..<close - 1
      end = close
    } else {
      guard isSymbol || byte(start).beginsName || mayBeNumber && byte(start).isDigit else { return nil }
      end = skipping(from: start + 1, while: \.continuesName)
      name = (isSymbol ? start + 1 : start)..<end
    }
    let isSpaced = byte(end).isWhiteSpace
    end = skipping(from: end, while: \.isWhiteSpace)
    if matches("=>", at: end) { return KeyPlace(name: name, mark: .arrow, end: end + 2) }
    if isSymbol { return isSpaced ? KeyPlace(name: name, mark: .space, end: end) : nil }
    if byte(end).is("="), !byte(end + 1).is("=") { return KeyPlace(name: name, mark: .equals, end: end + 1) }
    guard byte(end).is(":"), !byte(end + 1).is(":"), !matches("//", at: end + 1) else { return nil }
    return KeyPlace(name: name, mark: .colon, end: end + 1)
  }

  /// The items of a struct or a map; nil if the first has no key, or a bracket has no partner.
  func keyedItems(mayBeNumbered: Bool, _ lists: RecentLists? = nil) -> [ItemPlace]? {
    let start = skipping(from: 0, while: \.isWhiteSpace)
    guard let first = key(at: start, mayBeNumber: mayBeNumbered) else { return nil }
    if first.mark == .space { return alternatingItems() }
    let isNumbered = self[start].isDigit
    if first.name.lowerBound > start { return items(from: first, needsComma: true, isNumbered, lists)?.items }
    // Go separates fields by spaces and Java by commas, and neither quotes a text, which may have both.
    guard let (all, commas) = items(from: first, needsComma: false, isNumbered, lists) else { return nil }
    let isGo = first.mark == .colon && !byte(first.end).isWhiteSpace && !commas.isFirst
    guard commas.count > 0, commas.count < all.count - 1, !isGo else { return all }
    return items(from: first, needsComma: true, isNumbered, lists)?.items
  }

  /// A value ends where the next key with the same mark begins.
  private func items(from first: KeyPlace, needsComma: Bool, _ isNumbered: Bool, _ lists: RecentLists?)
    -> (items: [ItemPlace], commas: (count: Int, isFirst: Bool))?
  {
    var items: [ItemPlace] = []
    items.reserveCapacity(8)
    var commas = (count: 0, isFirst: false)
    var current = first
    var i = first.end
    while i < count {
      guard self[i].separatesItems else {
        guard let end = endOfPart(at: i, lists) else { return nil }
        i = end
        continue
      }
      let end = skipping(from: i, while: \.separatesItems)
      let hasComma = skipping(from: i, while: \.isWhiteSpace) < end
      // Rust ends a struct with `..` if it omits fields.
      let isLast =
        end == count || matches("..", at: end) && skipping(from: end + 2, while: \.isWhiteSpace) == count
      if isLast { break }
      guard hasComma || !needsComma, let next = key(at: end, mayBeNumber: isNumbered || needsComma),
        next.mark == first.mark
      else {
        i = end
        continue
      }
      if hasComma { commas = (commas.count + 1, commas.isFirst || items.isEmpty) }
      items.append(ItemPlace(key: current.name, value: current.end..<i))
      current = next
      i = next.end
    }
    items.append(ItemPlace(key: current.name, value: current.end..<i))
    return (items, commas)
  }

  private func alternatingItems() -> [ItemPlace]? {
    guard let pieces = pieces(at: \.separatesItems, joinsTypes: false), pieces.count.isMultiple(of: 2) else {
      return nil
    }
    return stride(from: 0, to: pieces.count, by: 2).map { i in
      ItemPlace(key: pieces[i].dropFirst(self[pieces[i].lowerBound].is(":") ? 1 : 0), value: pieces[i + 1])
    }
  }

  /// The pieces between separators outside brackets and quotations; nil if a bracket has no partner.
  ///
  /// - Parameter joinsTypes: whether `Entry {…}` is one piece.
  func pieces(at isSeparator: (UInt8) -> Bool, joinsTypes: Bool = true) -> [Range<Int>]? {
    var pieces: [Range<Int>] = []
    var i = skipping(from: 0) { isSeparator($0) || $0.isWhiteSpace }
    while i < count {
      let start = i
      while i < count, !isSeparator(self[i]) || joinsTypes && endsTypeName(at: i, from: start) {
        guard let end = endOfPart(at: i) else { return nil }
        i = end
      }
      pieces.append(start..<skippingBack(from: i, while: \.isWhiteSpace))
      i = skipping(from: i) { isSeparator($0) || $0.isWhiteSpace }
    }
    return pieces
  }

  /// Whether an offset has the space of `Entry {`.
  func endsTypeName(at offset: Int, from start: Int) -> Bool {
    matches(" {", at: offset) && self[start].isCapital
      && (byte(offset - 1).isWordByte || byte(offset - 1).is(")"))
      && !(start..<offset).contains { self[$0].isQuotationMark }
  }
}

extension UInt8 {
  @inline(__always) var separatesItems: Bool { isWhiteSpace || self.is(",") || self.is(";") }
  @inline(__always) var beginsName: Bool {
    isLetter || self.is("_") || self.is("@") || self.is("$") || self >= 0xc3
  }
  @inline(__always) var continuesName: Bool {
    isWordByte || self.is(".") || self.is("-") || self.is("$") || self >= 0x80
  }
}
