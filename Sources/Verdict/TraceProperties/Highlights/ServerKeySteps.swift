import TraceCore

/// Finds the key steps among one server's events, from its own lines and its carried state.
struct ServerKeySteps {
  struct Found {
    let kind: KeyStep.Kind
    let term: Term
  }

  /// What the server has done in its current term.
  private struct InTerm {
    var hasCampaigned = false
    var wasFollower = false
    var hasLed = false
    var leads = false
    var hasRefused = false
    var isRejecting = false
    var created = LogIndex.zero
  }

  /// The key steps of the latest event.
  private(set) var found: [Found] = []
  private var term = Term.zero
  private var inTerm = InTerm()
  private var hasRun = false
  private var isStopped = false
  private var lastIndex: LogIndex?
  /// The highest commit index that the server has shown or has been sent.
  private var commit = LogIndex.zero
  private var acknowledged = LogPosition.zero
  private var configuration: ConfigurationID?

  mutating func follow(_ event: TraceEvent, _ context: EventContext) {
    if !found.isEmpty { found.removeAll(keepingCapacity: true) }
    if event.isStart { restart(Recovered(event.observation)) }
    takeRole(of: event)
    if event.observation.moment == .before { takeValues(event.observation) }
    takeStep(event, context)
    if event.observation.moment == .after { takeValues(event.observation) }
    hasRun = hasRun || event.isStart || term > .zero
  }

  private mutating func add(_ kind: KeyStep.Kind) { found.append(Found(kind: kind, term: term)) }

  private mutating func restart(_ state: Recovered) {
    if hasRun { add(.restarted(state)) }
    term = state.term.value ?? .zero
    inTerm = InTerm()
    lastIndex = state.lastLog.index.value
    acknowledged = .zero
    isStopped = false
  }

  /// Moves to a later term, and returns whether the server is now in that term.
  @discardableResult
  private mutating func reach(_ shown: Term?) -> Bool {
    guard let shown, shown > term else { return shown == term }
    term = shown
    inTerm = InTerm()
    return true
  }

  private mutating func takeRole(of event: TraceEvent) {
    let role = event.shownRole
    guard reach(event.observation.currentTerm.value) else { return }
    switch role {
    case .leader?: lead(event.isElection ? .elected : .led(wasFollower: false))
    case .candidate?:
      inTerm.hasCampaigned = true
      if event.isElection { lead(.elected) }
    case .follower?:
      inTerm.leads = false
      inTerm.wasFollower = true
    default: break
    }
  }

  private mutating func takeValues(_ shown: Observation) {
    if let index = shown.lastLogIndex.value {
      let firstNew = min(lastIndex?.next ?? index, index)
      if shown.lastLogTerm == .known(term) { create(from: firstNew, through: index) }
      lastIndex = index
    }
    if let index = shown.commitIndex.value { advanceCommit(to: index) }
    if let shown = shown.configuration.value { configure(shown, isProposal: false) }
  }

  private mutating func takeStep(_ event: TraceEvent, _ context: EventContext) {
    switch event.kind {
    case .stop, .crash:
      if !isStopped { add(.stopped) }
      isStopped = true
    case .roleChanged(.leader) where inTerm.hasCampaigned: lead(.elected)
    case .voteDecided(let decision) where !decision.isPreVote:
      decide(decision.isGranted, on: decision.candidate, in: decision.term.value)
    case .messageReceived(let message) where message.body.replyType != nil:
      if !inTerm.leads { commit = max(commit, message.body.commit ?? .zero) }
    case .messageSent(let message):
      if message.body.isResponse {
        answer(context.state.answered, with: message)
      } else {
        ask(message)
      }
    case .entriesAppended(let batch): append(batch)
    case .logTruncated(let index):
      if let request = context.state.requests.all.last?.message, request.body.isReplication {
        reach(request.term.value)
      }
      if lastIndex.map({ index <= $0 }) ?? true { add(.truncated(from: index)) }
      lastIndex = index.previous
    case .committed(let advance): advanceCommit(to: advance.index)
    case .snapshotInstalled(let snapshot): add(.installed(snapshot.lastIncludedIndex))
    case .configurationProposed(let change): configure(change.configuration, isProposal: true)
    case .configurationInUse(let change): configure(change.configuration, isProposal: false)
    default: break
    }
  }

  private mutating func lead(_ kind: KeyStep.Kind) {
    guard !inTerm.hasLed else { return }
    inTerm.hasLed = true
    inTerm.leads = kind != .led(wasFollower: true)
    add(kind)
  }

  private mutating func decide(
    _ isGranted: Bool, on candidate: ServerID, in asked: Term?
  ) {
    if isGranted {
      reach(asked)
    } else if !inTerm.hasRefused {
      inTerm.hasRefused = true
      add(.refused(candidate))
    }
  }

  private mutating func ask(_ request: Message) {
    let asksForVotes = request.body.type == .requestVoteRequest
    guard asksForVotes || request.body.comesFromLeader, reach(request.term.value) else {
      return
    }
    if asksForVotes { return inTerm.hasCampaigned = true }
    lead(.led(wasFollower: inTerm.wasFollower && !inTerm.hasCampaigned))
    guard case .appendEntriesRequest(let body) = request.body else { return }
    create(among: body.entries)
    if let index = body.leaderCommit.value { advanceCommit(to: index) }
  }

  private mutating func answer(
    _ request: PendingRequests<SourcePosition>.Request?, with reply: Message
  ) {
    guard let peer = reply.destination.value, let isPositive = reply.body.isPositive,
      reply.body.type != .preVoteResponse,
      let asked = request?.message.term.value ?? reply.term.value
    else { return }
    if reply.body.type == .requestVoteResponse {
      return decide(isPositive, on: peer, in: asked)
    }
    reach(reply.term.value)
    let isCurrent = reach(asked)
    if !isPositive, isCurrent, !inTerm.isRejecting { add(.rejected(leader: peer)) }
    if isCurrent { inTerm.isRejecting = !isPositive }
    guard isPositive, let index = reply.body.reachedIndex ?? request?.message.body.reachedIndex,
      index > (asked == acknowledged.term ? acknowledged.index : .zero)
    else { return }
    acknowledged = LogPosition(term: asked, index: index)
    lastIndex = max(lastIndex ?? .zero, index)
    add(.acknowledged(index, leader: peer, leaderTerm: asked))
  }

  private mutating func append(_ batch: EntryBatch) {
    guard let last = batch.entries.last else { return }
    if inTerm.leads {
      create(among: batch)
    }
    lastIndex = last.index
  }

  private mutating func create(among batch: EntryBatch) {
    guard let last = batch.entries.last, last.index > inTerm.created,
      let first = batch.entries.first(where: { $0.term == .known(term) })
    else { return }
    create(from: first.index, through: last.index)
  }

  private mutating func create(from first: LogIndex, through last: LogIndex) {
    guard inTerm.leads, last > inTerm.created, first <= last else { return }
    add(.created(max(first, inTerm.created.next)...last))
    inTerm.created = last
  }

  private mutating func advanceCommit(to index: LogIndex) {
    guard index > commit else { return }
    commit = index
    // A new leader may show for the first time what it had learned as a follower.
    let isTakingOffice = found.contains { $0.kind == .elected || $0.kind == .led(wasFollower: false) }
    if inTerm.hasLed, !isTakingOffice { add(.committed(index)) }
  }

  private mutating func configure(_ shown: ConfigurationID, isProposal: Bool) {
    if shown != configuration || isProposal { add(.configured(shown, isProposal: isProposal)) }
    configuration = shown
  }
}
