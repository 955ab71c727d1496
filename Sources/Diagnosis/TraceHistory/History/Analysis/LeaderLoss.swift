package import TraceEvents

/// The point at which a server lost its leader.
struct LeaderLoss {
  var lost: Stamp
  /// The last line that showed that leader at work.
  var lastSign: Stamp?
  /// The lost leader, if only the line that reports the loss names it.
  var unshown: ServerID?
}

extension ServerRecord {
  /// The last loss of a leader before a line; nil if that incarnation showed no earlier leader.
  ///
  /// - Parameter mayBeLed: whether a term may have had a leader that this server's lines do not name.
  func loss(before stamp: Stamp, mayBeLed: (Term) -> Bool) -> LeaderLoss? {
    guard var i = firstSegment(at: stamp.position) else { return nil }
    // The line from which the server certainly had no leader.
    var leaderless = segments[i].begin
    var isCertain = true
    while i > 0 {
      let earlier = segments[i - 1]
      if startsIncarnation(i) || !earlier.isUp { return reportedLoss(from: segments[i].begin, to: stamp) }
      if let leader = earlier.leader {
        if let reported = reportedLoss(of: leader, from: segments[i].begin, to: stamp) { return reported }
        return LeaderLoss(
          lost: leaderless, lastSign: leader == server ? earlier.lastLed : earlier.leaderSign)
      }
      let since = leaderlessSince(i - 1, mayBeLed)
      if isCertain, let since { leaderless = since }
      isCertain = isCertain && since == earlier.begin
      i -= 1
    }
    return segments.first.flatMap { reportedLoss(from: $0.begin, to: stamp) }
  }

  /// The line from which the server certainly had no leader in a segment; a term that it led itself has no other leader.
  private func leaderlessSince(_ place: Int, _ mayBeLed: (Term) -> Bool) -> Stamp? {
    let segment = segments[place]
    guard segment.isUp, segment.leader == nil, !hidesTerms(in: place) else { return nil }
    let hasNoLeader = segment.term.map { !mayBeLed($0) || segments[..<place].last?.ledTerm == $0 }
    return hasNoLeader == true ? segment.begin : segment.leaderlessSince
  }

  /// Whether the server had no leader throughout a segment.
  ///
  /// A follower that names no leader may have one, unless its election timer expires soon and it does not report losing one.
  func isWithoutLeader(in place: Int) -> Bool {
    let segment = segments[place]
    guard segment.isUp, segment.leader == nil, !hidesTerms(in: place) else { return false }
    let showsLeader = signs.contains { report in
      guard report.endsLeadership || report.namesLostLeader else { return false }
      return segment.begin.isAbove(report.first) && !segment.endsAbove(report.first)
    }
    if showsLeader { return false }
    if segment.leaderlessSince == segment.begin { return true }
    let next = segments[(place + 1)...].first { $0.role != .follower || $0.leader != nil }
    guard let next, next.isCampaigning else { return false }
    return !segment.begin.duration(to: next.begin).isOver(Thresholds.longestTimeout / 2)
  }

  /// The last loss of a leader that the server reports between two lines; nil if it is that of `known`.
  private func reportedLoss(
    of known: ServerID? = nil, from begin: Stamp, to end: Stamp
  ) -> LeaderLoss? {
    let reported = signs.last { report in
      guard report.namesLostLeader else { return false }
      return report.last.position >= begin.position && report.last.isAbove(end)
    }
    guard let reported, reported.peer != known, reported.peer != server else { return nil }
    return LeaderLoss(lost: reported.last, unshown: reported.peer)
  }

  /// The last line, in any incarnation, that shows another server acting as the leader of a term.
  ///
  /// - Parameter isOnly: whether this is that leader's only known term, so that lines without a term count too.
  func lastSign(of leaderTerm: LeaderTerm, isOnly: Bool) -> Stamp? {
    let terms: [Term?] = isOnly ? [leaderTerm.term, nil] : [leaderTerm.term]
    let place = terms.compactMap { signPlaces[FollowedLeader(leader: leaderTerm.leader, term: $0)] }.max()
    return place.flatMap { segments[$0].leaderSign }
  }

  /// The server's first line, if it starts with empty state and no earlier term can have had a leader.
  ///
  /// Some programs are in term 1 before the first election.
  package func clusterBegin(before term: Term) -> Stamp? {
    guard term.rawValue <= 2, let start = milestones.first, start.stamp == first else { return nil }
    return start.isEmptyStart ? first : nil
  }

  /// The least time from a line to the server's last line, if it shows no leader in between.
  func leaderless(after stamp: Stamp) -> Duration? {
    guard let i = firstSegment(at: stamp.position), let last = segments.last,
      segments[i...].allSatisfy({ $0.leader == nil })
    else { return nil }
    return stamp.bounds(to: last.last).least
  }
}

extension Sign {
  /// Whether it reports the loss of a leader and says which one.
  var namesLostLeader: Bool { trouble == .leaderLost && peer != nil }
}

extension Segment {
  /// Whether it has ended at an earlier line of the same file.
  func endsAbove(_ line: Stamp) -> Bool { end?.isAbove(line) == true }
}
