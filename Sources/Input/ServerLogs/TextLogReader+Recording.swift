/// Records details of the latest line for testing and drafting mappings.
extension TextLogReader {
  mutating func record(_ bytes: Span<UInt8>, _ outcome: LineMatcher.Outcome) {
    keyThatDiffers = nil
    if case .noRule(let shape) = outcome { keyThatDiffers = matcher.keyThatDiffers(shape, bytes) }
    textOfLatestLine = outcome.shape.flatMap { matcher.withMessage($0, bytes, Self.text) } ?? Self.text(bytes)
  }

  /// The first 400 bytes as a string, with invalid UTF-8 replaced.
  private static func text(_ bytes: Span<UInt8>) -> String { bytes.extracting(first: 400).decoded }
}
