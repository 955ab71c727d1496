/// A dictionary whose keys are digests already, so that a lookup hashes nothing.
///
/// Each line looks its shape up in several tables. Its owner limits the `count`. Tested by `DigestTableTests`.
struct DigestTable<Value> {
  /// For each slot, the place in `digests` and `values`, or `free`; at least half are free.
  private var slots = [Int](repeating: Self.free, count: 16)
  private var digests: [Int] = []
  private var values: [Value] = []

  private static var free: Int { -1 }

  var count: Int { values.count }

  subscript(digest: Int) -> Value? {
    let place = slots[slot(of: digest)]
    return place == Self.free ? nil : values[place]
  }

  /// Keeps a value unless its digest has one, and returns whether it was new.
  @discardableResult
  mutating func insert(_ value: Value, for digest: Int) -> Bool {
    let slot = slot(of: digest)
    guard slots[slot] == Self.free else { return false }
    slots[slot] = count
    digests.append(digest)
    values.append(value)
    if 2 * count > slots.count { grow() }
    return true
  }

  mutating func removeAll() { self = DigestTable() }

  /// The slot that has a digest, or else the free one for it.
  private func slot(of digest: Int) -> Int {
    let mask = slots.count - 1
    var slot = digest & mask
    while slots[slot] != Self.free, digests[slots[slot]] != digest { slot = (slot + 1) & mask }
    return slot
  }

  private mutating func grow() {
    slots = [Int](repeating: Self.free, count: 2 * slots.count)
    for (place, digest) in digests.enumerated() { slots[slot(of: digest)] = place }
  }
}

/// A set of digests.
extension DigestTable where Value == Void {
  /// Returns whether the digest was new.
  mutating func insert(_ digest: Int) -> Bool { insert((), for: digest) }
}
