import TraceEvents

/// Refines a missing step with the recorded messages of one group: which request or reply a server mishandles.
///
/// Raft guarantees progress only while a majority is connected. So each rule rests either on messages that were delivered, or on
/// a step that needs no network, such as a timeout. Every duration is measured on one server's clock.
///
/// *Idle* means for 3 s, and twice the longest wait before any election in the trace. *Repeatedly* means 10 times over 0.5
/// s, or 30 times without timestamps. Unless the test failed, `NoElection` needs 6 s, and `TimerNotReset` and a leader's
/// silence toward one follower must happen three times. Votes must be refused, not requested or not counted twice since the
/// last leader, or five times at one server.
///
/// In a complete trace that has restarts and did not fail, early elections and split votes are no missing steps, because a
/// simulator fires timers at random.
///
/// A source that may omit lines, such as a server's log, yields only `standstills`, which rest on no absence.
struct MessageWatch {
  /// So many refused or uncounted votes are reported even if a leader was elected after them.
  private static let habitMinimum = 5

  /// The first line after which messages are missing, so that no absence proves anything.
  private(set) var firstPartialLine: SourcePosition?
  private var servers: [ServerID: WatchedServer] = [:]
  private var voters: [ServerID] = []
  /// The voters by which each server of a recording counts.
  private var ownVoters: [ServerID: [ServerID]] = [:]
  /// The configuration that was taken last, which most lines only repeat.
  private var latestShown: (server: ServerID, configuration: ConfigurationID)?
  private var showsVoters = false
  private var latestLeaderTerm = Term.zero
  /// Whether the trace shows every step, and not only every message.
  private var isComplete = false
  private var hasRestart = false
  /// Whether any server has answered a vote request with a refusal; some programs refuse by silence.
  private var showsRefusals = false
  /// Whether the group's first line is from a recording of every message; nil before that line.
  private(set) var isRecording: Bool?
  /// Whether a lag in applying is taken from the servers' states, which `DueSteps` otherwise does.
  private let readsStates: Bool

  init(readsStates: Bool) { self.readsStates = readsStates }

  /// Whether the trace is from a simulator that crashes servers, which also fires their timers at random.
  private var hasRandomTimers: Bool { isComplete && hasRestart }

  /// Whether a source is a recording of every message, as a test makes it.
  static func isRecording(_ dialect: SourceDialect, _ symbols: TraceSymbols) -> Bool {
    !dialect.isExcerpt && dialect.showsMessages
      && (dialect.isComplete ? symbols.run.kind == .test : dialect.coverage == .whole)
  }

  /// Whether it is needed from this line on.
  static func begins(
    with event: TraceEvent, _ dialect: SourceDialect, _ symbols: TraceSymbols, readsStates: Bool = true
  ) -> Bool {
    if isRecording(dialect, symbols) { return true }
    guard symbols.run.kind != .model else { return false }
    if let (applied, commit) = event.shownApplication(readsStates: readsStates), applied < commit {
      return true
    }
    let type = event.messageType
    return type == .appendEntriesRequest || type == .appendEntriesResponse
  }

