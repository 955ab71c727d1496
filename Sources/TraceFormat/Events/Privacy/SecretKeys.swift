/// Makes the values secret that clients write or read under a key such as `db/password`.
///
/// The events pair each value with its key, even if they are on different lines, or the value is very short or long.
package struct SecretKeys {
  private struct Request: Hashable {
    let client: NameID
    let number: UInt64
  }

  private var fields: [NameID: SecretField] = [:]
  /// The calls with such a key, whose returns need not repeat it.
  private var open: [Request: SecretField] = [:]

  /// Examines a new name, which may turn out to be a key.
  mutating func consider(_ name: Span<UInt8>, as id: NameID) {
    guard KnownSecrets.isActive else { return }
    let key = ScannedText(SecretDigests.unquoted(name.copied))
    guard key.count > 0, !key.bytes.contains(UInt8(ascii: " ")) else { return }
    fields[id] = SecretField(ofKey: key.bytes.indices, in: key)
  }

  package mutating func consider(_ events: ArraySlice<TraceEvent>, _ texts: PayloadTexts) {
    guard !fields.isEmpty else { return }
    for event in events {
      if case .clientCalled(let operation) = event.kind {
        open[request(of: operation)] = field(of: operation)
        hideValues(of: operation, as: field(of: operation), texts)
      } else if case .clientReturned(let operation) = event.kind {
        let called = open.removeValue(forKey: request(of: operation))
        hideValues(of: operation, as: field(of: operation) ?? called, texts)
      }
    }
  }

  private func request(of operation: ClientOperation) -> Request {
    Request(client: operation.client, number: operation.request)
  }

  private func field(of operation: ClientOperation) -> SecretField? {
    operation.key.value.flatMap { fields[$0] }
  }

  private func hideValues(of operation: ClientOperation, as field: SecretField?, _ texts: PayloadTexts) {
    guard let field else { return }
    for case let digest? in [operation.value.value, operation.expected.value] {
      guard let text = texts.original(digest) else { continue }
      let value = ScannedText(SecretDigests.unquoted(text.bytes))
      let isPlaceholder = SecretValues(text: value, blockEnd: 0).isPlaceholder(value.bytes.indices)
      guard !isPlaceholder, field.secret(in: value.bytes.indices, of: value, mayBeProse: false) != nil else {
        continue
      }
      KnownSecrets.add(clientValue: digest, spelled: text.bytes)
    }
  }
}
