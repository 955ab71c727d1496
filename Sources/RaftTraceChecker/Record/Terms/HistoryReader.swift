import SafetyRules

/// Turns the events of one server into its history, whether they are changes, states or messages.
struct HistoryReader {
  /// What earlier lines have shown, beyond the latest state.
  private struct Memory {
    /// A vote that states still show although its term has ended.
    var leftoverVote: ServerID?
    /// The latest value of the vote's field, in any term.
    var latestVote: ServerID?
    /// The latest indices that lines have shown since the last marked start.
    var shownCommit = LogIndex.zero
    var shownApplied: Cited<LogIndex>?
    /// The latest term in which the server is shown to lead.
    var ledTerm = Term.zero
    var acknowledged = LogPosition.zero
    var logs = LogReader()
    /// Whether a restart may have lowered the term.
    var mayHaveLostTerm = false
    var isStopped = false
    var mayBeAssumedStart = false
  }

  var history: RecordedHistory
  /// Whether one of the lines is a state, a start or an end.
  private(set) var hasStateLine = false
  private var memory = Memory()
  /// The memory after the latest state, once lines of other kinds have followed it.
  private var memoryBeforeStep: Indirect<Memory>?
  /// The states of those lines, if the line that is being read stands for them.
  private var joinedParts: [RecordedState] = []

  init(of server: ServerID) { history = RecordedHistory(of: server) }

  /// Notes that the next lines may be parts of a step whose state follows.
  mutating func beginStep() { memoryBeforeStep = Indirect(wrappedValue: memory) }

  /// Notes that the next line is a state.
  ///
  /// - Parameter joins: whether it stands for the lines since the last state, so that it is read as if they were not there.
  mutating func endStep(joining joins: Bool) {
    hasStateLine = true
    guard let earlier = memoryBeforeStep.take() else { return }
    guard joins, !history.partsOfStep.contains(where: \.saysMoreThanState) else {
      return history.keepPartsOfStep()
    }
    memory = earlier.wrappedValue
    joinedParts = history.removePartsOfStep()
  }

  /// Takes in a restart that the state on the same line suggests.
  mutating func read(possibleStart start: TraceEvent, _ context: EventContext) {
    var state = history.states.last ?? RecordedState(position: start.position)
    state.begin(at: start.position)
    beginProcess(&state)
    state.deed = .mayStart
    memory.logs.follow(start, context, showsLog: true, &state)
    history.add(state)
  }

  /// - Parameter context: nil if each event shows the whole state.
  mutating func read(_ event: TraceEvent, _ context: EventContext?) {
    if event.observation.isEmpty, case .messageReceived(let message) = event.kind,
      let last = history.states.indices.last
    {
      return hear(message, event, in: history.states[last].term)
    }
    var state = history.states.last ?? RecordedState(position: event.position)
    // A reader puts an assumed start on the line that made it assume one.
    if memory.mayBeAssumedStart, state.position == event.position { history.markStartAsAssumed() }
    memory.mayBeAssumedStart = false
    state.begin(at: event.position)
    state.isState = context.map { event.isState(in: $0.dialect) } == true
    if event.isStart { restart(&state, event) }
    if event.summarizes != nil { resume(&state) }
    let showsEarlierState = event.observation.moment == .before && !event.isStart
    if showsEarlierState {
      observe(event, &state)
      memory.logs.observe(event, nil, &state)
      keep(&state)
      state.begin(at: event.position)
      state.followsOwnState = true
    } else if let term = event.observation.currentTerm.value {
      enter(term, &state)
    }
    apply(event, context, &state)
    if !showsEarlierState { observe(event, &state) }
    followIndices(event, &state)
    memory.logs.follow(event, context, showsLog: !showsEarlierState, &state)
    keep(&state)
  }

  private mutating func keep(_ state: inout RecordedState) {
    if state.leads { memory.ledTerm = state.term }
    if state.log.reach > .zero { state.mayHideSnapshot = false }
    state.isPartOfStep = memoryBeforeStep != nil
    if !joinedParts.isEmpty {
      state.inherit(from: joinedParts, after: history.states.last)
      joinedParts = []
    }
    if repeatsLatest(state) { return history.confirm(by: state) }
    history.add(state)
  }

  private func repeatsLatest(_ state: RecordedState) -> Bool {
    guard let latest = history.states.indices.last, state.hasValues(of: history.states[latest]) else {
      return false
    }
    if state.lowersApplied || state.followsVoteReply(history.states[latest]) { return false }
    switch state.deed {
    case .starts, .skips, .sendsAcknowledgement: return false
    case .votes: return history.states[latest].deed == .votes
    case .sendsVoteRequest: return state.log.last != nil || history.states[latest].quoted == state.quoted
    default: return state.logBasis == .inferred || history.states[latest].logBasis != .inferred
    }
  }

  private mutating func restart(_ state: inout RecordedState, _ event: TraceEvent) {
    let showsNothing = event.observation.isEmpty
    state.deed = event.isUnseen && showsNothing ? .skips : .starts
    if state.deed == .skips { state.configuration = nil }
    memory.mayBeAssumedStart = state.deed == .starts && showsNothing && !memory.isStopped
    memory.latestVote = memory.leftoverVote
    forgetIndices()
    beginProcess(&state)
  }

