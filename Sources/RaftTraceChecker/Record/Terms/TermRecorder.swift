import SafetyRules

/// Builds the record of terms of each group, in one pass.
struct TermRecorder {
  private struct Group {
    var kinds = RecordedKinds()
    var slots: [Int] = []
  }

  private typealias Lines = (histories: [RecordedHistory], kinds: RecordedKinds)

  private var readers = SlotArray(HistoryReader(of: ServerID(0)))
  private var groups: [Group] = []
  private var turns = TurnRecorder()
  private var stateLines = StateLines()
  private var habits = Habits()
  /// The habits as the states alone show them.
  private var habitsOfStates = Habits()
  var keepsEveryState = false

  var groupCount: Int { groups.count }

  /// - Parameter isDiagnostic: whether the event is the state that a report of trouble shows in passing.
  mutating func consider(_ event: TraceEvent, _ context: EventContext, isDiagnostic: Bool = false) {
    if event.name == .serverNamed { return }
    let slot = context.slot
    while groups.count <= context.group { groups.append(Group()) }
    if readers[slot].history.states.isEmpty {
      readers[slot] = HistoryReader(of: event.server)
      readers[slot].history.keepsEveryState = keepsEveryState
      groups[context.group].slots.append(slot)
      if stateLines.follows(group: context.group) { stateLines.add(readers[slot], slot: slot) }
    }
    groups[context.group].kinds.note(context.dialect)
    let isState =
      !isDiagnostic && (event.isStateLine || groups[context.group].kinds.continuesStates(event, context))
    prepareStateLines(for: event, context, isState: isState)
    groups[context.group].kinds.note(event, isState: isState)
    if context.state.isWhole, omitsEntries(before: event, context) {
      groups[context.group].kinds.omitsEntries = true
    }
    let followsTurns = slot < TurnRecorder.slotMaximum
    if followsTurns, turns.isTurn(before: event, context) { keepLatestStates(inGroup: context.group) }
    let mayInstall = followsTurns && turns.mayInstall(event, slot: slot)
    let reach = mayInstall ? readers[slot].history.states.last?.log.reach : nil
    readers.markFrontier(before: context, among: groups[context.group].slots)
    readers[slot].read(event, context)
    if let reach, turns.isInstallation(event, readers[slot].history, from: reach, slot: slot) {
      keepLatestStates(inGroup: context.group)
    } else if followsTurns, turns.isTurn(readers[slot].history, at: event.position, inGroup: context.group) {
      keepLatestStates(inGroup: context.group)
    }
    readers.markEvidence(
      for: event, context, among: groups[context.group].slots,
      showsTimeOfSupport: groups[context.group].kinds.showsTimeOfSupport)
    guard stateLines.follows(group: context.group), let state = readers[slot].history.states.last else {
      return
    }
    if isState { return stateLines.settle(slot: slot, at: state) }
    stateLines.read(other: event, context, reaching: state)
  }

  /// Takes in a restart that no line marks, before the state that suggests it.
  mutating func consider(possibleStart start: TraceEvent, _ context: EventContext) {
    if context.slot < TurnRecorder.slotMaximum { keepLatestStates(inGroup: context.group) }
    readers.markFrontier(before: context, among: groups[context.group].slots)
    readers[context.slot].read(possibleStart: start, context)
    guard stateLines.follows(group: context.group) else { return }
    stateLines.read(possibleStart: start, context)
    stateLines.settle(slot: context.slot, at: readers[context.slot].history.states.last)
  }

  /// Does what must precede the reading of an event into the history of all lines.
  private mutating func prepareStateLines(for event: TraceEvent, _ context: EventContext, isState: Bool) {
    let group = context.group
    if !isState, stateLines.isAlone(inGroup: group) {
      stateLines.separate(group: group, from: readers, among: groups[group].slots, groups[group].kinds)
    } else if isState, stateLines.follows(group: group) {
      stateLines.read(state: event, context, after: readers[context.slot].history, among: groups[group].slots)
    }
  }

  /// Decides the habits of the program from the lines so far; a server's log shows too few of its steps for that.
  mutating func decideHabits(_ symbols: TraceSymbols) {
    habits = survey(groups.indices.lazy.map { [self] in allLines(ofGroup: $0) }, symbols)
    let hasStateLines = groups.indices.contains { stateLines.follows(group: $0) }
    guard hasStateLines else { return }
    habitsOfStates = survey(
      groups.indices.lazy.map { [self] in states(ofGroup: $0) ?? allLines(ofGroup: $0) }, symbols)
  }

