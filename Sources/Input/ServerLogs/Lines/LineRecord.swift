import TraceEvents

/// What became of a line; the cases correspond to those of `MappingTest.Reading`.
enum LineReading: Hashable {
  case otherShape, noRule, noServer, cut, waiting
  /// The rule's line in the mapping.
  case rule(line: Int?)

  var followsRule: Bool { self != .otherShape && self != .noRule && self != .cut }
}

/// The details of the latest line, for testing and drafting mappings.
struct LineRecord {
  /// Its message, or the whole line if it has none.
  private(set) var text = ""
  /// The key that prevented a match, if its message matched a rule.
  private(set) var keyThatDiffers: (key: String, rule: Int?)?
  /// The numbers of the rules that any line has matched.
  var matchedRules: Set<Int> = []

  mutating func take(_ bytes: Span<UInt8>, _ outcome: LineMatcher.Outcome, _ matcher: inout LineMatcher) {
    keyThatDiffers = nil
    if case .noRule(let shape) = outcome { keyThatDiffers = matcher.keyThatDiffers(shape, bytes) }
    text = outcome.shape.flatMap { matcher.withMessage($0, bytes, Self.text) } ?? Self.text(bytes)
  }

  /// The first 400 bytes as a string, with invalid UTF-8 replaced.
  private static func text(_ bytes: Span<UInt8>) -> String { bytes.extracting(first: 400).decoded }
}
