import TraceCore
import TraceEvidence

/// The kinds of facts that the first releases reported as a `Finding`; later kinds need no row.
extension FlatForm {
  private static let elections: [FlatForm] = [
    FlatForm(ElectionCount.self) {
      // The released format stores the number of pre-vote rounds in `index`.
      Finding(
        kind: .electionsWon, index: LogIndex(UInt64($0.preVoteRounds)), count: $0.leaders, total: $0.elections
      )
    },
    FlatForm(LeaderlessTerms.self) {
      Finding(
        kind: .termsBurnt, term: $0.last, earlierTerm: $0.first, count: $0.count, total: $0.total,
        duration: $0.duration, rate: $0.termsPerMinute)
    },
    FlatForm(ElectionStorm.self) {
      Finding(
        kind: .storm, term: $0.last, earlierTerm: $0.first, count: $0.count, duration: $0.duration,
        by: $0.onlyCandidate)
    },
    FlatForm(ElectionWins.self) { Finding(kind: .reigns, count: $0.count) },
    FlatForm(ElectionAttempts.self) { Finding(kind: .attempts, count: $0.count) },
    FlatForm(RepeatedTerm.self) { Finding(kind: .termRepeated, term: $0.term) },
    FlatForm(SlowLogGrowth.self) {
      Finding(
        kind: .noProgress, term: $0.last, earlierTerm: $0.first, index: $0.lastIndex,
        earlierIndex: $0.firstIndex, count: $0.growth)
    },
    FlatForm(TermsWithoutEntries.self) {
      Finding(
        kind: .termsWithoutEntries, others: $0.servers, term: $0.last, earlierTerm: $0.first, count: $0.count)
    },
    FlatForm(SplitVotes.self) {
      Finding(
        kind: .splitVotes, term: $0.last, earlierTerm: $0.first, count: $0.count,
        reason: $0.showsRejections ? nil : .rival)
    },
    FlatForm(LaggingCandidate.self) {
      Finding(
        kind: .candidateFallsBehind, others: [$0.voter], index: $0.voterIndex, earlierIndex: $0.index,
        count: $0.requests)
    },
    FlatForm(Electability.self) {
      Finding(
        kind: $0.betterLogs.isEmpty ? .electable : .notElectable, others: $0.betterLogs, term: $0.lastTerm,
        index: $0.lastIndex)
    },
    FlatForm(IdleElectableServer.self) { _ in Finding(kind: .electableNeverCampaigned) },
    FlatForm(CandidateActivity.self) {
      Finding(
        kind: .disturbs, index: LogIndex(UInt64($0.rejections)),
        earlierIndex: LogIndex(UInt64($0.preVoteRounds)), count: $0.elections, total: $0.wins)
    },
    FlatForm(FailedCampaign.self) {
      Finding(
        kind: $0.flatKind,
        others: $0.others, term: $0.term, index: $0.staleLog?.voterIndex, earlierIndex: $0.staleLog?.index,
        entryTerm: $0.staleLog?.voterTerm, earlierEntryTerm: $0.staleLog?.term,
        count: $0.isPreVote ? $0.repetitions : $0.staleLog?.deficit,
        total: $0.staleLog?.rejections ?? ($0.isPreVote ? nil : $0.repetitions), votes: $0.votes,
        asked: $0.asked, reason: FindingReason(rawValue: $0.cause.rawValue))
    },
  ]

  private static let leaders: [FlatForm] = [
    FlatForm(UnplacedLeader.self) {
      Finding(
        kind: .ledBefore, others: $0.witness.asList, term: $0.witnessTerm, earlierTerm: $0.term,
        possibleTerms: $0.possibleTerms, reason: $0.isLost ? $0.reason?.flat : .followed,
        duration: $0.timeWithoutLeader, longest: $0.silence?.nanoseconds, by: $0.disruptor?.server,
        detail: $0.disruptor?.suffrage)
    },
    FlatForm(UnnamedLeader.self) {
      Finding(
        kind: .unnamedLeader, others: $0.candidate.asList, term: $0.term,
        reason: $0.campaignedNext ? .timeoutAfterSilence : nil, duration: $0.sinceLastEntry)
    },
    FlatForm(LeaderlessReports.self) { Finding(kind: .knewNoLeader, count: $0.count, duration: $0.duration) },
    FlatForm(OngoingElection.self) {
      Finding(
        kind: .noLeaderAtEnd, term: $0.term, count: $0.attempts,
        reason: $0.isWholeCluster ? .quorumLost : nil, duration: $0.duration)
    },
    FlatForm(LeaderChangeCount.self) {
      Finding(kind: .leaderChanges, count: $0.count, total: $0.total, reason: $0.reason.flat)
    },
    FlatForm(DailyLeaderChanges.self) {
      Finding(kind: .leaderChangesOfDay, count: $0.unplanned, total: $0.total, day: $0.day)
    },
    FlatForm(ChallengedLeaders.self) {
      Finding(kind: .leadersFellSilent, count: $0.count, total: $0.total, duration: $0.duration)
    },
    FlatForm(Precursor.self) { fact in
      Finding(
        kind: .troubleBefore, others: fact.problem.peers, term: fact.nextTerm, earlierTerm: fact.endedTerm,
        count: fact.problem.reports,
        duration: fact.distance.map { DurationBounds(exactly: $0, clock: fact.problem.server) },
        trouble: fact.problem.trouble, longest: fact.problem.longest?.nanoseconds, detail: fact.problem.detail
      )
    },
  ]

