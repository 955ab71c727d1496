import TraceCore

/// The messages that were sent, as long as they are few enough to be kept.
struct SentMessages {
  /// How many different messages are kept; of more, none is missed any more.
  private static let messageMaximum = 1 << 15
  /// How many messages are compared field by field, where lines show less than all of them.
  private static let comparisonMaximum = 1 << 22

  private var messages = MessageLedger<Void>()
  private var hasForgotten = false
  private var comparisons = 0

  mutating func note(_ message: Message) {
    if hasForgotten || messages.isWaiting(message) { return }
    messages.send(message, ())
    if messages.distinctCount > Self.messageMaximum { forget() }
  }

  /// Whether a message may have been sent; nil where that is not known any more.
  mutating func contains(_ message: Message) -> Bool? {
    if hasForgotten { return nil }
    if messages.isWaiting(message) { return true }
    comparisons += messages.distinctCount
    if comparisons > Self.comparisonMaximum {
      forget()
      return nil
    }
    return messages.isWaiting(agreeingWith: message)
  }

  private mutating func forget() {
    messages = MessageLedger()
    hasForgotten = true
  }
}
