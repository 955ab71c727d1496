import TraceCore

/// Finds leaderships without a logged term: in programs that log no terms, or at the beginning of an excerpt.
///
/// They cannot be ordered against other servers' leaderships. Each is described by the lines of one server,
/// its witness, which is the leader itself or a follower.
///
/// The evidence is a `ServerRecord`. Its segments are runs of lines with one role, term and leader. Its
/// milestones are events such as campaigns and restarts. Its troubles are runs of reports of one problem,
/// called spells.
struct UnplacedLeaders {
  private let group: GroupRecord
  private(set) var all: [UnplacedLeader] = []
  /// For each element of `all`, the line that shows it and its witness, the server that logged that line.
  private var witnesses: [(server: ServerID, stamp: Stamp)] = []

  init(_ group: GroupRecord) {
    self.group = group
    for history in group.servers { addOwn(of: history) }
    let own = Set(all.map(\.server) + group.termlessLeaders.map(\.leader))
    for history in group.servers { addLost(by: history, besides: own) }
    for history in group.servers { addFollowed(by: history) }
    sortByClock()
  }

  /// Sorts by timestamp for display only: the timestamps of different servers prove no order.
  private mutating func sortByClock() {
    let times = witnesses.compactMap(\.stamp.time.value)
    guard times.count == all.count else { return }
    all = all.indices.sorted { (times[$0], $0) < (times[$1], $1) }.map { all[$0] }
  }

  /// Adds the leaderships that a server's own lines show.
  private mutating func addOwn(of history: ServerRecord) {
    // The server leads in an unknown term. This case is skipped if `termlessLeaders` lists the leaders.
    for i in history.segments.indices
    where history.segments[i].role == .leader && group.termlessLeaders.isEmpty {
      let segment = history.segments[i]
      guard segment.leads, segment.ledTerm == nil else { continue }
      let next = i + 1 < history.segments.count ? history.segments[i + 1] : nil
      let lost = next.flatMap { history.trouble(endingLeadershipFrom: segment.begin, to: $0.begin) }
      var reason = next.map { lost?.endReason ?? history.reason(ofEndOf: segment, at: $0) }
      // A line that only shows the term may show the one that it leads.
      if reason == .steppedDown, lost == nil, next?.role == nil, next?.leader == nil { reason = nil }
      add(history.server, witness: history, segment.end ?? segment.last, reason, by: lost?.peer)
    }
    // The server reports that it steps down, although no segment shows it leading at that line.
    for spell in history.troubles where spell.endsLeadership {
      let isKnown = history.segments.contains {
        $0.leads && $0.begin.position.file == spell.first.position.file
          && $0.begin.position <= spell.first.position
          && ($0.end.map { $0.position >= spell.first.position } ?? true)
      }
      guard !isKnown else { continue }
      let terms = history.possibleTerms(ofLeadershipEndingAt: spell.first)
      let kept = spell.trouble == .quorumLost ? history.termKept(after: spell.first) : nil
      let led = kept ?? (terms?.lowerBound == terms?.upperBound ? terms?.lowerBound : nil)
      add(history.server, witness: history, spell.first, spell.endReason, by: spell.peer, led: led)
      if led == nil { all[all.count - 1].possibleTerms = terms }
    }
  }

  /// Adds the leaders that a server reports as lost, which may include the server itself.
  ///
  /// - Parameter own: the servers to skip, because they are already listed as leaders.
  private mutating func addLost(by history: ServerRecord, besides own: Set<ServerID>) {
    for spell in history.troubles where spell.trouble == .leaderLost {
      guard let leader = spell.peer, !own.contains(leader) else { continue }
      let term = history.certainTerm(at: spell.first)
      // A known leadership explains the report, unless its term is certainly later than the witness's.
      let isKnown = group.leaderTerms(of: leader).contains { led in term.map { led.term <= $0 } ?? true }
      if isKnown || hasFailed(leader, before: term, history) { continue }
      if all.contains(where: { $0.server == leader && $0.witnessTerm == term }) { continue }
      if leader == history.server, let end = history.endOfLeadership(before: spell.first) {
        add(leader, witness: history, spell.first, .higherTerm, by: end.by, led: end.term)
        continue
      }
      add(leader, witness: history, spell.first, leader == history.server ? .steppedDown : nil)
    }
  }