  private static let servers: [FlatForm] = [
    FlatForm(ReportedProblem.self) {
      Finding(
        kind: .troubled, others: $0.peers, index: $0.index, count: $0.reports, total: $0.total,
        trouble: $0.trouble, longest: $0.longest?.nanoseconds, detail: $0.detail)
    },
    FlatForm(ServerPanic.self) {
      Finding(
        kind: .panicked, index: $0.missing?.upperBound, earlierIndex: $0.missing?.lowerBound.previous,
        count: $0.missingCount, reason: $0.wereMissingAtStart ? .lostBeforeStart : nil, detail: $0.detail)
    },
    FlatForm(ServerRestart.self) { fact in
      Finding(
        kind: .restarted, term: fact.term, earlierTerm: fact.earlierTerm, index: fact.lastIndex,
        reason: fact.earlierEnd.map { $0 == .shutdown ? .stopped : $0 == .fatalError ? .panicked : .died },
        duration: fact.timeToRejoin)
    },
    FlatForm(TermLoss.self) { Finding(kind: .termWentBack, term: $0.after, earlierTerm: $0.before) },
    FlatForm(LogLoss.self) { Finding(kind: .logWentBack, index: $0.after, earlierIndex: $0.before) },
    FlatForm(ConfigurationUse.self) {
      Finding(kind: .configuration, term: $0.term, index: $0.index, configuration: $0.configuration)
    },
    FlatForm(Outsider.self) { _ in Finding(kind: .outsideConfiguration) },
    FlatForm(LoopbackAddress.self) { Finding(kind: .loopbackName, total: $0.voters, detail: $0.address) },
    FlatForm(ClockOffset.self) {
      Finding(
        kind: .clockOffset, others: [$0.reference],
        duration: DurationBounds(
          least: $0.bounds.lowerBound, most: $0.bounds.upperBound, clock: $0.reference))
    },
  ]

  private static let network: [FlatForm] = [
    FlatForm(MessageFlow.self) {
      Finding(
        kind: $0.flatKind,
        others: [$0.destination], count: $0.arrived ?? 0, total: $0.sent)
    },
    FlatForm(Isolation.self) {
      Finding(kind: .isolated, others: $0.asked, count: $0.attempts, duration: $0.duration)
    },
    FlatForm(SelfRejection.self) { Finding(kind: .refusesItself, count: $0.count) },
    FlatForm(SilentLeader.self) {
      Finding(kind: .silentToAll, term: $0.term, count: $0.messages, duration: $0.duration)
    },
    FlatForm(ProblemWithAllPeers.self) {
      Finding(kind: .troubledWithAll, others: $0.peers, count: $0.count, trouble: $0.trouble)
    },
  ]

  private static let replication: [FlatForm] = [
    FlatForm(CommitTimes.self) {
      Finding(
        kind: .commitLatency, index: $0.slowestIndex, count: $0.count,
        duration: DurationBounds(least: $0.median, most: $0.maximum, clock: $0.server),
        quantile99: $0.quantile99.nanoseconds)
    },
    FlatForm(QuorumCompletion.self) {
      Finding(kind: .quorumMaker, others: [$0.completer], count: $0.count, total: $0.total)
    },
    FlatForm(EntryLag.self) {
      Finding(
        kind: $0.follower == nil ? .applyLag : .replicationLag, others: $0.follower.asList,
        index: $0.follower == nil ? $0.lag.target : nil, count: $0.lag.largest, total: $0.lag.last)
    },
    FlatForm(ReplicationStall.self) { stall in
      let step = stall.step
      guard step.kind != .nextIndexStuck else {
        return Finding(
          kind: .followerStuck, others: [step.server], term: step.term, index: step.indices.first,
          earlierIndex: step.peerLastIndex, count: stall.rejections, duration: step.bounds)
      }
      let isApply = step.kind == .applyStalled
      return Finding(
        kind: isApply ? .applyStuck : .commitStalled, others: step.voters, term: isApply ? nil : step.term,
        index: step.indices[1], earlierIndex: step.indices[0], count: step.count, duration: step.bounds)
    },
    FlatForm(SnapshotSeries.self) {
      Finding(
        kind: $0.isLoop ? .snapshotLoop : .snapshotsSent, index: $0.lastIndex, count: $0.count,
        duration: $0.duration)
    },
    FlatForm(TermParticipation.self) {
      Finding(kind: .quorumMargin, others: $0.absent, term: $0.term, count: $0.count, total: $0.voters)
    },
    FlatForm(Truncation.self) {
      Finding(
        kind: .entriesCut, term: $0.term, index: $0.last, earlierIndex: $0.first, count: $0.count,
        reason: $0.wasCommitted ? .wasCommitted : nil)
    },
    FlatForm(ElectionWithoutEntries.self) {
      Finding(
        kind: .entriesAbandoned, others: [$0.holder], term: $0.term, index: $0.holderIndex,
        earlierIndex: $0.leaderEnd.index.next, entryTerm: $0.leaderEnd.term, count: $0.count,
        total: $0.acknowledgements, reason: $0.wereCommitted ? .wasCommitted : nil)
    },
  ]

