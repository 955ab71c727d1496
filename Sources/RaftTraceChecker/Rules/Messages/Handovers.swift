/// Transfers of leadership, and the roles of servers that are no voters; none of these rules is needed for safety.
///
/// Raft §6 · dissertation §3.10, §4.2.
struct Handovers: StepReader {
  let step: ReplayedStep
  private var configurations: Configurations { Configurations(step: step) }

  func followTransfer() {
    guard isComplete ? showsEveryCause : lasting.recording.hasEveryMessage else { return }
    switch event.kind {
    case .messageReceived(let message) where message.body.type == .timeoutNow:
      let term = message.term.value ?? Term(.max)
      if term >= lasting.timeoutNow?.term ?? .zero {
        lasting.timeoutNow = TimeoutOrder(term: term, witness: event.witness(.received(message)))
      }
    case .messageSent(let message) where message.body.type == .timeoutNow: checkTarget(of: message)
    case .messageSent(let message):
      guard case .requestVoteRequest(let request) = message.body,
        request.isLeadershipTransfer == .known(true),
        lasting.recording.hasStarted, let term = message.term.value, let order = lasting.timeoutNow,
        !order.isObeyed,
        order.term < term
      else { return }
      lasting.timeoutNow?.isObeyed = true
      guard order.term.next < term else { return }
      let miss = Values.breaks(
        .transferCampaignWasAsked, expected: .term(term.previous), found: .term(order.term))
      recorder.refute(sentStatement, miss, because: order.witness)
    default: break
    }
  }

  private func checkTarget(of message: Message) {
    guard let target = message.destination.value, let k = lasting.campaigns.find(message.term.value) else {
      return
    }
    let campaign = lasting.campaigns[k]
    if implied.role == .leader, implied.term == campaign.term, let last = process.ownLog.last {
      guard let match = LedTerms(step: step).acknowledgement(of: target, below: last, k) else { return }
      return recorder.refuteSent(
        Values.breaks(.transferTargetIsCaughtUp, expected: .index(last), found: .index(match)))
    }
    // The request may be logged late, so only the entries with which the leader was elected are certain to precede it.
    guard campaign.isWhole, let last = campaign.lastLog?.index, !campaign.isHeld(last, by: target),
      campaign.possibleEnds[target] == nil
    else { return }
    recorder.refute(sentStatement, Values.breaks(.transferTargetIsCaughtUp), because: campaign.request)
  }

  /// A transfer may be aborted without a message, so this needs a leader that shows `transferTarget`.
  func checkHandover(to target: ServerID?, _ k: Int) {
    guard let target else { return checkIsMember(k, commit: process.commitState.index) }
    guard case .entriesAppended(let batch) = event.kind, let entry = batch.entries.first else { return }
    // The entry that ends a joint configuration is not a command.
    let mayBeChange =
      lasting.campaigns[k].lastChange?.index == entry.index
      || prior.configuration.map { symbols[$0].isJoint } == true
    guard !mayBeChange else { return }
    recorder.tested()
    let miss = Values.breaks(.transferStopsCommands, expected: .server(nil), found: .server(target))
    recorder.refute(.appended(entry), miss, because: process.lastLines.role)
  }

  /// Only a removal in the leader's own term counts: a removed server may be elected before it knows of the commit.
  private func checkIsMember(_ k: Int, commit: LogIndex?) {
    guard let change = lasting.campaigns[k].lastChange, let index = change.index, commit ?? .zero >= index,
      dialect.configurationUse == .onAppend
    else { return }
    recorder.tested()
    guard !symbols[change.configuration].hasVoter(event.server) else { return }
    let miss = Values.breaks(.removedLeaderStepsDown, expected: .role(.follower), found: .role(.leader))
    recorder.refute(
      .leads(lasting.campaigns[k].term), miss, because: change.witness, KnownCommits(step: step).line)
  }

  /// A learner does not campaign, and a leader appends nothing after it has committed its own removal.
  func checkRoleOfNonVoter(_ term: Term) {
    let isSameTerm = process.previousState?.value.currentTerm == .known(term)
    let hasAppended =
      state.lastHeldIndex ?? .zero > process.previousState?.value.lastHeldIndex ?? LogIndex(.max)
    if state.role == .known(.leader), isSameTerm, hasAppended, let k = lasting.campaigns.find(term) {
      checkIsMember(k, commit: process.previousState?.value.commitIndex.value)
    } else if state.role == .known(.candidate), !isSameTerm, !configurations.ofServer.wasVoter,
      !lasting.recording.mayHaveUnseenConfiguration,
      state.configuration.isKnown || configurations.ofServer.isAnnounced
    {
      checkIsVoter(
        of: configurations.possible.last, .roleIs(.candidate, .known(term)),
        because: configurations.ofServer.line)
    }
  }

  func checkIsVoter(of configuration: ConfigurationID?, _ shown: Statement, because cause: Witness?) {
    guard let members = configuration.map({ symbols[$0] }), members.learners.contains(event.server),
      !members.hasVoter(event.server)
    else { return }
    recorder.refute(
      shown,
      Values.breaks(.campaignerIsVoter, expected: .servers(members.voters), found: .server(event.server)),
      because: cause)
  }
}
