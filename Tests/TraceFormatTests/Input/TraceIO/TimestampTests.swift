import Testing

@testable import TraceFormat

@Suite struct TimestampTests {
  private static func read(_ text: String) -> Timestamp? {
    let bytes = Array(text.utf8)
    let time = Timestamp.read(bytes.span)
    let isSearched = Timestamp.mayShowSeconds(bytes.span)
    #expect(isSearched || time?.hasSeconds != true, "\(text)")
    return time
  }

  @Test(arguments: ["000123 S1 -> S2 PLI: 10 PLT: 2", "at 12:05, cmd 1234567", ""])
  func `Most prints are not searched for a time`(text: String) {
    let bytes = Array(text.utf8)
    let isSearched = Timestamp.mayShowSeconds(bytes.span)
    #expect(!isSearched)
  }

  private static func iso(_ text: String) -> String? {
    guard let time = read(text), time.end == text.utf8.count else { return nil }
    return WallTime(nanoseconds: time.nanoseconds).iso8601
  }

  @Test("Spellings with a zone give the same moment")
  func zones() {
    for text in [
      "2031-03-22T18:05:01.25Z", "2031-03-22T19:05:01.250+0100", "2031-03-22T19:05:01,25+01",
      "20310322T180501.25Z",
      "2031-03-22 19:05:01.25 +01:00", "2031-03-22 19:05:01.25 +0100 CET", "2031-03-22 10:05:01.25 PST",
      "2031-03-22T19:05:01.25+01:00[Europe/Berlin]", "2031/03/22 20:05:01.25 GMT+2",
      "22/Mar/2031:13:05:01.25 -0500",
      "Sat, 22 Mar 2031 18:05:01.25 GMT", "Sat Mar 22 18:05:01.25 UTC 2031", "1931969101.25", "1931969101250",
      "1931969101250000", "1931969101250000000", "1.93196910125e+09",
    ] {
      #expect(Self.iso(text) == "2031-03-22T18:05:01.25Z", "\(text)")
      #expect(Self.read(text)?.hasZone == true, "\(text)")
    }
  }

  @Test("Spellings without a zone are read as written")
  func localTimes() {
    for text in [
      "2031-03-22 18:05:01,250", "22.03.2031 18:05:01.25", "03/22/2031 6:05:01.25 PM",
      "22/03/2031 18:05:01:250",
      "Mar 22, 2031 6:05:01.25\u{202f}pm", "March 22nd 2031, 18:05:01.250", "Mar 22, 2031 @ 18:05:01.250",
      "22-Mar-2031 18:05:01.250", "2031-Mar-22 18:05:01.25", "31/03/22 18:05:01.25", "2031-03-22_18:05:01.25",
    ] {
      #expect(Self.iso(text) == "2031-03-22T18:05:01.25Z", "\(text)")
      #expect(Self.read(text)?.hasZone == false, "\(text)")
    }
  }

  @Test("Missing and ambiguous parts are reported as such")
  func missingParts() {
    #expect(Self.iso("Mar  2 12:05:01 AM") == "2000-03-02T00:05:01Z")
    #expect(Self.read("0302 12:05:01.5")?.hasYear == false)
    #expect(Self.iso("12:05:01 PM") == "1970-01-01T12:05:01Z")
    #expect(Self.read("12:05:01")?.hasDate == false)
    #expect(Self.read("3:04PM")?.hasSeconds == false)
    #expect(Self.read("03/02/2031 18:05:01")?.isAmbiguous == true)
    #expect(Self.read("2031-03-02 18:05:01 CST")?.hasZone == false)
  }

  private static func first(_ line: String) -> String? {
    let bytes = Array(line.utf8)
    return Timestamp.first(in: bytes.span).map { WallTime(nanoseconds: $0.nanoseconds).iso8601 }
  }

  private static func seconds(from start: String, to end: String) throws -> Int64? {
    try #require(read(start)).distance(to: #require(read(end))).map { $0 / 1_000_000_000 }
  }

