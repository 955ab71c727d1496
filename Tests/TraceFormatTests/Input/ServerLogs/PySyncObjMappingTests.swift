import Testing

@testable import TraceFormat

/// Lines of applications on PySyncObj, each as the mapping reads it.
@Suite struct PySyncObjMappingTests {
  @Test(
    "Lines become these events",
    arguments: [
      (
        "state changed from CANDIDATE to LEADER in term 4",
        "roleChanged server=file:n1.log after.currentTerm=4 role=leader"
      ),
      (
        "state changed from LEADER to FOLLOWER in term 4",
        "roleChanged server=file:n1.log after.currentTerm=4 role=follower"
      ),
      (
        "state changed from FOLLOWER to CANDIDATE in term 3",
        "campaignStarted server=file:n1.log before.currentTerm=3"
      ),
      (
        #"status {"state": 2, "leader": "10.0.0.2:4321", "raft_term": 4, "log_len": 9}"#,
        "observed server=file:n1.log after.role=leader"
      ),
      (
        #"status {"state": 0, "leader": null, "raft_term": 4, "log_len": 9}"#,
        #"matched, no event: status {"state": 0, "leader": null, "raft_term": 4, "log_len": 9}"#
      ),
      (
        "truncating already-applied log entries from index 63 (last applied: 142) - state machine may differ",
        "logTruncated server=file:n1.log index=63 before.lastApplied=142"
      ),
    ])
  func singleLines(line: String, expected: String) throws {
    let mapping = try #require(LogMappings.builtIn.first { $0.name == "pysyncobj" })
    let lines = try TextLogFixtures.lines("2031-05-02 07:12:57,605 INFO kv [23047]: \(line)", mapping)
    #expect(lines == ["1: \(expected)"])
  }

  @Test(
    "A status shows values that a restart resets only if the process ID reveals restarts",
    arguments: [("4711", "after.currentTerm=4 after.lastApplied=6 after.commitIndex=7"), ("1", "")])
  func status(process: String, expected: String) throws {
    let mapping = try #require(LogMappings.builtIn.first { $0.name == "pysyncobj" })
    let log = #"""
      2031-05-02 07:12:57,605 INFO kv [\#(process)]: status {"state": 0, "leader": null, "raft_term": 4, "log_len": 9, \#
      "last_applied": 1, "commit_idx": 7, "has_quorum": true}
      2031-05-02 07:12:57,705 INFO kv [\#(process)]: status {"state": 0, "leader": "b:1", "raft_term": 4, "log_len": 9, \#
      "last_applied": 6, "commit_idx": 7, "has_quorum": true}
      """#
    let lines = try TextLogFixtures.lines(log, mapping)
    #expect(lines[0] == "1: start server=file:n1.log")
    #expect(lines[1].contains("leaderAssumed") != expected.isEmpty)
    #expect(lines[1].contains(expected))
  }

  @Test("A status of one that has read nothing yet is a start, and its repetition none")
  func starts() throws {
    let mapping = try #require(LogMappings.builtIn.first { $0.name == "pysyncobj" })
    func line(_ message: String) -> String { "2031-05-02 07:12:57,605 INFO kv [1]: \(message)\n" }
    let status = line(
      #"status {"state": 0, "leader": null, "raft_term": 0, "log_len": 1, "last_applied": 1, "commit_idx": 1, "x": 0}"#
    )
    let log = status + status + line("applied put #1 a=x at index 3") + status
    #expect(
      try TextLogFixtures.events(log, mapping).filter { $0.kind == .start }.map(\.position.line) == [1, 4])
  }

  @Test("An apply has what was applied, without the count of the process")
  func applies() throws {
    let mapping = try #require(LogMappings.builtIn.first { $0.name == "pysyncobj" })
    let log = """
      2031-05-02 07:12:57,605 DEBUG kv [7]: applied put #1 a=x y at index 3
      2031-05-02 07:12:58,605 DEBUG kv [8]: applied put #9 a=x y at index 3
      """
    let kinds = try TextLogFixtures.events(log, mapping).map(\.kind)
    #expect(kinds.count == 3)
    #expect(kinds[1] == .start)
    #expect(kinds.first == kinds.last)
  }
}
