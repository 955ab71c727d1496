import TraceEvents

/// Joins one server's changes into the steps between the states that the other trace shows of it.
///
/// A line belongs to a step if each of its values is that of the next state, or lies on the way there. So the changes of one handler
/// may come in any order, and a value that neither state has is a difference.
struct JoinedChanges {
  private static let logEnd: FieldSet = [.lastLogIndex, .lastLogTerm]

  private let form: ChangeForm
  private let changes: ServerHistory
  private let states: ServerHistory
  private let translations: Sides<SideTranslation>
  private let symbols: TraceSymbols
  /// The variables that are compared.
  private let fields: FieldSet

  private var result: ServerHistory
  private var taker = FieldTaker()
  /// The number of the next line of `changes`, and the server's state before it.
  private var next = 0
  private var state = ComparedState()
  /// The latest value of each variable; one that is not followed lasts only for its step.
  private var values = StateValues()
  /// The line with which the step ends so far, and the entries that it has shown.
  private var position: SourcePosition?
  private var entries: ObservedLog?
  /// The variables that a line of the step may have changed without showing how.
  private var unshown: FieldSet = []

  init(
    _ histories: Sides<ServerHistory>, _ form: ChangeForm, _ translations: Sides<SideTranslation>,
    symbols: TraceSymbols, fields: FieldSet
  ) {
    self.form = form
    changes = histories[form.side]
    states = histories[form.side.other]
    self.translations = translations
    self.symbols = symbols
    self.fields = fields
    result = ServerHistory(group: changes.group, server: changes.server)
    result.dialect = changes.dialect
  }

  /// A state for each step; from the first difference on, for each change.
  consuming func history() -> ServerHistory {
    var previous: StateValues?
    for number in 0..<states.count where changes.count > 0 {
      let event = states.event(number)
      let target = StateValues(event.observation)
      guard follow(to: target, of: event.name, after: previous) else { break }
      if !target.known.isEmpty { previous = target }
    }
    while let line = nextLine {
      take(line)
      if form.joinedKinds.contains(line.event.name) { endStep(showing: values) }
    }
    if changes.isCut { result.cut() }
    return result
  }

  /// Takes the lines of one step, and returns whether they lead to its state.
  private mutating func follow(to target: StateValues, of kind: EventName, after previous: StateValues?)
    -> Bool
  {
    if form.sharedKinds.contains(kind) { return takeLine(of: kind, after: previous ?? StateValues()) }
    guard kind == .observed else { return true }
    let first = next
    while let line = nextLine, !form.sharedKinds.contains(line.event.name),
      line.event.isStart && next == 0 || leads(line.values, to: target, from: previous)
    {
      take(line)
    }
    let differing = differences(values, target)
    let missed = target.changes(since: previous).subtracting(values.known).subtracting(unshown)
    guard differing.union(missed.subtracting([.lastLogTerm])).intersection(form.followedFields).isEmpty else {
      if next > first, nextLine == nil { endStep(showing: values) }
      return false
    }
    // A step without a line changes nothing that this trace records.
    position = position ?? changes.position(0)
    endStep(showing: values.without(differing))
    return true
  }

  /// Takes a line that both traces have, such as a start, after those that change nothing.
  private mutating func takeLine(of kind: EventName, after previous: StateValues) -> Bool {
    while let line = nextLine {
      let isShared = form.sharedKinds.contains(line.event.name)
      guard isShared || differences(line.values, previous).isEmpty else { return false }
      take(line)
      if isShared { return line.event.name == kind }
    }
    return false
  }

  // MARK: - Lines

  private typealias Line = (event: TraceEvent, state: ComparedState, values: StateValues)

  private var nextLine: Line? {
    guard next < changes.count else { return nil }
    let event = changes.declaringEvent(next)
    var after = state
    after.take(event, dialect: changes.dialect, symbols: symbols)
    return (event, after, StateValues(event.result(in: after)))
  }

  private mutating func take(_ line: Line) {
    next += 1
    state = line.state
    if line.event.isStart { values = StateValues() }
    let changed = Self.variables(changedBy: line)
    unshown = unshown.union(changed)
    values = values.without(changed)
    values.update(with: line.values)
    position = line.event.position
    guard form.joinedKinds.contains(line.event.name) else { return result.append(line.event, taker: &taker) }
    entries = line.event.observedLog ?? line.event.kind.entries(after: entries)
  }

