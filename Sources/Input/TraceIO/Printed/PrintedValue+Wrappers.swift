import TraceEvents

/// The locks, cells and containers that a program prints around a value.
extension PrintedValue {
  private static let heldLengthMaximum = 120
  private static let heldDepthMaximum = 4
  private static let holdingKeys: Set = [
    "value", "val", "v", "data", "inner", "contents", "number", "string",
  ]

  /// Whether a wrapper keeps its value under this key, as in `Mutex { data: 3, poisoned: false }`.
  package static func isHolding(key: String) -> Bool { holdingKeys.contains(key.lowercased()) }

  /// A short value without the wrappers around it, of which some name their field.
  ///
  /// The only field of a named type may have any name, as in `Term { id: 1 }`.
  package var held: PrintedValue {
    var value = unwrapped
    for _ in 0..<Self.heldDepthMaximum {
      guard value.bytes.count <= Self.heldLengthMaximum, let brackets = value.brackets,
        let members = brackets.content.bareMembers(),
        let holder = members.filter({ !$0.isBookkeeping }).sole
      else { break }
      let isNewtype = members.count == 1 && brackets.type.first?.isCapital == true
      guard isNewtype || Self.isHolding(key: holder.name ?? "") else { break }
      value = holder.value.unwrapped
    }
    return value
  }

  /// Its last pair of brackets, with all that precedes them as the type.
  ///
  /// That text may give a size, as in `Array(2) […]`, `[2]main.Entry{…}` and `std::vector of length 2 = {…}`.
  package var enclosure: Brackets? {
    let span = bytes.span
    guard let last = bytes.last, !span[0].isDigit else { return nil }
    if last.is(">") || span[0].is("[") && last.is("]") { return brackets }
    guard last.isClosingBracket else { return nil }
    var start = 0
    while let end = span.endOfPart(at: start), !span[start].isOne(of: ";|") {
      if end == span.count {
        let content = part(start + 1..<Swift.max(end - 1, start + 1))
        return Brackets(type: slice(0..<start), opening: span[start], content: content)
      }
      let isEarlierValue =
        end > start + 2 && span[start].isOpeningBracket
        && (span[end - 1] == last || slice(start..<end).contains { $0.isOne(of: ",{") })
      if isEarlierValue { return nil }
      start = end
    }
    return nil
  }
}

extension PrintedValue.Item {
  /// Whether it is a part of a lock or of an atomic variable.
  fileprivate var isBookkeeping: Bool { ["_", "poisoned", "mu", "mutex", "lock"].contains(name ?? "") }
}
