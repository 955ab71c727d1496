import TraceCore

/// Transfers of leadership, and the roles of servers that are no voters; none of these rules is needed for safety.
///
/// Dissertation §3.10 and §4.2.
extension MessageReplay {
  mutating func followTransfer(_ line: Line) {
    let s = line.slot
    switch line.event.kind {
    case .messageReceived(let message) where message.body.type == .timeoutNow:
      let term = message.term.value ?? Term(.max)
      guard term >= servers[s].timeoutNow?.term ?? .zero else { return }
      servers[s].timeoutNow = (term, line.event.witness(.received(message)), false)
    case .messageSent(let message) where message.body.type == .timeoutNow: checkTarget(of: message, line)
    case .messageSent(let message):
      guard case .requestVoteRequest(let request) = message.body,
        request.isLeadershipTransfer == .known(true),
        let term = message.term.value, let order = servers[s].timeoutNow, !order.isObeyed, order.term < term
      else { return }
      servers[s].timeoutNow?.isObeyed = true
      guard order.term.next < term else { return }
      let miss = NearMiss(
        of: .transferCampaignWasAsked, expected: .term(Term(term.rawValue - 1)), found: .term(order.term))
      deviate(miss, .sent(message), because: order.witness, line)
    default: break
    }
  }

  /// The request may be logged late, so only the entries with which the leader was elected are certain to precede it.
  private mutating func checkTarget(of message: Message, _ line: Line) {
    let campaigns = servers[line.slot].campaigns
    guard let target = message.destination.value,
      let k = campaigns.lastIndex(where: { message.term == .known($0.term) }),
      let last = campaigns[k].lastLog?.index, last > .zero, !holds(target, last, k, line),
      campaigns[k].possibleEnds[target] == nil
    else { return }
    deviate(NearMiss(of: .transferTargetIsCaughtUp), .sent(message), because: campaigns[k].request, line)
  }

  /// A learner does not campaign, and a leader appends nothing after it has committed its own removal.
  mutating func checkShownRole(_ term: Term, _ line: Line) {
    let s = line.slot
    let shown = line.event.observation
    let server = line.event.server
    let before = servers[s].shown
    if shown.role == .known(.candidate), !quorums.servers[s].wasVoter {
      let isReported = shown.configuration.isKnown || quorums.servers[s].isAnnounced
      let configuration = configurations(line).map { symbols[$0] }.first { $0.learners.contains(server) }
      guard isReported, let configuration, before?.state.currentTerm != .known(term) else { return }
      deviate(
        NearMiss(of: .campaignerIsVoter, expected: .servers(configuration.voters)),
        .roleIs(.candidate, .known(term)), because: quorums.servers[s].line,
        line)
    } else if shown.role == .known(.leader), let before, before.state.currentTerm == .known(term),
      let k = servers[s].campaigns.lastIndex(where: { $0.term == term }),
      let change = servers[s].campaigns[k].lastChange, let index = change.index
    {
      let isRemoved =
        !symbols[change.configuration].hasVoter(server) && before.state.commitIndex.value ?? .zero >= index
      let hasAppended = shown.lastHeldIndex ?? .zero > before.state.lastHeldIndex ?? LogIndex(.max)
      guard isRemoved, hasAppended, line.dialect.configurationUse == .onAppend else { return }
      deviate(
        NearMiss(of: .removedLeaderStepsDown, expected: .role(.follower), found: .role(.leader)),
        .leads(term), because: change.witness, line)
    }
  }

  private mutating func deviate(_ found: NearMiss, _ shown: Statement, because cause: Witness?, _ line: Line)
  {
    var miss = found
    // The dialect parameters apply to complete traces only.
    miss.dialectParameter = nil
    deviations.add(miss, at: line.event) {
      Refutation(of: line.event, shown, [miss], causes: [cause].compactMap { $0 })
    }
  }
}