  /// The variables whose earlier values no longer hold, even if the line does not show the new ones.
  private static func variables(changedBy line: Line) -> FieldSet {
    switch line.event.name {
    case .snapshotInstalled: logEnd.union([.commitIndex])
    case .entriesAppended, .logTruncated: logEnd
    default: line.values.known.contains(.lastLogIndex) ? logEnd : []
    }
  }

  private mutating func endStep(showing shown: StateValues) {
    guard let position else { return }
    var step = TraceEvent(
      group: changes.group, server: changes.server, position: position, kind: .observed,
      observation: shown.observation)
    if let log = entries.take() { step.observedLog = log }
    result.append(step, taker: &taker)
    unshown = []
    values = values.without(values.known.subtracting(form.followedFields))
  }

  // MARK: - Values

  /// Whether each value of a line is that of a state, or lies on the way to it.
  private func leads(_ line: StateValues, to target: StateValues, from previous: StateValues?) -> Bool {
    let reached = values.known.intersection(target.known).subtracting(differences(values, target))
    let isLogReached =
      values.known.contains(.lastLogIndex) && differences(values, target).intersection(Self.logEnd).isEmpty
    let unchanged = previous.map { $0.known.subtracting(differences(line, $0)) } ?? []
    return differences(line, target).fields.allSatisfy { field in
      let isOfLog = Self.logEnd.contains(field)
      guard !(isOfLog ? isLogReached : reached.contains(field)) else { return false }
      if unchanged.contains(field) { return true }
      if isOfLog { return line[.lastLogIndex].isKnownBelow(target[.lastLogIndex] ?? 0) }
      guard field == .commitIndex || field == .lastApplied, let index = line[field] else { return false }
      return (previous?[field]).mayBeAtMost(index) && target[field].isKnownAbove(index)
    }
  }

  /// The variables in which values of the changes differ from a state of the other trace.
  private func differences(_ own: StateValues, _ other: StateValues) -> FieldSet {
    var differing: FieldSet = []
    for field in own.known.intersection(other.known).intersection(fields).fields {
      let left = own[field].map { translations[form.side].translated($0, field.bit) }
      let right = other[field].map { translations[form.side.other].translated($0, field.bit) }
      if left != right { differing.insert(field) }
    }
    return differing
  }
}

extension TraceEvent {
  /// The values that the line states, and those that its change sets.
  fileprivate func result(in state: ComparedState) -> Observation {
    var shown = observation.moment == .after ? observation : Observation()
    switch kind {
    case .roleChanged(let role): shown.role = shown.role.or(.known(role))
    case .voteDecided(let vote) where vote.isGranted && !vote.isPreVote:
      shown.votedFor = shown.votedFor.or(state.votedFor)
      shown.currentTerm = shown.currentTerm.or(state.term)
    case .leaderObserved(let leader): shown.leader = shown.leader.or(.known(leader))
    case .entriesAppended, .logTruncated, .snapshotInstalled:
      shown.lastLogIndex = state.lastLogIndex
      shown.lastLogTerm = state.lastLogTerm
    case .snapshotTaken(let snapshot):
      shown.snapshotIndex = shown.snapshotIndex.or(.known(snapshot.lastIncludedIndex))
    case .committed(let commit): shown.commitIndex = shown.commitIndex.or(.known(commit.index))
    case .applied(let entry): shown.lastApplied = shown.lastApplied.or(.known(entry.index))
    default: break
    }
    return shown
  }
}

extension EventKind {
  /// The entries that a step has shown, after this change.
  fileprivate func entries(after earlier: ObservedLog?) -> ObservedLog? {
    var log = earlier
    switch self {
    case .logTruncated(let index):
      log?.entries.removeAll { $0.index >= index }
      return (earlier?.base.index).isKnownBelow(index) ? log : nil
    case .entriesAppended(let batch):
      guard batch.isWhole, let first = batch.entries.first else {
        return batch.count == .known(0) ? earlier : nil
      }
      log?.entries.removeAll { $0.index >= first.index }
      guard var longer = log, (longer.entries.last ?? longer.base).index == first.index.previous else {
        return ObservedLog(
          base: LogEntry(index: first.index.previous, term: .unknown), entries: batch.entries)
      }
      longer.entries += batch.entries
      return longer
    case .snapshotInstalled: return nil
    default: return earlier
    }
  }
}
