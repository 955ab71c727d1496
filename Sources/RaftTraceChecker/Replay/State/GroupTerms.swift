/// What the lines of all servers show about the terms and the replies of one Raft group.
struct GroupTerms {
  /// What is known about the leader of a term.
  struct Leadership {
    /// When its campaign began, and the last index with which it was elected, in an ordered input.
    var election: Moment?
    var lastElectedIndex: LogIndex?
    /// The highest index that it has sent, and the highest that it may have committed.
    var sentIndex = LogIndex.zero
    var commitLimit = LogIndex.zero
  }

  /// One server's responses of one term.
  struct Replies {
    var input: Int?
    /// The highest index that it has acknowledged.
    var acknowledged = LogIndex.zero
    /// The highest index that it had acknowledged when it sent a reply that shows less.
    var implied = LogIndex.zero
    /// The lines in which its first consent, its vote and its highest acknowledgement arrive, which prove them stored.
    var deliveredConsent: Witness?
    var deliveredVote: Witness?
    var deliveredEntry: (index: LogIndex, witness: Witness)?
  }

  struct ServerTerm: MixedKey {
    var server: ServerID
    var term: Term

    var mixed: UInt64 { term.rawValue << 16 ^ UInt64(server.rawValue) }
  }

  /// A server has a slot for each of its files, because their lines are not ordered.
  var slots: [ServerID: [Int]] = [:]
  private var terms: [Term: Leadership] = [:]
  private var replies: [ServerTerm: Replies] = [:]
  /// The latest term in which a vote or acknowledgement of each server was delivered.
  var deliveredTerms: [ServerID: (term: Term, witness: Witness, input: Int)] = [:]
  /// Whether a line shows the receipt of entries before their leader's line shows them sent.
  var hasEarlyReceipt = false
  /// The last entry of term 1 that a server showed before that term had a leader, so that the cluster was founded with it.
  var lastFoundingIndex = LogIndex.zero
  var hasVoteInFirstTerm = false
  /// Whether some state shows that a server may have voted.
  var showsVotes = false
  var showsVoteResponses = false
  var showsAcknowledgements = false
  /// Whether a server was reported for using another configuration than its latest.
  var hasWrongConfiguration = false

  subscript(term: Term) -> Leadership {
    get { terms[term] ?? Leadership() }
    _modify { yield &terms[term, default: Leadership()] }
  }

  subscript(server: ServerID, term: Term) -> Replies {
    get { replies[ServerTerm(server: server, term: term)] ?? Replies() }
    _modify { yield &replies[ServerTerm(server: server, term: term), default: Replies()] }
  }

  /// Whether the leader of a term up to this one may have committed an index.
  func mayHaveCommitted(_ index: LogIndex, through term: Term) -> Bool {
    // The latest leaders have committed most, so they usually spare the search.
    let isRecent = [term, term.previous].contains { terms[$0].map { $0.commitLimit >= index } ?? false }
    return isRecent || terms.contains { $0.key <= term && $0.value.commitLimit >= index }
  }
}
