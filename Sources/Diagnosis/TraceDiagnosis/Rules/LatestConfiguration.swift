import TraceCore

extension Rule {
  /// The voters are those of the last logged configuration.
  static let latestConfiguration = Rule(name: "LatestConfiguration") { seen, ledger in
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
    // A configuration that omits a server which takes part is older than that server's lines.
    let isOutdated = group.servers.contains {
      !evidence.membership.isKnown($0.server) && !group.symbols.isNamedByFile($0.server)
        && !$0.segments.isEmpty
    }
    // Each log needs a member as its writer, which is not one that it fails to reach.
    let members = group.participants.filter(evidence.membership.isKnown).map(Party.server)
    let unnamed = coverage.writers.filter { !members.contains($0) }
    let possible = members.filter { member in
      !coverage.writers.contains(member)
        && unnamed.contains { writer in
          !errors.problems.contains {
            $0.reporter == writer && $0.culprit == member && $0.effect.isNetworkFailure
          }
        }
    }
    let isTooSmall = unnamed.count > possible.count
    return !isOutdated && !isTooSmall && !isContradicted
  }

  /// Whether, after the configuration that counts, one of its learners campaigned or was elected, or a member logged other voters.
  private var isContradicted: Bool {
    let voters = Set(evidence.membership.voters() ?? [])
    let since = evidence.membership.changes.compactMap(\.at.time).reduce(
      evidence.membership.configurationLine?.time ?? .distantFuture, max)
    func isLearner(_ server: ServerID, at time: WallTime) -> Bool {
      !voters.contains(server) && evidence.membership.isKnown(server)
        && !evidence.membership.isRemoved(server)
        && time >= min(since, end)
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

  fileprivate var wouldShowMembershipChange: Bool {
    let since = evidence.membership.configurationLine.map(time) ?? end
    func covers(_ server: ServerID, from begin: WallTime, to end: WallTime?) -> Bool {
      coverage.logs[.server(server)].map {
        !$0.hasUnreadLines && $0.first.time <= begin && $0.last.time >= end ?? .distantPast
      } == true
    }
    let watched = incumbent.flatMap {
      covers($0.leader, from: max(since, time($0.start)), to: nil) ? time($0.start) : nil
    }
    let hasWitness = group.servers.contains { record in
      record.logsEveryConfiguration
        && covers(record.server, from: since, to: watched ?? end - Thresholds.present)
    }
    let leaders = history.leaderships.reversed().prefix {
      $0.end?.moment.commonLatest ?? .distantFuture >= since
    }
    let hasEveryLeader = leaders.allSatisfy { leadership in
      // The log of a leader that crashed ends before its leadership does.
      let until = leadership.end.flatMap { $0.isReportedByLeader ? nil : $0.moment.commonLatest }
      return covers(leadership.leader, from: max(since, time(leadership.start)), to: until)
    }
    let isUnbroken =
      history.unplacedLeaders.isEmpty
      && (evidence.hasAllLogs || leaders.count == 1 && watched.map { $0 <= since } == true)
    return hasWitness || !leaders.isEmpty && hasEveryLeader && isUnbroken
  }
}

extension ServerRecord {
  /// Whether it logged more configurations before it ever led than its starts account for.
  fileprivate var logsEveryConfiguration: Bool {
    let early = milestones.prefix { if case .role(.leader) = $0.kind { false } else { true } }
    return early.count { $0.configuration != nil } > early.count(where: \.isStart) + 1
  }
}
