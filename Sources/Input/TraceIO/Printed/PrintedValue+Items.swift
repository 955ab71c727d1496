import TraceEvents

/// The parts of a struct, a map, a tuple or a list.
extension PrintedValue {
  /// A value with its key, if it has one.
  package struct Item: Sendable {
    package let key: ArraySlice<UInt8>?
    package let value: PrintedValue

    package init(key: ArraySlice<UInt8>?, value: PrintedValue) {
      self.key = key
      self.value = value
    }

    package var name: String? { key.map { String(decoding: $0, as: UTF8.self) } }
  }

  /// The outer brackets of a value.
  ///
  /// Whether those within them match is known only once its items are parsed.
  package struct Brackets {
    /// The name of the type, without Go's `&`, EDN's `#` or Elixir's `%`.
    package let type: ArraySlice<UInt8>
    package let opening: UInt8
    package let content: PrintedValue

    /// Whether it is `[…]`, Go's `[]Entry{…}` or Node's `Array(2) […]`, and not Java's `Entry[…]`.
    package var isList: Bool { type.isEmpty ? opening.is("[") : type.first?.is("[") == true }
  }

  /// Nil for a word and for a quotation.
  package var brackets: Brackets? {
    let span = bytes.span
    guard let last = bytes.last, last.isClosingBracket || last.is(">") else { return nil }
    let start = span.skipping(from: 0) { $0.isOne(of: "&*#%") }
    if last.is(">") { return angles(from: start) }
    let isSliceType = span.matches("[]", at: start) && span.count > start + 2
    var end = span.skipping(from: isSliceType ? start + 2 : start) { $0.continuesName || $0.isOne(of: "*") }
    while span.matches("::", at: end) { end = span.skipping(from: end + 2, while: \.continuesName) }
    // Node writes `Map(2) {…}`.
    let size = span.byte(end).is("(") ? span.skipping(from: end + 1, while: \.isDigit) : end
    let afterType = span.matches(") {", at: size) ? size + 1 : end
    let opening = span.skipping(from: afterType) { $0.is(" ") }
    guard span.byte(opening).isOpeningBracket, span[opening] >> 5 == last >> 5, !span.byte(start).isDigit
    else { return nil }
    return Brackets(
      type: slice(start..<end), opening: span[opening], content: part(opening + 1..<span.count - 1))
  }

  /// Python writes `<Entry term=1>` and `<Role.LEADER: 3>`, and Ruby `#<struct Entry term=1>` and `#<Entry:0x55d5 @term=1>`.
  private func angles(from start: Int) -> Brackets? {
    let span = bytes.span
    guard span.byte(start).is("<"), span.endOfAngles(at: start) == span.count else { return nil }
    let word = span.skipping(from: start + 1, while: \.continuesName)
    let hasKeyword = span.matches("<struct ", at: start) || span.matches("<data ", at: start)
    let name = hasKeyword && span.byte(word + 1).isCapital ? word + 1 : start + 1
    var end = span.skipping(from: name, while: \.continuesName)
    while span.matches("::", at: end) { end = span.skipping(from: end + 2, while: \.continuesName) }
    guard span[end].isOne(of: " :") else { return nil }
    let content =
      span.matches(":0x", at: end) ? span.skipping(from: end + 3, while: \.isHexadecimal) : end + 1
    return Brackets(type: slice(name..<end), opening: span[start], content: part(content..<span.count - 1))
  }

  /// The items, if each has a key; nil for any other value.
  package var members: [Item]? { members(nil) }

  func members(_ lists: RecentLists?) -> [Item]? {
    guard let brackets, !brackets.isList else { return nil }
    let isMap = brackets.opening.is("{") || brackets.type.elementsEqual("map".utf8)
    let content = brackets.content
    return content.bytes.span.keyedItems(mayBeNumbered: isMap, lists)?.map(content.item)
  }

  /// The items of a text without brackets, if each has a key.
  package func bareMembers(mayBeNumbered: Bool = false) -> [Item]? {
    bytes.span.keyedItems(mayBeNumbered: mayBeNumbered)?.map(item)
  }

  /// The items of a line of logfmt; nil if one has another mark than `=`.
  ///
  /// Those without a key are prose, or a key by itself.
  package var assignments: [Item]? {
    let (places, isOpen) = bytes.span.lineItems()
    let areAssigned = places.allSatisfy { place in
      place.key.map { bytes.span.byte($0.upperBound).is("=") } ?? true
    }
    return areAssigned && !isOpen ? places.map(item) : nil
  }

  func item(_ place: ItemPlace) -> Item { Item(key: place.key.map(slice), value: part(place.value)) }

