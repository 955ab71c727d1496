import Testing

@testable import TraceFormat

@Suite struct TimestampTests {
  private static func read(_ text: String) -> Timestamp? {
    let bytes = Array(text.utf8)
    return Timestamp.read(bytes.span)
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

  @Test("Spellings without a zone are read as they stand")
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
