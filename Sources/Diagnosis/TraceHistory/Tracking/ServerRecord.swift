package import TraceEvents

/// Everything that is kept of one server, with its files concatenated.
package struct ServerRecord {
  /// A leader, and the term in which the server followed it if that is known.
  struct FollowedLeader: Hashable {
    var leader: ServerID
    var term: Term?
  }

  package let server: ServerID
  package var files: [FileID] = []
  package var eventCount = 0
  /// The number of events and reports that were dropped at a size limit.
  package var leftOut = 0
  package var milestones: [Milestone] = []
  /// The milestones that show a configuration.
  package var memberships: [Milestone] = []
  package var segments: [Segment] = []
  /// The index of the first segment that begins at each line.
  private var segmentPlaces: [LineKey: Int32] = [:]
  /// For each leader and term, the index of the last segment that shows that leader at work.
  var signPlaces: [FollowedLeader: Int] = [:]
  package var contacts = Contacts()
  /// For each server that this one mentions, the first line that does so.
  package var named: [ServerID: Stamp] = [:]
  /// The leaders that are known from messages that only a leader sends, in line order.
  var heardLeaders: [(leader: ServerID, term: Term, stamp: Stamp)] = []
  package var works: [LeaderWork] = []
  package var electionTimers: [ElectionTimerWatch] = []
  var replication = ReplicationTimes()
  package var times: [TimeQuality] = []
  /// In the order of its lines.
  package var signs: [Sign] = []
  var panics: [Sign] = []
  /// The panics that have no timestamp of their own.
  var undatedPanics: Set<SourcePosition> = []
  /// The reports that the server or a peer has no vote.
  package var votelessReports: [Sign] = []
  package var linkFailures: [Sign] = []
  /// For each line that ends a process, the request to stop before it.
  var stopRequests: [SourcePosition: Stamp] = [:]
  /// Every request to stop, in order.
  var requestsToStop: [Stamp] = []
  /// Whether its processes log their starts outside of their groups.
  var logsProcessesApart = false
  /// The starts of the group within a process that kept running.
  var memberRestarts: Set<SourcePosition> = []
  /// For each line at which the server joined the group, its first election in the cluster that it had led alone.
  var ownClusters: [SourcePosition: SourcePosition] = [:]
  /// The lines since its last leader in which the server reports that it has none.
  var denials: Repetition?
  /// Whether any of its events were guessed from the wording of its log.
  package var isGuess = false
  /// Whether a message may have arrived without a line, although others have one.
  package var printsSomeMessages = false
  package var standstills: [Sign] = []
  package var applyLags: [Lag] = []
  package var snapshots: [SnapshotTransfers] = []
  package var cuts: [Truncation] = []
  package var lastLog = LogEnd(index: .unknown, term: .unknown)
  package var lastLogAt: Stamp?
  package var lastConfiguration: ConfigurationID?
  /// Whether no source of this server omits events of the kinds that it logs.
  package var isComplete = true
  /// Whether all its files come from a data directory, and none is a log of the process.
  package var isFromDisk = true
  /// Whether the end of its log was read from its disk.
  package var hasDisk = false
  package var first: Stamp?
  package var last: Stamp?

  init(_ server: ServerID) { self.server = server }

  mutating func append(_ track: ServerTrack, _ symbols: TraceSymbols) {
    let canonical = symbols.canonical
    if !files.contains(track.file) { files.append(track.file) }
    isFromDisk = isFromDisk && track.isFromDisk && !track.isComplete
    isComplete = isComplete && track.isComplete
    appendTotals(of: track)
    leftOut += track.signs.leftOut
    let offset = milestones.count
    memberships += track.milestones.filter { $0.configuration != nil }
    if milestones.isEmpty, segments.isEmpty, !symbols.hasUnions {
      // These arrays are most of the memory of a long run, so they are shared if nothing in them changes.
      milestones = track.milestones
      segments = track.segments
    } else {
      milestones += track.milestones.map {
        Milestone(stamp: $0.stamp, term: $0.term, kind: $0.kind.renamed(canonical))
      }
      segments += track.segments.map { $0.renamed(canonical, offset) }
    }
    for i in segments.count - track.segments.count..<segments.count {
      let line = LineKey(segments[i].begin.position)
      if segmentPlaces[line] == nil { segmentPlaces[line] = Int32(i) }
      if let leader = segments[i].leader, segments[i].leaderSign != nil {
        signPlaces[FollowedLeader(leader: leader, term: segments[i].term)] = i
      }
    }
    lastConfiguration = track.configuration ?? lastConfiguration
    works.append(track.work)
    electionTimers.append(track.electionTimer)
    replication.append(track.replication, canonical)
    applyLags += track.applyLag.asList
    snapshots.append(track.snapshots)
    cuts += track.cuts
    for i in cuts.indices.suffix(track.cuts.count) { cuts[i].server = server }
    var added = track.signs.all
    for i in added.indices where symbols.hasUnions { added[i].peer = added[i].peer.map(canonical) }
    signs += added
    panics += added.filter { $0.trouble == .panic }
    undatedPanics.formUnion(track.undatedPanics)
    votelessReports += added.filter { $0.trouble == .notVoter || $0.notice == .memberRemoved }
    if !track.signs.isLent { linkFailures += added.filter(\.isLinkFailure) }
    stopRequests.merge(track.process.stopRequests) { $1 }
    requestsToStop += track.process.requests
    logsProcessesApart = logsProcessesApart || track.process.precedesGroup
    memberRestarts.formUnion(track.process.memberRestarts)
    ownClusters.merge(track.process.ownClusters) { $1 }
    if !track.segments.isEmpty { denials = track.denials }
    isGuess = isGuess || track.dialect.isGuess
    if track.dialect.printsSomeMessages { printsSomeMessages = true }
    standstills += track.signs.all.filter(Self.isStandstill)
    times.append(track.times)
    if first == nil { first = track.first }
    last = track.last ?? last
    heardLeaders += track.heardLeaders.map { (canonical($0.key.server), $0.key.term, $0.value) }
      .sorted { $0.stamp.position < $1.stamp.position }
    contacts.add(track.contacts, of: server, canonical)
    for (id, line) in track.named where named[canonical(id)] == nil {
      named[canonical(id)] = line.wrappedValue
    }
  }

  /// Takes the counts and the end of the log, without any history.
  mutating func appendTotals(of track: ServerTrack) {
    eventCount += track.eventCount
    leftOut += track.leftOut
    if track.lastLogAt != nil {
      lastLog = track.lastLog
      lastLogAt = track.lastLogAt
      hasDisk = track.isFromDisk
    }
  }
}

