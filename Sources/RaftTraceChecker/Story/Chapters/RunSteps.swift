import SafetyRules

/// The recorded steps of all servers of a group in one order, without a test's clean-up.
///
/// It is the order of the lines if the servers take turns in one file, and otherwise one that terms and indices allow.
/// Of such orders it is that of the timestamps, if they agree with terms and indices.
struct RunSteps: Sendable {
  struct Step {
    enum Kind {
      case recorded(TermRecord.Place)
      /// An index into the states that were kept at turns.
      case kept(Int)
      case stop(SourcePosition, isCrash: Bool)
      /// Changes of the test's links, which are no server's own step.
      case link(SourcePosition, changes: Range<Int>, cuts: Bool)
    }

    let server: ServerID
    let kind: Kind
    /// Nil unless the step installs a snapshot without saying so.
    fileprivate(set) var installation: ChapterFact.Installation?
    fileprivate var rank: UInt64 = 0
    fileprivate var moment = CausalMoment()

    var isFault: Bool {
      switch kind {
      case .stop, .link(_, _, cuts: true): true
      default: false
      }
    }
  }

  private let record: TermRecord
  private let kept: [TurnRecorder.State]
  private(set) var all: [Step] = []
  private(set) var recording: Chapters.Recording

  /// - Parameter slots: that of each history of the record.
  init(_ supports: StepSupports, slots: [Int], _ turns: TurnRecorder) {
    record = supports.record
    kept = turns.states
    recording = turns.recording
    let beginnings = record.histories.compactMap(\.states.first?.position)
    let takeTurns = beginnings.allSatisfy { supports.areInOrder($0, beginnings[0]) }
    recording.showsOrder = takeTurns && !record.habits.isShown(.mixesUpLines) || beginnings.count == 1
    if record.kinds.firstGap != nil { recording.isIncomplete = true }

    let keptBySlot = Dictionary(grouping: kept.indices) { turns.states[$0].slot }
    let stopsBySlot = Dictionary(grouping: turns.stops, by: \.slot)
    let lanes = slots.enumerated().map { history, slot in
      lane(of: history, kept: keptBySlot[slot, default: []][...], stops: stopsBySlot[slot, default: []][...])
    }
    let allStop = lanes.allSatisfy { $0.last?.isFault == true }
    let installationsBySlot = Dictionary(grouping: turns.installations, by: \.slot)
    for (slot, var lane) in zip(slots, lanes) {
      mark(installationsBySlot[slot] ?? [], in: &lane)
      place(&lane, stopsWithAll: allStop)
      all += lane
    }
    if recording.showsOrder, let file = beginnings.first?.file {
      addLinks(of: record.recording.test, in: file)
    }
    all.sort { $0.rank != $1.rank ? $0.rank < $1.rank : $0.moment < $1.moment }
    if !recording.showsOrder, let timed = orderedByTime() {
      all = timed
      recording.followsTimestamps = true
    }
    if record.recording.kind != .cluster { removeCleanUp(cutLinks: record.recording.test.cutLinks) }
  }

  /// Nil for a stop and for a change of links.
  func state(of step: Step) -> RecordedState? {
    var state: RecordedState
    switch step.kind {
    case .recorded(let place): state = record[place]
    case .kept(let index):
      state = kept[index].state
      state.followsDropped = true
    case .stop, .link: return nil
    }
    if step.installation == .shown { state.deed = .installs }
    return state
  }

  /// The line of a step; for a change of links, that of the event before it.
  func line(of step: Step) -> SourcePosition? {
    switch step.kind {
    case .recorded, .kept: state(of: step)?.position
    case .stop(let line, _): line
    case .link(let directive, _, _):
      SourcePosition(
        file: directive.file, line: UInt32(step.rank >> 32), state: UInt32(truncatingIfNeeded: step.rank))
    }
  }

  private func mark(_ installations: [TurnRecorder.Installation], in lane: inout [Step]) {
    let certainties = Dictionary(installations.map { ($0.rank, $0.isCertain) }) { first, _ in first }
    for index in lane.indices where !lane[index].isFault {
      lane[index].installation = certainties[lane[index].rank].map { $0 ? .shown : .probable }
    }
  }

  /// One history with its stops, and with the kept states that it has dropped.
  private func lane(of history: Int, kept: ArraySlice<Int>, stops: ArraySlice<TurnRecorder.Stop>) -> [Step] {
    let server = record.histories[history].server
    var kept = kept
    var stops = stops
    var lane: [Step] = []
    var latest: UInt64 = 0
    func addStops(before rank: UInt64) {
      while let stop = stops.first, stop.line.rank < rank {
        latest = max(latest, stop.line.rank)
        lane.append(Step(server: server, kind: .stop(stop.line, isCrash: stop.isCrash), rank: latest))
        stops.removeFirst()
      }
    }
    func add(_ kind: Step.Kind, rank: UInt64) {
      addStops(before: rank)
      latest = max(latest, rank)
      lane.append(Step(server: server, kind: kind, rank: latest))
    }
    for (index, state) in record.histories[history].states.enumerated() {
      while let next = kept.first, case let rank = self.kept[next].state.rank, rank < state.rank {
        if state.followsDropped, rank > latest { add(.kept(next), rank: rank) }
        kept.removeFirst()
      }
      add(.recorded(TermRecord.Place(history: history, index: index)), rank: state.rank)
    }
    addStops(before: .max)
    return lane
  }

