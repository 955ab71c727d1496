import TraceEvents

/// Splits a whole line into items, of which those without a key are prose, a logger's prefix or a value by itself.
extension Span<UInt8> {
  /// - Returns: the items, and whether a bracket or a quoted value is left open.
  func lineItems(_ lists: RecentLists? = nil) -> (items: [ItemPlace], isOpen: Bool) {
    var search = JoinedKeySearch()
    return lineItems(lists, &search)
  }

  func lineItems(_ lists: RecentLists?, _ search: inout JoinedKeySearch) -> (items: [ItemPlace], isOpen: Bool)
  {
    var items: [ItemPlace] = []
    var isOpen = false
    var mark: KeyPlace.Mark?
    var i = skipping(from: 0, while: \.separatesFields)
    while i < count {
      if let key = keyInLine(at: i, after: mark, &search) {
        let start = key.name.lowerBound
        if start > i + 1, !self[start - 1].isQuotationMark { items.append(ItemPlace(value: i..<start)) }
        let value = value(after: key, &isOpen, lists: lists)
        items.append(ItemPlace(key: key.name, value: value))
        mark = byte(value.lowerBound).isOpeningBracket && mark == nil ? nil : key.mark
        i = value.upperBound
      } else {
        let end = endOfProse(from: i, &isOpen)
        items.append(ItemPlace(value: i..<end))
        i = end
      }
      i = skipping(from: i, while: \.separatesFields)
    }
    return (items, isOpen)
  }

  /// The key of a field, which may follow a prefix without a space, as in `DEBUG:root:node=1`.
  func keyInLine(at start: Int, after mark: KeyPlace.Mark?, _ search: inout JoinedKeySearch) -> KeyPlace? {
    let key = key(at: start)
    if let key, key.mark != .colon { return key.mark == .space ? nil : key }
    if let key, mark == .colon, !isLabel(key, allowsEquals: true) { return key }
    if let inner = search.key(after: start, in: self) { return inner }
    return key.flatMap { isLabel($0, allowsEquals: false) ? nil : $0 }
  }

  /// Whether a word with a colon only introduces what follows, as in `INFO: term=2` and `raft.go:42: …`.
  private func isLabel(_ label: KeyPlace, allowsEquals: Bool) -> Bool {
    let start = skipping(from: label.end, while: \.isWhiteSpace)
    let word = skipping(from: start) { $0.isWordByte }
    if start == count || byte(start).isDigit && byte(word).is(":") && !byte(word + 1).isDigit { return true }
    guard let next = key(at: start), !isPort(at: next.end) else { return false }
    return next.mark == .colon || !allowsEquals
  }

  private func isPort(at start: Int) -> Bool {
    byte(start - 1).is(":") && 4...5 ~= skipping(from: start, while: \.isDigit) - start
  }

  /// - Parameter isInSentence: whether a comma before any word ends the value.
  func value(after key: KeyPlace, _ isOpen: inout Bool, isInSentence: Bool = false, lists: RecentLists? = nil)
    -> Range<Int>
  {
    let start = skipping(from: key.end, while: \.isWhiteSpace)
    let isEmpty = start > key.end && key.mark == .equals && self.key(at: start)?.mark == .equals
    guard !isEmpty else { return key.end..<key.end }
    if byte(start).is("\""), endOfQuotation(at: start) == nil { isOpen = true }
    var i = start
    while i < count, !endsValue(at: i, from: start) {
      if isInSentence, self[i].isOne(of: ",;"), byte(i + 1).isLetter { break }
      guard let end = endOfPart(at: i, lists) else {
        if self[i].isOpeningBracket { isOpen = true }
        return start..<Swift.max(i, Swift.min(start + 1, count))
      }
      i = end
    }
    return start..<i
  }

  /// A number goes on over further numbers and arrows, so that `1 000` and `2 -> 3` are not read as their first part.
  private func endsValue(at i: Int, from start: Int) -> Bool {
    guard self[i].separatesFields else { return false }
    guard self[i].isWhiteSpace else {
      return byte(i + 1).isWhiteSpace || i + 1 == count || key(at: i + 1)?.end != nil && !byte(i + 1).isDigit
    }
    let followsSize = matches(") [", at: i - 1) && byte(i - 2).isDigit
    if followsSize || endsTypeName(at: i, from: start) { return false }
    let isChange = matches("-> ", at: i + 1) || matches("->", at: i - 2)
    return !isChange && !(self[start].isDigit && byte(i + 1).isDigit)
  }

  /// The end of a word, or of a word with the brackets that follow it.
  func endOfProse(from start: Int, _ isOpen: inout Bool) -> Int {
    var i = start
    while i < count, !self[i].separatesFields {
      guard let end = endOfPart(at: i) else {
        if self[i].isOpeningBracket { isOpen = true }
        return i + 1
      }
      // A colon may join a prefix to a value, as in `DEBUG:root:Node(…)`.
      let endsLabel = self[i].is(":") && !byte(i + 1).is(":") && !byte(i + 1).isDigit && !byte(i + 1).is("/")
      if end > i + 1 || endsLabel { return end }
      i = end
    }
    return i
  }
}

extension UInt8 {
  @inline(__always) var separatesFields: Bool { separatesItems || self.is("|") }
}
