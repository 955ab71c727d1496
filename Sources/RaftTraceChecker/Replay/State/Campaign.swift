/// A server's election in one term, and the leadership that follows from it.
///
/// Raft Figure 2 (Candidates; Leaders).
struct Campaign {
  /// A request by its `rpc` number, which a recorder may count for each peer.
  struct Call: Hashable {
    var peer: ServerID
    var rpc: UInt64
  }

  let term: Term
  /// Whether it began within the trace.
  var isWhole: Bool
  /// Otherwise, the first entry that no follower had acknowledged when the trace began or resumed.
  var firstCountedIndex: LogIndex?
  /// The end of the log in the vote requests, the first of these lines, and its place in an ordered trace.
  var lastLog: LogPosition?
  var request: Witness?
  var moment: Moment?
  var votes: [Supporter] = []
  /// False if it may be no voter of its own configuration (dissertation §4.2.2).
  var needsOwnVote = true
  /// The configurations in which its votes were a quorum; nil if they never were.
  var winningConfigurations: [ConfigurationID]?
  /// The first line that shows it as leader.
  var leads: Witness?

  /// For each follower, the highest index that it may have acknowledged, and the highest that it was sent.
  var acknowledgements: [Supporter] = []
  var sent: [ServerID: LogIndex] = [:]
  /// Whether an acknowledgement did not state its index.
  var hasBareReplies = false
  /// For each follower, the end of its log that a reply may have reported, beyond what the line shows.
  var reportedEnds: [Supporter] = []
  /// For each follower whose own lines may still be unread, the highest index that it was sent before its last reply.
  var possibleEnds: [ServerID: LogIndex] = [:]
  /// The `matchIndex` that the trace showed last for each follower.
  var shownMatches: [Supporter] = []
  /// The last index and the line of each recent request, kept after its response because that may be duplicated.
  var requests: [Call: (reach: LogIndex, line: SourcePosition)] = [:]
  /// The highest index that it may have committed, and the configurations by which it did.
  var committable = LogIndex.zero
  var committingConfigurations: [ConfigurationID] = []
  var checkedCommit = LogIndex.zero
  /// The last entry that is known to be from an earlier term.
  var lastOlder: LogPosition?
  /// Whether one of its requests as leader names the entry of `lastLog` too.
  var confirmsLastLog = false
  /// Its latest change of membership, and its latest change of voters.
  var lastChange: OpenChanges.Change?
  var lastChangeOfVoters: OpenChanges.Change?
  /// Whether a wrong entry, or a wrongly counted vote, was already reported in this term.
  var hasWrongEntry = false
  var hasWrongVote = false

  /// Whether each acknowledgement of an index arrives within the trace.
  func counts(_ index: LogIndex) -> Bool { isWhole || index >= firstCountedIndex ?? LogIndex(.max) }

  /// The followers that may have told the leader that they hold an entry.
  func holders(of index: LogIndex) -> [Supporter] {
    acknowledgements.filter { $0.index >= index }
      + reportedEnds.filter { $0.index >= index && acknowledgements[$0.server]?.index ?? .zero < index }
  }

  func isHeld(_ index: LogIndex, by follower: ServerID) -> Bool {
    max(acknowledgements[follower]?.index ?? .zero, reportedEnds[follower]?.index ?? .zero) >= index
  }
}

extension [Supporter] {
  subscript(server: ServerID) -> Supporter? { first { $0.server == server } }

  /// Replaces what is known about a server.
  mutating func update(_ server: ServerID, through index: LogIndex = .zero, at event: TraceEvent) {
    removeAll { $0.server == server }
    append(Supporter(server: server, index: index, position: event.position))
  }
}
