/// An immutable table from short keys to values, looked up by bytes without making a `String`.
///
/// Serves JSON keys and names of events.
public struct ByteKeyTable<Value> {
  private let numbers: KeyNumbers
  private let values: [Value]

  /// Takes each key once, at most 16,384 of them.
  public init(_ pairs: KeyValuePairs<String, Value>) {
    self.init(pairs.map { ($0.key, $0.value) })
  }

  /// Takes each key once, at most 16,384 of them.
  public init(_ pairs: [(String, Value)]) {
    numbers = KeyNumbers(pairs.map { $0.0 })
    values = pairs.map { $0.1 }
  }

  /// Looks up the bytes at a place.
  public func value(_ bytes: Span<UInt8>, _ range: Range<Int>) -> Value? {
    numbers.number(bytes, range).map { values[$0] }
  }

  /// Looks up a scanned string, decoded if it has escapes.
  public func value(_ bytes: Span<UInt8>, _ string: JSONString) -> Value? {
    numbers.number(bytes, string).map { values[$0] }
  }
}

extension ByteKeyTable: Sendable where Value: Sendable {}
