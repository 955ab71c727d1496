import TraceEvents

extension ServerTrack {
  mutating func takeState(of event: TraceEvent, _ stamp: Stamp) {
    let observation = event.observation
    if observation.role == .known(.leader) { noteLeading(stamp) }
    if case .known(let named) = observation.leader {
      if named == nil, event.name == .observed, !observation.role.isKnown { denials.addOrBegin(stamp) }
      // A voter that rejects a request because it has a leader shows only what it believes.
      let isBelief = [.voteGranted, .voteRefused, .preVoteGranted, .preVoteRefused].contains(event.name)
      note(leader: named, termIsShown: observation.currentTerm.isKnown && !isBelief, isSign: !isBelief, stamp)
    }
    endLog(at: observation.logEnd, stamp)
    if let commit = observation.commitIndex.value { reach(commit: commit, nil, stamp) }
    if let id = observation.configuration.value { use(id, index: nil, stamp) }
  }

  mutating func noteApplied(_ event: TraceEvent, _ stamp: Stamp) {
    guard let (applied, commit) = event.shownApplication else { return }
    if applyLag == nil { applyLag = Lag(stamp) }
    applyLag?.note(applied, behind: commit, stamp)
  }

  /// Records what depends on the state before an event.
  mutating func prepare(for event: TraceEvent, _ stamp: Stamp) {
    switch event.kind {
    case .start: start(event.observation, stamp)
    case .stop: end(.stop, stamp)
    case .crash: end(.crash, stamp)
    case .voteDecided(let vote): decide(vote, event.observation, stamp)
    case .messageReceived(let message): noteArrival(of: message, stamp)
    default: break
    }
  }

  /// Records what depends on the state after an event.
  mutating func apply(_ event: TraceEvent, _ stamp: Stamp) {
    noteApplied(event, stamp)
    switch event.kind {
    case .roleChanged(let role):
      guard role == .leader, leads else { break }
      noteLeading(stamp)
      if segments[segments.count - 1].begin == stamp { segments[segments.count - 1].showsElection = true }
    case .campaignStarted:
      let isInNewTerm =
        event.termAfter != nil && role == .candidate && segments[segments.count - 1].begin == stamp
      add(.campaign(in: isInNewTerm ? term : nil, next: shown.campaignTerm), stamp)
    case .leaderObserved(let named): note(leader: named, termIsShown: event.termAfter != nil, stamp)
    case .messageSent(let message): send(message, stamp)
    case .messageReceived(let message): receive(message, in: event.termAfter, stamp)
    case .entriesAppended(let batch):
      if let last = batch.entries.last {
        if leads { work.append(through: last.index, isSure: true, stamp) }
        endLog(at: LogEnd(index: .known(last.index), term: last.term), stamp)
      }
      noteProgress(stamp)
    case .logTruncated(let index):
      cut(from: index, stamp)
      lastLog.term = .unknown
      endLog(at: LogEnd(index: .known(index.previous), term: .unknown), stamp)
    case .persisted(let write):
      if let index = write.lastLogIndex.value, leads {
        work.append(through: index, isSure: false, stamp)
        work.lastStored = (server, index)
      }
    case .committed(let advance):
      reach(commit: advance.index, advance.entryTerm.value, isAdvance: true, stamp)
    case .applied(let entry): reach(commit: entry.index, entry.term.value, stamp)
    case .snapshotInstalled(let snapshot):
      if !isFromDisk || isComplete { snapshots.note(to: server, upTo: snapshot.lastIncludedIndex, stamp) }
      endLog(at: LogEnd(index: .known(snapshot.lastIncludedIndex), term: snapshot.lastIncludedTerm), stamp)
      noteProgress(stamp)
    case .configurationInUse(let change), .configurationProposed(let change):
      use(change.configuration, index: change.index.value, stamp)
    case .snapshotTaken(let snapshot):
      if configuration == nil, let id = snapshot.configuration.value {
        use(id, index: snapshot.lastIncludedIndex, stamp)
      }
    case .start, .stop, .crash, .voteDecided, .serverNamed, .messageDropped, .messageDuplicated,
      .clientCalled, .clientReturned,
      .leaseHeld, .reported, .observed:
      break
    }
    if event.name == .messageReceived { return }
    heard = nil
  }

