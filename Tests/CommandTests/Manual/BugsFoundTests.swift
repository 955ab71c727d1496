import Foundation
import RaftTraceTestSupport
import Testing

@Suite("The bugs that were found in public libraries", .long)
struct BugsFoundTests {
  private static let folder = "Documentation/Bugs"

  private static func traces() throws -> [String] {
    try FileManager.default.contentsOfDirectory(atPath: "\(PackageFile.root)/\(folder)").sorted()
  }

  @Test("The page quotes the report on each trace, and the trace fails in CI", arguments: try traces())
  func trace(_ name: String) throws {
    let link = "](Bugs/\(name))"
    let row = try #require(
      PackageFile.text("Documentation/BugsFound.md").split(separator: "\n").first { $0.contains(link) })
    let quotation = try #require(row.firstMatch(of: /\[([^\[]+)\]\(Bugs/)).1
    let outcome = try Sandbox().run("raft-trace check --fail-on step \(Self.folder)/\(name)")
    let screen = outcome.output.split(whereSeparator: \.isWhitespace).joined(separator: " ")
    #expect(outcome.status == 1 && screen.prefix(160).contains(quotation), "\(outcome)")
    #expect(screen.hasPrefix(row.contains("a deviation") ? "CONFORMS" : "VIOLATES"), "\(outcome)")
  }
}
