import SafetyRules
import TraceCore

/// Builds the record of terms of each group, in one pass.
struct TermRecorder {
  private struct Group {
    var kinds = RecordedKinds()
    var slots: [Int] = []
  }

  private var readers = SlotArray(HistoryReader(of: ServerID(0)))
  private var groups: [Group] = []
  private var turns = TurnRecorder()
  private var habits = Habits()
  var keepsEveryState = false

  var groupCount: Int { groups.count }

  mutating func consider(_ event: TraceEvent, _ context: EventContext) {
    if event.name == .serverNamed { return }
    let slot = context.slot
    while groups.count <= context.group { groups.append(Group()) }
    if readers[slot].history.states.isEmpty {
      readers[slot] = HistoryReader(of: event.server, isFromPrints: context.dialect.isFromPrints)
      readers[slot].history.keepsEveryState = keepsEveryState
      groups[context.group].slots.append(slot)
    }
    groups[context.group].kinds.note(context.dialect)
    groups[context.group].kinds.note(event)
    if context.state.isWhole, omitsEntries(before: event, context) {
      groups[context.group].kinds.omitsEntries = true
    }
    let followsTurns = slot < TurnRecorder.slotMaximum
    if followsTurns, turns.isTurn(before: event, context) { keepLatestStates(inGroup: context.group) }
    let mayInstall = followsTurns && turns.mayInstall(event, slot: slot)
    let reach = mayInstall ? readers[slot].history.states.last?.log.reach : nil
    readers[slot].read(event, context)
    if let reach, turns.isInstallation(event, readers[slot].history, from: reach, slot: slot) {
      keepLatestStates(inGroup: context.group)
    } else if followsTurns, turns.isTurn(readers[slot].history, at: event.position, inGroup: context.group) {
      keepLatestStates(inGroup: context.group)
    }
    if !context.dialect.showsMessages { pinEarlyCommit(at: event.position, context) }
  }

  /// Decides the habits of the program from the lines so far; a server's log shows too few of its steps for that.
  mutating func decideHabits(_ symbols: TraceSymbols) {
    var survey = HabitSurvey(after: symbols.run.habits)
    for group in groups where group.kinds.isDeliberate && symbols.run.kind != .model {
      survey.consider(histories(of: group, symbols), group.kinds)
    }
    habits = survey.habits
  }

  func record(of group: GroupID, _ symbols: TraceSymbols, omissions: Omissions, hasUnrecordedChange: Bool)
    -> TermRecord
  {
    var own = Int(group.rawValue) < groups.count ? groups[Int(group.rawValue)] : Group()
    own.kinds.omissions = omissions
    if !omissions.isEmpty { own.kinds.omitsEntries = true }
    if symbols.run.kind == .model { own.kinds.noteModel() }
    own.kinds.hasUnrecordedChange = hasUnrecordedChange
    return TermRecord(of: group, histories(of: own, symbols), own.kinds, habits: habits) { symbols[$0] }
  }

  private func histories(of group: Group, _ symbols: TraceSymbols) -> [RecordedHistory] {
    var histories = group.slots.map { readers[$0].history }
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

  /// Keeps the states around a commit, unless the lines so far already support it.
  private mutating func pinEarlyCommit(at line: SourcePosition, _ context: EventContext) {
    guard let commit = readers[context.slot].history.commit(at: line) else { return }
    let slots = groups[context.group].slots
    guard
      !(commit.leads ? hasQuorum(commit, among: slots, context.symbols) : isAnnounced(commit, among: slots))
    else { return }
    for slot in slots { readers[slot].history.pin(awaiting: commit.commitIndex) }
  }

  private func isAnnounced(_ commit: RecordedState, among slots: [Int]) -> Bool {
    slots.count { readers[$0].history.states.last?.commitIndex ?? .zero >= commit.commitIndex } > 1
  }

  private func hasQuorum(_ commit: RecordedState, among slots: [Int], _ symbols: TraceSymbols) -> Bool {
    let entry = LogPosition(term: commit.term, index: commit.commitIndex)
    let holders = slots.filter { readers[$0].history.states.last?.log.holds(entry) == true }
      .map { readers[$0].history.server }
    let voters: Voters =
      commit.configuration.map { .configurations([symbols[$0]]) } ?? .count(slots.count, among: holders)
    return voters.support { Support(holders.contains($0)) } == .supported
  }
}
