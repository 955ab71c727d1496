import SafetyRules

/// Builds the record of terms of each group, in one pass.
struct TermRecorder {
  private struct Group {
    var kinds = RecordedKinds()
    var slots: [Int] = []
    var latestSlot: Int?
    /// The steps that lines show which name no action; an action's line says nothing about steps of other kinds.
    var statedCount = 0
  }

  private var readers = SlotArray(HistoryReader(of: ServerID(0)))
  private var groups: [Group] = []
  private var turns = TurnRecorder()
  private var unstated = SlotArray(UnstatedChanges())
  private var habits = Habits()

  var keepsEveryState = false
  var recording = Recording()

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

    }
    groups[context.group].kinds.note(context.dialect)
    let isState = !isDiagnostic && groups[context.group].kinds.isStateLine(event, context)
    groups[context.group].kinds.note(event, isState: isState)
    if isState, !unstated[slot].isEmpty {
      groups[context.group].kinds.note(changedTwice: unstated[slot].repeated)
    }
    let followsStates = groups[context.group].kinds.mayStateEachStep
    if !isState, followsStates, unstated[slot].followsState { beginStep(slot) }
    let joins = isState && followsStates && event.mayEndStep && unstated[slot].areShown(by: event)
    if isState { readers[slot].endStep(joining: joins) }
    if context.state.isWhole, omitsEntries(before: event, context) {
      groups[context.group].kinds.omitsEntries = true
    }
    let followsTurns = slot < TurnRecorder.slotMaximum
    if followsTurns, turns.isTurn(before: event, context, recording.test) {
      keepLatestStates(inGroup: context.group)
    }
    let mayInstall = followsTurns && turns.mayInstall(event, slot: slot)
    let reach = mayInstall ? readers[slot].history.states.last?.log.reach : nil
    readers.markFrontier(before: context, among: groups[context.group].slots)
    readers[slot].read(event, context)
    if followsStates { followChanges(by: event, context, isState: isState) }
    if let reach, turns.isInstallation(event, readers[slot].history, from: reach, slot: slot) {
      keepLatestStates(inGroup: context.group)
    } else if followsTurns, turns.isTurn(readers[slot].history, at: event.position, inGroup: context.group) {
      keepLatestStates(inGroup: context.group)
    }
    readers.markEvidence(
      for: event, context, among: groups[context.group].slots,
      showsTimeOfSupport: groups[context.group].kinds.showsTimeOfSupport, recording)
  }

  /// Takes in a restart that no line marks, before the state that suggests it.
  mutating func consider(possibleStart start: TraceEvent, _ context: EventContext) {
    if context.slot < TurnRecorder.slotMaximum { keepLatestStates(inGroup: context.group) }
    readers.markFrontier(before: context, among: groups[context.group].slots)
    readers[context.slot].endStep(joining: false)
    readers[context.slot].read(possibleStart: start, context)
    guard !unstated[context.slot].isEmpty else { return }
    groups[context.group].kinds.note(changedTwice: unstated[context.slot].repeated)
    unstated[context.slot].end(awaiting: [])
  }

  private mutating func beginStep(_ slot: Int) {
    unstated[slot].begin(at: readers[slot].history.states.last)
    readers[slot].beginStep()
  }

  /// Compares what the states show with what the other lines do, after a line has been read.
  private mutating func followChanges(by event: TraceEvent, _ context: EventContext, isState: Bool) {
    let slot = context.slot
    let continuesHandler = groups[context.group].latestSlot == slot
    groups[context.group].latestSlot = slot
    if event.name == .observed, isState, readers[slot].history.hasStep(at: event.position) {
      groups[context.group].statedCount += 1
    }
    guard !unstated[slot].isEmpty, let state = readers[slot].history.states.last else { return }
    guard isState else {
      unstated[slot].add(event, reaching: state, continuesHandler: continuesHandler)
      return groups[context.group].kinds.note(changed: unstated[slot].variables)
    }
    if event.isStart {
      if unstated[slot].persistsUnshownEntries { groups[context.group].kinds.lacksStates = true }
      return unstated[slot].end(awaiting: [])
    }
    if let first = unstated[slot].firstLine {
      readers[slot].history.date(stateAt: event.position, from: first.rank)
    }
    let awaited = groups[context.group].kinds.stated.subtracting(StateVariables(statedBy: event))
    unstated[slot].end(awaiting: awaited)
  }

  /// Decides the habits of the program from the lines so far; a server's log shows too few of its steps for that.
  mutating func decideHabits(_ symbols: TraceSymbols) {
    var survey = HabitSurvey()
    for number in groups.indices {
      let (histories, kinds) = lines(ofGroup: number)
      guard kinds.needs.suggests(.regularLines), !kinds.needs.grants(.noHabits) else { continue }
      survey.consider(Self.renamed(histories, symbols), kinds)
    }
    habits = survey.habits
  }

  func record(of group: GroupID, _ symbols: TraceSymbols, omissions: Omissions, hasUnrecordedChange: Bool)
    -> TermRecord
  {
    var (histories, kinds) = lines(ofGroup: Int(group.rawValue))
    kinds.omissions = omissions
    if !omissions.isEmpty { kinds.omitsEntries = true }
    if kinds.needs.grants(.everyVote) { kinds.noteModel() }
    kinds.hasUnrecordedChange = hasUnrecordedChange
    histories = Self.renamed(histories, symbols)
    return TermRecord(of: group, histories, kinds, habits: habits, recording: recording) { symbols[$0] }
  }

  private func lines(ofGroup number: Int) -> (histories: [RecordedHistory], kinds: RecordedKinds) {
    guard number < groups.count else { return ([], RecordedKinds()) }
    var kinds = groups[number].kinds
    let statingSlots =
      kinds.hasOtherLines && kinds.mayStateEachStep ? slotsWithStates(in: groups[number]) : nil
    kinds.lacksStates = statingSlots == nil
    let skipping = statingSlots?.filter { !unstated[$0].repeated.isDisjoint(with: kinds.stated) }
    kinds.endOfStates = skipping?.compactMap { unstated[$0].firstLine }.min()
    guard let statingSlots else { return (groups[number].slots.map { readers[$0].history }, kinds) }
    let histories = statingSlots.map { slot in
      var history = readers[slot].history
      // The last state still holds if the lines after it change none of its values.
      guard unstated[slot].variables.isSubset(of: .configuration) else { return history }
      kinds.otherConfigurations.formUnion(history.removePartsOfStep().compactMap(\.configuration))
      return history
    }
    return (histories, kinds)
  }

  /// The histories that have states; nil if the lines after the last states show as many steps as the states do.
  private func slotsWithStates(in group: Group) -> [Int]? {
    let slots = group.slots
    let stating = slots.filter { readers[$0].hasStateLine }
    // Another file may have lines of the same servers that change nothing.
    let servers = Set(stating.map { readers[$0].history.server })
    let addsNothing = Set(slots).subtracting(stating).allSatisfy {
      servers.contains(readers[$0].history.server) && unstated[$0].variables.isSubset(of: .term)
    }
    let lacksEntries = slots.contains { unstated[$0].persistsUnshownEntries }
    let unstatedCount = stating.reduce(0) { $0 + unstated[$1].stepCount }
    return addsNothing && !lacksEntries && group.statedCount > unstatedCount ? stating : nil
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
  /// Whether the line may show the result of a step that earlier lines have shown in part.
  fileprivate var mayEndStep: Bool { name == .observed || listsChangeOfLog }
}
