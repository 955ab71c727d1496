import TraceEvents
import TraceHistory

extension DiagnosisRule {
  /// The voters are those of the last logged configuration.
  static let latestConfiguration = DiagnosisRule(name: "LatestConfiguration") { seen, ledger in
    guard let voters = seen.voters(at: nil), !voters.isEmpty else { return }
    let says = Proposition(.voters, voters.map(Party.server))
    guard let line = seen.evidence.membership.configurationLine else {
      ledger.conclude(says, during: Interval(at: seen.end), .current, from: ledger.all(.logShows))
      return
    }
    let changes = seen.history.membershipChanges.last?.lines ?? []
    let logged = ledger.observe(
      says, during: seen.moment(line.stamp.position), .open,
      lines: changes.filter { seen.time($0) > seen.time(line) }.prefix(1) + [line.stamp.position])
    ledger.conclude(
      says, during: Interval(seen.time(line), seen.end), .current, from: [logged],
      assuming: seen.wouldShowMembershipChange ? nil : .membershipUnchanged)
  }
}

extension Observations {
  /// The voters at a time of the common clock, or at the end; nil unless the logs state them.
  func voters(at time: WallTime?) -> [ServerID]? {
    areVotersStated ? evidence.membership.voters(at: time) : nil
  }

  /// Whether the logs state the voters, and no line shows that statement to be out of date.
  func findWhetherVotersAreStated() -> Bool {
    guard evidence.membership.configurationLine != nil else {
      return group.withoutLog.isEmpty && group.servers.allSatisfy(\.isComplete)
    }
    return !omitsParticipant && !hasMoreLogsThanMembers && !isContradicted
  }

  /// Whether the configuration omits a server that takes part, and so is older than that server's lines.
  private var omitsParticipant: Bool {
    group.servers.filter { !$0.segments.isEmpty }.map(\.server).contains {
      !evidence.membership.isKnown($0) && !group.symbols.isNamedByFile($0)
    }
  }

  /// Whether some log lacks a member as its writer, which cannot be one that it fails to reach.
  private var hasMoreLogsThanMembers: Bool {
    let members = group.participants.filter(evidence.membership.isKnown).map(Party.server)
    let unnamed = coverage.writers.filter { !members.contains($0) }
    let withoutLog = members.filter { !coverage.writers.contains($0) }
    let possible = withoutLog.count { member in
      unnamed.contains { writer in !errors.problems.contains { $0.reporter == writer && $0.misses(member) } }
    }
    return unnamed.count > possible
  }

  /// Whether, after the configuration that counts, one of its learners campaigned or was elected, or a member logged other voters.
  private var isContradicted: Bool {
    let voters = Set(evidence.membership.voters() ?? [])
    let since = evidence.membership.changes.compactMap(\.at.time).reduce(
      evidence.membership.configurationLine?.time ?? .distantFuture, max)
    func isLearner(_ server: ServerID, at time: WallTime) -> Bool {
      guard time >= min(since, end), !voters.contains(server) else { return false }
      return evidence.membership.isKnown(server) && !evidence.membership.isRemoved(server)
    }
    return history.leaderships.contains { isLearner($0.leader, at: time($0.start)) }
      || group.campaigns.contains { isLearner($0.server, at: time($0.begin, of: $0.server)) }
      || group.servers.contains { record in
        guard !evidence.membership.isRemoved(record.server), let last = record.memberships.last,
          case .configuration(let id, _) = last.kind, time(last.stamp, of: record.server) >= since
        else { return false }
        let own = group.voters(of: id)
        return !own.isEmpty && own != voters
      }
  }

  /// Whether some log would show a change of membership after the last logged configuration.
  fileprivate var wouldShowMembershipChange: Bool {
    let since = evidence.membership.configurationLine.map(time) ?? end
    let watched = electionOfWatchedIncumbent(since: since)
    let hasWitness = group.servers.filter(\.logsEveryConfiguration).contains {
      isFullyRead($0.server, from: since, to: watched ?? end - Thresholds.present)
    }
    if hasWitness { return true }
    let leaders = history.leaderships.reversed().prefix { !($0.end?.moment.commonLatest).isBefore(since) }
    let hasEveryLeader = leaders.allSatisfy { leadership in
      // The log of a leader that crashed ends before its leadership does.
      let until = leadership.end.flatMap { $0.isReportedByLeader ? nil : $0.moment.commonLatest }
      return isFullyRead(leadership.leader, from: max(since, time(leadership.start)), to: until)
    }
    guard !leaders.isEmpty, hasEveryLeader, history.unplacedLeaders.isEmpty else { return false }
    let hasLedThroughout = leaders.count == 1 && watched.isAtOrBefore(since)
    return evidence.hasAllLogs || hasLedThroughout
  }

  /// When the current leader was elected, if its log shows all of its leadership since a time.
  private func electionOfWatchedIncumbent(since: WallTime) -> WallTime? {
    guard let incumbent else { return nil }
    let elected = time(incumbent.start)
    return isFullyRead(incumbent.leader, from: max(since, elected), to: nil) ? elected : nil
  }

  /// Whether a server's log has no unread lines, and reaches from one time to another, if that is given.
  private func isFullyRead(_ server: ServerID, from begin: WallTime, to end: WallTime?) -> Bool {
    guard let log = coverage.logs[.server(server)], !log.hasUnreadLines else { return false }
    return log.first.time <= begin && !end.isAfter(log.last.time)
  }
}

extension ServerRecord {
  /// Whether it logged more configurations before it ever led than its starts account for.
  fileprivate var logsEveryConfiguration: Bool {
    let early = milestones.prefix { if case .role(.leader) = $0.kind { false } else { true } }
    return early.count { $0.configuration != nil } > early.count(where: \.isStart) + 1
  }
}
