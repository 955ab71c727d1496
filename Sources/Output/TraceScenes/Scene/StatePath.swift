import RaftTraceChecker
package import TraceFormat

/// The selected events of a trace in the order of display, each with the state of the cluster after it.
///
/// Omitted events take effect without being listed, so that no server is shown in a state that it has left.
package struct StatePath {
  package struct Step {
    package var step: PathEvent
    /// The row of the event's server; nil if the trace shows nothing of its state, as with clients.
    var row: Int?
    package var servers: [StateSketch.Server]
    /// The properties whose proofs this event completes.
    package var violated: [String] = []
    package var isCrash: Bool
    /// Whether the event shows its server's state without changing it, as a first start does.
    package var onlyReveals: Bool
    /// The line of the event; nil if the step is a change of health that the history has found.
    var position: SourcePosition?
    package var time: WallTime?
    /// The heading of a model checker's state.
    package var title: String?
  }

  /// The state before the first step.
  package private(set) var initial: [StateSketch.Server] = []
  /// The drawn events that only reveal the initial state.
  package private(set) var opening: [PathEvent] = []
  package private(set) var steps: [Step] = []
  package let violations: [ViolationSummary]

  @Indirect private var selection: EventSelection
  package let labels: EventLabels

  package init(_ selection: EventSelection, symbols: TraceSymbols) {
    let labels = EventLabels(Sentences(forDiagrams: symbols))
    self.selection = selection
    self.labels = labels
    violations = selection.context.violations.map {
      ViolationSummary($0, in: selection, saying: labels.sentences)
    }
    if let behavior = selection.behavior {
      steps = behavior.path(marks: selection.marks, labels)
      initial = steps[0].servers
      return
    }
    let drawn = Set(selection.events.map(\.ordinal))
    let ids = (selection.events + selection.background.filter(\.isAdmitted)).map(\.event.server).uniqued
      .sorted { a, b in
        let left = labels.name(a)
        let right = labels.name(b)
        return left == right ? a < b : NaturalOrder.isBefore(left, right)
      }
    let rows = Dictionary(uniqueKeysWithValues: zip(ids, 0...))
    var seen: Set<Int> = []
    let events = (selection.events + selection.background + selection.preceding)
      .filter { rows[$0.event.server] != nil && seen.insert($0.ordinal).inserted }
      .sorted { $0.ordinal < $1.ordinal }
    let order = DisplayOrder(events, pairing: MessagePairing(events.map(\.event)), byTime: true).places
    initial = ids.map { StateSketch.Server(name: labels.name($0), hasTermInRole: selection.begin != .max) }
    walk(order.map { (events[$0], rows[events[$0].event.server] ?? 0, drawn.contains(events[$0].ordinal)) })
    removeEmptyRows()
  }

  package var clock: ClockWords { ClockWords(labels.sentences.symbols) }

  /// Whether only changes of leader or health get a state, as befits server logs.
  package var showsOnlyChanges: Bool { selection.isFromLogs && !selection.isExhaustive }

  /// The places of the steps after which a state is worth drawing, the most important first.
  package var cuts: [Int] { selection.behavior == nil ? StateCuts(self).ranked : selection.places }

  /// Whether a step is unmarked and leaves the table as it was, so that it needs no state of its own.
  package func repeatsTable(at place: Int) -> Bool {
    place > 0 && place < steps.count - 1 && steps[place].step.mark == nil && steps[place].violated.isEmpty
      && !steps[place].servers.isEmpty && steps[place].servers == steps[place - 1].servers
      && steps[place].step.importance != .fault
  }

  /// Applies the events and the changes of health in order, and records a step for each that is drawn.
  private mutating func walk(_ events: [(selected: SelectedEvent, row: Int, isDrawn: Bool)]) {
    let isOneFile = selection.begin == .max && LinePlaces(labels.sentences.symbols).isOneFile
    var servers = initial
    var hasMoved: Set<Int> = []
    // The event of each step; nil for a change of health.
    var taken: [SelectedEvent?] = []
    let changes = selection.conditions.changes(along: events.map(\.selected)) { row in
      let sequel = events[row].selected.sequel
      return selection.isComplete ? .more : sequel == .restart && !selection.isFromLogs ? .nothing : sequel
    }
    let lastDrawn = events.lastIndex(where: \.isDrawn) ?? 0
    var conditions = [ServerCondition?](repeating: nil, count: servers.count)
    let rows = Dictionary(events.map { ($0.selected.event.server, $0.row) }) { first, _ in first }
    var latest = [SelectedEvent?](repeating: nil, count: servers.count)
    /// Shows a server as its latest event and its condition leave it.
    func refresh(_ row: Int) {
      if let last = latest[row] {
        let isSilent = conditions[row]?.state.isUnknown == true && DrawnRole(last.after) != .unknown
        servers[row].show(isSilent ? last.after.afterSilence : last.after, log: last.logAfter, labels: labels)
      }
      servers[row].show(conditions[row])
    }
    // Whether `initial` already holds the state just before the incident in focus.
    var hasBegun = false
    // How often each fault of a server has had a step.
    var repeats = [[ServerCondition.State: Int]](repeating: [:], count: servers.count)
    // The rows whose latest condition is a piece of a longer fault, whose end is therefore no recovery.
    var pieces: Set<Int> = []
    func reach(_ time: Int64?) {
      if !hasBegun, steps.isEmpty, time ?? .min >= selection.begin {
        initial = servers
        hasBegun = true
      }
    }
    /// Applies the changes before an event or at it, with a step for each that no event states.
    func apply(at index: Int, isAtRow: Bool) {
      for change in changes[index] where change.isAtRow == isAtRow {
        guard let row = rows[change.server] else { continue }
        reach(change.time)
        let earlier = pieces.remove(row) == nil ? conditions[row] : nil
        if change.period?.isPiece == true { pieces.insert(row) }
        conditions[row] = change.condition
        refresh(row)
        // A drawn event says itself that its server is back.
        if isAtRow, events[index].isDrawn, events[index].row == row, change.condition?.state.isFault != true {
          continue
        }
        guard !steps.isEmpty || hasBegun, index <= lastDrawn || change.time <= selection.end,
          let step = step(change, after: earlier, row: row, servers)
        else { continue }
        let fault = change.condition.flatMap { $0.state.isFault ? $0.state : nil }
        if let fault { repeats[row][fault, default: 0] += 1 }
        let count = (fault ?? earlier?.state).flatMap { repeats[row][$0] } ?? 0
        if hasBegun, count > 2, change.period?.lastsUntilLogsEnd != true { continue }
        steps.append(step)
        taken.append(nil)
      }
    }
    for (index, (selected, row, isDrawn)) in events.enumerated() {
      apply(at: index, isAtRow: false)
      // What a server did before the first step belongs to the initial state, whether it is drawn or not.
      reach(selected.event.time.value?.nanoseconds)
      if steps.isEmpty, !hasBegun {
        servers[row].show(selected.before, log: selected.logBefore, labels: labels)
        servers[row].show(conditions[row])
        initial = servers
      }
      latest[row] = selected
      for case .applied(let entry) in selected.mark?.statements ?? [] {
        let payload = entry.payload.value.map {
          ": " + ClippedText.end(labels.sentences.phrase($0), limit: 12)
        }
        servers[row].detail = .init(heading: "applied", text: "\(entry.index)" + (payload ?? ""))
      }
      refresh(row)
      apply(at: index, isAtRow: true)
      let step = isDrawn ? self.step(selected, number: opening.count + steps.count + 1, isOneFile) : nil
      let isCited = step?.mark != nil || selected.mark != nil
      if steps.isEmpty, !hasBegun,
        !isDrawn || selection.begin != .max || (!isCited && !hasMoved.contains(row) && selected.onlyReveals)
      {
        initial = servers
        if let step { opening.append(step) }
      } else if let step {
        hasMoved.insert(row)
        var shown = servers
        for other in shown.indices where other != row {
          guard let last = latest[other], last.hasUnseenSteps(before: selected),
            conditions[other]?.state != .unknown
          else { continue }
          shown[other].show(last.after.afterUnseenSteps, log: last.logAfter, labels: labels)
        }
        steps.append(
          Step(
            step: step, row: row, servers: shown, isCrash: selected.event.kind == .crash,
            onlyReveals: selected.onlyReveals, position: selected.event.position,
            time: selected.event.time.value))
        taken.append(selected)
      } else if showsOnlyChanges, let last = steps.last, let then = last.time,
        let now = selected.event.time.value,
        now.nanoseconds &- then.nanoseconds < StateCuts.simultaneity,
        selected.before.isCampaigning || DrawnRole(selected.before) == .unknown,
        servers[row].role == .role(.follower), servers[row].condition == nil,
        last.servers[row].condition == nil,
        last.row != row || last.servers[row].role == .unknown
      {
        // An election also ends the other campaigns, and a role is logged just after a start.
        steps[steps.count - 1].servers[row] = servers[row]
      }
    }
    apply(at: events.count, isAtRow: false)
    // The last state of an incident is the one that the title describes.
    if hasBegun, let end = selection.conditions.end.map(WallTime.init(nanoseconds:)),
      steps.last?.servers.map({ $0.text(.role) }) != servers.map({ $0.text(.role) })
    {
      let step = PathEvent(
        number: opening.count + steps.count + 1,
        label: "the logs end",
        location: "", witnesses: [], shortLocation: "", importance: .minor)
      steps.append(Step(step: step, servers: servers, isCrash: false, onlyReveals: false, time: end))
      taken.append(nil)
    }
    markViolations(taken)
  }

  private func step(
    _ change: ConditionPlacement.Change, after earlier: ServerCondition?, row: Int,
    _ servers: [StateSketch.Server]
  ) -> Step? {
    let phrase: String
    if let period = change.period, period.state.isFault {
      if period.isSequel, !selection.isExhaustive { return nil }
      phrase = period.note
    } else if let ended = earlier?.state, [.paused, .unreachable, .cutOff].contains(ended),
      change.condition?.state.isFault != true
    {
      phrase = ended == .paused ? "resumes" : "may be reachable again"
    } else {
      return nil
    }
    let location = change.period?.line.map(labels.sentences.location) ?? ""
    let step = PathEvent(
      number: opening.count + steps.count + 1, label: "\(labels.name(change.server)) \(phrase)",
      location: location, witnesses: [], shortLocation: String(location.split(separator: "/").last ?? ""),
      importance: .fault)
    return Step(
      step: step, row: row, servers: servers, isCrash: false, onlyReveals: false,
      time: WallTime(nanoseconds: change.time))
  }

  private mutating func removeEmptyRows() {
    let kept = initial.indices.filter { row in
      let empty = StateSketch.Server(name: initial[row].name)
      return !initial[row].hasSameValues(as: empty)
        || steps.contains { !$0.servers[row].hasSameValues(as: empty) }
    }
    guard kept.count < initial.count else { return }
    initial = kept.map { initial[$0] }
    steps = steps.map { step in
      var result = step
      result.servers = kept.map { step.servers[$0] }
      result.row = step.row.flatMap { kept.firstIndex(of: $0) }
      return result
    }
  }

  private func step(_ selected: SelectedEvent, number: Int, _ isOneFile: Bool) -> PathEvent {
    let position = selected.event.position
    let location = selected.mark?.location ?? labels.sentences.location(position)
    let name = String(location.split(separator: "/").last ?? "")
    // Without a report, a line has its place in the proof.
    let cited = selection.marks == nil ? selection.context.number(of: position) : selected.mark?.number
    return PathEvent(
      number: number,
      label: selected.mark?.sentence ?? "\(labels.name(selected.event.server)) \(labels.label(selected))",
      location: location, witnesses: cited.asList, mark: cited == nil ? nil : selected.mark?.part ?? .proof,
      shortLocation: isOneFile ? "line \(name.split(separator: ":").last ?? "")" : name,
      importance: selected.importance, position: position)
  }

  /// Marks the step that completes each proof, if that step is drawn.
  private mutating func markViolations(_ events: [SelectedEvent?]) {
    var proofs = selection.context.violations.map { (property: $0.name, lines: $0.witnesses.map(\.position)) }
    if let marks = selection.marks, let property = marks.property {
      let lines = marks.all.filter { $0.part == .proof || $0.part == .cause }.map(\.position)
      let consequences = marks.all.filter { $0.part == .consequence }
        .map { (property: String($0.word.split(separator: " ").last ?? ""), lines: [$0.position]) }
      proofs = [(property: property, lines: lines)] + consequences + proofs
    }
    // The step of each line; if a line has several events, the marked one wins.
    var places: [SourcePosition: Int] = [:]
    for case (let i, let selected?) in events.enumerated()
    where places[selected.event.position].flatMap({ events[$0]?.mark }) == nil {
      places[selected.event.position] = i
    }
    var seen: Set<String> = []
    for (property, lines) in proofs where seen.insert(property).inserted {
      // Within one file the last line completes a proof. Across files, all of its lines must be drawn.
      let needed = Set(lines.map(\.file)).count == 1 ? Array(lines.sorted().suffix(1)) : lines
      guard needed.allSatisfy({ places[$0] != nil }), let last = lines.compactMap({ places[$0] }).max() else {
        continue
      }
      steps[last].violated.append(property)
    }
  }
}

