import RaftTraceTestSupport
import Testing

import TraceFormat

@Suite("Native format: times and numbers as programs write them")
struct NativeSpellingTests {
  @Test(
    "One moment in each spelling",
    arguments: TestScale.sample(
      [
        "1712331329.6", #""1712331329.6""#, "1712331329600", "1712331329600.0", "1712331329600000",
        "1712331329600000000",
        "1.7123313296E9", "1.7123313296e+12", #""2024-04-05T15:35:29.600000""#, #""2024-04-05 15:35:29,600""#,
        #""2024-04-05T17:35:29.6+0200""#, #""2024/04/05 15:35:29.6""#,
      ], quick: 4))
  func time(_ text: String) throws {
    let line = #"{"event":"start","server":"n1","time": \#(text)}"#
    #expect(NativeReading(line).events.map(\.time.value) == [WallTime(iso8601: "2024-04-05T15:35:29.6Z")])
    let schema = try JSONSchema(PackageFile.text("Documentation/trace-format.schema.json"))
    #expect(schema.accepts(try JSONValue(line)))
  }

  @Test(
    "A time with an unknown unit or without a possible date is refused",
    arguments: [
      "150", "-1712331329", "17123313296", "1e400", "9999999999999999999", #""15:35:29""#,
      #""2024-02-30T15:35:29""#,
      #""04/05/2024 15:35:29""#, #""""#, "true",
    ])
  func wrongTime(_ text: String) {
    #expect(
      NativeReading.complaint(#"{"event":"start","server":"n1","time":\#(text)}"#)?.contains(#"key "time""#)
        == true)
  }

  @Test(
    "A whole number may be written like a double",
    arguments: [
      ("3.0", 3), ("0.00", 0), ("1.2E7", 12_000_000), ("9007199254740993.0", 9_007_199_254_740_993),
      ("3.5", nil),
      ("3.0000000000000000001", nil), ("-3.0", nil), ("1e20", nil), ("3.", nil),
    ] as [(String, UInt64?)])
  func number(_ text: String, _ value: UInt64?) {
    let reading = NativeReading(#"{"event":"observed","server":"n1","after":{"currentTerm":\#(text)}}"#)
    #expect(reading.events.first?.observation.currentTerm.value == value.map { Term($0) })
  }
}
