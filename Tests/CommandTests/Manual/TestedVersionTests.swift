import RaftTraceTestSupport
import Testing

@Suite("The versions that the manual calls tested are among those that formats lists")
struct TestedVersionTests {
  private func numbers(_ version: Substring) -> [Int] { version.split(separator: ".").compactMap { Int($0) } }

  /// Whether a version is in a range whose ends may be less precise, as 3.5.1 is in "2 to 3.5".
  private func isWithin(_ version: [Int], from lowest: [Int], to highest: [Int]) -> Bool {
    !version.lexicographicallyPrecedes(lowest)
      && !highest.lexicographicallyPrecedes(version.prefix(highest.count))
  }

  @Test func forEverySystem() throws {
    let formats = try Sandbox().run("raft-trace formats").output.split(separator: "\n")
    let page = try PackageFile.text("Documentation/Inputs.md")
    let tables = try #require(page.firstMatch(of: #/(?s)## Server logs.*?### /#)).0
    var count = 0
    // After a semicolon, and for JRaft, the page has the versions of the programs that use a library.
    for row in tables.matches(of: /\n\| `([a-z-]+)` \| ([^|;]*)/) where row.1 != "jraft" {
      let title = try #require(formats.first { $0.hasPrefix("\(row.1) ") }, "\(row.1)")
      guard let range = title.firstMatch(of: #/ (\d[\d.]*)(?: to (\d[\d.]*)| (and later))?/#) else {
        continue
      }
      let highest = range.3 == nil ? numbers(range.2 ?? range.1) : []
      for version in row.2.matches(of: /\d+\.[\d.]+/).map(\.0) {
        count += 1
        #expect(isWithin(numbers(version), from: numbers(range.1), to: highest), "\(version): \(title)")
      }
    }
    #expect(count > 20)
  }
}
