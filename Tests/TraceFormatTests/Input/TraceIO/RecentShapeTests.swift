import Testing
import TraceFormat

@Suite("Lines that differ only in their digits are examined once")
struct RecentShapeTests {
  @Test(arguments: [0, 7, 8, 18])
  func onlyADigitMayStandForADigit(offset: Int) {
    var shapes = RecentShapes<UInt8>()
    var line = Array("a line of some logs".utf8)
    let other = Array("another line".utf8)
    for _ in 0..<100 { _ = shapes.value(for: other.span) { 0 } }
    for byte in UInt8.min...UInt8.max {
      line[offset] = byte
      let found = shapes.value(for: line.span) { byte }
      #expect(found == (byte.isDigit ? UInt8(ascii: "0") : byte))
    }
  }

  @Test func `Two shapes with the same hash do not keep replacing each other`() {
    var shapes = RecentShapes<Int>()
    let letters = Array("abcdefghijklmnopqrstuvwxyz".utf8)
    let lines = letters.flatMap { first in letters.map { Array("a line of ".utf8) + [first, $0] } }
    let other = Array("another line".utf8)
    for _ in 0..<100 { _ = shapes.value(for: other.span) { 0 } }
    for (first, second) in lines.prefix(26).flatMap({ first in lines.map { (first, $0) } }) {
      var searchCount = 0
      for line in [first, second, first, second, first, second] {
        _ = shapes.value(for: line.span) {
          searchCount += 1
          return 0
        }
      }
      #expect(searchCount <= 3)
    }
  }

  @Test(arguments: [
    ("GET /v1?password%2Dhunter2xyz", "GET /v1?password%3Dhunter2xyz"),
    ("login with password=hunter1xyz", "login with password=hunter2xyz"),
  ])
  func aSecretIsMaskedAfterManyLinesOfItsShape(earlier: String, later: String) {
    var lines = QuotedLines()
    let first = Array(earlier.utf8)
    let last = Array(later.utf8)
    for _ in 0..<100 { _ = lines.quotation(of: first.span) }
    let shown = String(decoding: lines.quotation(of: last.span), as: UTF8.self)
    #expect(!shown.contains("hunter"))
    #expect(shown == later.replacing("hunter2xyz", with: "[masked]"))
  }
}
