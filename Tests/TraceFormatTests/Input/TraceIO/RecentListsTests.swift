import RaftTraceTestSupport
import Testing

@testable import TraceIO

@Suite("A list that repeats a recent one is not scanned again")
struct RecentListsTests {
  private static let entry = #"{"term": 1, "command": "x=1"}, "#

  @Test("Only the new entries of a growing log are scanned")
  func growth() {
    let lists = RecentLists()
    var total = 0
    for count in 1...100 {
      let line = Array("[\(String(repeating: Self.entry, count: count).dropLast(2))]".utf8)
      let end = lists.endOfList(at: 0, in: line.span)
      #expect(end == line.count)
      total += line.count
    }
    #expect(total - lists.skippedCount < 2 * 100 * Self.entry.utf8.count)
  }

  @Test("The end is that of a plain scan, however the list goes on")
  func twin() {
    let pieces = [
      "\"", "'", "a", "b", ",", " ", "[", "]", "{", "}", "\\", "[B@7f01", "0", "\"a\"", "'a'", "[]",
    ]
    var random = SeededRandom(seed: 1)
    let lists = RecentLists()
    for _ in 0..<2000 {
      var content = String(repeating: Self.entry, count: 3)
      for _ in 0..<5 {
        content += pieces[Int(random.next() % UInt64(pieces.count))]
        let line = Array("log=[\(content)] x]".utf8)
        let end = lists.endOfList(at: 4, in: line.span)
        let plain = line.span.endOfPart(at: 4)
        #expect(end == plain, "\(content)")
      }
    }
    #expect(lists.skippedCount > 0)
  }
}
