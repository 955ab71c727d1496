extension Optional {
  /// The value as a list with one element or none.
  package var asList: [Wrapped] { map { [$0] } ?? [] }
}

extension Collection {
  /// The only element; nil if there is none or more than one.
  package var sole: Element? { count == 1 ? first : nil }
}
