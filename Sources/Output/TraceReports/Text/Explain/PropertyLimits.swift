import RaftTraceChecker

/// What the check of a property leaves out, and what it assumes.
enum PropertyLimits {
  static func paragraphs(for kind: PropertyKind) -> [String] { byName[kind.name] ?? [] }

  private static let byName = [
    "LeaderHasQuorum": quorums,
    "CommitQuorum": quorums,
    "ApplyInOrder": [
      "A server's applied lines may skip an index, as for a no-op entry, but not an index at which another server applies a payload.",
      "Skipping such a command is a violation if the trace has every message, or is complete and records appends.",
      "In other traces, the skip gives INCONCLUSIVE, because an apply may be unrecorded. If the trace never records snapshots, and one could explain the skip, it gets only a remark. With \"isComplete\":false and no messages, the skip is ignored.",
    ],
    "AckedSurvives": [
      "The check needs each write's index: its log index, or another number that rises with each write, such as etcd's revision. A write that begins after another was acknowledged must get a higher index.",
      "If a leader itself records a write's successful return, no later leader may create an entry at or before that write's index.",
      "Lines with \"server\":\"(clients)\" are compared only with each other, not with servers' lines.",
    ],
    "Linearizability": [
      "The check allows any initial value for a key, so a read that may precede all writes can return any value. An operation whose outcome is unknown, as after a timeout, may take effect at any time after its call, or never.",
      "In the cases below, some reads are not checked. If the other reads pass, the property is not observable, which still allows CONFORMS.",
      "A key is skipped if a write to it seems unrecorded: a read returns a value that nobody wrote and that cannot be the initial one.",
      "A key is skipped if its operations are in several files, because their order is then unknown.",
      "After an unreadable line, the rest of that history is skipped.",
      "After an operation whose action or written value is not recorded, its key is skipped; if it names no key, all keys are.",
      "The search gives up on very long histories.",
      "Reads after a gap are not checked.",
    ],
  ]

  private static let quorums = [
    "In a complete trace without messages, the quorum is counted in the servers' states. That needs the voters, which --every-step or --voters declares.",
    "After a gap, only elections that begin later and entries that are created later are checked for a quorum.",
  ]
}
