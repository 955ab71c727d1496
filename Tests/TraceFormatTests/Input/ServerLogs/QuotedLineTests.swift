import Testing

@testable import ServerLogs
@testable import TraceFormat

/// Lines as people paste them, with something before and behind them.
@Suite struct QuotedLineTests {
  private static let mapping = """
    lines:
      - text: "kvd{time:date} {message}"
      - text: "{time:date} {_:word} | {message}"
      - json: msg
      - text: "{message}"
    rules:
      - line: "{server} leads in {currentTerm}"
        event: roleChanged
        set: {role: leader}
    """

  @Test(
    "A line is found after the text that precedes it in a quotation",
    arguments: [
      "   ", "\t", "> ", ">>> ", "* ", "`", "\"", "host-7: ", "host-7 ", "host-7:     ",
      "(member-2) (19803): ",
      "\tLine 3720: ", "6960838 ", "INFO[0012] ", "\u{1b}[0m", "\u{1b}[0;32m",
      "[thread-8] INFO a.b.Class - [n1] STDERR: ",
      "[bundle-39]/server.log     |", "   2031-11-23T07:00:42.123456789Z stderr F ",
    ])
  func before(_ prefix: String) throws {
    let mapping = try TextLogFixtures.mapping(Self.mapping)
    for line in [
      "kvd2031/04/05 10:09:30 b leads in 2", "2031-04-05 10:09:30.12 I | b leads in 2",
      #"{"msg":"b leads in 2"}"#,
    ] {
      #expect(
        try TextLogFixtures.lines(prefix + line, mapping) == [
          "1: roleChanged server=b after.currentTerm=2 role=leader"
        ])
    }
  }

  @Test(
    "Blanks, what ends a colour, and a quotation mark like that before the line are no part of its last value"
  )
  func afterPrefix() throws {
    let mapping = try TextLogFixtures.mapping(Self.mapping)
    for (prefix, suffix) in [
      ("", " "), ("", "\t "), ("", "\u{1b}[0m"), ("\"", "\""), ("`", "` "), ("'", "'"),
    ] {
      let line = prefix + "kvd2031/04/05 10:09:30 b leads in 2" + suffix
      #expect(
        try TextLogFixtures.lines(line, mapping) == [
          "1: roleChanged server=b after.currentTerm=2 role=leader"
        ])
    }
  }

  @Test("A message without anything of its dialect around it is one only by itself, or in the journal")
  func bare() throws {
    let mapping = try TextLogFixtures.mapping(Self.mapping)
    #expect(try TextLogFixtures.events("b leads in 2", mapping).count == 1)
    #expect(try TextLogFixtures.events("Nov 23 07:00:42 h kvd[47]: b leads in 2", mapping).count == 1)
    #expect(
      try TextLogFixtures.events("2031/04/05 01:44:30 raft.go:506: INFO: b leads in 2", mapping).isEmpty)
  }

  @Test("A line that Docker wrote into JSON, or that was taken from a page, is read")
  func packed() throws {
    let mapping = try TextLogFixtures.mapping(Self.mapping)
    let lines = [
      #"{"log":"{\"msg\":\"b leads in 2\"}\n","stream":"stderr","time":"2031-04-05T10:09:30.1Z"}"#,
      #"{"log":"kvd2031/04/05 10:09:30 b leads in 2\r\n","stream":"stderr","time":"2031-04-05T10:09:30.1Z"}"#,
      "<pre>{&quot;msg&quot;:&quot;b leads in 2&quot;}",
    ]
    #expect(mapping.recognizedLines(in: PageText.plain(Array(lines.joined(separator: "\n").utf8))) == 3)
    for line in lines {
      #expect(
        try TextLogFixtures.lines(line, mapping) == [
          "1: roleChanged server=b after.currentTerm=2 role=leader"
        ])
    }
  }
}
