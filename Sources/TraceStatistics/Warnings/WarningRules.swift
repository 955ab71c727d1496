import TraceCore

/// Decides which findings of a group deserve a warning.
///
/// What every healthy cluster goes through does not: waiting for peers at startup, one failover, a planned shutdown.
struct WarningRules {
  /// A leader that crashes once and is replaced is what Raft is for.
  private static let crashMinimum = 2
  /// So many unexplained leader changes within an hour, or `churnTotal` at any distance, are churn.
  private static let churnMinimum = 3
  private static let churnTotal = 10
  private static let hour: Int64 = 3_600_000_000_000
  /// A leader that has been in office for a second was not merely the loser of a close race.
  private static let establishedMinimum: Int64 = 1_000_000_000
  /// Clients of a starting server see no leader for a few seconds.
  private static let unawareMinimum: Int64 = 10_000_000_000
  /// A crash may lose a few entries that were not yet written.
  private static let unwrittenMaximum: UInt64 = 16

  private let group: GroupHistory
  private let answers: [StatisticsAnswer]
  private let places: [FindingKind: [(answer: Int, finding: Int)]]
  private let options: StatisticsOptions

  init(_ group: GroupHistory, _ answers: [StatisticsAnswer], _ options: StatisticsOptions) {
    self.group = group
    self.options = options
    // Findings are large, so only those of the kinds that a rule asks for are copied and compared.
    var places: [FindingKind: [(answer: Int, finding: Int)]] = [:]
    for a in answers.indices {
      for f in answers[a].findings.indices { places[answers[a].findings[f].kind, default: []].append((a, f)) }
    }
    (self.answers, self.places) = (answers, places)
  }

  /// The findings of a kind, each once; nil if there is none.
  private func distinct(_ kind: FindingKind) -> [Finding]? {
    places[kind]?.map { answers[$0.answer].findings[$0.finding] }.uniqued
  }

  /// The warnings, most serious first.
  var warnings: [ClusterWarning] {
    WarningName.allCases.compactMap { name in
      let findings = evidence(for: name)
      return findings.isEmpty ? nil : ClusterWarning(name, group: group.group, findings: findings)
    }
  }

  private func evidence(for name: WarningName) -> [Finding] {
    switch name {
    case .testFailed, .suspectedTwoLeaders, .suspectedDivergence, .missingStep, .unloggedRestart: []
    case .suspectedSecondVote: reports(.secondVote)
    case .suspectedLostWrites: all(.entriesCut, .entriesAbandoned).filter { $0.reason == .wasCommitted }
    case .panic: all(.panicked)
    case .forcedNewCluster: reports(.newClusterForced)
    case .forcedMembership: reports(.membershipForced)
    case .restoredFromBackup: reports(.backupRestored)
    case .stateLost:
      all(.termWentBack) + all(.logWentBack).filter(isLargeLoss) + reports(.logDiscarded, .entriesLost)
    case .clusterMismatch: reports(.misdirected)
    case .notAMember: reports(.notVoter).filter { $0.isOfNonvoter ? endsWithoutLeader : $0.count ?? 0 > 1 }
    case .emptyVoterSet: endsWithoutLeader ? reports(.noVoters).filter(isLastWord) + emptyConfigurations : []
    case .wrongAddress: all(.refusesItself, .loopbackName)
    case .electableServerIdle: all(.noLeaderAtEnd).isEmpty ? [] : all(.electableNeverCampaigned)
    case .timeoutsNotRandomized: all(.identicalTimeouts)
    case .noQuorum:
      (all(.isolated) + reports(.quorumMissing)).filter { !isOfStartup($0) && !isOfShutdown($0) }
    case .splitVotes: all(.splitVotes).filter { $0.count ?? 0 > 2 || endsWithoutLeader }
    case .electionStorm: storms
    case .leaderless: leaderless
    case .commitStalled: all(.commitStalled)
    case .followerStuck:
      all(.followerStuck) + all(.candidateFallsBehind).filter(isStillBehind) + reports(.catchUpFailed)
    case .snapshotLoop: all(.snapshotLoop)
    case .applyStalled: all(.applyStuck) + reports(.applyBehind)
    case .diskFailure: reports(.diskFailed)
    case .timerNotReset: all(.timerNotReset)
    case .slowServer: all(.slowerThanTimer, .silentToAll) + reports(.slowDisk, .stalled, .lateHeartbeat)
    case .timeoutTooShort:
      isTimerFaulty
        ? [] : all(.heartbeatTimer, .roundTrip).filter { $0.timeout != nil } + all(.leadersFellSilent)
    case .quorumLost: endings(.quorumLost).filter { $0.kind == .deposed || !isOfShutdown($0) }
    case .disruptiveServer: isTimerFaulty ? [] : disruptions
    case .leaderCrashes: endings(.died).count >= Self.crashMinimum ? endings(.died) : []
    case .leaderChurn: churn
    case .clockSkew: reports(.clockDifference)
    }
  }

  private func all(_ kinds: FindingKind...) -> [Finding] { kinds.flatMap { distinct($0) ?? [] } }

  private func reports(_ troubles: TroubleReport.Trouble...) -> [Finding] {
    troubles.flatMap { trouble in all(.troubled).filter { $0.trouble == trouble } }
  }

