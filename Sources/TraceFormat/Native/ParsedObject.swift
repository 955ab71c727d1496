/// The text of an object and its value.
///
/// Most events repeat their server's state or configuration, and comparing is much faster than parsing or writing it again.
struct ParsedObject<Value> {
  /// Empty until an object is remembered.
  private(set) var text: [UInt8] = []
  private(set) var value: Value

  init(placeholder: Value) { value = placeholder }

  mutating func remember(_ value: Value, of text: Span<UInt8>) {
    self.value = value
    text.withUnsafeBufferPointer { self.text.replaceSubrange(self.text.indices, with: $0) }
  }
}
