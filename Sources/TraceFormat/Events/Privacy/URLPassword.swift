/// Finds the credentials before the `@` of an address, where programs accept passwords that are not escaped.
struct URLPassword {
  let text: ScannedText

  /// The password that follows a scheme or a user's name.
  @inline(__always)
  func password(after word: Range<Int>) -> Range<Int>? {
    if text.has(letters: "%3a%2f%2f", at: word.upperBound) { return escapedPassword(at: word.upperBound + 9) }
    return text.has(":", at: word.upperBound) ? password(afterColonOf: word) : nil
  }

  private func password(afterColonOf word: Range<Int>) -> Range<Int>? {
    if text.has("://", at: word.upperBound) { return password(at: word.upperBound + 3, scheme: word) }
    if text.has(":\\/\\/", at: word.upperBound) { return password(at: word.upperBound + 5, scheme: word) }
    if text.has(letters: "jdbc:oracle:", at: word.lowerBound - 12) {
      return oraclePassword(afterDriver: word)
    }
    return password(afterUser: word)
  }

  /// The password in `jdbc:oracle:thin:user/password@host`.
  private func oraclePassword(afterDriver word: Range<Int>) -> Range<Int>? {
    let slash = text.end(from: word.upperBound + 1) { !text.has(oneOf: "/@: ", at: $0) }
    guard text.has("/", at: slash) else { return nil }
    if let quoted = text.quotedValue(at: slash + 1) { return quoted }
    let end = text.end(from: slash) { !text.has(oneOf: " \"", at: $0) && !text.has("jdbc:", at: $0) }
    return text.bytes[slash..<end].lastIndex(of: UInt8(ascii: "@")).map { slash + 1..<$0 }
  }

  /// The password in `scheme://user:password@host`, or the token in `scheme://token@host`.
  private func password(at start: Int, scheme: Range<Int>) -> Range<Int>? {
    let end = text.end(from: start) {
      text[$0] > UInt8(ascii: " ") && !text.has(oneOf: "\"", at: $0) && !text.has("://", at: $0)
    }
    let user = start..<text.end(from: start) { $0 < end && !text.has(oneOf: ":/@[", at: $0) }
    if text.has(oneOf: "@", at: user.upperBound),
      user.count >= 16 || text.has("nats", at: scheme.lowerBound),
      !text.bytes[user].contains(UInt8(ascii: "."))
    {
      return user
    }
    guard let colon = (user.upperBound..<end).first(where: { text.has(oneOf: ":/[", at: $0) }),
      text.has(oneOf: ":", at: colon),
      let first = (colon..<end).first(where: { text.has(oneOf: "@", at: $0) }),
      !isPort(colon + 1..<first, after: user, scheme: scheme)
    else { return nil }
    // A password may contain `@`, so it ends at the last one before the query or the next address.
    let limit = text.end(from: first) { $0 < end && !text.has(oneOf: "?,", at: $0) }
    return colon + 1..<((first..<limit).last { text.has(oneOf: "@", at: $0) } ?? first)
  }

  /// Whether the text between a colon and `@` is a port with a path, and not a password that begins with digits.
  private func isPort(_ range: Range<Int>, after name: Range<Int>, scheme: Range<Int>) -> Bool {
    let digits = range.lowerBound..<text.end(from: range.lowerBound) { text[$0].isDigit }
    guard (2...5).contains(digits.count), text.has(oneOf: "/,;?\\", at: digits.upperBound) else {
      return false
    }
    let rest = text.bytes[digits.upperBound..<range.upperBound]
    let isHost = text.bytes[name].contains(UInt8(ascii: ".")) || text.has("localhost", at: name.lowerBound)
    let hasQuery = rest.drop { !$0.isOne(of: "?;") }.contains(UInt8(ascii: "="))
    if isHost || hasQuery || text.has("@sha256:", at: range.upperBound) { return true }
    // Only HTTP has paths with `@`, such as those that end in an e-mail address; no port follows there.
    let host = text.endOfWord(from: range.upperBound + 1, with: "_-.")
    return text.has("http", at: scheme.lowerBound) && !(text.has(":", at: host) && text[host + 1].isDigit)
      && !rest.contains(where: \.isCapital)
  }

  /// The password in a URL that is itself a parameter of a URL.
  private func escapedPassword(at start: Int) -> Range<Int>? {
    let end = text.end(from: start) {
      (text[$0].isAlphanumeric || text.has(oneOf: "%_-.~", at: $0)) && !text.has(letters: "%2f", at: $0)
    }
    let authority = start..<end
    guard let colon = authority.first(where: { text.has(letters: "%3a", at: $0) }),
      let sign = (colon..<authority.upperBound).last(where: { text.has("%40", at: $0) })
    else { return nil }
    return colon + 3..<sign
  }

  /// The password in `user:password@tcp(host)`, as Go's database drivers write it, or in `root:password@host`.
  ///
  /// Only the usual accounts count in the second form, because `node:rabbit@host` has the same form.
  private func password(afterUser word: Range<Int>) -> Range<Int>? {
    let start = word.upperBound + 1
    let end = text.end(from: start) {
      $0 < start + 128 && !text.has(oneOf: " \":", at: $0) && !text.has("@tcp(", at: $0)
    }
    if text.has("@tcp(", at: end) { return start..<end }
    guard let sign = text.bytes[start..<end].lastIndex(of: UInt8(ascii: "@")),
      Self.accounts.contains(text.lowercased(word))
    else { return nil }
    return start..<sign
  }

  private static let accounts: Set<String> = [
    "root", "admin", "guest", "postgres", "cassandra", "nacos", "groot",
  ]
}