  /// Whether a server raised the witness's term in an election that it did not win.
  ///
  /// Old versions of etcd treat such a candidate as the leader. The election must be for `term` or the term
  /// before it, and an election without a known outcome does not count.
  private func hasFailed(_ server: ServerID, before term: Term?, _ witness: ServerRecord) -> Bool {
    witness.milestones.contains { rise in
      guard case .termRaised(server, _) = rise.kind, let brought = rise.term, let term,
        term.rawValue &- brought.rawValue <= 1, let place = group.campaign(of: server, in: brought)
      else { return false }
      switch group.campaigns[place].outcome {
      case .won, .open: return false
      case .again, .another, .gaveUp, .higherTerm, .restarted, .stopped: return true
      }
    }
  }

  /// Adds the leaders that followers name without a term.
  private mutating func addFollowed(by history: ServerRecord) {
    for segment in history.segments where !segment.leaderTermIsShown {
      guard let leader = segment.leader, leader != history.server,
        group.leaderTerms(of: leader).isEmpty, group.termlessLeaders.isEmpty,
        !all.contains(where: { $0.server == leader })
      else { continue }
      witnesses.append((history.server, segment.begin))
      all.append(
        UnplacedLeader(
          server: leader, witness: history.server, isLost: false, lines: [segment.begin.position]))
    }
  }

  /// Adds a leadership that the witness shows up to the line `end`.
  ///
  /// `peer` is the server named in the report of the step-down. `led` is the term that was led, if known.
  private mutating func add(
    _ leader: ServerID, witness: ServerRecord, _ end: Stamp, _ reason: EndReason?,
    by peer: ServerID? = nil, led: Term? = nil
  ) {
    witnesses.append((witness.server, end))
    let isOwn = leader == witness.server
    all.append(
      UnplacedLeader(
        server: leader, witness: isOwn ? nil : witness.server,
        witnessTerm: isOwn ? nil : witness.term(at: end), term: led,
        reason: reason, disruptor: peer.map { witness.disruptor($0) },
        silence: reason == .quorumLost ? witness.silence(before: end) : nil,
        timeWithoutLeader: DurationBounds(lower: withoutLeader(after: end, witness), clock: witness.server),
        lines: [end.position]))
  }

  /// A lower bound on the time for which the witness had no leader after a line, in nanoseconds.
  ///
  /// It is unknown if the logs show another leader that may have led during that time.
  private func withoutLeader(after stamp: Stamp, _ witness: ServerRecord) -> Observed<Int64> {
    let later = witness.segments.filter {
      $0.begin.position.file == stamp.position.file && $0.begin.position > stamp.position
    }
    let next = later.first { $0.leader != nil }
    let lost = witness.term(at: stamp) ?? .zero
    // The witness's followers learn of its own next leadership only after it does.
    func isOther(_ leader: ServerID, _ term: Term?) -> Bool {
      !(leader == witness.server && next?.leads == true && (term == nil || term == next?.term))
    }
    // Such a leader has a term of at least `lost`, or appears without a term in another server's lines. The
    // leadership that begins at `next` does not count.
    let mayHaveLed =
      group.leaderTerms.contains { $0.term >= lost && isOther($0.leader, $0.term) && $0.begin != next?.begin }
      || group.servers.contains { other in
        other.server != witness.server
          && other.segments.contains { segment in
            !segment.leaderTermIsShown && segment.leader.map { isOther($0, nil) } ?? false
          }
      }
    guard !mayHaveLed, let end = witness.endOfTimeWithoutLeader(after: stamp),
      let lower = stamp.bounds(to: end).lower.value, lower > 0
    else { return .unknown }
    return .known(lower)
  }
}

extension ServerRecord {
  /// The last report between two lines of why the server lost leadership.
  func trouble(endingLeadershipFrom begin: Stamp, to end: Stamp) -> TroubleSpell? {
    troubles.last { spell in
      spell.endsLeadership && spell.first.position.file == end.position.file
        && spell.first.position <= end.position
        && (begin.position.file != end.position.file || spell.last.position > begin.position)
    }
  }

  /// A peer that had a higher term, with what the server said about it.
  func disruptor(_ peer: ServerID) -> Disruptor {
    Disruptor(server: peer, suffrage: troubles.last { $0.trouble == .laterTerm && $0.peer == peer }?.detail)
  }