  /// - Parameter configuration: the one that the event's server has shown last.
  mutating func consider(
    _ event: TraceEvent, _ configuration: ConfigurationID?, _ dialect: SourceDialect, _ symbols: TraceSymbols
  ) {
    let isWhole = Self.isRecording(dialect, symbols)
    isRecording = isRecording ?? isWhole
    if !isWhole {
      firstPartialLine = firstPartialLine ?? event.position
      latestShown = nil
    }
    if !isWhole, let configuration {
      // Which majority a joint configuration needs is left open.
      voters = symbols[configuration].isJoint ? [] : symbols[configuration].voters
      showsVoters = true
    } else if !isWhole, !showsVoters {
      // The servers that take part stand in for an unknown configuration.
      if !voters.contains(event.server) { voters.append(event.server) }
      if let peer = event.message?.destination.value, !voters.contains(peer) { voters.append(peer) }
    }
    isComplete = isComplete || dialect.isComplete
    if event.name == .start, servers[event.server] != nil { hasRestart = true }
    if isWhole {
      event.forEachConfiguration { shown in
        guard latestShown?.server != event.server || latestShown?.configuration != shown else { return }
        latestShown = (event.server, shown)
        voters = symbols[shown].voters
        // Two majorities are needed in a joint configuration, so one of them shows no missing step.
        ownVoters[event.server] = symbols[shown].isJoint ? [] : voters
      }
    }
    let own = voters(of: event.server)
    if event.messageType == .requestVoteResponse, event.message?.body.isPositive == false {
      showsRefusals = true
    }
    if event.messageType?.isReplication == true, let term = event.messageTerm {
      latestLeaderTerm = max(latestLeaderTerm, term)
    }
    servers[event.server, default: WatchedServer(event)].consider(
      event, voters: own, isWhole: isWhole, readsStates: readsStates)
  }

  private func voters(of server: ServerID) -> [ServerID] { ownVoters[server] ?? voters }

  /// What did not happen: first what lasts to the end of the trace, and within that the earliest.
  ///
  /// - Parameters:
  ///   - stalls: what the servers' states show, which stands unless the messages say more.
  ///   - unapplied: the state machines that those states show to be stalled.
  /// - Returns: nil for a complete trace of a run that did not fail and lacks no step, which is analyzed like a cluster's.
  func failures(_ test: TestNotes, refining stalls: [ProgressFailure], unapplied: [ProgressFailure])
    -> [ProgressFailure]?
  {
    var failures = firstPartialLine == nil ? missingSteps(test, besides: unapplied) : []
    if firstPartialLine == nil, !failures.contains(where: \.lastsToEnd) {
      failures = stalls.filter { !$0.isProbable || failures.isEmpty } + failures
    }
    for i in failures.indices { failures[i].rank = i }
    return isComplete && failures.isEmpty && test.failure == nil ? nil : failures
  }

  /// The followers that kept rejecting requests, the commits that were overdue, and each server's longest pause in applying.
  var standstills: [ProgressFailure] {
    let own = servers.flatMap { $1.standstills(voters(of: $0)) }
    let seenByFollowers = servers.values.flatMap(\.rejections).filter { run in
      !own.contains { $0.kind == run.kind && $0.peer == run.peer && $0.term == run.term }
    }
    return (own + seenByFollowers).sorted { $0.lines[0] < $1.lines[0] }.map { failure in
      guard failure.kind == .nextIndexStuck, failure.lastsToEnd,
        let rejection = failure.peer.flatMap({ servers[$0]?.lastRejection }), rejection.term == failure.term
      else { return failure }
      var failure = failure
      failure.peerLastIndex = rejection.lastIndex
      return failure
    }
  }

  /// The last leader's latest entry, if the test failed for lack of agreement.
  func latestEntry(_ test: TestNotes) -> LatestEntry? {
    guard isRecording == true, firstPartialLine == nil, test.lacksAgreement == true else { return nil }
    return servers.values.compactMap(\.latestEntry).filter { $0.term == latestLeaderTerm }.min {
      $0.leader < $1.leader
    }
  }

  private func missingSteps(_ test: TestNotes, besides unapplied: [ProgressFailure]) -> [ProgressFailure] {
    let wait = servers.values.map(\.election.longestWait).max() ?? .zero
    let patience = max(Thresholds.idle, wait * 2)
    let own = servers.flatMap { $1.failures(patience: patience, voters: voters(of: $0)) }
    let all = own + slowBackoffs(test) + unapplied
    var failures = all.compactMap { settled($0, among: all, test) }
    failures = failures.filter { failure in !failures.contains { $0.explains(failure) } }
    return failures.sorted { ranks($0, before: $1, test) }
  }

