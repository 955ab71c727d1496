/// Finds the value that a record stores under a secret's name, as in `{"value": …, "op": "put", "key": "db/password"}`.
struct SecretPair {
  private typealias Field = (name: Range<Int>, value: Int)

  /// The signs that a secret's name in a list is a key, and not a word of a sentence.
  private struct ListedKey {
    let isPath: Bool
    let isString: Bool
    let followsVerb: Bool

    var isPlainString: Bool { isString && !isPath }
  }

  let text: ScannedText

  /// The most bytes between a key and its value.
  private static var reach: Int { 512 }
  private static let keyLabels: [StaticString] = ["key", "k", "name", "path"]
  private static let valueLabels: [StaticString] = [
    "value", "val", "v", "data", "payload", "new", "old", "expected", "newvalue", "oldvalue", "prevvalue",
  ]
  private static let verbs: [StaticString] =
    [
      "put", "set", "write", "append", "store", "setnx", "getset",
    ] + verbsWithSeveralValues
  private static let verbsWithSeveralValues: [StaticString] = [
    "cas", "hset", "hmset", "hsetnx", "setex", "psetex",
  ]
  /// The words after which a verb belongs to a sentence, as in "failed to write".
  private static let auxiliaries: [StaticString] = ["to", "cannot", "not"]

  /// Where the values begin, if a word labels a key that names a secret; the fields may have any order.
  @inline(__always)
  func values(ofKeyLabelled label: Range<Int>) -> (starts: [Int], field: SecretField)? {
    text.has(oneOf: "yYkKeEhH", at: label.upperBound - 1) ? search(from: label) : nil
  }

  private func search(from label: Range<Int>) -> (starts: [Int], field: SecretField)? {
    guard let kind = Self.keyLabels.first(where: { ends(label, with: $0) }),
      let start = valueStart(ofLabel: label)
    else { return nil }
    let key = text.quotedValue(at: start) ?? text.bareValue(at: start, lengthMaximum: 128)
    guard !key.isEmpty, let field = SecretField(ofKey: key, in: text) else { return nil }
    // A line may have several pairs without brackets, and then each value follows its key.
    let later = fields(in: key.upperBound..<key.upperBound + Self.reach).prefix { !ends($0.name, with: kind) }
    if case let starts = values(among: Array(later)), !starts.isEmpty { return (starts, field) }
    return (values(before: label, kind), field)
  }

  /// Tries several brackets as the start of the record, because a value may contain one.
  private func values(before label: Range<Int>, _ kind: StaticString) -> [Int] {
    let first = max(label.lowerBound - Self.reach, 0)
    for start in (first...label.lowerBound).reversed() {
      let beginsLine = start == 0 || text.endsRecord(at: start - 1)
      guard beginsLine || text.has(oneOf: "{[(", at: start - 1) else { continue }
      let earlier = fields(in: start..<label.upperBound)
      if earlier.last?.name == label {
        let starts = values(among: Array(earlier.dropLast().reversed().prefix { !ends($0.name, with: kind) }))
        if !starts.isEmpty { return starts }
      }
      if beginsLine { break }
    }
    return []
  }

  private func values(among fields: [Field]) -> [Int] {
    fields.filter { field in Self.valueLabels.contains { ends(field.name, with: $0) } }.map(\.value)
  }

  /// The fields up to the end of a record, without those of the records within it.
  private func fields(in range: Range<Int>) -> [Field] {
    var fields: [Field] = []
    var depth = 0
    var offset = range.lowerBound
    while offset < min(range.upperBound, text.count), depth >= 0, !text.endsRecord(at: offset) {
      guard text[offset].isAlphanumeric || text.has("-", at: offset) else {
        if text.has(oneOf: "{[(", at: offset) { depth += 1 }
        if text.has(oneOf: "}])", at: offset) { depth -= 1 }
        offset += max(text.escapeLength(at: offset), 1)
        continue
      }
      let name = offset..<text.endOfWord(from: offset, with: "_-.")
      offset = name.upperBound
      guard let value = valueStart(ofLabel: name) else { continue }
      if depth == 0 { fields.append((name, value)) }
      offset = text.quotedValue(at: value)?.upperBound ?? offset
    }
    return fields
  }

