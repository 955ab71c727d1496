import RaftTraceChecker
import Testing
import TraceFormat

@Suite struct CauseVariantTests {
  private func cause(of error: String, row: String) throws -> Cause {
    let table = try CauseTable(
      rows: MappingNode.root(of: "- {\(row)}", file: "own.yaml"), extending: .builtIn)
    var match = try #require(table.match(error.utf8))
    match.narrow(by: Array(error.utf8))
    return match.cause
  }

  @Test func aMappingAddsVariants() throws {
    let row = "name: DiskFull, variants: [{when: 'write {path}: no', detail: 'It holds {path}.'}]"
    let found = try cause(of: "Write /data/Log: no space left on device", row: row)
    #expect(found.detail.map(\.text).joined() == "It holds /data/Log.")
    #expect(try cause(of: "no space left on device", row: row).detail.isEmpty)
  }

  @Test func theTextsOfAMappingWinOverBuiltInVariants() throws {
    let error = "certificate has expired: current time 1 is before 2"
    #expect(try cause(of: error, row: "name: CertificateExpired, summary: old").summary == "old")
    let extended = try cause(of: error, row: "name: CertificateExpired, words: [too old]")
    #expect(extended.summary == "certificate not yet valid")
  }

  @Test(arguments: [
    "detail: Full.", "when: full, detail: '{path}'", "when: full, says: Full.",
    "when: full, summary: a, repair: Go.",
  ])
  func anIncompleteVariantIsRejected(variant: String) {
    #expect(throws: MappingError.self) {
      try cause(of: "enospc", row: "name: DiskFull, variants: [{\(variant)}]")
    }
  }
}
