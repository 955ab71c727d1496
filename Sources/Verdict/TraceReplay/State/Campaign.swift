import TraceCore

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

/// Counts the responses that reach a candidate or a leader.
extension Step {
  private static let recentRequestMaximum = 4096

  func noteSent(_ reach: LogIndex, to peer: ServerID, _ k: Int) {
    let term = server.campaigns[k].term
    server.campaigns[k].sent[peer] = max(server.campaigns[k].sent[peer] ?? .zero, reach)
    group[term].sentIndex = max(group[term].sentIndex, reach)
    guard let rpc = event.rpc else { return }
    if server.campaigns[k].requests.count == Self.recentRequestMaximum { server.campaigns[k].requests = [:] }
    let call = Campaign.Call(peer: peer, rpc: rpc)
    let earlier = server.campaigns[k].requests[call]?.reach ?? .zero
    server.campaigns[k].requests[call] = (max(earlier, reach), event.position)
  }

  /// The request that the event's response answers.
  func request(to peer: ServerID, _ k: Int) -> (reach: LogIndex, line: SourcePosition)? {
    event.rpc.flatMap { server.campaigns[k].requests[Campaign.Call(peer: peer, rpc: $0)] }
  }

  func receiveResponse(_ message: Message) {
    guard message.body.isChecked, message.source != event.server || !server.hasEveryMessage else { return }
    guard showsEachPromise || process.election != nil else {
      return noteDelivery(of: message, through: message.body.reachedIndex ?? .zero)
    }
    if message.body.type == .requestVoteResponse { group.showsVoteResponses = true }
    if message.body.type == .appendEntriesResponse { group.showsAcknowledgements = true }
    let mayBeConsent = message.body.isPositive != false
    guard let term = message.term.value else {
      // The response may count for any campaign, even for one that no line has shown yet.
      let knowsCampaign = implied.role?.isActive == true && server.knownCampaign(implied.term) != nil
      if isComplete, !knowsCampaign, !isCorrected { server.firstCountedTerm = nil }
      for k in server.campaigns.indices where mayBeConsent { count(message, k) }
      return
    }
    if mayBeConsent, let k = server.campaign(term) { count(message, k) }
    if server.hasEveryMessage, message.body.type == .appendEntriesResponse, let k = server.knownCampaign(term)
    {
      noteReportedEnd(of: message.source, k)
    }
  }

  private func count(_ message: Message, _ k: Int) {
    let peer = message.source
    if message.body.type == .requestVoteResponse {
      if server.campaigns[k].votes[peer] == nil { server.campaigns[k].votes.update(peer, at: event) }
      noteDelivery(of: message, through: .zero)
      guard server.hasEveryMessage else { return }
      server.offered.noteMayLead(server.campaigns[k].term)
      return countVotes(k)
    }
    let match = has(.acknowledgesLastIndex) && !isComplete ? nil : message.body.reachedIndex
    let certain = match ?? request(to: peer, k)?.reach
    if message.body.type == .appendEntriesResponse { noteDelivery(of: message, through: certain ?? .zero) }
    if match == nil { server.campaigns[k].hasBareReplies = true }
    let index = certain ?? (server.hasEveryMessage ? server.campaigns[k].sent[peer] ?? .zero : LogIndex(.max))
    guard index > server.campaigns[k].acknowledgements[peer]?.index ?? .zero else { return }
    server.campaigns[k].acknowledgements.update(peer, through: index, at: event)
    if server.hasEveryMessage { countAcknowledgements(k) }
  }

  /// Any reply may report the end of its sender's log, and so stand in for an acknowledgement that was lost.
  private func noteReportedEnd(of peer: ServerID, _ k: Int) {
    guard let sent = server.campaigns[k].sent[peer], !server.campaigns[k].isHeld(sent, by: peer) else {
      return
    }
    let replies = group[peer, server.campaigns[k].term]
    if replies.input != input { server.campaigns[k].possibleEnds[peer] = sent }
    let end = min(replies.implied, sent)
    guard !server.campaigns[k].isHeld(end, by: peer) else { return }
    server.campaigns[k].reportedEnds.update(peer, through: end, at: event)
    countAcknowledgements(k)
  }

  /// The campaign of the latest term that the server may have won.
  var latestCampaign: Int? {
    server.campaigns.indices.lazy.filter { [self] in
      server.campaigns[$0].leads != nil || !server.campaigns[$0].votes.isEmpty
    }
    .max { server.campaigns[$0].term < server.campaigns[$1].term }
  }

  /// The campaign of the term that the server leads, if it leads any; nil if that term is in doubt.
  var leadership: Int? {
    if implied.role == .leader, let k = server.knownCampaign(implied.term) { return k }
    guard server.hasEveryMessage, let k = latestCampaign else { return nil }
    let term = server.campaigns[k].term
    let isLatest = server.campaigns.allSatisfy { $0.term <= term } && server.following.term <= term
    let mayHaveWonSilently = (membership.isAlone || !server.campaigns[k].isWhole) && !wasShownLeading(term)
    return isLatest && !mayHaveWonSilently ? k : nil
  }

  /// Whether the server's previous state is that of the term's leader.
  func wasShownLeading(_ term: Term) -> Bool {
    process.shown?.value.role == .known(.leader) && process.shown?.value.currentTerm == .known(term)
  }
}
