import LoggedErrors
package import TraceEvents

/// The summary of one server's lines about one group in one file: segments, milestones and totals.
///
/// `ShownState` decides the role, the term and the leader; this type records when they changed. Memory grows with terms, roles
/// and restarts, up to a limit; the totals have a fixed size.
package struct ServerTrack {
  static let milestoneMaximum = 1 << 17
  static let segmentMaximum = 1 << 16
  static let cutMaximum = 1 << 12
  // Tracks share these until they change them, because most replicas of a fleet never do.
  private static let noWork = Indirect(wrappedValue: LeaderWork())
  private static let noSigns = Indirect(wrappedValue: SignLog())
  private static let noMarks = Indirect(wrappedValue: ProcessMarks())

  package let group: GroupID
  /// The name that its latest line uses.
  package private(set) var server: ServerID
  package let file: FileID
  let symbols: TraceSymbols
  package var dialect: SourceDialect
  var shown = ShownState()
  var eventCount = 0
  /// The number of events that were dropped at a size limit.
  var leftOut = 0
  @CompactOptional package var first: Stamp?
  @CompactOptional package var last: Stamp?
  /// The line before the last one of the current segment.
  @CompactOptional var beforeLast: Stamp?
  var firstTerm: Term?
  package var milestones: [Milestone] = []
  package var segments: [Segment] = []
  var contacts = Contacts()
  @Indirect var work: LeaderWork
  var electionTimer = ElectionTimerWatch()
  var replication = ReplicationTimes()
  @Indirect package var signs: SignLog
  /// How far the state machine is behind the commit index.
  @OutOfLine package var applyLag: Lag?
  var snapshots = SnapshotTransfers()
  var cuts: [Truncation] = []
  var times = TimeQuality()
  var lastLog = LogEnd(index: .unknown, term: .unknown)
  @OutOfLine var lastLogAt: Stamp?
  var commit: LogIndex?
  /// The highest index that earlier incarnations committed and that the server still holds.
  var earlierCommit = LogIndex.zero
  var configuration: ConfigurationID?
  /// The leaders that are known from messages that only a leader sends, in terms in which this server did not follow them.
  var heardLeaders: [Candidacy: Stamp] = [:]
  /// The servers that any line names, sorted, each with the first such line; a dictionary would take three times the space.
  var named: [(server: ServerID, line: Compact)] = []
  /// The sender and term of the previous line's message; `isCandidate` means a vote request or a reply, so not from a leader.
  var heard: (from: ServerID, term: Term, isCandidate: Bool)?
  /// The last reply with a higher term than the server's own.
  @OutOfLine var lastAnswer: (from: ServerID, term: Term)?
  @Indirect var process: ProcessMarks
  /// The panics that have no timestamp of their own.
  var undatedPanics: [SourcePosition] = []
  /// The lines since its last leader in which the server reports that it has none.
  @OutOfLine var denials: Repetition?
  /// Whether any line shows a reply to one of its vote requests.
  var hasVoteReply = false
  /// The last line with a timestamp that reports a problem.
  @OutOfLine private var lastTrouble: Stamp?

  package init(group: GroupID, server: ServerID, file: FileID, dialect: SourceDialect, symbols: TraceSymbols)
  {
    _work = Self.noWork
    _signs = Self.noSigns
    _process = Self.noMarks
    self.dialect = dialect
    self.symbols = symbols
    self.group = group
    self.server = server
    self.file = file
  }

  /// Whether the source leaves out no line of the kinds that it shows.
  package var isComplete: Bool { dialect.isComplete }
  /// Whether the source shows what was on a disk, and not what the process did.
  package var isFromDisk: Bool { dialect.durability == .atOnce }
  var current: Segment? { segments.last }
  /// The current term, read without copying the segment because this runs for every event.
  var term: Term? { segments.isEmpty ? nil : segments[segments.count - 1].term }
  var role: Role? { segments.isEmpty ? nil : segments[segments.count - 1].role }
  var leads: Bool { role == .leader && segments[segments.count - 1].isUp }

  /// The last line that shows the process alive.
  var lastLine: Stamp? {
    guard let lastTrouble else { return last }
    if let last, !last.isBeforeInLog(lastTrouble) { return last }
    return lastTrouble
  }

  /// Whether a line shows a role, a term or a leader; the lines of a process outside of its groups do not.
  package var showsRaft: Bool { firstTerm != nil || segments.contains { $0.role != nil || $0.leader != nil } }

  /// Records the last line of a log without events.
  package mutating func noteLastLine(_ stamp: Stamp) { lastTrouble = stamp }

  /// Continues under another name of the same server.
  mutating func rename(to name: ServerID) {
    if leader == server { segments[segments.count - 1].leader = name }
    server = name
  }

  mutating func resetWork(after end: LogIndex = .zero) {
    if !work.isReset(after: end) { work.reset(after: end) }
  }

  /// Frees the largest parts, which the analysis of other groups does not need.
  mutating func releaseHistory() {
    segments = []
    milestones = []
    contacts = Contacts()
    named = []
  }

  /// - Parameter symptom: how a connection failed, if the event reports that.
  mutating func consider(_ event: TraceEvent, symptom: Cause.Effect? = nil) {
    let stamp = Stamp(event)
    if case .reported(let report) = event.kind {
      noteApplied(event, stamp)
      return report.notice == .leaderAssumed
        ? assume(report.peer.value, event) : note(report, symptom, stamp)
    }
    eventCount += 1
    if first == nil { first = stamp }
    last = stamp
    times.consider(stamp)
    if segments.isEmpty { segments.append(Segment(isUp: true, at: stamp)) }
    let place = segments.count - 1
    if event.observation.moment == .before {
      enterState(before: event, stamp)
      takeState(of: event, stamp)
    }
    prepare(for: event, stamp)
    enterState(after: event, stamp)
    apply(event, stamp)
    if event.observation.moment == .after { takeState(of: event, stamp) }
    watchTimer(event, stamp)
    if process.awaitsStart { process.awaitsStart = false }
    if place < segments.count - 1, segments[place].role == .follower,
      role == .candidate || role == .preCandidate
    {
      electionTimer.expire(at: stamp)
    }
    if firstTerm == nil { firstTerm = term }
    if place < segments.count - 1, !event.kind.showsChange { segments[place].endIsLate = true }
    let previous = segments[segments.count - 1].last
    if previous.position != stamp.position { beforeLast = previous }
    segments[segments.count - 1].extend(to: stamp)
  }

  /// Follows the leader that the server assumes, unless that server only brought the term in a reply.
  private mutating func assume(_ leader: ServerID?, _ event: TraceEvent) {
    var event = event
    let term = event.observation.currentTerm.value
    guard let leader, lastAnswer?.from != leader || lastAnswer?.term != term else {
      event.kind = .observed
      return consider(event)
    }
    let isKnown = self.leader == leader && self.term == term
    event.kind = .leaderObserved(leader)
    consider(event)
    if !isKnown, leader != server { segments[segments.count - 1].leaderIsAssumed = true }
  }

  /// Records a diagnostic, which shows that the server is alive but implies nothing about its role or term.
  private mutating func note(_ report: Diagnostic, _ symptom: Cause.Effect?, _ stamp: Stamp) {
    // A setting is logged before the start, and may be that of the next process.
    if stamp.time.isKnown, report.notice != .electionTimeout { lastTrouble = stamp }
    switch report.topic {
    case .notice(.memberAdded) where !report.peer.isKnown: join(at: stamp)
    case .trouble(.panic) where !stamp.time.isKnown && undatedPanics.count < SignLog.maximum:
      undatedPanics.append(stamp.position)
    case .trouble(.quorumMissing): if let voter = report.peer.value { note(voter, stamp) }
    case .trouble(.snapshotNeeded):
      return snapshots.note(to: report.peer.value ?? server, upTo: report.index.value, isReport: true, stamp)
    case .notice(.stopRequested):
      guard !process.isStopping(at: stamp) else { break }
      process.stopRequest = stamp
      if process.requests.count < Self.segmentMaximum { process.requests.append(stamp) }
    // A stopping server closes its own connections, and tries to transfer leadership even if no peer is left.
    case .trouble(.peerUnreachable), .trouble(.transferFailed): if process.isStopping(at: stamp) { return }
    default: break
    }
    // A runtime's panic message has no timestamp, so it takes that of the previous line.
    var time = stamp.time
    if report.trouble == .panic, let lastLine { time = time.or(lastLine.time) }
    var sign = Sign(report, Stamp(position: stamp.position, time: time))
    sign.symptom = symptom
    // A server that has just changed its role may find a connection closed that it has not used for a long time.
    if symptom == .closed, let current {
      sign.isPrompt =
        !current.isCampaigning
        && (role == nil || current.begin.duration(to: stamp).isOver(Thresholds.jitter))
    }
    signs.add(sign, eventCount: eventCount)
    if report.trouble != .panic, report.notice != .electionTimeout, stamp.time.isKnown, !segments.isEmpty {
      segments[segments.count - 1].lastTrouble = stamp
    }
  }

  mutating func add(_ kind: Milestone.Kind, _ stamp: Stamp) {
    guard milestones.count < Self.milestoneMaximum else {
      leftOut += 1
      return
    }
    // A new candidate has incremented its term, so the term is unknown unless it is shown exactly.
    let isNew = if case .role(.candidate) = kind { !shown.term.isExact } else { false }
    milestones.append(Milestone(stamp: stamp, term: isNew ? nil : term, kind: kind))
  }

  /// Begins a new segment if the role, term or leader changes; a previously unknown term is filled in.
  ///
  /// A leader is not filled in, because following one now says nothing about earlier lines.
  mutating func enter(role: Role?, term: Term?, leader: ServerID?, isUp: Bool = true, _ stamp: Stamp) {
    let i = segments.count - 1
    if segments[i].isUp == isUp, self.role == role, self.term == term, self.leader == leader { return }
    change(role: role, term: term, leader: leader, isUp: isUp, stamp)
  }

  /// Fills in or ends the segment; not inlined, so that lines without a change need no stack space for it.
  @inline(never)
  private mutating func change(role: Role?, term: Term?, leader: ServerID?, isUp: Bool, _ stamp: Stamp) {
    let i = segments.count - 1
    let fillsIn = segments[i].isUp == isUp && onlyFillsIn(role: role, term: term, leader: leader, stamp)
    if leader != nil || !isUp { denials = nil }
    // Another leadership begins, or this one ends.
    let changesLeadership = role == .leader ? !leads || !fillsIn : leads
    if changesLeadership { resetWork(after: lastLog.index.value ?? .zero) }
    if fillsIn {
      segments[i].role = role
      segments[i].term = term
      segments[i].leader = leader
      return
    }
    segments[i].end = stamp
    push(Segment(isUp: isUp, role: role, term: term, leader: leader, at: stamp))
  }

  /// Whether the segment continues because only unknown values become known: any at its first line, later only the term.
  private func onlyFillsIn(role: Role?, term: Term?, leader: ServerID?, _ stamp: Stamp) -> Bool {
    if segments[segments.count - 1].begin == stamp {
      return self.role.mayEqual(role) && self.term.mayEqual(term) && self.leader.mayEqual(leader)
    }
    return self.term == nil && self.role == role && self.leader == leader
  }

  /// Whether the latest milestone is a start at a line.
  private func hasJustStarted(at stamp: Stamp) -> Bool {
    guard let latest = milestones.last else { return false }
    return latest.isStart && latest.stamp == stamp
  }

  /// Begins another segment; there must be one before it.
  mutating func push(_ segment: consuming Segment) {
    let i = segments.count - 1
    // A new incarnation has only the log that it recovers.
    if !hasJustStarted(at: segment.begin) {
      segment.lastIndex = segments[i].lastIndex
      segment.lastIndexAt = segments[i].lastIndexAt
      // A server that reports having no leader will also report its next one.
      if segments[i].isUp, segments[i].leader == nil, segments[i].leaderDenied != nil, segment.leader == nil {
        segment.leaderDenied = segment.begin
      }
    }
    var first = milestones.count
    while first > 0, milestones[first - 1].stamp == segment.begin { first -= 1 }
    segment.firstMilestone = first
    beforeLast = nil
    guard segments.count < Self.segmentMaximum else {
      leftOut += 1
      return segments[i] = segment
    }
    // Growing in larger steps copies less, and memory that is reserved but not used costs nothing.
    if segments.count == segments.capacity, segments.count >= 64 {
      segments.reserveCapacity(4 * segments.count)
    }
    segments.appendSparingly(segment)
  }

  /// Records the state that a line shows before the effect of its event, if that is not the recorded one.
  private mutating func enterState(before event: TraceEvent, _ stamp: Stamp) {
    let values = event.observation
    let isRecorded =
      values.currentTerm.value.mayEqual(term) && values.role.value.mayEqual(role)
      && values.leader.value.mayEqual(.some(leader))
    guard !isRecorded else { return }
    var earlier = event
    earlier.kind = .observed
    enterState(after: earlier, stamp)
  }

  /// Passes an event to the shown state, and records how the role, the term and the leader changed.
  private mutating func enterState(after event: TraceEvent, _ stamp: Stamp) {
    shown.follow(event, dialect: dialect, symbols: symbols)
    guard !shown.isStopped else { return }
    let before = (role: role, term: term, leader: leader)
    // A server that has announced a campaign may ask for pre-votes first.
    let role = shown.role.value ?? (shown.isCampaigning ? .preCandidate : nil)
    let term = role == .leader ? shown.ledTerm : shown.term.lowerBound
    let followed = shown.isCampaigning ? nil : shown.leader.value ?? nil
    enter(role: role, term: term, leader: role == .leader ? server : followed, stamp)
    if shown.term.isExact { segments[segments.count - 1].termIsShown = true }
    let isCampaign = event.name == .campaignStarted
    if let term, let earlier = before.term, earlier < term, !isCampaign {
      let cause = heard.flatMap { $0.term == term ? $0 : nil }
      add(.termRaised(by: cause?.from, isFromCandidate: cause?.isCandidate ?? false), stamp)
    }
    if let role = event.newRole {
      add(.role(role), stamp)
    } else if let role, role != before.role, event.reports(role) {
      add(.role(role), stamp)
    }
    if let leader, leader != server, leader != before.leader || !before.term.mayEqual(term) {
      add(.follows(leader), stamp)
    }
  }

  var leader: ServerID? { segments.isEmpty ? nil : segments[segments.count - 1].leader }

  /// Notes that the line shows the server acting as leader.
  mutating func noteLeading(_ stamp: Stamp) {
    guard leads else { return }
    segments[segments.count - 1].lastWork = stamp
  }
}

extension TraceEvent {
  /// Whether the line states the role, which a message or a campaign only implies.
  fileprivate func reports(_ role: Role) -> Bool {
    if case .leaderObserved = kind, role == .leader { return true }
    return observation.role == .known(role) || (role == .leader && observation.leader == .known(server))
  }
}

extension EventKind {
  /// Whether the line is written when the server's role or term changes, and not some time after.
  ///
  /// A former leader's campaign does not show when it stepped down.
  fileprivate var showsChange: Bool {
    switch self {
    case .start, .stop, .crash, .messageReceived, .voteDecided: true
    case .roleChanged(let role): role == .follower || role == .learner
    default: false
    }
  }
}
