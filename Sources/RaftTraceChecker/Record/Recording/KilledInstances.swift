/// A line after a restart that continues the state of the process before it.
package struct KilledInstance: Sendable {
  package let server: ServerID
  let group: GroupID
  /// The line of the restart, and the first line that seems to come from the old process.
  package let start: SourcePosition
  package let line: SourcePosition
}

/// Recognizes a killed process that keeps logging after its replacement has started.
///
/// A test that runs all servers in one process often kills a server by setting a flag. The lines of the two instances then
/// contradict each other. Events that name their `process` are sorted out by the reader, and need none of this.
struct KilledInstances {
  private struct State: Equatable {
    var term: Term
    var role: Role?
    var commit: LogIndex?
    var last: LogIndex?
  }

  private struct Server {
    /// The state on the latest line, and the term before the latest change.
    var current: State?
    var previousTerm: Term?
    /// The term of the latest line that reports the beginning of an election.
    var campaignTerm: Term?
    /// The last state of the process before the restart.
    @Indirect var old: State?
    @Indirect var start: SourcePosition?
    @Indirect var startTerm: Term?
    /// The highest commit index that the new process may know; nil if it may know any.
    @Indirect var commitLimit: LogIndex?
    /// The latest requests that this process has not answered, and those that the old one left unanswered.
    @Indirect var unanswered = PendingRequests<Void>()
    @Indirect var inherited = PendingRequests<Void>()
    /// The highest term in which this process has sent a request, and the same for the old one.
    @Indirect var requestTerm: Term?
    @Indirect var oldRequestTerm: Term?
    @Indirect var progress = ContinuedProgress()
  }

  private var servers = SlotArray<Server>(Server())
  /// The lines after restarts that seem to come from the old process.
  private(set) var found: [KilledInstance] = []

  private static let foundMaximum = 100

  mutating func consider(_ event: TraceEvent, slot: Int, dialect: SourceDialect) {
    let showsProgress =
      servers[slot].start != nil || event.name == .applied || event.name == .committed
    if event.isStart {
      servers[slot] = Server(
        old: servers[slot].current, start: event.position, startTerm: event.observation.currentTerm.value,
        commitLimit: dialect.isComplete && dialect.showsMessages ? event.observation.commitIndex.value : nil,
        inherited: servers[slot].unanswered, oldRequestTerm: servers[slot].requestTerm,
        progress: servers[slot].progress.restarted)
    } else if !dialect.isComplete, showsProgress,
      let line = servers[slot].progress.lineOfOldProcess(shownBy: event)
    {
      note(event, slot, at: line)
    }
    if !dialect.isComplete, isMessageOfOldProcess(event, slot) {
      note(event, slot)
      servers[slot].inherited = PendingRequests()
      servers[slot].oldRequestTerm = nil
    }
    if servers[slot].old != nil, servers[slot].commitLimit != nil { raiseCommitLimit(event, slot) }
    // A vote shows the server's term too.
    if case .voteDecided(let vote) = event.kind, vote.isGranted, !vote.isPreVote, let term = vote.term.value,
      !event.observation.currentTerm.isKnown, term > servers[slot].current?.term ?? term
    {
      servers[slot].current?.term = term
    }
    guard let term = event.observation.currentTerm.value else { return }
    let shown = State(
      term: term, role: event.shownRole, commit: event.shownCommit, last: event.observation.lastLogIndex.value
    )
    defer { if event.beginsElection { servers[slot].campaignTerm = term } }
    guard shown != servers[slot].current else { return }
    if !event.isStart, let old = servers[slot].old, isFromOldProcess(shown, event, old, servers[slot]) {
      note(event, slot)
      servers[slot].old = nil
    }
    servers[slot].previousTerm = servers[slot].current?.term
    servers[slot].current = shown
  }

  private mutating func note(_ event: TraceEvent, _ slot: Int, at line: SourcePosition? = nil) {
    guard let start = servers[slot].start, found.count < Self.foundMaximum else { return }
    found.append(
      KilledInstance(server: event.server, group: event.group, start: start, line: line ?? event.position))
  }

  /// Records a message; true if it answers a request to the old process or continues that one's leadership.
  private mutating func isMessageOfOldProcess(_ event: TraceEvent, _ slot: Int) -> Bool {
    switch event.kind {
    case .messageReceived(let message) where message.body.isChecked && !message.body.isResponse:
      servers[slot].unanswered.add(message, rpc: event.rpc, ())
    case .messageSent(let message):
      switch message.body {
      case .requestVoteResponse, .appendEntriesResponse, .installSnapshotResponse:
        let answersOwn = servers[slot].unanswered.answerOldest(with: message, rpc: event.rpc) != nil
        return !answersOwn && !servers[slot].inherited.places(answeredBy: message, rpc: event.rpc).isEmpty
      case .requestVoteRequest:
        guard let term = message.term.value else { break }
        servers[slot].requestTerm = max(servers[slot].requestTerm ?? term, term)
      case .appendEntriesRequest, .installSnapshotRequest:
        guard let term = message.term.value, term > servers[slot].requestTerm ?? .zero else { break }
        if term == servers[slot].oldRequestTerm { return true }
        servers[slot].requestTerm = term
      default: break
      }
    default: break
    }
    return false
  }

  private mutating func raiseCommitLimit(_ event: TraceEvent, _ slot: Int) {
    guard event.name == .messageReceived, let message = event.message else { return }
    switch message.body {
    case .appendEntriesRequest(let request):
      let limit = servers[slot].commitLimit ?? .zero
      servers[slot].commitLimit = request.leaderCommit.value.map { max($0, limit) }
    case .installSnapshotRequest, .appendEntriesResponse: servers[slot].commitLimit = nil
    default: break
    }
  }

  private func isFromOldProcess(_ shown: State, _ event: TraceEvent, _ old: State, _ server: Server) -> Bool {
    // A new process cannot campaign or lead in the term that it recovered.
    if shown.term == old.term, server.startTerm == old.term, server.current?.role != shown.role {
      if shown.role == .leader, old.role == .leader, !event.isElection { return true }
      if old.role == .candidate, shown.role == .leader || shown.role == .candidate && !event.beginsElection {
        return true
      }
    }
    guard let current = server.current else { return false }
    // An unknown commit index matches any other.
    let isOldState = shown.term == old.term && shown.commit.agrees(with: old.commit)
    // The timer of the old process may fire once more.
    let oldCampaigns = { (state: State) in state.role == .candidate && state.term == old.term.next }
    // The term falls when the lines switch from one process to the other.
    if shown.term < current.term {
      let resumes = shown.term == server.previousTerm && oldCampaigns(current)
      return resumes || shown.term >= server.startTerm ?? .zero && (isOldState || oldCampaigns(shown))
    }
    // A candidate's state may precede the line of its own campaign.
    let isOwnCampaign = current.role == .candidate && server.campaignTerm != shown.term
    if event.beginsElection, !isOwnCampaign, oldCampaigns(shown), current.term == shown.term { return true }
    guard shown.term == old.term || oldCampaigns(shown), let commit = shown.commit, commit == old.commit,
      shown.last == old.last
    else { return false }
    // The log is the old process's. The new one cannot fall back to it, or commit what no leader announced.
    let fallsBack = commit < current.commit ?? commit && shown.last ?? .zero < current.last ?? .zero
    return fallsBack || commit > server.commitLimit ?? commit && current.role != .leader
  }
}

extension TraceEvent {
  fileprivate var beginsElection: Bool { kind == .roleChanged(.candidate) && observation.moment == .after }
}
