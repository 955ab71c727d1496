import Testing
import TraceFormat

@Suite struct TimestampEndTests {
  @Test(
    "A timestamp ends after its zone, whatever follows",
    arguments: ["Z", "+01:00", ""], ["", "\"", "\tinfo", "  info", " [DBG]"])
  func end(zone: String, rest: String) {
    let stamp = "2031-03-04T05:06:07.125" + zone
    let line = Array((stamp + rest).utf8)
    let found = Timestamp.first(in: line.span)
    #expect(found?.end == stamp.utf8.count)
    #expect(found?.hasZone == !zone.isEmpty)
  }
}
