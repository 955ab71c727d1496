import TraceEvents
import TraceIO

/// Scans Quint's syntax, which shares its tokens with TLA+, into the values that Quint's ITF gives.
extension TLAValueScanner {
  /// Consumes `Map(k -> v)`, `Set(…)`, `[…]`, `(…)`, `{ f: v }`, `Tag`, `Tag(v)` or a literal.
  mutating func quintValue(_ bytes: Span<UInt8>) throws(TLASyntaxError) -> SpecValue {
    if take("{", bytes) { return .function(try quintPairs(bytes, areFields: true)) }
    if take("Map(", bytes) { return .function(try quintPairs(bytes, areFields: false)) }
    if take("Set(", bytes) { return .set(try list(bytes, end: ")", isQuint: true)) }
    if take("[", bytes) { return .sequence(try list(bytes, end: "]", isQuint: true)) }
    if take("(", bytes) { return .sequence(try list(bytes, end: ")", isQuint: true)) }
    guard bytes.byte(position).isLetter, let word = qualifiedName(bytes) else { return try value(bytes) }
    if let truth = Bool(word) { return .boolean(truth) }
    let values = take("(", bytes) ? try list(bytes, end: ")", isQuint: true) : []
    return .tagged(.text(word), values.count == 1 ? values[0] : .sequence(values))
  }

  private mutating func quintPairs(_ bytes: Span<UInt8>, areFields: Bool) throws(TLASyntaxError) -> [SpecValue
    .Pair]
  {
    let (arrow, end): (StaticString, StaticString) = areFields ? (":", "}") : ("->", ")")
    if take(end, bytes) { return [] }
    try enter(bytes, at: position)
    defer { depth -= 1 }
    var pairs: [SpecValue.Pair] = []
    repeat {
      let key: SpecValue? = areFields ? qualifiedName(bytes).map(SpecValue.text) : try quintValue(bytes)
      guard let key, take(arrow, bytes) else {
        throw TLASyntaxError("a key and \(arrow)", at: position, in: bytes)
      }
      pairs.append(SpecValue.Pair(key, try quintValue(bytes)))
    } while take(",", bytes)
    guard take(end, bytes) else { throw TLASyntaxError("a comma or \(end)", at: position, in: bytes) }
    return pairs
  }

  private mutating func qualifiedName(_ bytes: Span<UInt8>) -> String? {
    guard var whole = name(bytes) else { return nil }
    while take("::", bytes), let part = name(bytes) { whole += "::" + part }
    return whole
  }
}
