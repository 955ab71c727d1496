import TraceCore

/// What the messages of all servers show about one Raft group.
struct MessageGroup {
  struct ServerTerm: Hashable {
    var server: ServerID
    var term: Term
  }

  /// A vote or acknowledgement that arrived, which proves that its sender had stored what it promises.
  struct Delivery {
    var index: LogIndex
    var witness: Witness
    var input: Int
  }

  /// What one follower's replies of one term say about its log.
  struct Replies {
    var input: Int
    /// The highest index that it has acknowledged.
    var acknowledged = LogIndex.zero
    /// The highest index that it had acknowledged when it sent a reply that shows less.
    var implied = LogIndex.zero
  }

  /// The highest index that the leader of each term has sent, and whether a line shows the receipt of more.
  var sentIndices: [Term: LogIndex] = [:]
  var hasEarlyReceipt = false
  var replies: [ServerTerm: Replies] = [:]
  /// The last entry of term 1 that a server showed before that term had a leader, so that the cluster was founded with it.
  var lastFoundingIndex = LogIndex.zero
  /// When the campaign of each term's leader began, in an ordered input.
  var elections: [Term: MessageServer.Moment] = [:]
  /// The last index with which each term's leader was elected, in an ordered input; no later entry was committed before.
  var electionLogs: [Term: LogIndex] = [:]
  /// The heartbeats that followers have accepted without the previous entry, unless a later request has brought it.
  var unfounded: [ServerTerm: FollowerCommits.Unfounded] = [:]
  /// The recent applied entries, by their index modulo `AppliedEntries.window`.
  var applied: [UInt64: AppliedEntries.First] = [:]
  /// Whether two servers have applied different entries at one index.
  var hasDiverged = false
  /// Each server's latest vote request that understates its log.
  var understated: [ServerID: MessageFinding] = [:]
  /// Whether some state shows that a server may have voted.
  var showsVotes = false
  /// The highest index that the leader of each term may have committed.
  var commitLimits: [Term: LogIndex] = [:]
  var deliveredAcknowledgements: [ServerTerm: Delivery] = [:]
  var deliveredVotes: [ServerTerm: Delivery] = [:]
  /// The latest term in which a vote or acknowledgement of each server was delivered.
  var deliveredTerms: [ServerID: (term: Term, delivery: Delivery)] = [:]

  /// Whether the leader of a term up to this one may have committed an index.
  func mayHaveCommitted(_ index: LogIndex, through term: Term) -> Bool {
    commitLimits.contains { $0.key <= term && $0.value >= index }
  }
}
