import RaftTraceTestSupport
import Testing

@Suite("explain has what the manual leaves to it")
struct ExplainManualTests {
  private static func glossary() throws -> [[String]] {
    let rows = try PackageFile.text("Documentation/Glossary.md").matches(of: /\n\| ([a-z ]+) \| (.*) \|/)
    return rows.dropFirst().map { [String($0.1), String($0.2)] }
  }

  private func explanation(of name: String) throws -> String {
    try Sandbox().run("raft-trace explain '\(name)'").words
  }

  @Test(
    "A word has the meaning that the glossary gives it", arguments: TestScale.sample(try glossary(), quick: 3)
  )
  func word(row: [String]) throws {
    #expect(try explanation(of: row[0]).contains("\(row[0]) – \(row[1]) "))
  }

  @Test("Each reason for INCONCLUSIVE in the schema is listed and explained")
  func reasons() throws {
    let schema = try PackageFile.text("Documentation/report.schema.json")
    let sentence = try #require(schema.firstMatch(of: /The reason's name, such as ([^.]*)\./)).1
    let names = sentence.replacing(" or ", with: ", ").split(separator: ", ").map(String.init)
    let list = try explanation(of: "inconclusive")
    let known = try Sandbox().run("raft-trace explain --list").output.split(separator: "\n").map(String.init)
    #expect(names.contains("undecidedLifetime"))
    for name in names { #expect(list.contains("• \(name): ") && known.contains(name), "\(name)") }
  }

  @Test(
    "A topic has its limit or its remedy", .long,
    arguments: [
      ("damage", "--allow accepts such a violation, but never damage"),
      ("undecidedLifetime", "Add the log that the report names"),
      ("filesNotAdjacent", "Download overlapping periods"), ("order", "• timeGoesBack: "),
      ("CommitLatency", "Limit: A quantile may be up to 12.5% too high"),
      ("ApplyInOrder", "may skip an index, as for a no-op entry"), ("CommitQuorum", "After a gap"),
      ("Linearizability", "A key is skipped if its operations are in several files"),
      ("AckedSurvives", "must get a higher index"), ("trouble", "• slowDisk: "),
      ("condition", "• cut off: it cannot reach a majority"),
      ("stamp", "PNG: the text chunk Software"), ("openraft", "allows several leaders per term"),
    ])
  func movedText(name: String, text: String) throws {
    #expect(try explanation(of: name).contains(text))
  }
}
