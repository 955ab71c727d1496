import TraceEvents

/// When followers lost their leaders, by their own lines.
struct FollowerLosses {
  /// A follower's loss of a leader that it did not follow again.
  struct Loss {
    var at: Sighting
    /// The follower had heard from the leader within this many election timeouts, if its program guarantees that.
    var timeouts: Int?
    /// The last message from the leader, if the follower logs enough of them to omit none.
    var lastSign: Sighting?
    /// Whether it only turned to another leader, which does not show that it missed this one.
    var isChangeOfLeader = false
  }

  private enum Change {
    case follows
    indirect case loses(timeouts: Int?, lastSign: Stamp?, isChangeOfLeader: Bool = false)
    /// It restarted or gave up a campaign, and may follow the leader without naming it.
    case mayFollow
  }

  /// A change at one of a follower's lines.
  private struct Entry {
    let change: Change
    let follower: ServerID
    @Compact var stamp: Stamp
  }

  private let clock: CommonClock
  /// By leader, in the order of the common clock.
  private var changes: [ServerID: [Entry]] = [:]
  /// The election timeout is no longer than this.
  let timeoutMaximum: Duration?

  init(_ group: GroupRecord, _ clock: CommonClock) {
    self.clock = clock
    timeoutMaximum = group.electionTimeout ?? Self.shortestWait(in: group)
    for record in group.servers {
      var own: [(leader: ServerID?, change: Change, stamp: Stamp)] = []
      for i in record.segments.indices {
        let leader = record.segments[i].leader
        let begin = record.segments[i].begin
        guard begin.time.isKnown else { continue }
        let isNewProcess = record.startsIncarnation(i)
        if i > 0, let lost = record.segments[i - 1].leader, lost != leader, record.segments[i].isUp,
          !isNewProcess, !record.onlyDoubtsLeader(in: i)
        {
          let sign =
            record.segments[i - 1].leaderSigns >= Thresholds.leaderSigns
            ? record.segments[i - 1].leaderSign : nil
          own.append((lost, .loses(timeouts: nil, lastSign: sign, isChangeOfLeader: leader != nil), begin))
        }
        if let leader {
          own.append((leader, .follows, begin))
        } else if isNewProcess || record.givesUpCampaign(in: i) {
          own.append((nil, .mayFollow, begin))
        }
      }
      let reports = record.signs.filter { $0.namesLostLeader && $0.first.time.isKnown }
      if !reports.isEmpty {
        // The `count` of such a report is the number of election timeouts for `Loss.timeouts`.
        own += reports.map {
          ($0.peer, .loses(timeouts: $0.count > 0 ? $0.count / $0.reports : nil, lastSign: nil), $0.first)
        }
        own.sort { $0.stamp.isBeforeInLog($1.stamp) }
      }
      // A change that names no leader applies to every leader that the server has named, not only to the last one.
      var named: Set<ServerID> = []
      for (leader, change, stamp) in own {
        if let leader { named.insert(leader) }
        for leader in leader.map({ [$0] }) ?? Array(named) where leader != record.server {
          changes[leader, default: []].append(Entry(change: change, follower: record.server, stamp: stamp))
        }
      }
    }
    for leader in Array(changes.keys) {
      changes[leader] = changes[leader]?.sorted(byTime: { Self.time(of: $0, clock) })
    }
  }

  private static func time(of entry: Entry, _ clock: CommonClock) -> WallTime? {
    clock.sighting(entry.stamp, of: entry.follower).time
  }

  /// The shortest time for which an election timer is shown to have run: from the start of a new cluster, or between two rounds.
  private static func shortestWait(in group: GroupRecord) -> Duration? {
    group.servers.flatMap { record -> [Duration] in
      let campaigns = group.campaigns(of: record.server)
      let first = campaigns.first.flatMap { record.clusterBegin(before: .zero)?.duration(to: $0.begin) }
      return first.asList
        + zip(campaigns, campaigns.dropFirst()).compactMap { one, next in
          guard case .again = one.outcome, next.transferredBy == nil else { return nil }
          return one.begin.duration(to: next.begin)
        }
    }.filter { $0 >= Thresholds.shortestTimeout }.min()
  }

  /// The followers that were without a leader at the end of a period, with the moments at which they lost it, in order.
  func losses(of leader: ServerID, from begin: WallTime?, until end: WallTime?) -> [Loss] {
    guard let all = changes[leader], let begin else { return [] }
    var losses: [Loss] = []
    for entry in all[all.partitioningIndex { Self.time(of: $0, clock).isAtOrAfter(begin) }...] {
      let sighting = clock.sighting(entry.stamp, of: entry.follower)
      guard let time = sighting.time, !end.isBefore(time) else { break }
      let known = losses.firstIndex { $0.at.server == sighting.server }
      switch entry.change {
      case .mayFollow where end.isAtOrBefore(time + Thresholds.usualTimeout): break
      case .follows, .mayFollow: if let known { losses.remove(at: known) }
      case .loses(let timeouts, let sign, let isChange):
        guard let known else {
          losses.append(
            Loss(
              at: sighting, timeouts: timeouts,
              lastSign: sign.map { clock.sighting($0, of: sighting.server) },
              isChangeOfLeader: isChange))
          continue
        }
        // The line that names the lost leader may come just after the change of role.
        if losses[known].at.time.isAfter(time - Thresholds.shortestTimeout) {
          losses[known].timeouts = losses[known].timeouts ?? timeouts
          losses[known].isChangeOfLeader = losses[known].isChangeOfLeader && isChange
        }
      }
    }
    return losses
  }

  /// The moments at which the leader still reached the followers that lost it, by their election timers, the latest first.
  ///
  /// A follower that lost it much later than the first may have been paused, so its timer says nothing.
  func lastHeard(before losses: [Loss]) -> [Sighting] {
    guard let timeout = timeoutMaximum, let first = losses.first?.at.time else { return [] }
    return losses.compactMap { loss -> Sighting? in
      guard let count = loss.timeouts,
        Double(count) < .unbounded / timeout, case let wait = timeout * count,
        loss.at.time.isAtOrBefore(first + wait - timeout)
      else { return nil }
      // A busy host fires its timers late.
      return loss.at.earlier(by: wait + timeout / 10)
    }.sorted { $1.time.map($0.time.isAfter) == true }
  }
}

extension ServerRecord {
  /// Whether a segment drops the previous segment's leader only because it shows a term, which that leader may still lead.
  fileprivate func onlyDoubtsLeader(in place: Int) -> Bool {
    let previous = segments[place - 1]
    let segment = segments[place]
    guard previous.role == .follower, segment.role == .follower else { return false }
    let isSilentOnLeader = segment.leader == nil && segment.leaderDenied == nil
    return isSilentOnLeader && !previous.leaderTermIsShown
  }

  /// Whether a candidate becomes a follower with a segment.
  fileprivate func givesUpCampaign(in place: Int) -> Bool {
    guard place > 0 else { return false }
    return segments[place - 1].isCampaigning && segments[place].role == .follower
  }
}
