import RaftTraceChecker

/// What the messages of the tester of MIT's Raft lab mean, and where the bug usually is.
enum TesterMessages {
  private static let differentCommands = ["commit index=", "committed values", "wrong value"]

  private static let table: [(phrases: [String], meaning: String)] = [
    (
      ["(>1) leaders"],
      "Two leaders in one term violate ElectionSafety. Check that a server votes once per term, and that a candidate ignores replies from an earlier term."
    ),
    (
      ["apply out of order"],
      "A server skipped or repeated an index, which violates ApplyInOrder. Send on applyCh from one goroutine only, and set lastApplied when a snapshot is installed."
    ),
    (
      differentCommands,
      "Different commands at one index violate StateMachineSafety. Check the consistency check of heartbeats, the follower's commit index, and the rules for votes and commits in §5.4."
    ),
    (
      ["failed to reach agreement", "decided for index"],
      "A command was not applied by enough servers in time. Look for elections that never end, or a nextIndex that backs up too slowly."
    ),
    (
      ["expected one leader"],
      "No connected server became leader in time. Check that election timeouts are randomized, and that no lock is held during an RPC."
    ),
    (
      ["expected no leader"],
      "A server claimed to be leader without a reachable majority. Check how votes are counted, and that a higher term ends leadership."
    ),
    (
      ["committed but no majority"],
      "An entry was applied without a majority, which violates CommitQuorum. Check when matchIndex advances."
    ),
    (
      ["disagree on term", "term changed too often"],
      "Elections continued on a healthy network. Check that heartbeats reset the election timer."
    ),
    (["too many RPC", "too many or few RPC"], "This is a limit on traffic, not a rule of Raft."),
    (["Log size too large"], "The persisted state was not trimmed after a snapshot."),
    (["DATA RACE", "race detected"], "Go's race detector found shared state that is used without a lock."),
    (
      ["test timed out", "longer than 120 seconds"],
      "The test did not finish. The stack traces in its output show what was waiting."
    ),
  ]

  /// The rules whose unproven breach would explain a message.
  static func suspectedRules(for message: String) -> [Rule] {
    if message.contains("apply out of order") { return [.appliedInOrder] }
    return differentCommands.contains { message.contains($0) } ? [.acceptNeedsPrevious] : []
  }

  /// One or two sentences; nil for an unknown message.
  static func meaning(of message: String) -> String? {
    table.first { $0.phrases.contains { message.contains($0) } }?.meaning
  }
}
