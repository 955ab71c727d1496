public import TraceCore

/// One leader's term: when it began, and why the previous leader was replaced.
public struct ElectedLeader: Hashable, Sendable {
  public var leader: ServerID
  public var term: Term
  /// The line that shows the election, or the first one that shows the leader.
  public var elected: SourcePosition
  /// The time without a leader before it, a finding of kind `noLeaderUntil`.
  public var gap: Finding
  /// How the previous leader lost leadership, a finding of kind `deposed`; nil for the first leader.
  public var change: Finding?
  /// What a server reported shortly before that, a finding of kind `troubleBefore`.
  public var precursor: Finding?
  /// The servers that are listed earlier as leaders of the same term.
  public var rivals: [ServerID] = []
  /// Whether the logs begin with a new cluster that had no leader before this one.
  public var isFirstOfCluster = false
}

extension StatisticsReport.Group {
  /// The leaders whose terms are known, in order; `history.leaderships` has all of them.
  public var leaders: [ElectedLeader] {
    get {
      assignedLeaders
        ?? shownLeaderships.compactMap { index in
          let leadership = history.leaderships[index]
          let change = history.change(before: index)
          guard let term = leadership.term else { return nil }
          return ElectedLeader(
            leader: leadership.leader, term: term, elected: leadership.start,
            gap: Finding(leadership.outageBefore),
            change: change?.successor == leadership.reference ? change.map { Finding($0) } : nil,
            precursor: change?.precursor.map { Finding($0) }, rivals: leadership.rivals,
            isFirstOfCluster: leadership.isFirstOfCluster)
        }
    }
    set { assignedLeaders = newValue }
  }
}