  private mutating func beginProcess(_ state: inout RecordedState) {
    state.assume(nil)
    state.show(vote: .unknown)
    state.commitIndex = .zero
    state.showsCommit = false
    memory.mayHaveLostTerm = true
    memory.isStopped = false
    memory.acknowledged = .zero
  }

  /// Only a bound on the term outlasts the steps that a summary stands for.
  private mutating func resume(_ state: inout RecordedState) {
    state = RecordedState(position: state.position, lastRank: state.rank, term: state.term)
    state.isSummary = true
    state.followsDropped = true
    memory.isStopped = false
    memory.latestVote = memory.leftoverVote
    forgetIndices()
  }

  private mutating func enter(_ term: Term, _ state: inout RecordedState) {
    memory.mayHaveLostTerm = false
    guard term != state.term else { return }
    memory.leftoverVote = memory.latestVote
    state.term = term
    state.role = nil
    state.mayPreVote = false
    state.hidesVote = false
    state.showsCommit = false
    state.show(vote: .unknown)
  }

  /// Enters a term that an action implies, and returns whether the server is then in that term.
  @discardableResult
  private mutating func reach(_ term: Term?, by event: TraceEvent, _ state: inout RecordedState) -> Bool {
    guard let term else { return false }
    if event.termAfter == nil, term > state.term || memory.mayHaveLostTerm { enter(term, &state) }
    return term == state.term
  }

  private mutating func observe(_ event: TraceEvent, _ state: inout RecordedState) {
    if let term = event.observation.currentTerm.value {
      enter(term, &state)
      state.isTermExact = true
      state.statesTerm = true
    }
    if let role = event.shownRole { state.assume(role) }
    if state.isState, state.role == .candidate { doubtCampaign(event.observation.votedFor, &state) }
    if let index = event.observation.commitIndex.value, state.deed != .commits { state.commit(index) }
    if let configuration = event.observation.configuration.value {
      state.configuration = configuration
      state.statesConfiguration = true
    }
    guard state.deed != .votes, state.deed != .sendsVote else { return }
    let showsField = (event.name == .observed || state.isState) && !state.seeksOffice
    guard let vote = event.observation.votedFor.value else {
      if showsField { state.hidesVote = true }
      return
    }
    // A candidate has voted for itself, even if the field is empty.
    let hasShownOwnVote = state.votedFor == event.server
    if state.isState, state.seeksOffice, vote == nil, !hasShownOwnVote {
      memory.leftoverVote = nil
      return memory.latestVote = nil
    }
    let isOwn = vote == event.server && state.seeksOffice
    // A vote that a restart loads binds its server in the term that is loaded with it.
    let isOfThisTerm = vote != memory.leftoverVote || isOwn || state.isSummary || event.isStart
    if vote == nil || isOfThisTerm { return cast(vote, &state) }
    if state.isState, state.role == .candidate, history.firstOldVoteOfCandidate == nil {
      history.firstOldVoteOfCandidate = event.position
    }
    guard showsField else { return }
    if state.statesTerm {
      state.show(vote: .known(vote))
      state.mayBeLeftover = true
    } else {
      state.hidesVote = true
    }
  }

  /// A candidate raises its term and votes for itself; a server that has not may be asking for pre-votes (dissertation §9.6).
  ///
  ///     node=n1 term=3 role=follower  votedFor=n2
  ///     node=n1 term=3 role=candidate votedFor=n2
  private func doubtCampaign(_ vote: Observed<ServerID?>, _ state: inout RecordedState) {
    let isOwn = vote == .known(history.server)
    guard let before = history.states.last, before.term == state.term else {
      let isForOther = !isOwn && (vote.value ?? nil) != nil && vote != .known(memory.leftoverVote)
      state.mayPreVote = !isOwn || state.term == .zero
      if isForOther || state.term == .zero { state.role = nil }
      return
    }
    let hadOtherRole = before.role != nil || before.mayPreVote || before.isRestart
    guard before.role != .candidate, hadOtherRole else {
      return state.mayPreVote = before.mayPreVote && !isOwn
    }
    let castsOwnVote = isOwn && (memory.latestVote != history.server || before.deed == .votes)
    guard !castsOwnVote || state.term == .zero else { return }
    state.mayPreVote = true
    state.role = nil
  }

  private mutating func cast(_ vote: ServerID?, _ state: inout RecordedState) {
    state.show(vote: .known(vote))
    memory.leftoverVote = nil
    memory.latestVote = vote
  }

  /// Notes a state whose commit index or applied index is below the one that was shown last.
  private mutating func followIndices(_ event: TraceEvent, _ state: inout RecordedState) {
    if let commit = event.shownCommit {
      state.lowersCommit = state.isState && commit < memory.shownCommit
      memory.shownCommit = commit
    }
    guard let applied = event.observation.lastApplied.value, applied != memory.shownApplied?.value else {
      return
    }
    if state.isState, let earlier = memory.shownApplied, applied < earlier.value, !state.lowersCommit {
      state.lowersApplied = history.add(.init(earlier: earlier, index: applied), at: event.position)
    }
    memory.shownApplied = Cited(applied, by: event)
  }

