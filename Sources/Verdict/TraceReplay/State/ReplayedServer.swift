import TraceCore

/// What Raft's rules imply about one server beyond its `CarriedState`, and what outlasts its restarts.
///
/// What is known holds in every run that shows what the server's lines have shown so far.
struct ReplayedServer {
  private static let campaignMaximum = 16
  /// Its copies share each indirect part until they change it, which matters in a store of many groups.
  static let blank = ReplayedServer()

  var key: HistoryKey?
  var promises = Promises()
  var offered = OfferedEntries()
  @Indirect var following = Following()
  var campaigns: [Campaign] = []
  /// The highest term whose campaign is no longer kept.
  private(set) var forgottenTerm: Term?

  /// Whether the trace has every message of the server since `beginning`.
  var hasEveryMessage = false
  var hadEveryMessage = false
  var beginning: Moment?
  /// Whether the lines of its messages show its exact state.
  var showsEachState = false
  var hasStarted = false
  /// The line of the latest restart; nil during the first incarnation.
  var restart: Witness?
  /// The term at the server's first line if that is a start; any message of a higher term was sent after it.
  var seenSince: Term?
  /// The first term whose votes and acknowledgements all arrive within the trace, and the same for a leader's requests.
  var firstCountedTerm: Term?
  var firstFollowedTerm: Term?
  private(set) var followsGap = false
  /// Whether its steps or messages were followed before that gap.
  private(set) var wasReplayed = false
  /// Whether the running process may still handle a request that arrived in a gap.
  var mayHaveUnseenRequest = false
  /// Whether its configuration was last shown before a gap.
  var mayHaveUnseenConfiguration = false

  /// The latest term in which it has received a vote request.
  var askedTerm = Term.zero
  /// The last index that it was shown to hold before any term.
  var bootstrapIndex = LogIndex.zero
  /// The highest commit index that a leader or a start has given the server; it may have compacted its log up to there.
  private(set) var learnedCommit = LogIndex.zero
  /// The line that raised `learnedCommit` last, and the highest value in any other line.
  @Indirect private var commitSource: (position: SourcePosition, otherwise: LogIndex)?
  /// How far the requests of earlier terms, snapshots and starts allow it to commit.
  var settledCommit = LogIndex.zero
  /// The highest index that it may have committed as leader, and so compacted.
  var ownCommit = LogIndex.zero
  /// The highest commit index that any of its processes has shown, and the highest whose cause was tested.
  var highestCommit = LogIndex.zero
  var checkedCommit = LogIndex.zero
  /// No entry from this index on was committed before the trace began.
  var firstNewIndex = LogIndex(.max)
  /// The last entry of the latest snapshot that a leader has sent.
  @Indirect var sentSnapshot: (last: LogPosition, witness: Witness)?
  /// The TimeoutNow of the highest term that it has received, and whether a campaign has followed it.
  @Indirect var timeoutNow: (term: Term, witness: Witness, isObeyed: Bool)?
  /// Whether a line other than a message shows entries or a snapshot reaching its log.
  var hasOwnLogLines = false
  /// Whether its log was already reported.
  var hasWrongLog = false
  /// The latest term below which a response was reported.
  var refutedTerm: Term?

  /// Only the stored term and the votes outlast a gap; the later lines give new bounds.
  func afterGap(hadEveryStep: Bool) -> ReplayedServer {
    var server = Self.blank
    server.bootstrapIndex = bootstrapIndex
    server.key = key
    server.promises.term = promises.term
    server.promises.votes = promises.votes
    server.wasReplayed = wasReplayed || hasEveryMessage || hadEveryStep
    server.promises.disk = promises.disk
    server.promises.disk.forgetProcess()
    server.hasEveryMessage = hasEveryMessage
    server.hadEveryMessage = hadEveryMessage
    server.showsEachState = showsEachState
    server.hasOwnLogLines = hasOwnLogLines
    server.followsGap = true
    server.mayHaveUnseenRequest = true
    server.mayHaveUnseenConfiguration = true
    return server
  }

  func knownCampaign(_ term: Term?) -> Int? { campaigns.indices.last { campaigns[$0].term == term } }

  /// The index of a term's campaign, which is added if needed; nil if it is too old.
  mutating func campaign(_ term: Term) -> Int? {
    if let k = knownCampaign(term) { return k }
    if campaigns.count == Self.campaignMaximum,
      let oldest = campaigns.indices.min(by: { campaigns[$0].term < campaigns[$1].term })
    {
      forgottenTerm = max(forgottenTerm ?? .zero, campaigns.remove(at: oldest).term)
    }
    if let forgottenTerm, term <= forgottenTerm { return nil }
    campaigns.append(Campaign(term: term, isWhole: firstCountedTerm.map { term >= $0 } ?? false))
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
    commitSource.flatMap { $0.position == request.line.position ? $0.otherwise : nil } ?? learnedCommit
  }
}

/// The place of a line in an ordered input.
struct Moment {
  var input: Int
  var count: Int
}
