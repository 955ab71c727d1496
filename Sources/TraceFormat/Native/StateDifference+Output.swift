extension StateDifference {
  /// Writes the members that native traces and JSON reports share.
  package func write(to json: inout JSONWriter) {
    json.member("kind", verbatim: kind.rawValue)
    json.member("path", verbatim: shownPath)
    json.member("key", verbatim: key.map(Self.shown))
    json.member("old", verbatim: old.map(Self.shown))
    json.member("new", verbatim: new.map(Self.shown))
    json.member("part", verbatim: part)
  }

  /// The path, with its indices treated as values.
  package var shownPath: [String] {
    path.map {
      $0.hasPrefix("[") ? "[\(Self.shown(String($0.dropFirst().dropLast())))]" : Redaction.quotation($0)
    }
  }

  /// A value as it may be shown: under `--redact`, with a pseudonym for each word and string, but not for the names of fields.
  package static func shown(_ value: String) -> String {
    guard Redaction.isActive else { return value }
    var result = ""
    var rest = value.utf8[...]
    while let first = rest.first {
      var token = rest.prefix { $0.isAlphanumeric || $0 >= 0x80 || $0.isOne(of: "_#-") }
      if first == UInt8(ascii: "\"") { token = string(atStartOf: rest) }
      let text = String(decoding: token.isEmpty ? rest.prefix(1) : token, as: UTF8.self)
      rest = rest.dropFirst(max(token.count, 1))
      let isField = rest.first == UInt8(ascii: ":") && first != UInt8(ascii: "\"")
      let isPlain =
        token.drop { $0.isLetter }.allSatisfy { $0.isDigit || $0 == UInt8(ascii: "-") }
        && token.count { $0.isLetter } <= 1
      let isKept = isField || isPlain || ["TRUE", "FALSE", "Nil", "masked"].contains(text)
      result += isKept ? Redaction.quotation(text) : Redaction.word(text)
    }
    return result
  }

  private static func string(atStartOf text: Substring.UTF8View) -> Substring.UTF8View {
    var isEscaped = true
    let inside = text.prefix { byte in
      defer { isEscaped = !isEscaped && byte == UInt8(ascii: "\\") }
      return isEscaped || byte != UInt8(ascii: "\"")
    }
    return text.prefix(inside.count + 1)
  }
}
