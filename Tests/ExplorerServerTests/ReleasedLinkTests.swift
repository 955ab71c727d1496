import RaftTraceTestSupport
import Testing

@testable import ExplorerServer

@Suite("Links that an earlier release wrote")
struct ReleasedLinkTests {
  @Test func `Each link opens with all its steps, and shows the same roles and terms`() throws {
    let rows = try PackageFile.text("Tests/Fixtures/Released/whiteboard-818a40e2.tsv").split(separator: "\n")
    #expect(!rows.isEmpty)
    for row in rows {
      let columns = row.split(separator: "\t").map(String.init)
      let board = try Board(address: columns[0])
      #expect(board.steps.count == Int(columns[1]))
      #expect(board.servers.map { "\($0.name):\($0.role):\($0.term)" }.joined(separator: " ") == columns[2])
    }
  }
}
