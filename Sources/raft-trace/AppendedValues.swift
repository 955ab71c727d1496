import ArgumentParser
import TraceFormat

/// The values under the keys to which clients append.
///
/// The verdict depends on their text, so a trace cannot replace one of them with its digest.
struct AppendedValues {
  private struct Value: Hashable {
    let key: NameID?
    let digest: PayloadHash
  }

  private var appendedKeys: Set<NameID?> = []
  private var seen: Set<Value> = []
  /// Each value with its first line, in the order of the trace.
  private var values: [(value: Value, position: SourcePosition)] = []

  mutating func add(_ events: [TraceEvent]) {
    for event in events {
      if case .clientCalled(let operation) = event.kind { add(operation, at: event.position) }
      if case .clientReturned(let operation) = event.kind { add(operation, at: event.position) }
    }
  }

  private mutating func add(_ operation: ClientOperation, at position: SourcePosition) {
    if operation.isAppend { appendedKeys.insert(operation.key.value) }
    for case let digest? in [operation.value.value, operation.expected.value] {
      let value = Value(key: operation.key.value, digest: digest)
      if seen.insert(value).inserted { values.append((value, position)) }
    }
  }

  /// Ends the command if one of the values has a secret, unless `--redact` replaces them all piece by piece.
  func requireNoSecret(_ symbols: TraceSymbols) throws {
    guard !Redaction.isActive, !appendedKeys.isEmpty else { return }
    let secret = values.first { value, _ in
      let mayBeAppended = value.key == nil || appendedKeys.contains(value.key)
      return mayBeAppended && symbols.payloadTexts.masked(value.digest) != nil
    }
    guard let secret else { return }
    let place = ReadingError.escape(symbols.describe(secret.position))
    throw Console.fail(
      "\(place): nothing was written, because this value is, or equals, a secret and clients append to its key, so masking it could change the verdict; --redact replaces all values and keeps the verdict",
      .undecided)
  }
}

extension OutputFormat {
  /// Whether the format has the values that clients write and read.
  var hasClientValues: Bool { self == .native || self == .shiViz }
}
