import TraceEvents

/// Relates the values that TLC computes to those that it printed earlier.
extension SpecValue {
  /// Reads one value in TLC's syntax; what cannot be parsed is kept as text.
  package init(printed text: Span<UInt8>) {
    self = (try? TLAValueScanner.value(text)) ?? .text(text.decoded)
  }

  /// Bytes that are equal for equal values, however TLC ordered them, and whether it printed a sequence or a function.
  ///
  /// - Parameter ignoresOrder: whether a sequence counts as a set, because JSON does not distinguish them.
  package func identity(ignoresOrder: Bool) -> [UInt8] {
    (ignoresOrder ? withTuples.comparable : withTuples).canonical
  }

  private var withTuples: SpecValue {
    switch self {
    case .null, .boolean, .integer, .text: return self
    case .sequence(let values): return .sequence(values.map(\.withTuples))
    case .set(let values): return .set(values.map(\.withTuples))
    case .function(let pairs):
      let sorted = pairs.sorted { $0.key.integer ?? 0 < $1.key.integer ?? 0 }
      let isTuple = sorted.indices.allSatisfy { sorted[$0].key == .integer(Int64($0) + 1) }
      return isTuple
        ? .sequence(sorted.map(\.value.withTuples))
        : .function(pairs.map { Pair($0.key.withTuples, $0.value.withTuples) })
    }
  }
}