  /// Orders failures by the first difference: lasting to the end, not being a possible no-op, reaching a majority, the line.
  private func ranks(_ a: ProgressFailure, before b: ProgressFailure, _ test: TestNotes) -> Bool {
    if a.lastsToEnd != b.lastsToEnd { return a.lastsToEnd }
    if a.mayBeNoOp != b.mayBeNoOp { return b.mayBeNoOp }
    let isConnected = test.reachesMajority(a.server, of: voters)
    if isConnected != test.reachesMajority(b.server, of: voters) { return isConnected }
    return a.lines[0] < b.lines[0]
  }

  /// Whether the tester has cut a server off from a majority that still exists; it may cut all links as it cleans up.
  private func isLeftOut(_ server: ServerID, _ test: TestNotes) -> Bool {
    !test.reachesMajority(server, of: voters) && voters.contains { test.reachesMajority($0, of: voters) }
  }

  /// For each follower, the backoffs since it last accepted a request, whoever led.
  ///
  /// The paper allows them, but a tester may not wait for them.
  private func slowBackoffs(_ test: TestNotes) -> [ProgressFailure] {
    guard test.failure != nil else { return [] }
    let open = servers.values.flatMap(\.backoffs).filter { isUnresolved($0, test) }
    return Dictionary(grouping: open, by: \.follower).values.compactMap(\.failure)
  }

  /// Whether the follower has not caught up since a backoff, and the test may have been waiting for it.
  private func isUnresolved(_ backoff: Backoff, _ test: TestNotes) -> Bool {
    guard let caughtUp = servers[backoff.follower]?.caughtUpTerm else { return backoff.isCurrent }
    if backoff.isCurrent, caughtUp <= backoff.term { return true }
    return caughtUp < backoff.term && test.lacksAgreement != false && !isLeftOut(backoff.follower, test)
  }

  /// An unapplied entry with the servers that did apply it; nil if it may be a no-op that is kept from the state machine.
  ///
  /// If no server got past the entry, both readings fit.
  private func unappliedEntry(_ failure: ProgressFailure, _ test: TestNotes) -> ProgressFailure? {
    guard test.failure != nil, !isLeftOut(failure.server, test),
      servers.values.contains(where: { !$0.applying.runs.isEmpty })
    else { return nil }
    let missing = failure.indices[0].next...failure.indices[1]
    var failure = failure
    failure.voters = servers.filter { $0.value.applying.runs.contains { $0.overlaps(missing) } }.keys.sorted()
    guard failure.voters.isEmpty else { return failure }
    let isSkipped = servers.values.contains { $0.applying.applied > missing.upperBound }
    return isSkipped || test.lacksAgreement == false ? nil : failure
  }

  /// A failure with what the other servers show; nil if a correct server may have had it by chance.
  private func settled(_ failure: ProgressFailure, among all: [ProgressFailure], _ test: TestNotes)
    -> ProgressFailure?
  {
    let hasFailed = test.failure != nil
    if hasRandomTimers, !hasFailed, failure.dependsOnTimers { return nil }
    if isSilentRefusal(failure) { return nil }
    var failure = failure
    failure.mayBeLate =
      failure.restsOnWaiting
      && servers.values.contains {
        $0.handlers.longestAnswer >= Thresholds.stall && $0.handlers.mayHaveWaited(failure.duration ?? .zero)
      }
    if failure.kind == .entryNotApplied { return unappliedEntry(failure, test) }
    if failure.concernsVotes { failure.lastsToEnd = failure.term > latestLeaderTerm }
    let total = all.filter { $0.kind == failure.kind }.reduce(0) { $0 + $1.count }
    return isSignificant(failure, total: total, hasFailed: hasFailed) ? failure : nil
  }

  /// Whether a running server has only ignored vote requests, in a program that sends no refusals, and a leader was elected anyway.
  private func isSilentRefusal(_ failure: ProgressFailure) -> Bool {
    let isRunning = failure.sentCount != nil || failure.wasUnlocked
    return failure.owesOnlyVotes && isRunning && !showsRefusals && latestLeaderTerm >= failure.term
  }

