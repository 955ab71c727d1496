package import TraceEvents

/// A server's leadership of a term, as its own lines or those of its followers show it.
package struct LeaderTerm {
  /// How the leader's own lines show the end of its leadership.
  enum Ending {
    /// Its lines end while it leads, or it has no log.
    case notShown
    /// It stepped down in its own term or in an unknown one.
    case steppedDown(termIsShown: Bool)
    /// It saw a higher term: the sender, if shown, and whether the message was a vote request or a reply.
    case higherTerm(ServerID?, isFromCandidate: Bool, term: Term?)
    case stopped
    /// It restarted in a higher term, which it must have seen before it crashed.
    case overtaken
    /// Its process ended without logging it.
    case died
    case panicked
  }

  package var leader: ServerID
  package var term: Term
  /// The first line that shows the leadership, preferably the leader's own.
  package var begin: Stamp
  /// The server that logged `begin`.
  package var witness: ServerID
  @CompactOptional package var firstCommit: Stamp?
  /// The leader's last line in this term, not counting diagnostics.
  @CompactOptional package var last: Stamp?
  @CompactOptional var lastAlive: Stamp?
  var ending = Ending.notShown
  /// Whether it reported the loss of its quorum before the end.
  var lostQuorum = false
  /// The line that ended it.
  @CompactOptional package var end: Stamp?
  /// Whether the leadership may have ended long before `end`, which reports a state and not a change.
  var endIsLate = false
  /// The last line in which the server acted as leader; used if `end` may be much later than the real end.
  @CompactOptional var lastLed: Stamp?
  @OutOfLine package var transfer: (to: ServerID?, at: Stamp)?
  /// The stall that the leader reported as its leadership ended.
  @OutOfLine var standstill: Standstill?
  /// The number of term regressions before this leadership, as after disks were wiped or restored.
  package var turn = 0
  /// False if the program logs no terms; `term` is then zero, and `turn` gives the order.
  var hasTerm = true
  /// Whether `begin` reports the election itself.
  package var showsElection = false

  var knownTerm: Term? { hasTerm ? term : nil }

  /// Whether the leader's own lines show it, and not only those of a follower.
  var isShownByLeader: Bool { witness == leader }

  package var reference: ClusterHistory.Leadership.Reference {
    ClusterHistory.Leadership.Reference(leader: leader, term: knownTerm, resets: hasTerm ? turn : 0)
  }

  /// Whether the terms were not reset between this leadership and another.
  func isInSameEra(as other: LeaderTerm) -> Bool { !hasTerm || turn == other.turn }

  /// The sort key of leaderships: by the number of term regressions, then by term.
  var rank: Rank { Rank(turn: turn, term: term) }

  struct Rank: Hashable, Comparable {
    var turn: Int
    var term: Term

    static func < (a: Self, b: Self) -> Bool { (a.turn, a.term) < (b.turn, b.term) }
  }
}

extension LeaderTerm {
  /// The last line that shows the leader serving; the line at which it stepped down, if it logs one.
  ///
  /// A leader that lost its quorum stopped serving earlier, so its later diagnostics do not count.
  var lastSign: Stamp? {
    switch ending {
    case .steppedDown where lostQuorum: return last
    case .steppedDown where endIsLate, .higherTerm where endIsLate: return lastLed
    case .steppedDown, .higherTerm: return standstill?.begin ?? end
    case .stopped: return end
    case .overtaken: return lastLed
    case .notShown, .died, .panicked:
      guard let lastAlive else { return last }
      // The next process may log diagnostics before it logs its start.
      return end.flatMap(lastAlive.duration).isUnder(Thresholds.step) ? last : lastAlive
    }
  }

  /// Whether `end` is the start of the next process, so that what it shows came later.
  var endsWithRestart: Bool {
    switch ending {
    case .overtaken, .died, .panicked: true
    case .notShown, .steppedDown, .higherTerm, .stopped: false
    }
  }

  /// Whether it ended before a line of the leader; the line of a restart already belongs to the next process.
  func hasEnded(before line: Stamp) -> Bool {
    guard let end else { return false }
    return endsWithRestart ? end.isAtOrAbove(line) : end.isAbove(line)
  }

  /// The reason for the end according to the leader's own lines; nil if they show no end.
  package var endReason: EndReason? {
    switch ending {
    case .notShown: nil
    case .steppedDown: lostQuorum ? .quorumLost : .steppedDown
    case .higherTerm, .overtaken: .higherTerm
    case .stopped: .shutdown
    case .died: .killed
    case .panicked: .fatalError
    }
  }

  var endsInOwnTerm: Bool { if case .steppedDown(termIsShown: true) = ending { true } else { false } }

  /// Whether the leader began a leadership transfer to a server, or to a target that it does not name.
  func mayHaveSentTransfer(to server: ServerID) -> Bool {
    guard let transfer else { return false }
    return transfer.to.mayEqual(server)
  }

