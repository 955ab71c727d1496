import TraceEvents

/// Classifies and normalizes server names.
extension Span<UInt8> {
  /// Whether the text means "no server": `none`, `<nil>`, `-1`, `-`, `{}`, `""` or nothing.
  ///
  /// A wrong entry would discard a real vote, so only words that never name a server belong here. For zeros, see `isZero`.
  var isNobody: Bool {
    guard count <= 24 else { return false }
    let name = core
    if name.isEmpty { return true }
    // `core` has stripped the sign of `-1` as punctuation.
    if name.count == 1, self[name.lowerBound] == UInt8(ascii: "1") {
      return name.lowerBound > 0 && self[name.lowerBound - 1] == UInt8(ascii: "-")
    }
    return Nobody.words.contains { isWord($0, at: name) }
  }

  /// Whether the text has only zeros and punctuation: `0`, `0000-00`, `0.0.0.0:0`.
  ///
  /// Most programs mean "no server" by this, but some mean their first server.
  var isZero: Bool {
    for i in indices where self[i] != UInt8(ascii: "0") && self[i].isNameByte { return false }
    return true
  }

  /// Whether the text fails to identify a server: `?`, `unknown`, a wildcard address or a redacted name.
  var isUnknown: Bool {
    if isAddressOfAll || isMask { return true }
    let name = core
    return name.isEmpty ? count == 1 && self[0] == UInt8(ascii: "?") : isWord("unknown", at: name)
  }

  /// Whether the text is a wildcard address with a port: `[::]:8201`, `0.0.0.0:8300`.
  ///
  /// Some programs log it as their own address, which is then the same for all servers.
  var isAddressOfAll: Bool {
    guard !isZero, let end = indices.last(where: { self[$0] == UInt8(ascii: ":") }), end > 1, end < count - 1,
      extracting(end + 1..<count).isDigits
    else { return false }
    let host = extracting(0..<end)
    return host.isText("[::]") || host.isText("::") || host.isText("0.0.0.0")
  }

  /// Whether the text is a redacted name: `x.x.x.x:8300`, `***`, `<REDACTED>`.
  private var isMask: Bool {
    var end = count
    while end > 0, self[end - 1].isDigit { end -= 1 }
    let host = extracting(
      0..<(end > 0 && end < count && self[end - 1] == UInt8(ascii: ":") ? end - 1 : count))
    var hidden = 0
    for i in host.indices {
      switch host[i] {
      case UInt8(ascii: "x"), UInt8(ascii: "X"), UInt8(ascii: "*"): hidden += 1
      case UInt8(ascii: "."), UInt8(ascii: "-"), UInt8(ascii: ":"): break
      default: return Mask.words.contains { host.isWord($0, at: host.core) }
      }
    }
    return hidden > 1
  }

  private var isDigits: Bool { indices.allSatisfy { self[$0].isDigit } }

  private func isText(_ text: StaticString) -> Bool {
    count == text.utf8CodeUnitCount && indices.allSatisfy { self[$0] == text.utf8Start[$0] }
  }

  /// The range of the text without surrounding punctuation.
  private var core: Range<Int> {
    var range = indices
    while let first = range.first, !self[first].isNameByte { range.removeFirst() }
    while let last = range.last, !self[last].isNameByte { range.removeLast() }
    return range
  }

  /// Whether hexadecimal digits have neither leading zeros nor capitals.
  var isPlainHexadecimal: Bool {
    if count > 1, self[0] == UInt8(ascii: "0") { return false }
    for i in indices where self[i] &- UInt8(ascii: "A") <= 5 { return false }
    return true
  }

  /// The same number without leading zeros and capitals.
  var plainHexadecimal: [UInt8] {
    var digits: [UInt8] = []
    for i in indices where !digits.isEmpty || self[i] != UInt8(ascii: "0") || i == count - 1 {
      digits.append(self[i] | 0x20)
    }
    return digits
  }

  /// Converts a decimal number of at most 64 bits to hexadecimal digits.
  var decimalAsHexadecimal: [UInt8] {
    var value: UInt64 = 0
    for i in indices { value = value &* 10 &+ UInt64(self[i] &- UInt8(ascii: "0")) }
    var digits: [UInt8] = []
    repeat {
      digits.append(UInt8(truncatingIfNeeded: value & 15).hexadecimalDigit)
      value >>= 4
    } while value > 0
    return digits.reversed()
  }

  /// Whether a range of the text equals the word, ignoring case.
  private func isWord(_ word: StaticString, at range: Range<Int>) -> Bool {
    guard range.count == word.utf8CodeUnitCount else { return false }
    for i in 0..<range.count where self[range.lowerBound + i].lowercased != word.utf8Start[i] { return false }
    return true
  }
}

extension UInt8 {
  /// Whether a name can begin or end with the byte: an ASCII letter or digit, or any non-ASCII byte.
  fileprivate var isNameByte: Bool { isDigit || isLetter || self >= 0x80 }
}

private enum Mask {
  static let words: [StaticString] = ["redacted", "masked", "hidden", "censored"]
}

private enum Nobody {
  /// In lower case; the numbers are -1 as unsigned 32-bit and 64-bit integers.
  static let words: [StaticString] = [
    "none", "nil", "null", "nobody", "noone", "no one", "no-one", "n/a", "nullptr", "undefined", "unset",
    "empty",
    "optional.empty", "4294967295", "18446744073709551615",
  ]
}

extension Span<UInt8> {
  /// Whether the first brace is followed by an atom and a comma, as in the tuples that Erlang prints between JSON lines.
  var beginsAsErlangTuple: Bool {
    guard let brace = indices.first(where: { self[$0] == UInt8(ascii: "{") }) else { return false }
    let end = (brace + 1..<count).first { i in
      !(UInt8(ascii: "_")...UInt8(ascii: "z") ~= self[i] || UInt8(ascii: "0")...UInt8(ascii: "9") ~= self[i])
    }
    return end.map { $0 > brace + 1 && self[$0] == UInt8(ascii: ",") } ?? false
  }

  /// The range of a group's name: the whole text, or `group` in Erlang's `{group,node@host}`.
  var rangeOfGroup: Range<Int> {
    guard count > 2, self[0] == UInt8(ascii: "{"), self[count - 1] == UInt8(ascii: "}"),
      let comma = indices.last(where: { self[$0] == UInt8(ascii: ",") }),
      (comma..<count).contains(where: { self[$0] == UInt8(ascii: "@") })
    else { return indices }
    return 1..<comma
  }
}
