import TraceCore

/// What the lines of all servers show about one Raft group.
struct ReplayedGroup {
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

  fileprivate static let leaderMaximum = 64

  /// A server has a slot for each of its files, because their lines are not ordered.
  var slots: [ServerID: [Int]] = [:]
  private var terms: [Term: Leadership] = [:]
  private var replies: [ServerTerm: Replies] = [:]
  /// The latest leaders, each with its last log once it has stopped leading.
  fileprivate var leaders: [(term: Term, slot: Int, log: ShownLog?)] = []
  /// The latest term in which a vote or acknowledgement of each server was delivered.
  var deliveredTerms: [ServerID: (term: Term, witness: Witness, input: Int)] = [:]
  /// Whether a line shows the receipt of entries before their leader's line shows them sent.
  var hasEarlyReceipt = false
  /// The last entry of term 1 that a server showed before that term had a leader, so that the cluster was founded with it.
  var lastFoundingIndex = LogIndex.zero
  var hasVoteInFirstTerm = false
  /// Each server's latest vote request that understates its log.
  var understated: [ServerID: (term: Term, refutation: Refutation)] = [:]
  var secondVotes = SecondVotes()
  var applied = AppliedCommands()
  var unwritten = UnwrittenCommits()
  /// By term; only for servers whose lines may omit messages.
  var matches: [Term: ClaimedMatches] = [:]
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

/// What a step may know about the other servers.
extension Step {
  /// The slot of a server whose lines are in the same input, in the order of cause and effect.
  func slot(of peer: ServerID) -> Int? {
    guard dialect.isOrdered else { return nil }
    return group.slots[peer]?.first { withServer($0, { $0.key?.input }) == input }
  }

  /// Such a server as it is now; nil if its last line shows an earlier state.
  func peer(_ peer: ServerID) -> TrackedState? {
    guard let slot = slot(of: peer), withProcess(slot, { $0.isUpToDate }) else { return nil }
    return carried.implied(inSlot: slot)
  }

  /// The log of a term's leader, which supplies what a message does not show of its entries (Raft §5.3).
  func log(ofLeaderOf term: Term?) -> ShownLog? {
    guard let leader = group.leaders.last(where: { $0.term == term }) else { return nil }
    let isInOffice = carried.implied(inSlot: leader.slot).lastTerm?.value == term
    return leader.log ?? (isInOffice ? withProcess(leader.slot, { $0.log }) : ShownLog())
  }

  func beginLeadership(of term: Term) {
    group.leaders.removeAll { $0.term == term && $0.slot == slot }
    group.leaders.append((term, slot, nil))
    if group.leaders.count > ReplayedGroup.leaderMaximum { group.leaders.removeFirst() }
  }

  /// Keeps a leader's log for the messages that are still in flight.
  func leaveLeadership(mayContinue: Bool = false) {
    guard implied.role == .leader else { return }
    var log = process.log
    if mayContinue { log.forget(after: log.last ?? process.commitFloor) }
    for i in group.leaders.indices where group.leaders[i].slot == slot && group.leaders[i].log == nil {
      group.leaders[i].log = log
    }
  }
}
