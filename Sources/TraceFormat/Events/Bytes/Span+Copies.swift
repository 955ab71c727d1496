extension Span<UInt8> {
  @inlinable package var copied: [UInt8] { withUnsafeBufferPointer { Array($0) } }

  /// The bytes as text, in which invalid UTF-8 is replaced.
  @inlinable package var decoded: String { withUnsafeBufferPointer { String(decoding: $0, as: UTF8.self) } }
}
