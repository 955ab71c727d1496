/// Counts the responses that reach a candidate or a leader.
struct Responses: StepReader {
  let step: ReplayedStep
  private var storing: Storing { Storing(step: step) }

  func receiveResponse(_ message: Message) {
    guard message.body.isChecked, message.source != event.server || !lasting.recording.hasEveryMessage else {
      return
    }
    guard lasting.recording.showsEachPromise(dialect) || process.roleHistory.election != nil else {
      return storing.noteDelivery(of: message, through: message.body.reachedIndex ?? .zero)
    }
    if message.body.type == .requestVoteResponse { group.showsVoteResponses = true }
    if message.body.type == .appendEntriesResponse { group.showsAcknowledgements = true }
    let mayBeConsent = message.body.isPositive != false
    guard let term = message.term.value else {
      // The response may count for any campaign, even for one that no line has shown yet.
      let knowsCampaign = implied.role?.isActive == true && lasting.campaigns.find(implied.term) != nil
      if isComplete, !knowsCampaign, !isCorrected { lasting.campaigns.firstCountedTerm = nil }
      for k in lasting.campaigns.all.indices where mayBeConsent { count(message, k) }
      return
    }
    if mayBeConsent, let k = lasting.campaigns.findOrAdd(term) { count(message, k) }
    if lasting.recording.hasEveryMessage, message.body.type == .appendEntriesResponse,
      let k = lasting.campaigns.find(term)
    {
      noteReportedEnd(of: message.source, k)
    }
  }

  private func count(_ message: Message, _ k: Int) {
    let peer = message.source
    if message.body.type == .requestVoteResponse {
      if lasting.campaigns[k].votes[peer] == nil { lasting.campaigns[k].votes.update(peer, at: event) }
      storing.noteDelivery(of: message, through: .zero)
      guard lasting.recording.hasEveryMessage else { return }
      lasting.offered.noteMayLead(lasting.campaigns[k].term)
      return Elections(step: step).countVotes(k)
    }
    let match = has(.acknowledgesLastIndex) && !isComplete ? nil : message.body.reachedIndex
    let certain = match ?? LedTerms(step: step).request(to: peer, k)?.reach
    if message.body.type == .appendEntriesResponse {
      storing.noteDelivery(of: message, through: certain ?? .zero)
    }
    if match == nil { lasting.campaigns[k].hasBareReplies = true }
    let index =
      certain
      ?? (lasting.recording.hasEveryMessage ? lasting.campaigns[k].sent[peer] ?? .zero : LogIndex(.max))
    guard index > lasting.campaigns[k].acknowledgements[peer]?.index ?? .zero else { return }
    lasting.campaigns[k].acknowledgements.update(peer, through: index, at: event)
    if lasting.recording.hasEveryMessage { LeaderCommits(step: step).countAcknowledgements(k) }
  }

  /// Any reply may report the end of its sender's log, and so stand in for an acknowledgement that was lost.
  private func noteReportedEnd(of peer: ServerID, _ k: Int) {
    guard let sent = lasting.campaigns[k].sent[peer], !lasting.campaigns[k].isHeld(sent, by: peer) else {
      return
    }
    let replies = group[peer, lasting.campaigns[k].term]
    if replies.input != input { lasting.campaigns[k].possibleEnds[peer] = sent }
    let end = min(replies.implied, sent)
    guard !lasting.campaigns[k].isHeld(end, by: peer) else { return }
    lasting.campaigns[k].reportedEnds.update(peer, through: end, at: event)
    LeaderCommits(step: step).countAcknowledgements(k)
  }
}
