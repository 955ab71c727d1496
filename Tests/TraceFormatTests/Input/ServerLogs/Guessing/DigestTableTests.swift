import RaftTraceTestSupport
import Testing

@testable import ServerLogs

@Suite("A table of digests agrees with a dictionary")
struct DigestTableTests {
  @Test("The first value of each digest is kept, also if all digests share a slot", arguments: [1, 1 << 20])
  func twin(step: Int) {
    var random = SeededRandom(seed: 1)
    var table = DigestTable<Int>()
    var plain: [Int: Int] = [:]
    for value in 0..<600 {
      let digest = (Int(random.next() % 400) - 200) * step
      #expect(table[digest] == plain[digest])
      let isNew = table.insert(value, for: digest)
      #expect(isNew == (plain[digest] == nil))
      if isNew { plain[digest] = value }
    }
    #expect(table.count == plain.count)
    table.removeAll()
    #expect(plain.keys.allSatisfy { table[$0] == nil })
  }
}