  /// The shortest time without contact that the server reported just before a line; that peer was the last of its quorum.
  fileprivate func silence(before end: Stamp) -> Int64? {
    troubles.filter { spell in
      spell.trouble == .peerUnreachable && spell.longestAt.position < end.position
        && spell.longestAt.duration(to: end).value ?? .max < Self.awakening
    }.compactMap(\.longest).min()
  }

  /// Why a leadership of an unknown term ended, by its own lines and the one that begins the next segment.
  fileprivate func reason(ofEndOf segment: Segment, at next: Segment) -> EndReason {
    let hasTransferred = milestones(of: segment, next: next).contains {
      if case .transferSent = $0.kind { true } else { false }
    }
    if hasTransferred { return .transfer }
    for milestone in milestones[min(next.firstMilestone, milestones.count)...] {
      guard milestone.stamp == next.begin else { break }
      switch milestone.kind {
      case .start: return hasPanicked(in: segment) ? .fatalError : .killed
      case .crash: return .killed
      case .stop: return .shutdown
      case .campaign, .role, .termRaised, .follows, .asked, .heard, .answered, .decided, .transferSent,
        .transferReceived, .configuration:
        break
      }
    }
    return .steppedDown
  }

  /// The term that the server led before it saw a higher one, and the sender of that term, given a line that reports the loss.
  fileprivate func endOfLeadership(before stamp: Stamp) -> (term: Term, by: ServerID?)? {
    let earlier = segments.filter {
      $0.begin.position.file == stamp.position.file && $0.begin.position <= stamp.position
    }
    guard let now = earlier.last?.term,
      let rise = milestones.last(where: { milestone in
        guard case .termRaised = milestone.kind else { return false }
        return milestone.stamp.position.file == stamp.position.file
          && milestone.stamp.position <= stamp.position && milestone.term == now
      }), case .termRaised(let by, _) = rise.kind,
      let term = earlier.last(where: { $0.term.map { $0 < now } ?? false })?.term
    else { return nil }
    return (term, by)
  }

  /// The term that the server led until it lost its quorum, if the next line shows it: such a leader steps down in its own term.
  fileprivate func termKept(after stamp: Stamp) -> Term? {
    let next = milestones.first {
      $0.stamp.position.file == stamp.position.file && $0.stamp.position > stamp.position
    }
    guard let next, case .role(.follower) = next.kind,
      segments.last(where: {
        $0.begin.position.file == stamp.position.file && $0.begin.position <= next.stamp.position
      })?.termIsShown == true
    else { return nil }
    return next.term
  }

  /// The terms that the server may have led when a line shows that it lost leadership, and no line shows its election.
  ///
  /// The term is at least that of its last campaign, and at most the next one that it logs.
  fileprivate func possibleTerms(ofLeadershipEndingAt stamp: Stamp) -> ClosedRange<Term>? {
    let own = milestones.filter { $0.stamp.position.file == stamp.position.file }
    let earlier = own.filter { $0.stamp.position < stamp.position }.reversed().prefix { !$0.isStart }
    let campaigns = earlier.compactMap { milestone -> Term? in
      if case .campaign(let term, let next) = milestone.kind { term ?? next } else { milestone.term }
    }
    let next = segments.first {
      $0.termIsShown && $0.begin.position.file == stamp.position.file && $0.begin.position > stamp.position
    }
    guard let lowest = campaigns.max(), let highest = next?.term, lowest <= highest else { return nil }
    return lowest...highest
  }

  /// The last line up to which the server shows that it had no leader, counting from a line; nil if it does not show that.
  ///
  /// Silence is no evidence: a follower may have a leader that it does not log.
  fileprivate func endOfTimeWithoutLeader(after stamp: Stamp) -> Stamp? {
    var end: Stamp?
    for place in segments.indices
    where segments[place].begin.position.file == stamp.position.file
      && segments[place].begin.position > stamp.position
    {
      let segment = segments[place]
      guard segment.leader == nil, isWithoutLeader(in: place) else { return segment.begin }
      end = segment.last
    }
    return end
  }

  /// The server's term at a line, unless it may have followed a leader of a later term by then.
  fileprivate func certainTerm(at stamp: Stamp) -> Term? {
    segments.prefix {
      $0.begin.position.file != stamp.position.file || $0.begin.position <= stamp.position
    }.certainTerm
  }

  /// The term in which the server was at a line.
  fileprivate func term(at stamp: Stamp) -> Term? {
    segments.last {
      $0.begin.position.file == stamp.position.file && $0.begin.position <= stamp.position
    }?.term
  }
}
