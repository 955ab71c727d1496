package import TraceFormat

extension JSONWriter {
  /// Writes a string without the secrets that it may quote.
  package mutating func member(_ key: StaticString, _ value: String) {
    self.key(key)
    self.value(SecretMask.masked(value))
  }

  package mutating func member(_ key: StaticString, _ value: Int) {
    self.key(key)
    self.value(value)
  }

  package mutating func member(_ key: StaticString, _ values: [String]) {
    self.key(key)
    beginArray()
    for value in values { self.value(SecretMask.masked(value)) }
    endArray()
  }

  /// Writes an object, as a member where it has a key.
  package mutating func object(_ key: StaticString? = nil, _ members: (inout JSONWriter) -> Void) {
    if let key { self.key(key) }
    beginObject()
    members(&self)
    endObject()
  }

  /// Writes an array as a member.
  package mutating func array(_ key: StaticString, _ values: (inout JSONWriter) -> Void) {
    self.key(key)
    beginArray()
    values(&self)
    endArray()
  }
}
