/// The messages that were sent, as long as they are few enough to be kept.
struct SentMessages {
  /// The limit on distinct messages; beyond it, `messageWasSent` is no longer checked.
  private static let messageMaximum = 1 << 15
  /// The limit on field-by-field comparisons, which are needed for lines that show only some fields.
  private static let comparisonMaximum = 1 << 22

  /// A reference, so that the set's free buckets are small and growing it moves no message.
  private final class Key: MixedKey {
    let message: Message
    let mixed: UInt64

    init(message: Message) {
      self.message = message
      mixed = message.mixed
    }

    static func == (a: Key, b: Key) -> Bool { a.mixed == b.mixed && a.message == b.message }

    func hash(into hasher: inout Hasher) { hasher.combine(mixed) }
  }

  private var messages: Set<Key> = []
  private var hasForgotten = false
  private var comparisons = 0

  mutating func note(_ message: Message) {
    if hasForgotten { return }
    messages.insert(Key(message: message))
    if messages.count > Self.messageMaximum { forget() }
  }

  /// Whether a message may have been sent; nil where that is not known any more.
  mutating func contains(_ message: Message) -> Bool? {
    if hasForgotten { return nil }
    if messages.contains(Key(message: message)) { return true }
    comparisons += messages.count
    if comparisons > Self.comparisonMaximum {
      forget()
      return nil
    }
    return messages.contains { $0.message.agrees(with: message) }
  }

  private mutating func forget() {
    messages = []
    hasForgotten = true
  }
}