  @Test(
    "The timestamp of a line is found in any spelling",
    arguments: [
      ("raft2031/03/22 18:05:01 INFO: a", "2031-03-22T18:05:01Z"),
      ("[2031/03/22 19:05:01.000 +01:00] [INFO]", "2031-03-22T18:05:01Z"),
      ("n1,03/22/2031 6:05:01 PM,text", "2031-03-22T18:05:01Z"),
      ("03/22/31 18:05 text", "2031-03-22T18:05:00Z"),
      ("2031-03-22T18:05:01.250_125+00:00 [a]", "2031-03-22T18:05:01.250125Z"),
      ("Mar 22 08:05:01 pm-1 etcd[7]: a", "2000-03-22T08:05:01Z"),
      ("I0322 18:05:01.5 2031 node.cpp:1] a", "2000-03-22T18:05:01.5Z"),
      ("\u{1b}[90m18:05:01\u{1b}[0m INF a", "1970-01-01T18:05:01Z"),
      ("1931969101,25,text", "2031-03-22T18:05:01Z"),
      ("LIBRAFT   1931969101250000000 src/a.c:1 a", "2031-03-22T18:05:01.25Z"),
      ("info 1931969101.25 a", "2031-03-22T18:05:01.25Z"),
      (#"{"id":1831969101250,"ts":1931969101.25}"#, "2031-03-22T18:05:01.25Z"),
      ("level=info time=1931969101250 msg=a", "2031-03-22T18:05:01.25Z"),
    ])
  func timestampOfLine(line: String, expected: String) {
    #expect(Self.first(line) == expected)
  }

  @Test(
    "IDs, indexes and addresses are not timestamps",
    arguments: [
      "server 1931969101250000000 became leader", "applied index=1931969101", "commit_ts=1931969101250",
      "ID 1931969101250000000 starts", "1931969101abcdef became leader", "link 02:42:10:11:00:02 is up",
      "peer fe80::10:20:30", "1000000001 entries", "2031-03-22 18:05", "2031-03-22 18:05:0",
      String(repeating: "x ", count: 128) + "2031-03-22 18:05:01",
    ])
  func noTimestamp(line: String) {
    #expect(Self.first(line) == nil)
  }

  @Test(
    "Distances go the shorter way, and read both dates in the same order",
    arguments: [
      ("2031-03-22T18:05:01Z", "2031-03-22T19:05:03+01:00", 2), ("Dec 31 23:59:59", "Jan  1 00:00:01", 2),
      ("0101 00:00:01", "1231 23:59:59", -2), ("Feb 28 23:59:59", "Mar  1 00:00:01", 2),
      ("Feb 29 23:59:59", "Mar  1 00:00:01", 2), ("Feb 28 23:59:59", "Feb 29 00:00:01", 2),
      ("23:59:59", "00:00:01", 2), ("12/11/2031 23:59:59", "13/11/2031 00:00:01", 2),
      ("11/30/2031 23:59:59", "12/01/2031 00:00:01", 2), ("03/02/2031 23:59:59", "04/02/2031 00:00:01", 2),
      ("12/01/2031 00:00:00", "01/02/2031 00:00:00", nil),
      ("11/23/2031 00:00:00", "23/11/2031 00:00:00", nil),
      ("Mar 22 18:05:01", "2031-03-22 18:05:01", nil), ("18:05:01", "Mar 22 18:05:01", nil),
      ("2031-03-22 18:05:01", "2031-03-22T18:05:01+08:00", nil),
      ("1700-01-01T00:00:00Z", "2200-01-01T00:00:00Z", nil),
    ] as [(String, String, Int64?)])
  func distance(start: String, end: String, expected: Int64?) throws {
    #expect(try Self.seconds(from: start, to: end) == expected)
  }

  @Test(
    "The other lines of a log complete a date",
    arguments: [
      (["1231 23:59:59", "0101 00:00:01"], ["2000-12-31", "2001-01-01"]),
      (["Jan  1 00:00:01", "Dec 31 23:59:59"], ["2000-01-01", "1999-12-31"]),
      (
        ["Jan  1 00:00:01", "Feb 29 00:00:01", "Aug  1 00:00:01"], ["2000-01-01", "2000-02-29", "2000-08-01"]
      ),
      (["03/02/2031 10:00:00", "23/02/2031 10:00:00"], ["2031-02-03", "2031-02-23"]),
      (["03/02/2031 10:00:00", "04/02/2031 10:00:00"], ["2031-02-03", "2031-02-04"]),
      (["03/02/2031 10:00:00", "03/02/2031 11:00:00"], ["2031-03-02", "2031-03-02"]),
      (["12/01/26 10:00:00", "12/32/26 10:00:00", "11/30/26 10:00:00"], ["2026-12-01", "", "2026-11-30"]),
    ])
  func calendar(stamps: [String], dates: [String]) {
    var calendar = LogCalendar()
    calendar.learnDateOrder(from: Array(stamps.map { $0 + " text\n" }.joined().utf8))
    let times = stamps.map { Self.read($0).map { WallTime(nanoseconds: calendar.nanoseconds(of: $0)) } }
    #expect(times.map { String($0?.iso8601.prefix(10) ?? "") } == dates)
  }

  @Test("Other text is no timestamp, and no prefix of a timestamp traps")
  func otherText() {
    for text in [
      "", "12", "10.0.0.1:7000", "12:30", "2031-13-02 18:05:01", "2031-03-02 24:05:01", "9999-01-01 00:00:00",
      "Mars 2 18:05:01",
    ] {
      #expect(Self.read(text) == nil, "\(text)")
    }
    for text in [
      "Sat, 22 Mar 2031 6:05:01.25 PM +01:00[Europe/Berlin]", "2999999999999999999.99",
      "2.9999999999999999999e+09",
    ] {
      for count in 0...text.count { #expect(Self.read(String(text.prefix(count)))?.end ?? 0 <= count) }
    }
  }
}
