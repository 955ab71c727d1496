import Testing

@testable import TraceFormat

/// Mappings that the user names beside those that come with raft-trace.
@Suite struct OwnMappingTests {
  private static let log = Array(
    """
    {"ts":"2031-04-05T10:00:01.000Z","msg":"a1 became follower at term 2"}
    {"ts":"2031-04-05T10:00:02.000Z","msg":"a1 became candidate at term 3"}
    {"ts":"2031-04-05T10:00:03.000Z","msg":"a1 became leader at term 3"}

    """.utf8)

  private static func guess(_ rule: String) throws -> String {
    let mapping = try TextLogFixtures.mapping(
      """
      lines:
        - json: msg
      rules:
        - line: "\(rule)"
          event: observed
      """)
    return try FormatTable(mappings: [mapping]).guess(log, file: "n1.log").name
  }

  @Test("Logs that have the form of a log that one's own mapping knows are read by it too")
  func together() throws {
    let mapping = try TextLogFixtures.mapping(
      """
      lines:
        - json: msg
      rules:
        - line: "{server} sleeps in term {currentTerm}"
          event: observed
      """)
    let sleeper = Array(#"{"msg":"b1 sleeps in term 2"}\#n"#.utf8)
    let prose = Array(
      "2031-04-05T10:00:01Z [INFO]  raft: entering candidate state: node=\"Node at c:1 [Candidate]\" term=7\n"
        .utf8)
    let input = try TraceInput(
      sources: [(Self.log, "n1.log"), (sleeper, "n2.log"), (prose, "n3.log")].map {
        ByteSource(bytes: $0.0, name: $0.1)
      }, table: FormatTable(mappings: [mapping]), symbols: TraceSymbols())
    #expect(input.files.map(\.format.name) == ["test", "test", "hashicorp"])
  }

  @Test("A mapping of one's own is taken where it knows any line, though a built-in one knows more")
  func own() throws {
    #expect(try FormatTable().guess(Self.log, file: "n1.log").name == "etcd")
    #expect(try Self.guess("{server} became leader at term {currentTerm}") == "test")
    #expect(try Self.guess("{server} sleeps in term {currentTerm}") == "etcd")
  }
}