  /// Whether a failure is too lasting or too frequent for a correct server.
  ///
  /// - Parameter total: how often failures of its kind happened at all servers.
  private func isSignificant(_ failure: ProgressFailure, total: Int, hasFailed: Bool) -> Bool {
    let isFrequent = total > (hasFailed ? 0 : 2)
    switch failure.kind {
    case .voteRefused, .votesNotRequested, .votesNotCounted:
      let concernsLastElections = failure.lastsToEnd && (total > 1 || failure.duration != nil)
      return concernsLastElections || failure.count >= Self.habitMinimum
    case .splitVotes, .equalTimeouts: return failure.lastsToEnd || failure.isBeyondChance && !hasRandomTimers
    case .timerNotReset: return isFrequent
    // A busy machine delays a heartbeat now and then.
    case .leaderSilent: return failure.lastsToEnd || isFrequent
    // An election timeout may be this long.
    case .noElection: return hasFailed || failure.duration.isOver(Thresholds.idle * 2)
    case .staleLeader: return failure.lastsToEnd
    case .unanswered, .nextIndexStuck, .slowBackoff, .snapshotRepeated, .entriesRejected, .entriesNotSent,
      .commitStalled, .commitNotSent, .commitNotShown, .commitIgnored, .applyStalled, .entryNotApplied,
      .noLeaderElected, .noElectionStarted, .entryNotCopied, .entryNotCommitted, .commitNotLearned, .lockHeld:
      return true
    }
  }
}

extension TraceEvent {
  /// The lastApplied and the commit index that the line reports as a problem, or with `readsStates` shows at all.
  func shownApplication(readsStates: Bool) -> (applied: LogIndex, commit: LogIndex)? {
    if case .reported = kind { return shownApplication }
    return readsStates ? shownApplication : nil
  }
}

extension TestNotes {
  /// Whether the tester timed out before a command was applied; nil if it gave no reason.
  fileprivate var lacksAgreement: Bool? {
    failure?.reason.map { $0.contains("reach agreement") || $0.contains("decided for index") }
  }
}

extension ProgressFailure {
  /// Whether it is about the votes of an election, so that it ends when a leader of its term or a later one appears.
  fileprivate var concernsVotes: Bool {
    [.voteRefused, .votesNotRequested, .votesNotCounted, .splitVotes, .equalTimeouts].contains(kind)
  }

  /// Whether it is about an entry that no server applied, which may be a no-op that is kept from the state machine.
  fileprivate var mayBeNoOp: Bool { kind == .entryNotApplied && voters.isEmpty }

  /// Whether correct servers show it if their timers fire at arbitrary times.
  fileprivate var dependsOnTimers: Bool {
    [.timerNotReset, .splitVotes].contains(kind) || kind == .leaderSilent && !lastsToEnd
  }

  /// Whether a correct server shows it if it runs late enough.
  fileprivate var restsOnWaiting: Bool {
    ![.voteRefused, .entriesRejected, .slowBackoff, .equalTimeouts].contains(kind)
  }

  /// Whether another failure is only an effect of this one.
  fileprivate func explains(_ other: ProgressFailure) -> Bool {
    switch (kind, other.kind) {
    case (.unanswered, .unanswered): false
    case (.unanswered, .staleLeader) where sentCount != nil: false
    case (.staleLeader, .unanswered): request != nil && other.sentCount != nil && other.server == server
    case (.applyStalled, .entryNotApplied), (.commitIgnored, .entryNotApplied): other.server == server
    case (.unanswered, _): lastsToEnd && other.server == server
    case (.voteRefused, .splitVotes), (.votesNotCounted, .splitVotes), (.timerNotReset, .leaderSilent): true
    case (.votesNotCounted, .noElection): lastsToEnd && other.server == server
    case (.entriesRejected, .nextIndexStuck), (.entriesRejected, .slowBackoff): other.peer == server
    default: false
    }
  }
}
