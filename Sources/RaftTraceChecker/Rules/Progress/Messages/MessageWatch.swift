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
  private(set) var isComplete = false
  private var hasRestart = false
  /// Whether any server has answered a vote request with a refusal; some programs refuse by silence.
  private var showsRefusals = false
  /// Whether the group's first line is from a recording of every message; nil before that line.
  private(set) var isRecording: Bool?

  /// The servers that have lines of their own, in no particular order.
  var writers: [ServerID] { Array(servers.keys) }

  /// Whether the trace is from a simulator that crashes servers, which also fires their timers at random.
  private var hasRandomTimers: Bool { isComplete && hasRestart }

  /// - Parameters:
  ///   - configuration: the one that the event's server has shown last.
  ///   - isWhole: whether the source is a recording of every message.
  mutating func consider(
    _ event: TraceEvent, _ configuration: ConfigurationID?, _ dialect: SourceDialect, isWhole: Bool,
    _ symbols: TraceSymbols
  ) {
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
      event, voters: own, isWhole: isWhole)
  }

  private func voters(of server: ServerID) -> [ServerID] { ownVoters[server] ?? voters }

  /// What did not happen: first what lasts to the end of the trace, and within that the earliest.
  ///
  /// - Parameters:
  ///   - stalls: what the servers' states show, which stands unless the messages say more.
  ///   - unapplied: the state machines that those states show to be stalled.
  func stalls(_ test: TestNotes, refining stalls: [Finding], unapplied: [Finding], _ numbers: LineNumbers)
    -> [Finding]
  {
    guard firstPartialLine == nil else { return [] }
    let own = missingSteps(test, besides: unapplied, numbers)
    guard !own.contains(where: \.stall.lastsToEnd) else { return own }
    return stalls.filter { !$0.stall.isProbable || own.isEmpty } + own
  }

  /// The followers that kept rejecting requests, and the commits that were overdue, in no particular order.
  var standstills: [Finding] {
    let own = servers.flatMap { $1.standstills(voters(of: $0)) }
    let seenByFollowers = servers.values.flatMap(\.rejections).filter { run in
      !own.contains { $0.stall.isSameStreak(as: run.stall) }
    }
    return (own + seenByFollowers).map(withFollowerEnd)
  }

  /// Adds where the log of a follower ends that still rejects its leader's requests.
  private func withFollowerEnd(_ finding: Finding) -> Finding {
    let stall = finding.stall
    guard stall.kind == WatchedServer.rejecting, stall.lastsToEnd,
      let rejection = stall.peer.flatMap({ servers[$0]?.lastRejection }), rejection.term == stall.term
    else { return finding }
    var finding = finding
    finding.stall.kind = .nextIndexStuck(followerEnd: rejection.lastIndex)
    return finding
  }

  /// The last leader's latest entry, if the test failed for lack of agreement.
  func latestEntry(_ test: TestNotes) -> LatestEntry? {
    guard isRecording == true, firstPartialLine == nil, test.lacksAgreement == true else { return nil }
    return servers.values.compactMap(\.latestEntry).filter { $0.term == latestLeaderTerm }.min {
      $0.leader < $1.leader
    }
  }

  private func missingSteps(_ test: TestNotes, besides unapplied: [Finding], _ numbers: LineNumbers)
    -> [Finding]
  {
    let wait = servers.values.map(\.election.longestWait).max() ?? .zero
    let patience = max(Thresholds.idle, wait * 2)
    let own = servers.flatMap { $1.stalls(patience: patience, voters: voters(of: $0)) }
    let all = own + slowBackoffs(test) + unapplied
    let totals = Dictionary(all.map { ($0.stall.kind.name, $0.stall.count) }, uniquingKeysWith: +)
    let significant = all.compactMap { finding -> Finding? in
      let total = totals[finding.stall.kind.name, default: 0]
      guard let stall = settled(finding.stall, total: total, test) else { return nil }
      var finding = finding
      finding.stall = stall
      return finding
    }
    let causes = significant.filter { effect in !significant.contains { $0.stall.explains(effect.stall) } }
    return causes.earliestFirst(numbers).sorted { ranks($0.stall, before: $1.stall, test) }
  }

  /// Orders stalls by the first difference: lasting to the end, not being a possible no-op, reaching a majority.
  private func ranks(_ a: Stall, before b: Stall, _ test: TestNotes) -> Bool {
    if a.lastsToEnd != b.lastsToEnd { return a.lastsToEnd }
    if a.mayBeNoOp != b.mayBeNoOp { return b.mayBeNoOp }
    return test.reachesMajority(a.server, of: voters) && !test.reachesMajority(b.server, of: voters)
  }

  /// Whether the tester has cut a server off from a majority that still exists; it may cut all links as it cleans up.
  private func isLeftOut(_ server: ServerID, _ test: TestNotes) -> Bool {
    !test.reachesMajority(server, of: voters) && voters.contains { test.reachesMajority($0, of: voters) }
  }

  /// For each follower, the backoffs since it last accepted a request, whoever led.
  ///
  /// The paper allows them, but a tester may not wait for them.
  private func slowBackoffs(_ test: TestNotes) -> [Finding] {
    guard test.failure != nil else { return [] }
    let open = servers.values.flatMap(\.backoffs).filter { isUnresolved($0, test) }
    return Dictionary(grouping: open, by: \.follower).values.compactMap(\.stall)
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
  private func unappliedEntry(_ stall: Stall, _ test: TestNotes) -> Stall? {
    guard test.failure != nil, !isLeftOut(stall.server, test),
      servers.values.contains(where: { !$0.applying.runs.isEmpty })
    else { return nil }
    let missing = stall.indices[0].next...stall.indices[1]
    var stall = stall
    stall.voters = servers.filter { $0.value.applying.runs.contains { $0.overlaps(missing) } }.keys.sorted()
    guard stall.voters.isEmpty else { return stall }
    let isSkipped = servers.values.contains { $0.applying.applied > missing.upperBound }
    return isSkipped || test.lacksAgreement == false ? nil : stall
  }

  /// A stall with what the other servers show; nil if a correct server may have had it by chance.
  ///
  /// - Parameter total: how often stalls of its kind happened at all servers.
  private func settled(_ stall: Stall, total: Int, _ test: TestNotes)
    -> Stall?
  {
    let hasFailed = test.failure != nil
    if hasRandomTimers, !hasFailed, stall.dependsOnTimers { return nil }
    if isSilentRefusal(stall) { return nil }
    var stall = stall
    stall.mayBeLate =
      stall.restsOnWaiting
      && servers.values.contains {
        $0.handlers.longestAnswer >= Thresholds.stall && $0.handlers.mayHaveWaited(stall.duration ?? .zero)
      }
    if stall.kind == .entryNotApplied { return unappliedEntry(stall, test) }
    if stall.concernsVotes { stall.lastsToEnd = stall.term > latestLeaderTerm }
    return isSignificant(stall, total: total, hasFailed: hasFailed) ? stall : nil
  }

  /// Whether a running server has only ignored vote requests, in a program that sends no refusals, and a leader was elected anyway.
  private func isSilentRefusal(_ stall: Stall) -> Bool {
    guard case .unanswered(let backlog) = stall.kind else { return false }
    let isRunning = backlog.sentCount != nil || backlog.wasUnlocked
    return backlog.owesOnlyVotes && isRunning && !showsRefusals && latestLeaderTerm >= stall.term
  }

  /// Whether a stall is too lasting or too frequent for a correct server.
  ///
  /// - Parameter total: how often stalls of its kind happened at all servers.
  private func isSignificant(_ stall: Stall, total: Int, hasFailed: Bool) -> Bool {
    let isFrequent = total > (hasFailed ? 0 : 2)
    switch stall.kind {
    case .voteRefused, .votesNotRequested, .votesNotCounted:
      let concernsLastElections = stall.lastsToEnd && (total > 1 || stall.duration != nil)
      return concernsLastElections || stall.count >= Self.habitMinimum
    case .splitVotes: return stall.lastsToEnd
    case .equalTimeouts(_, let isBeyondChance): return stall.lastsToEnd || isBeyondChance && !hasRandomTimers
    case .timerNotReset: return isFrequent
    // A busy machine delays a heartbeat now and then.
    case .leaderSilent: return stall.lastsToEnd || isFrequent
    // An election timeout may be this long.
    case .noElection: return hasFailed || stall.duration.isOver(Thresholds.idle * 2)
    case .staleLeader: return stall.lastsToEnd
    case .unanswered, .nextIndexStuck, .slowBackoff, .snapshotRepeated, .entriesRejected, .entriesNotSent,
      .commitStalled, .commitNotSent, .commitNotShown, .commitIgnored, .applyStalled, .entryNotApplied,
      .noLeaderElected, .noElectionStarted, .entryNotCopied, .entryNotCommitted, .commitNotLearned, .lockHeld:
      return true
    }
  }
}