  /// Records a start, a request to stop or a stop that the process logged outside of its groups.
  mutating func consider(ofProcess event: TraceEvent) {
    guard !segments.isEmpty else { return }
    // A process may have stopped the group long before it is asked to end, but a second line about the same end adds nothing.
    if event.name == .stop, !segments[segments.count - 1].isUp, process.stopRequest == nil { return }
    process.awaitsStart = false
    consider(event)
    guard event.isStart else { return }
    process.begin = (segments.count - 1, milestones.count)
    process.awaitsStart = true
  }

  /// Prepares for a start of the group in a program that logs the starts of its processes outside of its groups.
  mutating func prepareForStart(at stamp: Stamp) {
    guard !process.awaitsStart, !segments.isEmpty else { return }
    // A server that wins a term that it had reached before has lost its data, and now leaves the cluster that it bootstrapped.
    if process.begin != nil, hasBeenAlone, refounding != nil {
      join(at: stamp)
    }
    if !process.awaitsStart, process.memberRestarts.count < Self.segmentMaximum {
      process.memberRestarts.insert(stamp.position)
    }
  }

  private var segmentsOfProcess: ArraySlice<Segment> { segments[(process.begin?.segment ?? 0)...] }

  /// Whether the current process has known no other leader than itself.
  private var hasBeenAlone: Bool { segmentsOfProcess.allSatisfy { $0.leader.mayEqual(server) } }

  /// The first segment of the current process in which the server leads a term that it had reached before a start of the group.
  private var refounding: Int? {
    var reached: Term?
    return segmentsOfProcess.indices.first { i in
      if beginsWithStart(i) {
        reached = segments[..<i].last { $0.term != nil && $0.begin != segments[i].begin }?.term ?? reached
      }
      guard let led = segments[i].ledTerm, let reached else { return false }
      return led <= reached
    }
  }

  /// Handles the server's joining the group, and discards the history of any cluster that it led before.
  ///
  /// A server that led alone, or after losing its data, had bootstrapped a cluster of its own.
  mutating func join(at stamp: Stamp) {
    guard let founding = hasBeenAlone ? segmentsOfProcess.firstIndex(where: \.leads) : refounding
    else { return }
    process.ownClusters[stamp.position] = segments[founding].begin.position
    shown = ShownState()
    process.stopRequest = nil
    let wasMember = segmentsOfProcess[..<founding].contains { !$0.leader.mayEqual(server) }
    guard let begin = wasMember ? startOfMember(before: founding) : process.begin else {
      segments = []
      milestones = []
      eventCount = 0
      first = nil
      beforeLast = nil
      firstTerm = nil
      return
    }
    var segment = Segment(isUp: true, at: segments[begin.segment].begin)
    segment.firstMilestone = segments[begin.segment].firstMilestone
    segments.replaceSubrange(begin.segment..., with: [segment])
    beforeLast = nil
    milestones.removeSubrange(begin.milestones...)
    process.awaitsStart = true
  }

  /// The last start of the group up to a segment, as the index of its segment and the number of milestones up to it.
  private func startOfMember(before place: Int) -> (segment: Int, milestones: Int)? {
    (0...place).last(where: beginsWithStart).map { ($0, segments[$0].firstMilestone + 1) }
  }

  private func beginsWithStart(_ place: Int) -> Bool {
    let first = segments[place].firstMilestone
    return first < milestones.count && milestones[first].isStart
      && milestones[first].stamp == segments[place].begin
  }

  /// Treats the last line as the end of a process that was asked to stop.
  mutating func settleStop() {
    guard let current, current.isUp, process.isStopping(at: current.lastAlive),
      process.stopRequest?.isBeforeInLog(segments[0].begin) == false
    else { return }
    end(.stop, current.lastAlive)
  }