  /// Whether it ended by leadership transfer: soon after TimeoutNow, the leader stepped down or saw the target's higher term.
  var isLeadershipTransfer: Bool {
    guard let transfer, let end, !transfer.at.bounds(to: end).least.isAtLeast(Thresholds.settling)
    else {
      return false
    }
    switch ending {
    case .steppedDown, .higherTerm(nil, _, _): return true
    case .higherTerm(let sender?, _, _): return mayHaveSentTransfer(to: sender)
    case .notShown, .stopped, .overtaken, .died, .panicked: return false
    }
  }

  init(_ history: ServerRecord, segment place: Int) {
    let segment = history.segments[place]
    let next = history.segments[(place + 1)...].first
    leader = history.server
    term = segment.ledTerm ?? .zero
    begin = segment.begin
    witness = history.server
    showsElection = segment.showsElection
    firstCommit = segment.firstCommit
    last = segment.last
    lastAlive = segment.lastAlive
    end = segment.end
    endIsLate = segment.endIsLate
    lastLed = segment.lastWork ?? segment.begin
    for milestone in history.milestones(of: segment, next: next) {
      if case .transferSent(let to) = milestone.kind { transfer = (to, milestone.stamp) }
    }
    if let next {
      transfer = transfer ?? history.transfer(loggedFrom: next)
      ending = history.ending(of: segment, at: next)
      standstill = history.standstill(until: next.begin)
      let trouble = history.stepDown(in: segment, until: next.begin)
      lostQuorum = trouble?.trouble == .quorumLost
      if case .steppedDown = ending, let trouble, trouble.trouble == .laterTerm {
        ending = .higherTerm(trouble.peer, isFromCandidate: true, term: nil)
      }
    }
  }

  mutating func extend(by later: LeaderTerm) {
    let first = self
    self = later
    begin = first.begin
    showsElection = first.showsElection
    firstCommit = first.firstCommit ?? firstCommit
    transfer = transfer ?? first.transfer
  }
}

extension GroupRecord {
  /// The index of the campaign that began a leadership; nil if no line shows it or the program logs no terms.
  func winningCampaign(of led: LeaderTerm) -> Int? {
    led.knownTerm.flatMap { campaign(of: led.leader, in: $0) }
  }
}

extension ServerRecord {
  /// The milestones of a segment, including those of the line that ended it.
  func milestones(of segment: Segment, next: Segment?) -> ArraySlice<Milestone> {
    guard let next else { return milestones(from: segment) }
    var end = max(next.firstMilestone, segment.firstMilestone)
    while end < milestones.count, milestones[end].stamp == next.begin { end += 1 }
    return milestones[segment.firstMilestone..<end]
  }

  /// The last report of why the server lost the leadership of a segment.
  func stepDown(in segment: Segment, until end: Stamp) -> Sign? {
    signs.last { $0.endsLeadership && $0.first.isAtOrAbove(end) && !$0.last.isAtOrAbove(segment.begin) }
  }

  /// A leadership transfer that the server logs after stepping down and before it campaigns or restarts.
  fileprivate func transfer(loggedFrom next: Segment) -> (to: ServerID?, at: Stamp)? {
    var transfer: (to: ServerID?, at: Stamp)?
    for milestone in milestones(from: next) {
      switch milestone.kind {
      case .transferSent(let to): if transfer?.to == nil { transfer = (to, milestone.stamp) }
      case .role(.follower), .termRaised, .follows, .heard, .answered, .decided, .configuration: break
      case .role, .campaign, .asked, .transferReceived, .start, .stop, .crash: return transfer
      }
    }
    return transfer
  }

  /// How the line that begins the next segment ends a leadership.
  fileprivate func ending(of segment: Segment, at next: Segment) -> LeaderTerm.Ending {
    // No term is known to be higher than an unknown one.
    let term = segment.term ?? Term(.max)
    var ending = LeaderTerm.Ending.steppedDown(termIsShown: next.termIsShown)
    var campaign: Term?
    // If the previous line is a vote request with a higher term, that request ended the leadership.
    if !next.termIsShown, next.firstMilestone > segment.firstMilestone,
      case let before = milestones[next.firstMilestone - 1],
      case .heard(let candidate, isPreVote: false, .known(let asked), _) = before.kind, asked > term
    {
      ending = .higherTerm(candidate, isFromCandidate: true, term: asked)
    }
    for milestone in milestones(from: next) {
      guard milestone.stamp == next.begin else { break }
      switch milestone.kind {
      case .start(let recovered):
        if let now = recovered.currentTerm.value, now > term { return .overtaken }
        return hasPanicked(in: segment) ? .panicked : .died
      case .crash: return .died
      case .stop: return .stopped
      case .termRaised(let by, let isFromCandidate):
        if let now = milestone.term, now > term {
          ending = .higherTerm(by, isFromCandidate: isFromCandidate, term: now)
        }
      case .campaign(let shown, let next): campaign = campaign ?? shown ?? next
      case .role(.candidate): campaign = campaign ?? milestone.term
      default: break
      }
    }
    guard let campaign else { return ending }
    guard let led = segment.term else { return .steppedDown(termIsShown: false) }
    // A candidate increments its term by one. If it led a still earlier term, the end of that leadership is not shown.
    return .steppedDown(termIsShown: campaign <= led || campaign == led.next)
  }
}
