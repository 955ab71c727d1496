import TraceCore

/// The positive responses that one server received from its peers in one term.
///
/// A response without a result or an index is counted as positive for every index.
struct ResponseEvidence {
  private var indices: [ServerID: LogIndex] = [:]

  /// Records a positive response that covers all entries up to an index.
  mutating func note(_ server: ServerID, through index: LogIndex = LogIndex(.max)) {
    indices[server] = max(indices[server] ?? .zero, index)
  }

  mutating func note(_ other: ResponseEvidence) {
    if !other.indices.isEmpty { indices.merge(other.indices, uniquingKeysWith: max) }
  }

  /// Whether a server may have acknowledged all entries up to an index.
  func mayAcknowledge(_ server: ServerID, through index: LogIndex = LogIndex(.max)) -> Bool {
    indices[server] ?? .zero >= index
  }
}
