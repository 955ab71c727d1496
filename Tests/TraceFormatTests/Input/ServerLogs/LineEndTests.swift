import Testing

@testable import TraceFormat

@Suite("Text at the end of a line does not choose its rule")
struct LineEndTests {
  private static let rules = """
    tables: {yes: {"true}": leader}}
    rules:
      - line: "{server} answers {{VoteGranted:{role:yes}"
        event: roleChanged
      - line: "{server} {_:rest}"

    """

  @Test(
    "The first rule that fits is taken though the line ends with blanks or colours",
    arguments: ["", " ", " \t", "\u{1b}[0m"])
  func ends(_ end: String) throws {
    let mapping = try TextLogFixtures.text(Self.rules)
    #expect(
      try TextLogFixtures.lines("n1 answers {VoteGranted:true}\(end)", mapping) == [
        "1: roleChanged server=n1 role=leader"
      ])
  }

  @Test("A rule that ends with a blank matches its lines, and a mapping test lists rules that matched none")
  func unused() throws {
    let mapping = try TextLogFixtures.text(
      "rules:\n  - line: \"{server} leads \"\n    event: start\n  - line: \"{server} {_:rest}\"\n  - line: x\n"
    )
    var test = MappingTest(
      LineReader(ByteSource(bytes: Array("n1 leads \n".utf8), name: "n1.log")), mapping: mapping)
    #expect(try test.next()?.description == "1: start server=n1")
    #expect(test.linesOfUnusedRules == [8, 9])
  }
}