  /// The items between its brackets; nil if it has none, or if one within them has no partner.
  package var items: [Item]? {
    guard let brackets else { return nil }
    if let members { return members }
    guard let values = brackets.content.split(isStruct: brackets.opening.is("{") && !brackets.isList) else {
      return nil
    }
    // Python may name only the last arguments.
    return values.map { value in
      guard brackets.opening.is("("), let key = value.bytes.span.key(at: 0), key.mark == .equals else {
        return Item(key: nil, value: value)
      }
      return value.item(ItemPlace(key: key.name, value: key.end..<value.bytes.count))
    }
  }

  /// The values of a text without its brackets, between commas or else between spaces.
  ///
  /// - Parameter isStruct: whether the first separator decides, because Go's `{1 a, b}` has a comma in its text.
  package func split(isStruct: Bool = false) -> [PrintedValue]? {
    let span = bytes.span
    guard let byCommas = span.pieces(at: { $0.is(",") }) else { return nil }
    let hasComma = byCommas.count > 1 || bytes.last?.is(",") == true
    if hasComma, !isStruct { return byCommas.map(part) }
    guard let bySpaces = span.pieces(at: \.isWhiteSpace) else { return nil }
    let isFirstComma = hasComma && bySpaces.first?.upperBound ?? 0 > byCommas.first?.upperBound ?? 0
    return (isFirstComma ? byCommas : bySpaces).map(part)
  }

  /// The values between some separators, as in `1:a;2:b`.
  package func split(at separators: StaticString) -> [PrintedValue]? {
    bytes.span.pieces(at: { $0.isOne(of: separators) })?.map(part)
  }

  /// The value within `Some(…)`, `Optional[…]`, a newtype such as `Term(3)`, or `deque([…])`; the name of a Python enum.
  package var unwrapped: PrintedValue {
    var value = self
    for _ in 0..<4 {
      guard let brackets = value.brackets, !brackets.type.isEmpty, !brackets.isList else { break }
      let afterType = value.bytes[brackets.type.endIndex]
      let hasAddress = value.bytes[brackets.type.endIndex...].starts(with: ":0x".utf8)
      if brackets.opening.is("<"), afterType.is(":"), !hasAddress { return PrintedValue(brackets.type) }
      let isWrapper = brackets.opening.is("(") || brackets.type.starts(with: "Optional".utf8)
      guard isWrapper, let only = value.items?.sole, only.key == nil else { break }
      value = only.value
    }
    return value
  }

  /// The value within `Some(…)` or `Optional[…]`, or else the value itself.
  package var present: PrintedValue {
    guard let brackets,
      brackets.type.elementsEqual("Some".utf8) || brackets.type.elementsEqual("Optional".utf8)
    else { return self }
    return brackets.content.bytes.last?.is(",") == true
      ? PrintedValue(brackets.content.bytes.dropLast()) : brackets.content
  }

  /// A text that is the same after the value has crossed the network, which may reorder keys and turn tuples into lists.
  ///
  /// Nil if a part of it is a reference, or does not fit the grammar.
  package var canonicalText: String? { canonicalText(depth: 0) }

  private func canonicalText(depth: Int) -> String? {
    let value = present
    guard depth < Span<UInt8>.bracketDepthMaximum else { return nil }
    guard let brackets = value.brackets, !value.bytes.span.matches("[Object]"),
      !value.bytes.span.matches("[Array]")
    else {
      if value.isReference { return nil }
      return value.isNothing
        ? "" : value.bytes.span.byte(0).isDigit ? value.number.map(String.init) ?? value.text : value.text
    }
    guard let items = value.items else { return nil }
    var parts: [String] = []
    for item in items {
      guard let text = item.value.canonicalText(depth: depth + 1) else { return nil }
      parts.append(item.name.map { "\($0): \(text)" } ?? text)
    }
    let type = brackets.isList ? "" : String(decoding: brackets.type, as: UTF8.self)
    let isSet = brackets.opening.is("{") && brackets.content.bytes.contains { $0.is(",") } && type.isEmpty
    guard items.first?.key != nil || isSet else { return "\(type)[\(parts.joined(separator: ", "))]" }
    return "\(type){\(parts.sorted().joined(separator: ", "))}"
  }

  /// Calls a closure with each word and quotation, at any depth.
  func forEachLeaf(depth: Int = 0, _ body: (PrintedValue) -> Void) {
    guard depth < Span<UInt8>.bracketDepthMaximum, let items else { return body(self) }
    for item in items { item.value.forEachLeaf(depth: depth + 1, body) }
  }
}
