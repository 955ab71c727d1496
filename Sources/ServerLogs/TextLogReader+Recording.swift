/// What is kept of the latest line for whoever tries a mapping.
extension TextLogReader {
  mutating func record(_ bytes: Span<UInt8>, _ outcome: LineMatcher.Outcome) {
    keyThatDiffers = nil
    if case .noRule(let shape) = outcome { keyThatDiffers = matcher.keyThatDiffers(shape, bytes) }
    switch outcome {
    case .otherShape: textOfLatestLine = ReadingError.text(bytes)
    case .noRule(let shape), .rule(let shape, _):
      textOfLatestLine = matcher.withMessage(shape, bytes, ReadingError.text) ?? ReadingError.text(bytes)
    }
  }
}

extension ReadingError {
  /// The bytes as text, for a reader's own use; what is no UTF-8 is replaced.
  fileprivate static func text(_ bytes: Span<UInt8>) -> String {
    bytes.withUnsafeBufferPointer { String(decoding: $0.prefix(400), as: UTF8.self) }
  }
}
