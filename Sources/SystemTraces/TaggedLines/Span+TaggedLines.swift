extension Span<UInt8> {
  /// Whether any line that has a key passes a test; the other lines are not parsed.
  ///
  /// - Parameter key: a key that every line of the format has, with its quotation marks.
  func hasLine(withKey key: StaticString, where isOfFormat: (Span<UInt8>) -> Bool) -> Bool {
    var start = 0
    while let found = Platform.firstOffset(of: key, in: extracting(start...)) {
      var (begin, end) = (start + found, start + found)
      while begin > start, self[begin - 1] != UInt8(ascii: "\n") { begin -= 1 }
      while end < count, self[end] != UInt8(ascii: "\n") { end += 1 }
      if isOfFormat(extracting(begin..<end)) { return true }
      start = end
    }
    return false
  }
}