  private func survey(_ groups: some Sequence<Lines>, _ symbols: TraceSymbols) -> Habits {
    var survey = HabitSurvey(after: symbols.run.habits)
    for lines in groups where lines.kinds.isDeliberate && symbols.run.kind != .model {
      survey.consider(Self.renamed(lines.histories, symbols), lines.kinds)
    }
    return survey.habits
  }

  /// The record of all lines of a group.
  func record(of group: GroupID, _ symbols: TraceSymbols, omissions: Omissions, hasUnrecordedChange: Bool)
    -> TermRecord
  {
    var (histories, kinds) = allLines(ofGroup: Int(group.rawValue))
    kinds.omissions = omissions
    if !omissions.isEmpty { kinds.omitsEntries = true }
    if symbols.run.kind == .model { kinds.noteModel() }
    kinds.hasUnrecordedChange = hasUnrecordedChange
    histories = Self.renamed(histories, symbols)
    return TermRecord(of: group, histories, kinds, habits: habits) { symbols[$0] }
  }

  /// The record of a group's states alone; nil unless they stand among other lines, and skip no step that those show.
  func recordOfStates(of group: GroupID, _ symbols: TraceSymbols, hasUnrecordedChange: Bool) -> TermRecord? {
    let number = Int(group.rawValue)
    guard symbols.run.kind != .model, var lines = states(ofGroup: number) else { return nil }
    // The states need not show the configurations that other lines do.
    let hasOtherConfigurations =
      groups[number].kinds.hasConfigurationLines && !lines.kinds.hasConfigurationLines
    if hasOtherConfigurations || !groups[number].kinds.otherConfigurations.isEmpty {
      let states = allLines(ofGroup: number).histories.lazy.flatMap(\.states)
      let others = groups[number].kinds.otherConfigurations.union(states.compactMap(\.configuration))
      let firstLedTerm = states.filter(\.leads).map(\.term).min() ?? Term(.max)
      let isInitial = states.contains { $0.configuration != nil && $0.term < firstLedTerm }
      let servers = Set(lines.histories.map(\.server))
      let namesShownServers = others.allSatisfy {
        Set(symbols[$0].voters) == servers && symbols[$0].outgoingVoters.isEmpty
      }
      if !namesShownServers { lines.kinds.otherConfigurations = others }
      lines.kinds.hasInitialConfigurationLine = isInitial
      lines.kinds.mayHaveAddedVoter = namesShownServers && !isInitial
    }
    lines.kinds.hasUnrecordedChange = hasUnrecordedChange
    let histories = Self.renamed(lines.histories, symbols)
    return TermRecord(of: group, histories, lines.kinds, habits: habitsOfStates) { symbols[$0] }
  }

  private func allLines(ofGroup number: Int) -> Lines {
    let group = number < groups.count ? groups[number] : Group()
    return (group.slots.map { readers[$0].history }, group.kinds)
  }

  private func states(ofGroup number: Int) -> Lines? {
    guard number < groups.count else { return nil }
    return stateLines.histories(ofGroup: number, slots: groups[number].slots, beside: readers)
  }

  private static func renamed(_ histories: [RecordedHistory], _ symbols: TraceSymbols) -> [RecordedHistory] {
    var histories = histories
    for place in histories.indices where symbols.hasUnions { histories[place].rename(symbols.canonical) }
    return histories
  }

  /// The groups whose turns are all kept.
  var groupsWithTurns: [GroupID] {
    groups.indices.filter { number in
      groups[number].slots.max().map { $0 < TurnRecorder.slotMaximum } == true
    }.map { GroupID(UInt32($0)) }
  }

  func chapters(of record: TermRecord, _ symbols: TraceSymbols) -> Chapters? {
    Chapters(record, slots: groups[Int(record.group.rawValue)].slots, turns, symbols)
  }

  private mutating func keepLatestStates(inGroup group: Int) {
    for slot in groups[group].slots.prefix(TurnRecorder.slotMaximum) {
      turns.keepLatestState(of: readers[slot].history, slot: slot)
    }
  }

  private func omitsEntries(before event: TraceEvent, _ context: EventContext) -> Bool {
    guard event.name == .persisted, case .persisted(let write) = event.kind else {
      return context.state.log.change.isUnexplained
    }
    return write.lastLogIndex.value ?? .zero > context.state.log.exactEnd ?? LogIndex(.max)
  }
}

extension TraceEvent {
  /// Whether the line records no action other than a start or an end.
  fileprivate var isStateLine: Bool { name == .observed || name == .start || name == .stop || name == .crash }
}
