import TraceFormat

/// Picks the leaders, incidents and recoveries of a growing trace that were not reported before.
///
/// One file may be ahead of another, and the cause of an incident may follow its first line. So each is reported only if it is
/// still there after a settling time.
struct HistoryAnnouncer {
  private struct Election: Hashable {
    var group: GroupID
    var line: SourcePosition
    var term: Term?
  }

  private struct Tracked {
    var incident: Incident
    /// When the incident was first seen with its current cause and state.
    var since: Duration
    /// The incident as it was last reported.
    var announced: Incident?
  }

  private let settlingTime: Duration
  /// When each leadership that is not reported yet was first seen.
  private var waiting: [Election: Duration] = [:]
  private var announcedLeaders: [GroupID: Set<ClusterHistory.Leadership.Reference>] = [:]
  /// The first lines of the reported leaderships, which identify those whose term is unknown.
  private var announcedLines: Set<SourcePosition> = []
  private var tracked: [GroupID: [Tracked]] = [:]

  init(settlingTime: Duration) { self.settlingTime = settlingTime }

  /// When the next finding will have lasted long enough; nil if none is waiting.
  var nextSettling: Duration? {
    (Array(waiting.values) + tracked.values.joined().filter(Self.isNews).map(\.since)).min().map {
      $0 + settlingTime
    }
  }

  /// - Parameter now: the time since the start; nil once the input has ended, when nothing needs to settle.
  mutating func news(in statistics: StatisticsReport?, now: Duration?) -> [Announcement] {
    // The lifetimes of a cluster are announced oldest first.
    let all = statistics?.groups.filter(\.isOneOfSeveral).map(\.group) ?? []
    let clusters = (statistics?.clusters ?? []).sorted {
      all.firstIndex(of: $0.group) ?? 0 < all.firstIndex(of: $1.group) ?? 0
    }
    var stillWaiting: [Election: Duration] = [:]
    var news: [Announcement] = []
    for group in clusters {
      for index in group.shownLeaderships {
        let leadership = group.history.leaderships[index]
        // The line that shows a leadership changes when the leader's own log catches up.
        let isKnown =
          leadership.term == nil
          ? announcedLines.contains(leadership.start)
          : announcedLeaders[group.group]?.contains(leadership.reference) == true
        guard !isKnown else { continue }
        let election = Election(group: group.group, line: leadership.start, term: leadership.term)
        let since = waiting[election] ?? now ?? .zero
        if let now, now < since + settlingTime {
          stillWaiting[election] = since
          continue
        }
        announcedLines.insert(leadership.start)
        announcedLeaders[group.group, default: []].insert(leadership.reference)
        news.append(.leader(index, in: group))
      }
      news += incidents(of: group, now: now)
    }
    waiting = stillWaiting
    return news
  }

  private mutating func incidents(of group: StatisticsReport.Group, now: Duration?) -> [Announcement] {
    var earlier = tracked[group.group] ?? []
    var news: [Announcement] = []
    var current = group.incidents.filter { $0.cause != nil }.reversed().map { incident -> Tracked in
      let lines = Set(incident.lines)
      // Match an earlier incident by cause and a common line, then by a line alone, then by its culprits.
      let place =
        earlier.firstIndex {
          $0.incident.cause == incident.cause && $0.incident.lines.contains(where: lines.contains)
        }
        ?? earlier.firstIndex { $0.incident.lines.contains(where: lines.contains) }
        ?? earlier.firstIndex { $0.incident.isOngoing && $0.incident.culprits == incident.culprits }
      guard let known = place.map({ earlier.remove(at: $0) }) else {
        return Tracked(incident: incident, since: now ?? .zero)
      }
      let isSame = known.incident.cause == incident.cause && known.incident.isOngoing == incident.isOngoing
      return Tracked(
        incident: incident, since: isSame ? known.since : now ?? .zero, announced: known.announced)
    }
    for i in current.indices
    where Self.isNews(current[i]) && now.map({ $0 >= current[i].since + settlingTime }) != false {
      let incident = current[i].incident
      let hasEnded = current[i].announced?.isOngoing == true && !incident.isOngoing
      news.append(hasEnded ? .recovery(incident, in: group) : .incident(incident, in: group))
      current[i].announced = incident
    }
    // An incident vanishes if later lines show that it was only the wait for a peer, or part of a larger one.
    for gone in earlier where gone.announced?.isOngoing == true {
      if let told = gone.announced, let timelines = group.ledger?.timelines,
        Self.persists(told, in: timelines)
      {
        current.append(Tracked(incident: told, since: gone.since, announced: told))
      } else {
        news.append(.recovery(gone.incident.ended, in: group))
      }
    }
    tracked[group.group] = current
    return news
  }

  /// Whether the timelines still end in a fault of an incident's victims, or of the cluster if it has none.
  private static func persists(_ incident: Incident, in timelines: Timelines) -> Bool {
    guard !incident.victims.isEmpty else {
      return incident.impact != .none && timelines.cluster.atEnd.writes?.condition == .refused
    }
    return incident.victims.compactMap { timelines[$0]?.atEnd.condition }.contains {
      $0.isFault && $0 != .removed || $0 == .candidate || $0 == .leaderless
    }
  }

  private static func isNews(_ tracked: Tracked) -> Bool {
    guard let announced = tracked.announced else {
      return tracked.incident.isOngoing || !tracked.incident.isRoutine
    }
    return announced.isOngoing != tracked.incident.isOngoing
      || announced.cause != tracked.incident.cause && announced.isOngoing
  }
}
