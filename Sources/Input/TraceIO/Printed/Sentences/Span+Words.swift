import TraceEvents

/// Finds the words of a name, and what links them to a value.
extension Span<UInt8> {
  private static var nameWordMaximum: Int { 4 }

  /// The words that follow each other from an offset on; a word with a digit is a value, and not one of them.
  func words(at start: Int) -> [Range<Int>] {
    var words: [Range<Int>] = []
    var i = start
    while words.count < Self.nameWordMaximum, byte(i).beginsName {
      let run = skipping(from: i + 1, while: \.continuesName)
      guard skipping(from: i, while: { !$0.isDigit && !$0.isWhiteSpace }) >= run else { break }
      let end = endOfCall(at: run) ?? skippingBack(from: run) { $0.isOne(of: ".-") }
      words.append(i..<end)
      guard byte(end).is(" ") else { break }
      i = end + 1
    }
    return words
  }

  /// The end of the brackets in `len(log)=2` and `log.size()=2`.
  private func endOfCall(at start: Int) -> Int? {
    guard byte(start).is("("), !byte(start + 1).isDigit else { return nil }
    let end = skipping(from: start + 1, while: \.continuesName)
    return matches(")=", at: end) || matches(") =", at: end) ? end + 1 : nil
  }

  /// The name with the `:` or `=` that follows it; nil if none does.
  func key(named name: Range<Int>) -> KeyPlace? {
    let sign = skipping(from: name.upperBound, while: \.isWhiteSpace)
    if matches("=>", at: sign) { return KeyPlace(name: name, mark: .arrow, end: sign + 2) }
    if matches("==", at: sign) || matches("::", at: sign) || matches("://", at: sign) { return nil }
    if byte(sign).is("=") { return KeyPlace(name: name, mark: .equals, end: sign + 1) }
    return byte(sign).is(":") ? KeyPlace(name: name, mark: .colon, end: sign + 1) : nil
  }

  /// The name with the spaces and the verb that follow it, as in `commit index is now 4`; nil if no space does.
  func key(spelledOut name: Range<Int>) -> KeyPlace? {
    guard byte(name.upperBound).isWhiteSpace else { return nil }
    var end = skipping(from: name.upperBound, while: \.isWhiteSpace)
    let links: [StaticString] = ["is ", "are ", "now ", "at ", "of "]
    for link in links where matches(link, at: end) { end += link.utf8CodeUnitCount }
    return KeyPlace(name: name, mark: .space, end: end)
  }
}
