import TraceEvents
import TraceIO

/// Extracts the fields of a record of a Jepsen history, and skips unknown keys.
struct ClientEDNFields {
  let symbols: TraceSymbols
  private let words = ClientVocabulary()

  /// The fields of a map; nil if the value is not a map or has no type.
  func fields(of value: EDNScanner.Value, _ bytes: Span<UInt8>) -> ClientFields? {
    guard case .map(_, let pairs) = value else { return nil }
    var fields = ClientFields()
    for pair in pairs {
      guard case .atom(let range, _) = pair.key, let key = words.keys.value(bytes, range)
      else { continue }
      take(key, pair.value, bytes, &fields)
    }
    return fields.type == nil ? nil : fields
  }

  func take(
    _ key: ClientVocabulary.Key, _ value: EDNScanner.Value, _ bytes: Span<UInt8>, _ fields: inout ClientFields
  ) {
    switch key {
    case .type: fields.type = word(value, bytes, words.types)
    case .client:
      fields.client = name(value, bytes)
      // Clients are numbered; a named process is a nemesis.
      fields.isNoClient = fields.client.map { UInt64(symbols[$0]) == nil } ?? true
    case .function:
      fields.hasFunction = true
      fields.action = Observed(word(value, bytes, words.actions))
      fields.isAppend = word(value, bytes, words.appends) != nil
    case .key: fields.key = Observed(name(value, bytes))
    case .value: fields.value = clientValue(value, bytes)
    case .expected: fields.expected = clientValue(value, bytes)
    case .time, .called, .returned, .isAcknowledged, .outcome, .index, .group: break
    }
  }

  private func word<Word>(
    _ value: EDNScanner.Value, _ bytes: Span<UInt8>, _ table: ByteKeyTable<Word>
  ) -> Word? {
    guard case .atom(let range, _) = value else { return nil }
    return table.value(bytes, range)
  }

  private func name(_ value: EDNScanner.Value, _ bytes: Span<UInt8>) -> NameID? {
    switch value {
    case .null: nil
    case .atom(let range, _), .vector(let range, _), .map(let range, _), .other(let range):
      symbols.name(bytes.extracting(range))
    }
  }

  private func clientValue(_ value: EDNScanner.Value, _ bytes: Span<UInt8>) -> ClientValue {
    switch value {
    case .null: return .nothing
    case .atom(let range, let isQuoted):
      // The quotation marks distinguish "3" from 3.
      let whole = isQuoted ? range.lowerBound - 1..<range.upperBound + 1 : range
      return .single(ClientValue.Text(bytes.extracting(whole), symbols))
    case .map(let range, _), .other(let range):
      return .single(ClientValue.Text(bytes.extracting(range), symbols))
    case .vector(let range, let parts):
      let text = ClientValue.Text(bytes.extracting(range), symbols)
      guard parts.count == 2 else { return .single(text) }
      return .pair(text, clientValue(parts[0], bytes), clientValue(parts[1], bytes))
    }
  }
}