  private func valueStart(ofLabel label: Range<Int>) -> Int? {
    let isKeywordOfEDN =
      text.has(":", at: label.lowerBound - 1) && text.has(oneOf: " {", at: label.lowerBound - 2)
      && text.has(" ", at: label.upperBound) && !text.has(" =", at: label.upperBound)
    if isKeywordOfEDN { return text.endOfSpaces(from: label.upperBound) }
    return text.valueStart(ofName: label)?.offset
  }

  /// Whether the last word of a name has these letters.
  private func ends(_ name: Range<Int>, with letters: StaticString) -> Bool {
    let start = name.upperBound - letters.utf8CodeUnitCount
    guard start >= name.lowerBound else { return false }
    let beginsWord = start == name.lowerBound || !text[start - 1].isAlphanumeric
    return beginsWord && text.has(letters: letters, at: start)
  }

  /// Where the values begin in an object that wraps a secret, as in `password: {value: …}`.
  func values(ofObjectAt start: Int) -> [Int] { values(among: fields(in: start + 1..<start + Self.reach)) }

  /// The kind of secret under a path that is the name of a field, as in `{"secret/db": …}`.
  ///
  /// - Parameter mayBeProse: whether the path may instead end a clause, as in "open /run/secrets/db: no such file".
  func field(ofPathEndingIn name: Range<Int>, mayBeProse: Bool) -> SecretField? {
    guard text.has("/", at: name.lowerBound - 1) else { return nil }
    let isProse = mayBeProse && (text.has(": ", at: name.upperBound) || text[name.upperBound + 1].isDigit)
    return isProse ? nil : SecretField(ofKey: startOfPath(endingIn: name)..<name.upperBound, in: text)
  }

  /// The value in a command of plain words whose key has several parts, as in `SET secret:db open sesame`.
  @inline(__always)
  func value(afterVerb verb: Range<Int>) -> Range<Int>? {
    let mayBeVerb =
      text.has(" ", at: verb.upperBound) && text.has(oneOf: "tTeEdDsSxX", at: verb.upperBound - 1)
    return mayBeVerb && verb.count <= 6 ? storedValue(after: verb) : nil
  }

  private func storedValue(after verb: Range<Int>) -> Range<Int>? {
    guard Self.verbs.contains(where: { text.isWord($0, verb) }), !followsAuxiliary(verb) else { return nil }
    let key = verb.upperBound + 1..<text.endOfWord(from: verb.upperBound + 1, with: "_-./:")
    let hasParts = text.bytes[key].contains { !$0.isAlphanumeric } && text[key.upperBound - 1].isAlphanumeric
    guard hasParts, !text.has("-", at: key.lowerBound), text.has(" ", at: key.upperBound),
      let field = SecretField(ofKey: key, in: text)
    else { return nil }
    let start = key.upperBound + 1
    guard var value = text.object(at: start) ?? text.quotedValue(at: start) ?? phrase(at: start, after: verb)
    else { return nil }
    if Self.verbsWithSeveralValues.contains(where: { text.isWord($0, verb) }) {
      value = value.lowerBound..<endOfArguments(from: value.upperBound, isQuoted: value.lowerBound > start)
    }
    return field.secret(in: value, of: text, mayBeProse: false)
  }