extension Stall {
  /// Whether it is about the votes of an election, so that it ends when a leader of its term or a later one appears.
  fileprivate var concernsVotes: Bool {
    switch kind {
    case .voteRefused, .votesNotRequested, .votesNotCounted, .splitVotes, .equalTimeouts: true
    default: false
    }
  }

  /// Whether it is about an entry that no server applied, which may be a no-op that is kept from the state machine.
  fileprivate var mayBeNoOp: Bool { kind == .entryNotApplied && voters.isEmpty }

  /// Whether correct servers show it if their timers fire at arbitrary times.
  fileprivate var dependsOnTimers: Bool {
    switch kind {
    case .timerNotReset, .splitVotes: true
    case .leaderSilent: !lastsToEnd
    default: false
    }
  }

  /// Whether a correct server shows it if it runs late enough.
  fileprivate var restsOnWaiting: Bool {
    switch kind {
    case .voteRefused, .entriesRejected, .slowBackoff, .equalTimeouts: false
    default: true
    }
  }

  /// Whether both are about the same rejections, which a leader and its follower may each show.
  fileprivate func isSameStreak(as other: Stall) -> Bool {
    kind == other.kind && peer == other.peer && term == other.term
  }

  /// Whether another stall is only an effect of this one.
  fileprivate func explains(_ other: Stall) -> Bool {
    switch (kind, other.kind) {
    case (.unanswered, .unanswered): false
    case (.unanswered(let backlog), .staleLeader) where backlog.sentCount != nil: false
    case (.staleLeader(let request), .unanswered(let backlog)):
      request != nil && backlog.sentCount != nil && other.server == server
    case (.applyStalled, .entryNotApplied), (.commitIgnored, .entryNotApplied): other.server == server
    case (.unanswered, _): lastsToEnd && other.server == server
    case (.voteRefused, .splitVotes), (.votesNotCounted, .splitVotes), (.timerNotReset, .leaderSilent): true
    case (.votesNotCounted, .noElection): lastsToEnd && other.server == server
    case (.entriesRejected, .nextIndexStuck), (.entriesRejected, .slowBackoff): other.peer == server
    default: false
    }
  }
}