  /// Gives a server's steps their moments; a step that no other server depends on waits for the next that one does.
  private func place(_ lane: inout [Step], stopsWithAll: Bool) {
    var latest = CausalMoment()
    var before: RecordedState?
    var waiting = 0
    for index in lane.indices {
      if !recording.showsOrder { lane[index].rank = 0 }
      var waits = false
      if let state = state(of: lane[index]) {
        let own = CausalMoment(of: state, after: before)
        waits = own == nil && before != nil && !recording.showsOrder
        latest = max(latest, own ?? CausalMoment(term: state.term, phase: .vote))
        before = state
      }
      for earlier in waiting...index where earlier == index || !lane[index].isFault {
        lane[earlier].moment = latest
      }
      if !waits { waiting = index + 1 }
    }
    let isInLastTerm = latest.term >= record.offices.last?.term ?? .zero
    if stopsWithAll, isInLastTerm { lane[lane.count - 1].moment = .end }
  }

  private mutating func addLinks(of notes: TestNotes, in file: FileID) {
    for (event, changes, cuts) in notes.linkChanges where event.file == file {
      // The directives follow the event by which a change is dated.
      let directive = SourcePosition(file: file, line: event.line &+ 1)
      let kind = Step.Kind.link(directive, changes: changes, cuts: cuts)
      all.append(Step(server: record.histories[0].server, kind: kind, rank: event.rank, moment: .end))
    }
  }

  /// A test ends by stopping or isolating all servers; once it has begun, none appends, commits or campaigns among others.
  private mutating func removeCleanUp(cutLinks: Set<TestNotes.Link>) {
    let servers = record.servers
    let isolated = servers.filter { server in
      servers.count > 1
        && servers.allSatisfy { $0 == server || cutLinks.contains(.init(from: server, to: $0)) }
    }
    var stopped: Set<ServerID> = []
    var latest: [ServerID: RecordedState] = [:]
    var committed = LogIndex.zero
    var firstFault: Int?
    for (index, step) in all.enumerated() {
      if step.isFault { firstFault = firstFault ?? index }
      if case .stop = step.kind { stopped.insert(step.server) }
      guard let state = state(of: step) else { continue }
      stopped.remove(step.server)
      let before = latest.updateValue(state, forKey: step.server)
      let takesOffice = state.leads && before?.leads != true
      let campaigns = state.seeksOffice && state.term != before?.term && !isolated.contains(step.server)
      let advances = state.log.reach != before?.log.reach || state.commitIndex > committed
      committed = max(committed, state.commitIndex)
      if state.isRestart || takesOffice || campaigns || advances { firstFault = nil }
    }
    guard let firstFault, stopped.union(isolated).count == servers.count else { return }
    all.removeSubrange(firstFault...)
    recording.endsWithCleanUp = true
  }
}

/// The place of a step by Raft's own clock.
private struct CausalMoment: Comparable {
  enum Phase: Comparable {
    case candidacy
    case vote
    case election
    case replication
  }

  /// What happens to one entry.
  enum Stage: Comparable {
    case created
    case copied
    case committed
    case learned
  }

  static let end = CausalMoment(term: Term(.max), phase: .replication, index: LogIndex(.max), stage: .learned)

  var term = Term.zero
  var phase = Phase.candidacy
  var index = LogIndex.zero
  var stage = Stage.created

  static func < (a: CausalMoment, b: CausalMoment) -> Bool {
    (a.term, a.phase, a.index, a.stage) < (b.term, b.phase, b.index, b.stage)
  }
}

extension CausalMoment {
  /// Nil if the step may have happened at any time in its term, or after it.
  init?(of state: RecordedState, after before: RecordedState?) {
    guard let before, !state.isRestart else { return nil }
    let changesLog = state.log.reach != before.log.reach || state.log.lastKnown != before.log.lastKnown
    let isNewStanding = state.term != before.term || state.role != before.role
    let isNewVote = state.votedFor != nil && (state.vote != before.vote || state.term != before.term)
    if state.seeksOffice, isNewStanding {
      self.init(term: state.term, phase: state.leads ? .election : .candidacy)
    } else if changesLog {
      let stage: Stage = state.leads ? .created : .copied
      self.init(term: state.term, phase: .replication, index: state.log.reach, stage: stage)
    } else if state.commitIndex > before.commitIndex {
      let stage: Stage = state.leads ? .committed : .learned
      self.init(term: state.term, phase: .replication, index: state.commitIndex, stage: stage)
    } else if isNewVote || state.term == before.term && before.leads {
      self.init(term: state.term, phase: .vote)
    } else {
      return nil
    }
  }
}