  /// The value without quotation marks in a command; nil if a sentence or a record goes on instead.
  private func phrase(at start: Int, after verb: Range<Int>) -> Range<Int>? {
    let first = ProseWords.word(at: start, in: text)
    let name = start..<text.endOfWord(from: start, with: "_-.")
    let isSentence = text.has(" ", at: first.upperBound) && ProseWords.continues(first, of: text)
    let isOutcome = text.isWord("failed", first) || text.has(oneOf: "([{", at: start)
    guard !first.isEmpty, !isSentence, !isOutcome, !beginsSyntax(at: start) else { return nil }
    let isField = text.has(oneOf: ":=", at: name.upperBound) && !text.has("://", at: name.upperBound)
    if isField || text.has("-", at: start) {
      // In `{Op:Put Key:secret/db Value:…}`, the verb is one of several fields.
      let label = verb.upperBound + 1..<text.endOfWord(from: verb.upperBound + 1)
      let isRecord = text.has(":", at: label.upperBound) && Self.keyLabels.contains { text.isWord($0, label) }
      guard beginsCommand(verb), !isRecord, !text.isWord("value", name), !ProseWords.continues(name, of: text)
      else { return nil }
    }
    return start..<ProseWords.endOfPhrase(beginningWith: first, in: text)
  }

  /// The end of a command's last argument, given that of an earlier one.
  private func endOfArguments(from start: Int, isQuoted: Bool) -> Int {
    var last = start
    var next = (isQuoted ? text.quoteEnd(at: start) : nil) ?? start
    while text.has(" ", at: next) {
      let quoted = text.quotedValue(at: next + 1)
      let argument = text.object(at: next + 1) ?? quoted ?? ProseWords.word(at: next + 1, in: text)
      let name = next + 1..<text.endOfWord(from: next + 1)
      let isPosition = text.has(oneOf: ":=", at: name.upperBound) && ProseWords.continues(name, of: text)
      guard !argument.isEmpty, !isPosition else { break }
      last = argument.upperBound
      next = quoted.flatMap { text.quoteEnd(at: $0.upperBound) } ?? last
    }
    return last
  }

  /// Whether a verb begins a text, a string, a field's value, or what follows the term of an entry.
  private func beginsCommand(_ verb: Range<Int>) -> Bool {
    var start = verb.lowerBound
    if text.has(" ", at: start - 1), text[start - 2].isDigit {
      start -= 1
      while text[start - 1].isDigit { start -= 1 }
      return text.has(oneOf: "{[(", at: start - 1)
    }
    return start == 0 || text.has(oneOf: "\n\"'{[(:=", at: start - 1)
  }

  private func followsAuxiliary(_ verb: Range<Int>) -> Bool {
    text.has(" ", at: verb.lowerBound - 1)
      && Self.auxiliaries.contains { ends(0..<verb.lowerBound - 1, with: $0) }
  }

  /// Whether the version of a request or an option begins at an offset, and so no value.
  private func beginsSyntax(at start: Int) -> Bool {
    text.has("HTTP/", at: start) || text.has("--", at: start) && text[start + 2].isLetter
  }

