extension Array where Element: Hashable {
  /// The elements without repetition, in the order of their first appearance.
  package var uniqued: [Element] {
    if count <= 8 { return indices.filter { !self[..<$0].contains(self[$0]) }.map { self[$0] } }
    var seen = Set<Element>(minimumCapacity: Swift.min(count, 1 << 12))
    return filter { seen.insert($0).inserted }
  }
}