  private mutating func forgetIndices() {
    memory.shownCommit = .zero
    memory.shownApplied = nil
  }

  private mutating func apply(_ event: TraceEvent, _ context: EventContext?, _ state: inout RecordedState) {
    switch event.kind {
    case .stop, .crash: memory.isStopped = true
    case .roleChanged(let role):
      if role == .leader { state.deed = .wins }
      if role == .leader, event.candidateTerm != nil { state.isTermExact = true }
      // A campaign raises the term, which a line without it leaves open.
      state.assume(role == .candidate && event.termAfter == nil ? nil : role)
    case .voteDecided(let vote) where vote.isGranted && !vote.isPreVote:
      guard grant(to: vote.candidate, in: vote.term.value ?? event.termAfter, event, &state) else { return }
      state.deed = .votes
      state.isTermExact = true
      state.quoted = vote.lastLog.value
    case .entriesAppended(let batch):
      state.deed = .appends
      if let term = batch.entries.last?.term.value, term > state.term { reach(term, by: event, &state) }
    case .logTruncated: state.deed = .truncates
    case .snapshotInstalled(let snapshot):
      state.deed = .installs
      if let term = snapshot.lastIncludedTerm.value, term > state.term { reach(term, by: event, &state) }
    case .committed(let commit):
      state.deed = .commits
      state.commit(commit.index)
      state.quoted = commit.entryTerm.value.map { LogPosition(term: $0, index: commit.index) }
      if let term = commit.entryTerm.value, term > state.term { reach(term, by: event, &state) }
    case .configurationProposed(let change), .configurationInUse(let change):
      state.configuration = change.configuration
    case .messageSent(let message) where message.body.isResponse:
      answer(with: message, event, context, &state)
    case .messageSent(let message): ask(message, event, &state)
    case .messageReceived(let message): hear(message, event, in: state.term)
    default: break
    }
  }

  /// Returns whether the vote is one of the server's present term.
  private mutating func grant(
    to candidate: ServerID, in term: Term?, _ event: TraceEvent, _ state: inout RecordedState
  ) -> Bool {
    guard reach(term, by: event, &state) else {
      history.add(.init(term: term ?? .zero, supporter: event.server, receiver: candidate))
      return false
    }
    cast(candidate, &state)
    return true
  }

  private mutating func ask(_ request: Message, _ event: TraceEvent, _ state: inout RecordedState) {
    if case .requestVoteRequest(let body) = request.body {
      guard reach(request.term.value, by: event, &state), state.role.mayEqual(.candidate) else {
        return
      }
      state.deed = .sendsVoteRequest
      state.role = .candidate
      state.quoted = body.lastLog.value
    } else if request.body.type == .appendEntriesRequest, reach(request.term.value, by: event, &state) {
      guard event.shownRole == nil, state.leads || memory.ledTerm != state.term else { return }
      state.deed = .sendsAsLeader
      state.assume(.leader)
      if let index = request.body.commit, index > state.commitIndex { state.commitIndex = index }
    }
  }

  private mutating func answer(
    with reply: Message, _ event: TraceEvent, _ context: EventContext?, _ state: inout RecordedState
  ) {
    guard reply.body.isPositive == true, reply.body.type != .preVoteResponse,
      let peer = reply.destination.value
    else { return }
    let request = context?.state.answered
    let asked = request?.message.term.value
    guard let term = reply.term.or(Observed(asked)).value.map({ max($0, asked ?? $0) }) else { return }
    if reply.body.type == .requestVoteResponse {
      let isNew = state.term != term || state.votedFor != peer
      guard isNew, grant(to: peer, in: term, event, &state) else { return }
      state.deed = .sendsVote
      if case .requestVoteRequest(let body)? = request?.message.body { state.quoted = body.lastLog.value }
      return
    }
    let isCurrent = reach(term, by: event, &state)
    guard let index = reply.body.reachedIndex ?? request?.message.body.reachedIndex, index > .zero else {
      return
    }
    let promise = LogPosition(term: term, index: index)
    guard term != memory.acknowledged.term || promise > memory.acknowledged else { return }
    memory.acknowledged = promise
    if isCurrent, state.log.end ?? .zero >= index, state.logBasis != .inferred { return }
    state.deed = .sendsAcknowledgement
    state.quoted = promise
    guard !isCurrent, let request else { return }
    let arrival = Witness(
      position: request.value, server: event.server, statement: .received(request.message))
    history.add(lateRequest: arrival, answeredAt: event.position)
  }

  private mutating func hear(_ reply: Message, _ event: TraceEvent, in ownTerm: Term) {
    guard reply.body.isResponse, reply.body.isPositive == true else { return }
    let index = reply.body.reachedIndex
    guard index != nil || reply.body.type == .requestVoteResponse else { return }
    history.add(
      .init(term: reply.term.value ?? ownTerm, supporter: reply.source, receiver: event.server, index: index))
  }
}
