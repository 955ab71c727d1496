import TraceCore

/// One server, as far as its messages show it.
struct MessageServer {
  /// The requests of the latest term in which the server has heard from a leader.
  struct Following {
    var term = Term.zero
    /// The highest index that these requests cover, and their highest commit index.
    var reach = LogIndex.zero
    var leaderCommit = LogIndex.zero
    /// The latest request that covers less than an earlier one, after which a faulty follower truncates its log.
    var shortRequest: (reach: LogIndex, witness: Witness)?
    /// Whether the server has rejected a request although it had acknowledged the preceding entry.
    var hasRejected = false
    /// Whether the server was already reported for staying in an earlier term.
    var hasKeptTerm = false
  }

  /// The server's election in one term, and what follows from it.
  struct Campaign {
    let term: Term
    /// The end of the log in the vote requests, the first of these lines, and its place in an ordered trace.
    var lastLog: LogPosition?
    var request: Witness?
    var moment: Moment?
    var votes: [Supporter] = []
    /// False if it may be no voter of its own configuration (dissertation §4.2.2).
    var needsOwnVote = true
    /// The line in which the server votes for another server in this term.
    var otherVote: (candidate: ServerID, witness: Witness, restart: Witness?)?
    /// The first request that it sends as leader.
    var leads: Witness?
    /// For each follower, the highest index that it may have acknowledged, and the highest that it was sent.
    var acknowledgements: [Supporter] = []
    var sent: [ServerID: LogIndex] = [:]
    /// For each follower, the end of its log that a reply may have reported, beyond what the line shows.
    var reportedEnds: [Supporter] = []
    /// For each follower whose own lines may still be unread, the highest index that it was sent before its last reply.
    var possibleEnds: [ServerID: LogIndex] = [:]
    /// The configurations in which its votes were a quorum; nil if they never were.
    var winningConfigurations: [ConfigurationID]?
    /// The highest index that it may have committed, and the configurations by which it did.
    var committable = LogIndex.zero
    var committingConfigurations: [ConfigurationID] = []
    /// Its latest change of membership, and its latest change of voters.
    var lastChange: MessageReplay.Change?
    var lastChangeOfVoters: MessageReplay.Change?
    /// The last index and the line of each recent request, kept after its response because that may be duplicated.
    var requests: [Call: (reach: LogIndex, line: SourcePosition)] = [:]
    /// The highest index of an entry that is known to be from an earlier term.
    var lastOlder: LogPosition?
    var checkedCommit = LogIndex.zero
    /// Whether a wrong entry was already reported in this term.
    var hasWrongEntry = false
  }

  /// A request by its `rpc` number, which a recorder may count for each peer.
  struct Call: Hashable {
    var peer: ServerID
    var rpc: UInt64
  }

  /// The place of a line in an ordered input.
  struct Moment {
    var input: Int
    var count: Int
  }

  private static let campaignMaximum = 16

  var input = 0
  var open = OpenRequests()
  var sender = OutdatedTerms.Sender()

  /// Whether the trace has every message of the server since a start, and `Replay` does not check them against its state.
  var isFollowed = false
  var wasFollowed = false
  var startCount = 0
  var firstStart: Moment?
  /// The line of the latest restart; nil during the first incarnation.
  var restart: Witness?

  var promises = Promises()
  /// The last entry that the log holds for certain; a request of a later term may remove it.
  var held: Promises.Match?
  var possible = PossibleLog()
  var following = Following()
  var commits = FollowerCommits()
  var applied = AppliedEntries()
  /// Whether a line other than a message shows entries or a snapshot reaching its log.
  var hasOwnLogLines = false
  /// The latest term in which it has received a vote request.
  var askedTerm = Term.zero
  /// The latest state of the running process.
  var shown: (state: Observation, witness: Witness)?
  /// Whether the log in its state was already reported.
  var hasWrongLog = false
  /// The latest term below which a response was reported.
  var refutedTerm: Term?
  var proposal: MessageReplay.Proposal?
  /// The latest change that it proposed as the sole voter, in a term that no line has shown yet.
  var soleChange: MessageReplay.Change?
  var removedEntry: MessageReplay.RemovedEntry?
  var reads: [MessageReplay.Read] = []
  /// The TimeoutNow of the highest term that it has received, and whether a campaign has followed it.
  var timeoutNow: (term: Term, witness: Witness, isObeyed: Bool)?
  var inputs = RecentInputs()
  /// The latest entry that it has committed as leader by counting its own copy, which was therefore on its disk.
  var counted: Promises.Match?
  /// The highest commit index that a leader or a start has given the server; it may have compacted its log up to there.
  private(set) var learnedCommit = LogIndex.zero
  /// The line that raised `learnedCommit` last, and the highest value in any other line.
  private var commitSource: (position: SourcePosition, otherwise: LogIndex)?
  /// The highest index that it may have committed as leader, and so compacted.
  var ownCommit = LogIndex.zero
  /// No entry from this index on was committed before the trace began.
  var firstNewIndex = LogIndex(.max)
  var checkedCommit = LogIndex.zero

  var campaigns: [Campaign] = []
  /// The highest term whose campaign is no longer kept.
  private var forgottenTerm: Term?

  /// The index of a term's campaign in `campaigns`, which is added if needed; nil if it is too old.
  mutating func campaign(_ term: Term) -> Int? {
    if let k = campaigns.lastIndex(where: { $0.term == term }) { return k }
    if campaigns.count == Self.campaignMaximum,
      let oldest = campaigns.indices.min(by: { campaigns[$0].term < campaigns[$1].term })
    {
      forgottenTerm = max(forgottenTerm ?? .zero, campaigns.remove(at: oldest).term)
    }
    if let forgottenTerm, term <= forgottenTerm { return nil }
    campaigns.append(Campaign(term: term))
    return campaigns.count - 1
  }

  /// The campaign of the latest term that the server has led, which is at least that of a given campaign.
  func latestLeadership(since k: Int) -> Int {
    campaigns.indices.reduce(k) { latest, other in
      // An acknowledgement may be logged before its request.
      let hasLed = campaigns[other].leads != nil || !campaigns[other].acknowledgements.isEmpty
      return hasLed && campaigns[other].term > campaigns[latest].term ? other : latest
    }
  }

  mutating func learn(commit: LogIndex, at position: SourcePosition) {
    if commit > learnedCommit {
      commitSource = (position, learnedCommit)
      learnedCommit = commit
    } else if let otherwise = commitSource?.otherwise, commit > otherwise {
      commitSource?.otherwise = commit
    }
  }

  /// The highest commit index that the server may have learned from any line but that of a request.
  func learnedCommit(besides request: OpenRequest) -> LogIndex {
    commitSource.flatMap { $0.position == request.position ? $0.otherwise : nil } ?? learnedCommit
  }

  /// Raises the entry that the log holds for certain, unless a leader of a later term may have removed it since.
  mutating func hold(_ match: Promises.Match) {
    guard match.term >= following.term, let term = match.entryTerm else { return }
    if let held, let heldTerm = held.entryTerm, held.restart == nil || !match.isAcknowledged,
      LogPosition(term: heldTerm, index: held.index) >= LogPosition(term: term, index: match.index)
    {
      return
    }
    held = match
  }
}
