import RaftTraceTestSupport
import Testing
import TraceFormat

@testable import RaftTraceChecker

@Suite("The table that bounds a check's memory")
struct BoundedTableTests {
  private struct Key: MixedKey {
    var index: UInt64

    var mixed: UInt64 { LogIndex(index).spread(inLog: 0) }
  }

  @Test(
    "It keeps the latest keys with their own values, and forgets old ones", .long,
    arguments: [1, 7, 1024] as [UInt64])
  func eviction(stride: UInt64) {
    var table = BoundedTable<Key, UInt64>(capacity: 1 << 14)
    let indices = (1...100_000).map { $0 * stride }
    for index in indices { table.update(Key(index: index), initial: 0) { $0 += index } }
    let kept = indices.filter { table[Key(index: $0)] != nil }
    #expect(kept.allSatisfy { table[Key(index: $0)] == $0 })
    #expect(kept.count > 1 << 13 && kept.count <= 1 << 14)
    #expect(indices.suffix(500).allSatisfy { table[Key(index: $0)] != nil })
  }

  @Test("A key that is used again outlives those that are not")
  func leastRecentlyUsed() {
    var table = BoundedTable<Key, Int>(capacity: 256)
    for index in 1...5000 as ClosedRange<UInt64> {
      table.update(Key(index: 0), initial: 0) { $0 += 1 }
      table.update(Key(index: index), initial: 0) { _ in }
    }
    #expect(table[Key(index: 0)] == 5000)
    #expect(table[Key(index: 1)] == nil)
  }
}

extension BoundedTable {
  fileprivate mutating func update(_ key: Key, initial: Value, _ change: (inout Value) -> Void) {
    let number = entry(for: key) ?? insert(initial, for: key) { _, _ in }
    change(&self[entry: number])
  }
}
