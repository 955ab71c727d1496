/// A quick test for the two bytes with which the entries of a table begin or end, so that most words need no search.
///
/// It compares five bits of each byte. So it ignores case, and confuses a digit or a mark with a letter.
package struct BytePairs: Sendable {
  private var rows = InlineArray<32, UInt32>(repeating: 0)

  package init(_ pairs: [(UInt8, UInt8)] = []) {
    for (first, second) in pairs { insert(first, second) }
  }

  package mutating func insert(_ first: UInt8, _ second: UInt8) {
    rows[Int(first & 31)] |= 1 << UInt32(second & 31)
  }

  @inline(__always)
  package func mayContain(_ first: UInt8, _ second: UInt8) -> Bool {
    rows[Int(first & 31)] >> UInt32(second & 31) & 1 == 1
  }
}