extension ServerRecord {
  /// The index of the first segment that begins at a line.
  func firstSegment(at line: SourcePosition) -> Int? { segmentPlaces[LineKey(line)].map(Int.init) }

  /// The milestones from the first line of a segment on.
  func milestones(from segment: Segment) -> ArraySlice<Milestone> {
    milestones.dropFirst(segment.firstMilestone)
  }

  /// Whether a segment begins with a process start.
  package func startsIncarnation(_ place: Int) -> Bool {
    let segment = segments[place]
    return milestones(from: segment).prefix { $0.stamp == segment.begin }.contains { $0.isStart }
  }

  /// Whether the server may have been in later terms during a segment without logging them.
  ///
  /// Such a segment does not show that the server had no leader: it may have followed one silently.
  func hidesTerms(in place: Int) -> Bool {
    guard place + 1 < segments.count, segments[place].endIsLate, let term = segments[place].term,
      let next = segments[place + 1].term, next > term
    else { return false }
    let isOwnElection = segments[place].isCampaigning || segments[place + 1].role == .candidate
    return next.rawValue - term.rawValue > (isOwnElection ? 1 : 0)
  }

  /// The server's starts and the votes that it granted.
  package var startsAndVotes: [Witness] {
    milestones.compactMap { milestone in
      let statement: Statement? =
        switch milestone.kind {
        case .start(let recovered): .started(Recovered(recovered))
        case .decided(let vote, _) where vote.isGranted && !vote.isPreVote:
          vote.term.value.map { .voted(candidate: vote.candidate, $0) }
        default: nil
        }
      return statement.map { Witness(position: milestone.stamp.position, server: server, statement: $0) }
    }
  }

  /// Whether the process panicked between the beginning of a segment and the restart that ended it.
  func hasPanicked(in segment: Segment) -> Bool {
    guard let end = segment.end?.position, end.file == segment.begin.position.file else { return false }
    return panics.contains { $0.first.position >= segment.begin.position && $0.first.position < end }
  }
}

extension Milestone.Kind {
  fileprivate func renamed(_ canonical: (ServerID) -> ServerID) -> Milestone.Kind {
    switch self {
    case .termRaised(let by, let isFromCandidate):
      return .termRaised(by: by.map(canonical), isFromCandidate: isFromCandidate)
    case .follows(let leader): return .follows(canonical(leader))
    case .asked(let server, let isPreVote, let term, let log):
      return .asked(server.map(canonical), isPreVote: isPreVote, term: term, log: log)
    case .heard(let from, let isPreVote, let term, let logs):
      return .heard(from: canonical(from), isPreVote: isPreVote, term: term, logs: logs)
    case .answered(let by, let isPreVote, let isGranted):
      return .answered(by: canonical(by), isPreVote: isPreVote, isGranted: isGranted)
    case .decided(var vote, var state):
      vote.candidate = canonical(vote.candidate)
      state.votedFor = state.votedFor.map { $0.map(canonical) }
      state.leader = state.leader.map(canonical)
      return .decided(vote, state)
    case .transferSent(let to): return .transferSent(to: to.map(canonical))
    case .transferReceived(let from): return .transferReceived(from: canonical(from))
    case .start, .stop, .crash, .campaign, .role, .configuration: return self
    }
  }
}

extension ServerRecord {
  /// Whether the server led or heard from a leader after the line that showed the end of its log.
  package var logMayHaveGrown: Bool {
    guard !isComplete, let shown = lastLogAt?.position else { return false }
    return segments.contains { segment in
      guard segment.leader != nil, segment.last.position.file == shown.file else { return false }
      if segment.leads { return segment.last.position > shown }
      return segment.leaderSign.map { $0.position > shown } ?? false
    }
  }
}
