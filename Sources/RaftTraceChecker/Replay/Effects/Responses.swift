/// Counts the responses that reach a candidate or a leader.
final class Responses: EventReader {
  let current: CurrentEvent
  private let elections: Elections
  private let leaderCommits: LeaderCommits
  private let ledTerms: LedTerms
  private let storing: Storing
  @ReadOnly private var implied: TrackedState
  @ReadOnly private var recording: ServerRecording
  @ReadOnly private var roleHistory: RoleHistory
  @Writable @Indirect private var offered: OfferedEntries
  @Writable private var campaigns: RecentCampaigns
  @Writable private var group: GroupTerms

  init(_ wiring: Wiring) {
    current = wiring.state.current
    elections = wiring.elections
    leaderCommits = wiring.leaderCommits
    ledTerms = wiring.ledTerms
    storing = wiring.storing
    _implied = ReadOnly(wiring.state.implied)
    _recording = ReadOnly(wiring.state.server.recording)
    _roleHistory = ReadOnly(wiring.state.process.roleHistory)
    _offered = Writable(wiring.state.server.offered)
    _campaigns = Writable(wiring.state.server.campaigns)
    _group = Writable(wiring.state.group.record)
  }

  func receiveResponse(_ message: Message) {
    guard message.body.isChecked, message.source != event.server || !recording.hasEveryMessage else { return }
    guard recording.showsEachPromise(dialect) || roleHistory.election != nil else {
      return storing.noteDelivery(of: message, through: message.body.reachedIndex ?? .zero)
    }
    if message.body.type == .requestVoteResponse { group.showsVoteResponses = true }
    if message.body.type == .appendEntriesResponse { group.showsAcknowledgements = true }
    let mayBeConsent = message.body.isPositive != false
    guard let term = message.term.value else {
      // The response may count for any campaign, even for one that no line has shown yet.
      let knowsCampaign = implied.role?.isActive == true && campaigns.find(implied.term) != nil
      if isComplete, !knowsCampaign, !isCorrected { campaigns.firstCountedTerm = nil }
      for k in campaigns.all.indices where mayBeConsent { count(message, k) }
      return
    }
    if mayBeConsent, let k = campaigns.findOrAdd(term) { count(message, k) }
    if recording.hasEveryMessage, message.body.type == .appendEntriesResponse, let k = campaigns.find(term) {
      noteReportedEnd(of: message.source, k)
    }
  }

  private func count(_ message: Message, _ k: Int) {
    let peer = message.source
    if message.body.type == .requestVoteResponse {
      if campaigns[k].votes[peer] == nil { campaigns[k].votes.update(peer, at: event) }
      storing.noteDelivery(of: message, through: .zero)
      guard recording.hasEveryMessage else { return }
      offered.noteMayLead(campaigns[k].term)
      return elections.countVotes(k)
    }
    let match = has(.acknowledgesLastIndex) && !isComplete ? nil : message.body.reachedIndex
    let certain = match ?? ledTerms.request(to: peer, k)?.reach
    if message.body.type == .appendEntriesResponse {
      storing.noteDelivery(of: message, through: certain ?? .zero)
    }
    if match == nil { campaigns[k].hasBareReplies = true }
    let index = certain ?? (recording.hasEveryMessage ? campaigns[k].sent[peer] ?? .zero : LogIndex(.max))
    guard index > campaigns[k].acknowledgements[peer]?.index ?? .zero else { return }
    campaigns[k].acknowledgements.update(peer, through: index, at: event)
    if recording.hasEveryMessage { leaderCommits.countAcknowledgements(k) }
  }

  /// Any reply may report the end of its sender's log, and so stand in for an acknowledgement that was lost.
  private func noteReportedEnd(of peer: ServerID, _ k: Int) {
    guard let sent = campaigns[k].sent[peer], !campaigns[k].isHeld(sent, by: peer) else {
      return
    }
    let replies = group[peer, campaigns[k].term]
    if replies.input != input { campaigns[k].possibleEnds[peer] = sent }
    let end = min(replies.implied, sent)
    guard !campaigns[k].isHeld(end, by: peer) else { return }
    campaigns[k].reportedEnds.update(peer, through: end, at: event)
    leaderCommits.countAcknowledgements(k)
  }
}