extension PooledEvents {
  /// For each kept event, the latest omitted event of every server, if it has one since the previous kept event.
  func latest(before kept: [SelectedEvent]) -> [SelectedEvent] {
    let ordinals = Set(kept.map(\.ordinal))
    var result: [SelectedEvent] = []
    var pending: [SelectedEvent] = []
    for var selected in pool.sorted(by: { $0.displayKey < $1.displayKey }) {
      pending.removeAll { $0.event.server == selected.event.server }
      if ordinals.contains(selected.ordinal) {
        result += pending
        pending = []
      } else {
        selected.event.kind = .observed
        pending.append(selected)
      }
    }
    return result
  }
}

extension SelectedEvent {
  /// Whether the pool may lack events of this server that happened before another server's event.
  func hasUnseenSteps(before other: SelectedEvent) -> Bool {
    guard let knownUntil else { return false }
    return other.event.position.file != event.position.file || other.ordinal > knownUntil
  }

  /// Whether the event only reveals a state that the server may have had before.
  fileprivate var onlyReveals: Bool {
    switch event.kind {
    case .start: before.isBlank || isContinuation
    case .serverNamed, .roleChanged(.follower), .roleChanged(.learner), .configurationInUse, .observed:
      after.agrees(with: before)
    default: false
    }
  }

  fileprivate var importance: PathEvent.Importance {
    if becomes(.leader) { return .election }
    switch event.kind {
    case .start, .stop, .crash: return isContinuation ? .minor : .fault
    case _ where isRemoval: return .fault
    case _ where mark != nil: return .cited
    case .logTruncated, .snapshotInstalled: return .loss
    case _ where stepsDown || before.role == .known(.leader) && after.role != before.role: return .loss
    case _ where becomes(.candidate): return .campaign
    case .entriesAppended, .committed: return .progress
    case .voteDecided(let vote) where vote.isGranted && !vote.isPreVote && vote.candidate != event.server:
      return .progress
    case _
    where after.commitIndex.showsNews(since: before.commitIndex)
      || logBefore.lastKnownIndex != logAfter.lastKnownIndex:
      return .progress
    default: return .minor
    }
  }
}
