import RaftTraceChecker
import TraceFormat

/// The kinds of facts whose values the JSON of `stats` gives as members.
extension FindingForm {
  private static let elections: [FindingForm] = [
    FindingForm(ElectionCount.self) {
      // The schema has the number of pre-vote rounds in `index`.
      StatsFinding(
        kind: .electionsWon, index: LogIndex(UInt64($0.preVoteRounds)), count: $0.leaders, total: $0.elections
      )
    },
    FindingForm(LeaderlessTerms.self) {
      StatsFinding(
        kind: .termsBurnt, term: $0.last, earlierTerm: $0.first, count: $0.count, total: $0.total,
        duration: $0.duration, rate: $0.termsPerMinute)
    },
    FindingForm(ElectionStorm.self) {
      StatsFinding(
        kind: .storm, term: $0.last, earlierTerm: $0.first, count: $0.count, duration: $0.duration,
        by: $0.onlyCandidate)
    },
    FindingForm(ElectionWins.self) { StatsFinding(kind: .reigns, count: $0.count) },
    FindingForm(ElectionAttempts.self) { StatsFinding(kind: .attempts, count: $0.count) },
    FindingForm(RepeatedTerm.self) { StatsFinding(kind: .termRepeated, term: $0.term) },
    FindingForm(SlowLogGrowth.self) {
      StatsFinding(
        kind: .noProgress, term: $0.last, earlierTerm: $0.first, index: $0.lastIndex,
        earlierIndex: $0.firstIndex, count: $0.growth)
    },
    FindingForm(TermsWithoutEntries.self) {
      StatsFinding(
        kind: .termsWithoutEntries, others: $0.servers, term: $0.last, earlierTerm: $0.first, count: $0.count)
    },
    FindingForm(SplitVotes.self) {
      StatsFinding(
        kind: .splitVotes, term: $0.last, earlierTerm: $0.first, count: $0.count,
        reason: $0.showsRejections ? nil : .rival)
    },
    FindingForm(LaggingCandidate.self) {
      StatsFinding(
        kind: .candidateFallsBehind, others: [$0.voter], index: $0.voterIndex, earlierIndex: $0.index,
        count: $0.requests)
    },
    FindingForm(Electability.self) {
      StatsFinding(
        kind: $0.betterLogs.isEmpty ? .electable : .notElectable, others: $0.betterLogs, term: $0.lastTerm,
        index: $0.lastIndex)
    },
    FindingForm(IdleElectableServer.self) { _ in StatsFinding(kind: .electableNeverCampaigned) },
    FindingForm(CandidateActivity.self) {
      StatsFinding(
        kind: .disturbs, index: LogIndex(UInt64($0.rejections)),
        earlierIndex: LogIndex(UInt64($0.preVoteRounds)), count: $0.elections, total: $0.wins)
    },
    FindingForm(FailedCampaign.self) {
      StatsFinding(
        kind: $0.findingKind,
        others: $0.others, term: $0.term, index: $0.staleLog?.voterIndex, earlierIndex: $0.staleLog?.index,
        entryTerm: $0.staleLog?.voterTerm, earlierEntryTerm: $0.staleLog?.term,
        count: $0.isPreVote ? $0.repetitions : $0.staleLog?.deficit,
        total: $0.staleLog?.rejections ?? ($0.isPreVote ? nil : $0.repetitions), votes: $0.votes,
        asked: $0.asked, reason: FindingReason(rawValue: $0.cause.rawValue))
    },
  ]

  private static let leaders: [FindingForm] = [
    FindingForm(UnplacedLeader.self) {
      StatsFinding(
        kind: .ledBefore, others: $0.witness.asList, term: $0.witnessTerm, earlierTerm: $0.term,
        possibleTerms: $0.possibleTerms, reason: $0.isLost ? $0.reason?.flat : .followed,
        duration: $0.timeWithoutLeader, longest: $0.silence?.nanoseconds, by: $0.disruptor?.server,
        detail: $0.disruptor?.suffrage)
    },
    FindingForm(UnnamedLeader.self) {
      StatsFinding(
        kind: .unnamedLeader, others: $0.candidate.asList, term: $0.term,
        reason: $0.campaignedNext ? .timeoutAfterSilence : nil, duration: $0.sinceLastEntry)
    },
    FindingForm(LeaderlessReports.self) {
      StatsFinding(kind: .knewNoLeader, count: $0.count, duration: $0.duration)
    },
    FindingForm(OngoingElection.self) {
      StatsFinding(
        kind: .noLeaderAtEnd, term: $0.term, count: $0.attempts,
        reason: $0.isWholeCluster ? .quorumLost : nil, duration: $0.duration)
    },
    FindingForm(LeaderChangeCount.self) {
      StatsFinding(kind: .leaderChanges, count: $0.count, total: $0.total, reason: $0.reason.flat)
    },
    FindingForm(DailyLeaderChanges.self) {
      StatsFinding(kind: .leaderChangesOfDay, count: $0.unplanned, total: $0.total, day: $0.day)
    },
    FindingForm(ChallengedLeaders.self) {
      StatsFinding(kind: .leadersFellSilent, count: $0.count, total: $0.total, duration: $0.duration)
    },
    FindingForm(Precursor.self) { fact in
      StatsFinding(
        kind: .troubleBefore, others: fact.problem.peers, term: fact.nextTerm, earlierTerm: fact.endedTerm,
        count: fact.problem.reports,
        duration: fact.distance.map { DurationBounds(exactly: $0, clock: fact.problem.server) },
        topic: fact.problem.topic, longest: fact.problem.longest?.nanoseconds, detail: fact.problem.detail
      )
    },
  ]

