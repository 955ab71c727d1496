/// Distinguishes generated text from words, names and paths by its mixture of characters.
struct RandomText {
  private let bytes: ArraySlice<UInt8>

  init(_ bytes: ArraySlice<UInt8>) { self.bytes = bytes }

  var isUUID: Bool {
    bytes.count == 36 && bytes.allSatisfy { $0.isHexadecimal || $0 == UInt8(ascii: "-") }
      && bytes.split(separator: UInt8(ascii: "-")).map(\.count) == [8, 4, 4, 4, 12]
  }

  /// Whether the text is a UUID, or long and made of random letters and digits.
  var isToken: Bool {
    guard bytes.count >= 16, bytes.allSatisfy({ $0.isAlphanumeric || $0.isOne(of: "+/=_-.") }) else {
      return false
    }
    if isUUID || mixesCases { return true }
    let digits = bytes.count(where: \.isDigit)
    let letters = bytes.count(where: \.isLetter)
    guard digits + letters == bytes.count else { return false }
    // The cookie that RabbitMQ generates has 20 capitals.
    return digits >= 3 && letters >= 3 || bytes.count == 20 && bytes.allSatisfy(\.isCapital)
  }

  /// Whether the text is a word with digits, as a chosen password often is.
  var isPassword: Bool {
    bytes.count >= 7 && bytes.contains(where: \.isDigit) && bytes.contains(where: \.isLetter)
      && !bytes.contains { $0.isOne(of: " =:/-_.([") }
  }

  /// Whether the text is unlike any word, phrase, number, time, path or short name, so that it has only one meaning.
  var isDistinctive: Bool {
    let letters = bytes.count { $0.isLetter || $0 >= 0x80 }
    guard letters >= 3, bytes.first != UInt8(ascii: "/") else { return isUUID }
    let hasSymbol = bytes.contains { $0.isOne(of: "!#$%&*+@^~\"") }
    let hasMixedWord = bytes.split { !$0.isAlphanumeric && $0 < 0x80 }.contains {
      $0.count >= 6 && $0.contains(where: \.isDigit) && !$0.allSatisfy(\.isDigit)
    }
    if hasSymbol || hasMixedWord { return true }
    guard !bytes.contains(UInt8(ascii: " ")) else { return false }
    let hasDigit = bytes.contains(where: \.isDigit)
    let isLongPhrase = bytes.count >= 20 && !bytes.contains(where: \.isCapital)
    return bytes.count >= 10 && (hasDigit || mixesCases) || isLongPhrase || isToken
  }

  /// Whether the text has as many capitals as Base64 has, and is neither a path nor a name in camel case.
  var mixesCases: Bool {
    let capitals = bytes.count(where: \.isCapital)
    let small = bytes.count(where: \.isSmallLetter)
    guard 6 * capitals >= bytes.count, 24 * small >= bytes.count,
      bytes.count(where: { $0.isOne(of: "/._-") }) <= 3 + bytes.count / 24
    else { return false }
    return bytes.contains { $0.isDigit || $0.isOne(of: "+=") } || 5 * capitals >= 2 * bytes.count
  }
}
