import Testing

@testable import TraceIO

@Suite("A word of many items is searched for a key once")
struct JoinedKeySearchTests {
  private static func deepRecord(depth: Int) -> [UInt8] {
    let command = String(repeating: "[", count: depth) + "8" + String(repeating: "]", count: depth)
    return Array(#"{"node":3,"term":1,"log":[{"term":1,"command":\#(command)}],"commit":0}"#.utf8)
  }

  @Test("The work on a deeply nested record grows only with its length", arguments: [500, 5000])
  func work(depth: Int) {
    let line = Self.deepRecord(depth: depth)
    var search = JoinedKeySearch()
    let items = line.span.lineItems(nil, &search).items
    #expect(items.count > depth)
    #expect(search.scannedCount <= line.count)
  }

  @Test("A record nests too deeply only beyond 64 levels")
  func depth() {
    let verdicts = [61, 62].map { depth in
      let line = Self.deepRecord(depth: depth)
      return line.span.nestsTooDeeply
    }
    #expect(verdicts == [false, true])
  }

  @Test("The key after a prefix is found from each offset before it, and from no other")
  func key() {
    let line = Array("DEBUG:root:node=1 x".utf8)
    var search = JoinedKeySearch()
    var names: [Range<Int>?] = []
    for start in line.indices { names.append(search.key(after: start, in: line.span)?.name) }
    #expect(names == line.indices.map { $0 < 11 ? 11..<15 : nil })
  }
}
