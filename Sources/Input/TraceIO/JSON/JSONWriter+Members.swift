/// Writes whole members of an object; a value that is nil has no member.
extension JSONWriter {
  /// One object, ended by a newline.
  package static func document(isIndented: Bool = true, _ members: (inout JSONWriter) -> Void) -> String {
    var writer = JSONWriter(options: Options(isIndented: isIndented))
    writer.object(nil, members)
    writer.newline()
    return writer.text
  }

  /// Writes a string as it is, even if it quotes a secret.
  package mutating func member(_ key: StaticString, verbatim text: String?) {
    guard let text else { return }
    self.key(key)
    value(text)
  }

  package mutating func member(_ key: StaticString, verbatim texts: [String]) {
    array(key) { for text in texts { $0.value(text) } }
  }

  package mutating func member(_ key: StaticString, _ flag: Bool?) {
    guard let flag else { return }
    self.key(key)
    value(flag)
  }

  package mutating func member(_ key: StaticString, _ number: UInt64?) {
    guard let number else { return }
    self.key(key)
    value(number)
  }

  package mutating func member(_ key: StaticString, _ number: Int64?) {
    guard let number else { return }
    self.key(key)
    value(number)
  }

  package mutating func member(_ key: StaticString, _ number: Int?) { member(key, number.map { Int64($0) }) }

  package mutating func member(_ key: StaticString, _ numbers: [Int]) {
    array(key) { for number in numbers { $0.value(number) } }
  }

  /// Writes an object, as a member if it has a key.
  package mutating func object(_ key: StaticString? = nil, _ members: (inout JSONWriter) -> Void) {
    if let key { self.key(key) }
    beginObject()
    members(&self)
    endObject()
  }

  package mutating func array(_ key: StaticString, _ values: (inout JSONWriter) -> Void) {
    self.key(key)
    beginArray()
    values(&self)
    endArray()
  }

  /// Writes an array with one object for each item.
  package mutating func objects<Items: Sequence>(
    _ key: StaticString, _ items: Items, _ members: (inout JSONWriter, Items.Element) -> Void
  ) {
    array(key) { list in
      for item in items { list.object { members(&$0, item) } }
    }
  }
}
