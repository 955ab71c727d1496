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

  @Test(arguments: [
    ("GET /v1?password%2Dhunter2xyz", "GET /v1?password%3Dhunter2xyz"),
    ("login with password=hunter1xyz", "login with password=hunter2xyz"),
  ])
  func aSecretIsMaskedAfterManyLinesOfItsShape(earlier: String, later: String) {
    var lines = QuotedLines()
    let first = Array(earlier.utf8)
    let last = Array(later.utf8)
    for _ in 0..<100 { _ = lines.quotation(of: first.span) }
    let shown = lines.quotation(of: last.span)
    #expect(!String(decoding: shown, as: UTF8.self).contains("hunter"))
  }
}
