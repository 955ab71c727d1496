import TraceEvents
import TraceIO

/// Keeps the secrets and the redacted names of a sample line out of the template that is drafted from it.
///
/// They become placeholders, so that the rule still matches the original log. The caller passes the pieces of the sample
/// in order, each to `skip` or to `template(ofNext:)`.
struct HiddenText {
  private let sample: [UInt8]
  /// The byte ranges of the sample that must not appear in the template.
  private let hidden: [Range<Int>]
  /// The offset after the pieces consumed so far.
  private var offset = 0

  init(_ sample: String) {
    self.sample = Array(sample.utf8)
    hidden = Redaction.hiddenRanges(in: self.sample)
  }

  var hasPlaceholders: Bool { !hidden.isEmpty }

  /// Moves past the next piece of the sample.
  mutating func skip(_ piece: String) {
    if hasPlaceholders, let range = sample[offset...].firstRange(of: piece.utf8) { offset = range.upperBound }
  }

  /// The template for the next piece of literal text, with `{_}` for each hidden part and `{` escaped as `{{`.
  mutating func template(ofNext piece: String) -> String {
    skip(piece)
    let bytes = Array(piece.utf8)
    var template: [UInt8] = []
    var isInPlaceholder = false
    for (i, byte) in bytes.enumerated() {
      // Punctuation at either end separates this placeholder from that of the neighbouring piece.
      let isSeparator = (i == 0 || i == bytes.count - 1) && byte < 0x80 && !byte.isAlphanumeric
      // `skip` has moved `offset` to the end of the piece.
      let isHidden = !isSeparator && hidden.contains { $0.contains(offset - bytes.count + i) }
      if isHidden, !isInPlaceholder { template += "{_}".utf8 }
      if !isHidden { template += byte == UInt8(ascii: "{") ? [byte, byte] : [byte] }
      isInPlaceholder = isHidden
    }
    return String(decoding: template, as: UTF8.self)
  }

  /// Merges unnamed placeholders that touch, which a template does not allow.
  static func joiningPlaceholders(_ template: String) -> String {
    template.replacing(/(\{_(:\w+)?\}){2,}/, with: "{_}")
  }
}