  private static let timers: [FlatForm] = [
    FlatForm(TimerSetting.self) { Finding(kind: .timerSetting, timeout: $0.timeout.nanoseconds) },
    FlatForm(ElectionTimeouts.self) { Finding(kind: .electionTimer, count: $0.count, duration: $0.duration) },
    FlatForm(IdenticalTimeouts.self) {
      Finding(kind: .identicalTimeouts, others: $0.servers, count: $0.count, duration: $0.duration)
    },
    FlatForm(EarlyElections.self) {
      Finding(kind: .timerNotReset, count: $0.count, total: $0.total, duration: $0.silence)
    },
    FlatForm(MessageTiming.self) {
      Finding(
        kind: $0.kind == .heartbeatInterval ? .heartbeatTimer : .roundTrip, count: $0.count,
        duration: DurationBounds(exactly: $0.median, clock: $0.server),
        timeout: $0.tooShortTimeout?.nanoseconds)
    },
    FlatForm(LongDelay.self) {
      Finding(
        kind: .slowerThanTimer, timeout: $0.timeout.nanoseconds, trouble: $0.trouble,
        longest: $0.length.nanoseconds)
    },
  ]

  private static let suspicions: [FlatForm] = [
    FlatForm(RivalClaims.self) { Finding(kind: .possibleRivals, others: $0.leaders, term: $0.term) },
    FlatForm(Contradiction.self) {
      Finding(
        kind: $0.leaders.isEmpty ? .troubled : .possibleRivals,
        others: $0.leaders, term: $0.term,
        trouble: $0.subject == nil ? nil : .secondVote, contradiction: $0.witnesses)
    },
    FlatForm(UnloggedStep.self) {
      Finding(kind: .troubled, trouble: .linesDropped, missingStep: $0.step, statement: $0.shown)
    },
    FlatForm(DoubtfulLine.self) {
      $0.kind == .restart ? Finding(kind: .restartAssumed) : Finding(kind: .troubled, trouble: .secondVote)
    },
    FlatForm(TestFailure.self) { Finding(kind: .troubled, failedTest: $0.test) },
  ]

  private static let input: [FlatForm] = [
    FlatForm(MissingLog.self) { Finding(kind: .noLogOf, others: $0.candidates) },
    FlatForm(InputFlaw.self) { flaw in
      switch flaw.kind {
      case .withoutEvents(let file): Finding(kind: .fileWithoutEvents, file: file)
      case .unattributed(let file, let count): Finding(kind: .linesWithoutServer, count: count, file: file)
      case .split(let files): Finding(kind: .severalFiles, count: files)
      case .backwardTimes(let count, let step):
        Finding(
          kind: .timeWentBack, count: count,
          duration: flaw.subject.map { DurationBounds(least: nil, most: step, clock: $0) })
      case .wholeSeconds: Finding(kind: .wholeSeconds)
      case .withoutTimes: Finding(kind: .withoutTimes)
      }
    },
    FlatForm(IgnoredEvents.self) { Finding(kind: .leftOut, count: $0.count) },
  ]

  private static let history: [FlatForm] = [
    FlatForm(ClusterHistory.LeadershipEnd.self) { $0.flat }, FlatForm(ClusterHistory.Outage.self) { $0.flat },
    FlatForm(LifetimeBeginning.self) { $0.flat }, FlatForm(Finding.self) { $0 },
  ]

  static let all = [elections, leaders, servers, network, replication, timers, suspicions, input, history]
    .flatMap { $0 }
}

extension FailedCampaign {
  fileprivate var flatKind: FlatFindingKind {
    switch (isPreVote, isOpen) {
    case (true, true): .preVoteOpen
    case (true, false): .preVoteFailed
    case (false, true): .campaignOpen
    case (false, false): .campaignFailed
    }
  }
}

extension MessageFlow {
  fileprivate var flatKind: FlatFindingKind {
    switch arrived {
    case nil: .reachUnknown
    case 0: .neverArrives
    default: .reaches
    }
  }
}
