import Testing

@testable import TraceRendering

@Suite("The writers of lines without events")
struct LineWritersTests {
  /// `times` has each line's second, and `events` the server of its event; a dot stands for none.
  @Test(
    "A line is given to a server only if the events and the timestamps show it",
    arguments: [
      (times: "1234", events: ".1..", writers: "1111"),
      (times: "159159", events: ".1..2.", writers: "111222"),
      (times: "159..159", events: ".1....2.", writers: "111..222"),
      (times: "123456", events: ".1..2.", writers: "11..22"),
      (times: "191919", events: "1...2.", writers: "11..22"),
      (times: "123456", events: "1.2.1.", writers: "......"),
    ])
  func writers(times: String, events: String, writers: String) {
    var found = LineWriters()
    for (ordinal, (time, event)) in zip(times, events).enumerated() {
      found.add(
        ordinal: ordinal, time: time.wholeNumberValue.map { Int64($0) * 1_000_000_000 },
        server: event.wholeNumberValue)
    }
    #expect((0..<times.count).map { found.server(ofLine: $0).map { "\($0)" } ?? "." }.joined() == writers)
  }
}