  private static let servers: [FindingForm] = [
    FindingForm(ReportedProblem.self) {
      StatsFinding(
        kind: .troubled, others: $0.peers, index: $0.index, count: $0.reports, total: $0.total,
        topic: $0.topic, longest: $0.longest?.nanoseconds, detail: $0.detail)
    },
    FindingForm(ServerPanic.self) {
      StatsFinding(
        kind: .panicked, index: $0.missing?.upperBound, earlierIndex: $0.missing?.lowerBound.previous,
        count: $0.missingCount, reason: $0.wereMissingAtStart ? .lostBeforeStart : nil, detail: $0.detail)
    },
    FindingForm(ServerRestart.self) { fact in
      StatsFinding(
        kind: .restarted, term: fact.term, earlierTerm: fact.earlierTerm, index: fact.lastIndex,
        reason: fact.earlierEnd.map { $0 == .shutdown ? .stopped : $0 == .fatalError ? .panicked : .died },
        duration: fact.timeToRejoin)
    },
    FindingForm(TermLoss.self) { StatsFinding(kind: .termWentBack, term: $0.after, earlierTerm: $0.before) },
    FindingForm(LogLoss.self) { StatsFinding(kind: .logWentBack, index: $0.after, earlierIndex: $0.before) },
    FindingForm(ConfigurationUse.self) {
      StatsFinding(kind: .configuration, term: $0.term, index: $0.index, configuration: $0.configuration)
    },
    FindingForm(Outsider.self) { _ in StatsFinding(kind: .outsideConfiguration) },
    FindingForm(LoopbackAddress.self) {
      StatsFinding(kind: .loopbackName, total: $0.voters, detail: $0.address)
    },
    FindingForm(ClockOffset.self) {
      StatsFinding(
        kind: .clockOffset, others: [$0.reference],
        duration: DurationBounds(
          least: $0.bounds.lowerBound, most: $0.bounds.upperBound, clock: $0.reference))
    },
  ]

  private static let network: [FindingForm] = [
    FindingForm(MessageFlow.self) {
      StatsFinding(
        kind: $0.findingKind,
        others: [$0.destination], count: $0.arrived ?? 0, total: $0.sent)
    },
    FindingForm(Isolation.self) {
      StatsFinding(kind: .isolated, others: $0.asked, count: $0.attempts, duration: $0.duration)
    },
    FindingForm(SelfRejection.self) { StatsFinding(kind: .refusesItself, count: $0.count) },
    FindingForm(SilentLeader.self) {
      StatsFinding(kind: .silentToAll, term: $0.term, count: $0.messages, duration: $0.duration)
    },
    FindingForm(ProblemWithAllPeers.self) {
      StatsFinding(kind: .troubledWithAll, others: $0.peers, count: $0.count, topic: .trouble($0.trouble))
    },
  ]

  private static let replication: [FindingForm] = [
    FindingForm(CommitTimes.self) {
      StatsFinding(
        kind: .commitLatency, index: $0.slowestIndex, count: $0.count,
        duration: DurationBounds(least: $0.median, most: $0.maximum, clock: $0.server),
        quantile99: $0.quantile99.nanoseconds)
    },
    FindingForm(QuorumCompletion.self) {
      StatsFinding(kind: .quorumMaker, others: [$0.completer], count: $0.count, total: $0.total)
    },
    FindingForm(EntryLag.self) {
      StatsFinding(
        kind: $0.follower == nil ? .applyLag : .replicationLag, others: $0.follower.asList,
        index: $0.follower == nil ? $0.lag.target : nil, count: $0.lag.largest, total: $0.lag.last)
    },
    FindingForm(Finding.self) { finding in
      let step = finding.stall
      guard step.isStandstill else { return StatsFinding() }
      if case .nextIndexStuck(let followerEnd) = step.kind {
        return StatsFinding(
          kind: .followerStuck, others: [step.server], term: step.term, index: step.indices.first,
          earlierIndex: followerEnd, count: step.rejections, duration: step.bounds)
      }
      let isApply = step.kind == .applyStalled
      return StatsFinding(
        kind: isApply ? .applyStuck : .commitStalled, others: step.voters, term: isApply ? nil : step.term,
        index: step.indices[1], earlierIndex: step.indices[0], count: step.count, duration: step.bounds)
    },
    FindingForm(SnapshotSeries.self) {
      StatsFinding(
        kind: $0.isLoop ? .snapshotLoop : .snapshotsSent, index: $0.lastIndex, count: $0.count,
        duration: $0.duration)
    },
    FindingForm(TermParticipation.self) {
      StatsFinding(kind: .quorumMargin, others: $0.absent, term: $0.term, count: $0.count, total: $0.voters)
    },
    FindingForm(Truncation.self) {
      StatsFinding(
        kind: .entriesCut, term: $0.term, index: $0.last, earlierIndex: $0.first, count: $0.count,
        reason: $0.wasCommitted ? .wasCommitted : nil)
    },
    FindingForm(ElectionWithoutEntries.self) {
      StatsFinding(
        kind: .entriesAbandoned, others: [$0.holder], term: $0.term, index: $0.holderIndex,
        earlierIndex: $0.leaderEnd.index.next, entryTerm: $0.leaderEnd.term, count: $0.count,
        total: $0.acknowledgements, reason: $0.wereCommitted ? .wasCommitted : nil)
    },
  ]