  private mutating func start(_ recovered: Observation, _ stamp: Stamp) {
    if process.awaitsStart, let i = milestones.indices.last, milestones[i].isStart {
      // The group's own line about the same start is the one to cite if it shows the recovered state.
      guard !recovered.isEmpty else { return }
      milestones[i] = Milestone(stamp: stamp, term: milestones[i].term, kind: .start(recovered: recovered))
      segments[segments.count - 1].begin = stamp
      if segments.count > 1 { segments[segments.count - 2].end = stamp }
    } else {
      settleStop()
      process.stopRequest = nil
      denials = nil
      add(.start(recovered: recovered), stamp)
      if eventCount > 1 {
        segments[segments.count - 1].end(withStart: stamp, beforeLast: beforeLast)
        push(Segment(isUp: true, at: stamp))
        resetWork()
      }
    }
    // Entries of an older term show that a crash undid the write which replaced them.
    let hasOlderEntries = recovered.lastLogTerm.value.map { $0 < lastLog.term.value ?? $0 } ?? false
    if hasOlderEntries { commit = recovered.commitIndex.value }
    lastLog = LogEnd(index: .unknown, term: .unknown)
    // Earlier commits count only as far as the recovered log reaches; term 0 means an empty disk.
    let held = recovered.currentTerm == .known(.zero) ? .zero : recovered.lastHeldIndex ?? LogIndex(.max)
    earlierCommit = min(max(earlierCommit, commit ?? .zero), held)
    commit = nil
  }

  private mutating func end(_ kind: Milestone.Kind, _ stamp: Stamp) {
    add(kind, stamp)
    process.end(at: stamp)
    enter(role: nil, term: term, leader: nil, isUp: false, stamp)
  }

  /// Records what a line that names the server's leader, or says that it has none, adds to the shown state.
  ///
  /// - Parameter isSign: whether the line shows that the leader is at work, and not only that the server believes in it.
  private mutating func note(leader named: ServerID?, termIsShown: Bool, isSign: Bool = true, _ stamp: Stamp)
  {
    let i = segments.count - 1
    guard let named else {
      if leader == nil { segments[i].leaderDenied = segments[i].leaderDenied ?? stamp }
      return
    }
    note(named, stamp)
    if named == server, segments[i].begin == stamp { noteLeading(stamp) }
    guard named == leader, named != server else { return }
    if termIsShown { segments[i].leaderTermIsShown = true }
    if isSign { noteProgress(stamp) }
  }

  mutating func note(_ other: ServerID, _ stamp: Stamp) {
    let place = named.partitioningIndex { $0.server >= other }
    let isKnown = place < named.count && named[place].server == other
    if !isKnown { named.insert((other, Compact(wrappedValue: stamp)), at: place) }
  }

  /// Notes that the server's leader is at work.
  mutating func noteProgress(_ stamp: Stamp) {
    let i = segments.count - 1
    if segments[i].leader != nil, segments[i].leader != server { segments[i].noteLeaderSign(stamp) }
  }

  private mutating func use(_ id: ConfigurationID, index: LogIndex?, _ stamp: Stamp) {
    guard id != configuration else { return }
    configuration = id
    add(.configuration(id, index: index), stamp)
  }

  private mutating func decide(_ decision: VoteDecision, _ observation: Observation, _ stamp: Stamp) {
    var vote = decision
    // A server that grants a vote has adopted the candidate's term.
    if vote.isGranted, !vote.isPreVote, observation.moment == .after {
      vote.term = vote.term.or(observation.currentTerm)
    }
    note(vote.candidate, stamp)
    let state = VoterState(
      term: term, votedFor: observation.votedFor, leader: observation.leader.value ?? leader,
      lastLog: observation.moment == .before || observation.logEnd.index.isKnown
        ? observation.logEnd : lastLog, logIsShown: observation.logEnd.index.isKnown)
    add(.decided(vote, state), stamp)
    if vote.candidate != server { contacts.received.add(stamp, for: vote.candidate) }
  }
}
