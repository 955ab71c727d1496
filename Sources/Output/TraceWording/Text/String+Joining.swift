extension String {
  /// Joins the parts that are known; nil if none is.
  package init?(joining parts: [String?], with separator: String = " ") {
    let known = parts.compactMap(\.self)
    guard !known.isEmpty else { return nil }
    self = known.joined(separator: separator)
  }
}