  /// The item that follows a secret's name in a list, as in `["put", "db/password", …]` or a row of CSV.
  func item(after name: Range<Int>) -> Range<Int>? {
    let isPath = text.has("/", at: name.lowerBound - 1)
    guard text.has(oneOf: "\\\"',", at: name.upperBound) || isPath && text.has(" ", at: name.upperBound)
    else {
      return nil
    }
    let first = startOfPath(endingIn: name)
    guard let field = SecretField(ofKey: first..<name.upperBound, in: text),
      !(isPath && text.isInURL(name.lowerBound))
    else { return nil }
    let closed = text.quoteEnd(at: name.upperBound)
    let nameEnd = closed ?? name.upperBound
    let start = text.end(from: nameEnd) { text.has(oneOf: ", ", at: $0) }
    let quoted = text.quotedValue(at: start)
    let isQuoted = quoted != nil
    let item = quoted ?? bareItem(at: start)
    let itemEnd = text.quoteEnd(at: item.upperBound) ?? item.upperBound
    let isLabel = text.has(oneOf: ":=", at: itemEnd)
    guard start > nameEnd, !beginsSyntax(at: item.lowerBound) else { return nil }

    let key = ListedKey(
      isPath: isPath,
      isString: closed != nil && text.has(oneOf: "\"'", at: first - 1),
      followsVerb: follows(Self.verbs, first, mayBeProse: !isPath))
    if key.followsVerb, let object = text.object(at: start) { return object }
    guard !isLabel, key.followsVerb || !text.has(" ", at: item.lowerBound) else { return nil }
    let isInList = key.isString && text.has(",", at: nameEnd)
    if isInList, follows(Self.verbsWithSeveralValues, first, mayBeProse: false) {
      return start..<text.closingBracket(after: start)
    }
    // A longer list that has the word is probably one of names.
    let endsTuple = isQuoted && text.has(oneOf: ")]", at: itemEnd)
    let isPasswordPair = field == .password && key.isPlainString && endsTuple && !followsString(first)
    let isSecret =
      isPasswordPair || looksSecret(item, after: key) || isStored(item, isQuoted: isQuoted, under: key)
    return isSecret ? field.secret(in: item, of: text, mayBeProse: false) : nil
  }

  /// The item after a string such as `"secret:db"`, which also looks like a field with its value.
  @inline(__always)
  func item(afterKeyWithColon first: Range<Int>) -> Range<Int>? {
    guard text.has(":", at: first.upperBound), text.has(oneOf: "\"'", at: first.lowerBound - 1) else {
      return nil
    }
    let end = text.endOfWord(from: first.upperBound, with: "_-./:")
    return text.quoteEnd(at: end) == nil ? nil : item(after: first.lowerBound..<end)
  }

  private func bareItem(at start: Int) -> Range<Int> {
    start..<text.end(from: start) { text[$0] > 0x20 && !text.has(oneOf: ",)]}\"\\", at: $0) }
  }

  private func startOfPath(endingIn name: Range<Int>) -> Int {
    var first = name.lowerBound
    while text[first - 1].isAlphanumeric || text.has(oneOf: "_-./", at: first - 1) { first -= 1 }
    return first
  }

  /// Whether an item has the form of a password or a token, and follows more than a word of a sentence.
  private func looksSecret(_ item: Range<Int>, after key: ListedKey) -> Bool {
    guard key.followsVerb || key.isPath || key.isString else { return false }
    let form = RandomText(text.bytes[item])
    return form.isPassword || form.isToken
  }

  /// Whether the list stores an item under the key, whatever the item looks like.
  private func isStored(_ item: Range<Int>, isQuoted: Bool, under key: ListedKey) -> Bool {
    if isQuoted, key.followsVerb { return true }
    let hasSecondSign = isQuoted ? key.isString : key.followsVerb
    guard key.isPath, hasSecondSign else { return false }
    // A list of paths or a sentence may also go on after a path.
    return !text.bytes[item].contains { $0.isOne(of: "/=") } && !text.has(" ", at: item.upperBound)
  }

  /// Whether another string of the same list precedes the one whose content begins at an offset.
  private func followsString(_ offset: Int) -> Bool {
    var end = offset - 1
    while text.has(oneOf: "\\, ", at: end - 1) { end -= 1 }
    return text.has(oneOf: "\"'", at: end - 1)
  }

  /// Whether the item before an offset, or the function that is called, is one of the verbs.
  private func follows(_ verbs: [StaticString], _ offset: Int, mayBeProse: Bool) -> Bool {
    var end = offset
    while text.has(oneOf: "\\\"', (", at: end - 1) { end -= 1 }
    // One space separates the words of a sentence.
    let isProse = mayBeProse && end == offset - 1 && text.has(" ", at: end)
    guard !isProse, let verb = verbs.first(where: { ends(0..<end, with: $0) }) else { return false }
    return !followsAuxiliary(end - verb.utf8CodeUnitCount..<end)
  }
}
