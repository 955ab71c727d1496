package import TraceEvents

/// A run of a server's lines with one role, term and leader; nil means that the lines do not show the value.
package struct Segment {
  // The order of the stored properties avoids padding.
  package var term: Term?
  package var isUp: Bool
  package var role: Role?
  /// Whether a line shows that the leader leads this very term.
  package var leaderTermIsShown = false
  /// Whether that line comes from a program that only assumes the leader and may be wrong.
  var leaderIsAssumed = false
  /// Whether a line of this segment shows the term; otherwise the term is inherited from the previous segment.
  package var termIsShown = false
  /// Whether its first line reports that the server was elected, and not only that it leads.
  var showsElection = false
  /// Whether the segment may have ended long before `end`, which reports a state and not a change.
  var endIsLate = false
  package var leader: ServerID?
  @Compact package var begin: Stamp
  @Compact package private(set) var last: Stamp
  /// The last diagnostic line, which shows that the server was alive.
  @OutOfLine var lastTrouble: Stamp?
  /// The last line in which the server, as the leader, did what only a leader does.
  @OutOfLine var lastWork: Stamp?
  /// The first line that says that the server knows no leader.
  @OutOfLine var leaderDenied: Stamp?
  /// The line that ended it; nil at the end of the server's lines.
  @CompactOptional package var end: Stamp?
  /// The first commit or application that belongs to the segment's own leadership.
  @OutOfLine var firstCommit: Stamp?
  /// The index of the first milestone of the line that began the segment.
  var firstMilestone = 0
  /// The last index that the log was shown to hold, and by which line.
  var lastIndex: LogIndex?
  @CompactOptional var lastIndexAt: Stamp?
  /// Empty or one element, because most segments show no messages.
  private var traffic: [Traffic] = []

  private struct Traffic {
    var followers: [ServerID] = []
    var sendings = 0
    var heartbeats = 0
    var leaderSigns = 0
    @CompactOptional var leaderSign: Stamp?
    @OutOfLine var lastSending: Stamp?
    @OutOfLine var silence: (duration: Duration, from: Stamp, to: Stamp)?
  }

  /// For a follower, the last line that shows its leader at work.
  package var leaderSign: Stamp? { traffic.first?.leaderSign }
  /// The number of such lines; only if there are many does `leaderSign` show the last contact with the leader.
  package var leaderSigns: Int { traffic.first?.leaderSigns ?? 0 }
  /// The servers that replied to this server as their leader.
  package var followers: [ServerID] { traffic.first?.followers ?? [] }
  package var sendings: Int { traffic.first?.sendings ?? 0 }
  /// The number of sent messages without entries; if none is logged, a leader that seems silent may have sent heartbeats.
  package var heartbeats: Int { traffic.first?.heartbeats ?? 0 }
  /// The longest interval between two sent messages.
  package var silence: (duration: Duration, from: Stamp, to: Stamp)? { traffic.first?.silence }

  init(isUp: Bool, role: Role? = nil, term: Term? = nil, leader: ServerID? = nil, at stamp: Stamp) {
    self.isUp = isUp
    self.role = role
    self.term = term
    self.leader = leader
    begin = stamp
    last = stamp
  }

  @inline(__always)
  package var leads: Bool { isUp && role == .leader }

  package var isCampaigning: Bool { isUp && (role == .candidate || role == .preCandidate) }

  @inline(__always)
  var ledTerm: Term? { leads ? term : nil }

  /// The last line that shows the process alive, including diagnostics.
  package var lastAlive: Stamp {
    guard let lastTrouble, lastTrouble.position > last.position else { return last }
    return lastTrouble
  }

  /// The last line in which the server is shown to lead.
  var lastLed: Stamp { endIsLate ? lastWork ?? begin : last }

  /// The line from which the server certainly had no leader; a follower may have a leader that no line names.
  package var leaderlessSince: Stamp? {
    guard isUp, leader == nil else { return nil }
    return isCampaigning ? begin : leaderDenied
  }

  mutating func noteFollower(_ server: ServerID) {
    if traffic.isEmpty { traffic = [Traffic()] }
    if !followers.contains(server), followers.count < Self.followerMaximum {
      traffic[0].followers.append(server)
    }
  }

  private static let followerMaximum = 64

  /// A copy with the servers' canonical IDs, and with `firstMilestone` moved by an offset.
  func renamed(_ canonical: (ServerID) -> ServerID, _ offset: Int) -> Segment {
    var segment = self
    segment.firstMilestone += offset
    segment.leader = leader.map(canonical)
    if !followers.isEmpty { segment.traffic[0].followers = followers.map(canonical) }
    return segment
  }

  mutating func extend(to stamp: Stamp) {
    last = stamp
  }

  /// Ends the segment before the line of a start, all of whose events belong to the next incarnation.
  ///
  /// - Parameter beforeLast: its line before the last one.
  mutating func end(withStart stamp: Stamp, beforeLast: Stamp?) {
    if last.position == stamp.position { last = beforeLast ?? last }
    end = stamp
  }

  /// Notes that the log reaches at least a committed or applied index.
  mutating func hold(_ index: LogIndex, _ stamp: Stamp) {
    guard index > lastIndex ?? .zero else { return }
    lastIndex = index
    lastIndexAt = stamp
  }

  mutating func noteSending(_ stamp: Stamp) {
    if traffic.isEmpty { traffic = [Traffic()] }
    traffic[0].sendings += 1
    if let last = traffic[0].lastSending, let duration = last.duration(to: stamp),
      duration > traffic[0].silence?.duration ?? .zero
    {
      traffic[0].silence = (duration, last, stamp)
    }
    traffic[0].lastSending = stamp
  }

  mutating func noteLeaderSign(_ stamp: Stamp) {
    if traffic.isEmpty { traffic = [Traffic()] }
    traffic[0].leaderSign = stamp
    traffic[0].leaderSigns += 1
  }

  mutating func noteHeartbeat() {
    if traffic.isEmpty { traffic = [Traffic()] }
    traffic[0].heartbeats += 1
  }
}

extension BidirectionalCollection<Segment> {
  /// The term of the last segment, unless the server has since turned to another leader, which may lead a later term.
  var certainTerm: Term? {
    var now: Segment?
    for before in reversed() {
      if let now {
        let hasGivenUp = now.role == .follower && before.role != nil && before.role != .follower
        let hasOtherLeader = now.leader != nil && before.leader != nil && now.leader != before.leader
        if hasGivenUp || hasOtherLeader { return nil }
      }
      if before.termIsShown { break }
      now = before
    }
    return last?.term
  }
}