  private static let timers: [FindingForm] = [
    FindingForm(TimerSetting.self) { StatsFinding(kind: .timerSetting, timeout: $0.timeout.nanoseconds) },
    FindingForm(ElectionTimeouts.self) {
      StatsFinding(kind: .electionTimer, count: $0.count, duration: $0.duration)
    },
    FindingForm(IdenticalTimeouts.self) {
      StatsFinding(kind: .identicalTimeouts, others: $0.servers, count: $0.count, duration: $0.duration)
    },
    FindingForm(EarlyElections.self) {
      StatsFinding(kind: .timerNotReset, count: $0.count, total: $0.total, duration: $0.silence)
    },
    FindingForm(MessageTiming.self) {
      StatsFinding(
        kind: $0.kind == .heartbeatInterval ? .heartbeatTimer : .roundTrip, count: $0.count,
        duration: DurationBounds(exactly: $0.median, clock: $0.server),
        timeout: $0.tooShortTimeout?.nanoseconds)
    },
    FindingForm(LongDelay.self) {
      StatsFinding(
        kind: .slowerThanTimer, timeout: $0.timeout.nanoseconds, topic: .trouble($0.trouble),
        longest: $0.length.nanoseconds)
    },
  ]

  private static let suspicions: [FindingForm] = [
    FindingForm(RivalClaims.self) { StatsFinding(kind: .possibleRivals, others: $0.leaders, term: $0.term) },
    FindingForm(Contradiction.self) {
      StatsFinding(
        kind: $0.leaders.isEmpty ? .troubled : .possibleRivals,
        others: $0.leaders, term: $0.term,
        topic: $0.subject == nil ? nil : .trouble(.secondVote))
    },
    FindingForm(UnloggedStep.self) { _ in StatsFinding(kind: .troubled, topic: .trouble(.linesDropped)) },
    FindingForm(DoubtfulLine.self) {
      $0.kind == .restart
        ? StatsFinding(kind: .restartAssumed) : StatsFinding(kind: .troubled, topic: .trouble(.secondVote))
    },
    FindingForm(TestFailure.self) { _ in StatsFinding(kind: .troubled) },
  ]

  private static let input: [FindingForm] = [
    FindingForm(MissingLog.self) { StatsFinding(kind: .noLogOf, others: $0.candidates) },
    FindingForm(InputFlaw.self) { flaw in
      switch flaw.kind {
      case .withoutEvents(let file): StatsFinding(kind: .fileWithoutEvents, file: file)
      case .unattributed(let file, let count):
        StatsFinding(kind: .linesWithoutServer, count: count, file: file)
      case .split(let files): StatsFinding(kind: .severalFiles, count: files)
      case .backwardTimes(let count, let step):
        StatsFinding(
          kind: .timeWentBack, count: count,
          duration: flaw.subject.map { DurationBounds(least: nil, most: step, clock: $0) })
      case .wholeSeconds: StatsFinding(kind: .wholeSeconds)
      case .withoutTimes: StatsFinding(kind: .withoutTimes)
      }
    },
    FindingForm(IgnoredEvents.self) { StatsFinding(kind: .leftOut, count: $0.count) },
  ]

  private static let history: [FindingForm] = [
    FindingForm(ClusterHistory.LeadershipEnd.self) { $0.flat },
    FindingForm(ClusterHistory.Outage.self) { $0.flat },
    FindingForm(LifetimeBeginning.self) { $0.flat },
  ]

  static let all = [elections, leaders, servers, network, replication, timers, suspicions, input, history]
    .flatMap { $0 }
}

extension FailedCampaign {
  fileprivate var findingKind: FindingKind {
    switch (isPreVote, isOpen) {
    case (true, true): .preVoteOpen
    case (true, false): .preVoteFailed
    case (false, true): .campaignOpen
    case (false, false): .campaignFailed
    }
  }
}

extension MessageFlow {
  fileprivate var findingKind: FindingKind {
    switch arrived {
    case nil: .reachUnknown
    case 0: .neverArrives
    default: .reaches
    }
  }
}
