import Testing

@testable import TraceFormat

/// What a log of NuRaft becomes.
@Suite struct NuRaftMappingTests {
  private static func mapping() throws -> LogMapping {
    try #require(LogMappings.builtIn.first { $0.name == "nuraft" })
  }

  @Test("Applied entries that are rolled back are committed entries that are removed")
  func lines() throws {
    let log = #"""
      2031.06.01 10:00:00.000001 [ 77 ] {} <Debug> RaftInstance: commit upto 90, current idx 88
      2031.06.01 10:00:00.000002 [ 77 ] {} <Warning> RaftInstance: rollback sm commit index from 90 to 71
      """#
    let expected = #"""
      1: matched, no event: commit upto 90, current idx 88
      2: observed server=file:n1.log after.commitIndex=90; logTruncated server=file:n1.log index=72; observed server=file:n1.log after.commitIndex=71
      """#
    #expect(try TextLogFixtures.lines(log, Self.mapping()).joined(separator: "\n") == expected)
  }
}