  private func endings(_ reason: FindingReason) -> [Finding] {
    all(.deposed, .leadershipEnded, .ledBefore).filter { $0.reason == reason }
  }

  private var isTimerFaulty: Bool { !all(.timerNotReset).isEmpty }

  private var endsWithoutLeader: Bool {
    !all(.noLeaderAtEnd).isEmpty || group.servers.allSatisfy { $0.segments.allSatisfy { $0.leader == nil } }
  }

  private func isLargeLoss(_ finding: Finding) -> Bool {
    guard let had = finding.earlierIndex, let has = finding.index else { return false }
    return had.rawValue - has.rawValue > Self.unwrittenMaximum
  }

  /// Whether no later line of a candidate shows that its log grew.
  private func isStillBehind(_ finding: Finding) -> Bool {
    guard let last = record(of: finding)?.lastLog.index.value else { return true }
    return last == finding.earlierIndex
  }

  /// Whether the server took no step of Raft after the finding.
  private func isLastWord(_ finding: Finding) -> Bool {
    guard let line = finding.evidence.last, let last = record(of: finding)?.last?.position else {
      return true
    }
    return last.file == line.file && last <= line
  }

  private var emptyConfigurations: [Finding] {
    all(.configuration).filter { finding in
      finding.configuration.map {
        group.symbols[$0].voters.isEmpty && record(of: finding)?.lastConfiguration == $0
      }
        ?? false
    }
  }

  /// A storm with what came of it; the elections of one server that cannot reach the others are reported as `noQuorum`.
  private var storms: [Finding] {
    let storms = all(.storm).filter { storm in
      storm.by.map { by in !isOfStartup(storm) && !all(.isolated).contains { $0.server == by } } ?? true
    }
    return storms.isEmpty ? [] : storms + all(.noProgress, .termsWithoutEntries)
  }

  /// The servers without a leader, and what explains their failed attempts.
  private var leaderless: [Finding] {
    let unaware = all(.knewNoLeader).filter { $0.duration?.lower.value ?? 0 >= Self.unawareMinimum }
    let trying = all(.noLeaderAtEnd).sorted { $0.duration?.lower.value ?? 0 > $1.duration?.lower.value ?? 0 }
    let failures = trying.compactMap { end in
      all(.campaignFailed, .campaignOpen, .preVoteFailed, .preVoteOpen).last {
        $0.server == end.server && [.staleLog, .leaderKnown, .noAnswer, .splitVote].contains($0.reason)
          && $0.evidence.contains { $0.file == end.evidence[0].file && $0 >= end.evidence[0] }
      }
    }
    let since = trying.compactMap(\.evidence.first?.time).min()
    let rejections = reports(.requestIgnored, .quorumRefused).filter { report in
      since.flatMap { since in report.evidence.last?.time.map { $0 >= since } } ?? true
    }
    return trying.isEmpty ? unaware : trying.prefix(1) + rejections + failures + trying.dropFirst()
  }

  /// The working leaders that had to step down because of another server's higher term.
  private var disruptions: [Finding] {
    let all = endings(.higherTerm).filter { $0.by != nil }
    let established = group.leaderTerms.filter { leaderTerm in
      leaderTerm.end.flatMap { leaderTerm.begin.duration(to: $0).value } ?? 0 >= Self.establishedMinimum
    }
    let ends = Set(established.compactMap(\.end?.position))
    return all.filter { all.count > 2 || $0.kind == .ledBefore || $0.evidence.contains(where: ends.contains) }
  }

  /// Frequent leader changes that are not planned and that no other warning explains.
  private var churn: [Finding] {
    let unplanned = all(.deposed).filter {
      [.timeoutAfterSilence, .steppedDown, .steppedDownAlone, .unknown].contains($0.reason)
    }
    let times = unplanned.compactMap(\.evidence.last?.time?.nanoseconds).sorted()
    let isDense = zip(times, times.dropFirst(Self.churnMinimum - 1)).contains { $1 &- $0 <= Self.hour }
    guard isDense || unplanned.count >= Self.churnTotal else { return [] }
    return Churn(group, unplanned, options).causes
  }

  private func record(of finding: Finding) -> ServerRecord? { finding.server.flatMap(group.history) }

  /// Whether the finding lies between the server's first start and its first leader, when its peers may not be up yet.
  private func isOfStartup(_ finding: Finding) -> Bool {
    guard let history = record(of: finding), history.milestones.contains(where: \.isStart),
      let line = finding.evidence.last, let joined = history.segments.first(where: { $0.leader != nil })
    else { return false }
    return joined.begin.position.file == line.file && line <= joined.begin.position
  }

  /// Whether the finding is about the last minute of a server that shut down cleanly, as all others did.
  private func isOfShutdown(_ finding: Finding) -> Bool {
    guard group.servers.allSatisfy({ $0.segments.last?.isUp != true }),
      let end = record(of: finding)?.segments.last?.begin.time.value, let begin = finding.evidence.first?.time
    else { return false }
    return end.nanoseconds &- begin.nanoseconds <= ServerRecord.pauseMaximum
  }
}
