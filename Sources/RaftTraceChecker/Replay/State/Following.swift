/// The requests of the latest term in which a server has heard from a leader.
///
/// Raft Figure 2 (AppendEntries RPC). A value that a request does not show may be arbitrarily high.
struct Following {
  /// A request that had to be rejected.
  struct Refusal {
    var reach: LogIndex
    var previous: Cited<LogPosition>
    /// The term of the follower's own entry there; nil if it is missing or unknown.
    var ownTerm: Term?
    /// Where the follower's log ended.
    var last: LogIndex?
  }

  /// The requests that the running process may have accepted, judging by its log when they arrived.
  struct Acceptable {
    var reach = LogIndex.zero
    var leaderCommit = LogIndex.zero
    /// The highest leaderCommit in heartbeats that need no consistency check.
    var heartbeatCommit = LogIndex.zero
    var refusals: [Refusal] = []
  }

  static let refusalMaximum = 64

  var term = Term.zero
  /// The highest index that the requests cover, with its line, and their highest commit index.
  var reach = LogIndex.zero
  var farthest: Cited<LogIndex>?
  var leaderCommit = LogIndex.zero
  /// The highest index in the requests that no process of the server had to reject.
  var unrefusedReach = LogIndex.zero
  /// The latest request with that commit index.
  var commitRequest: Cited<Message>?
  var acceptable = Acceptable()
  /// The index up to which its responses say that its log matches the leader's.
  var matched = LogIndex.zero
  var unfounded: UnfoundedMatch?
  /// The latest request that covers less than an earlier one, after which a faulty follower truncates its log.
  var shortRequest: (reach: LogIndex, witness: Witness)?
  /// Whether the server has rejected a request although it had acknowledged the preceding entry.
  var hasRejected = false
  /// Whether the server was already reported for staying in an earlier term.
  var hasKeptTerm = false
}
