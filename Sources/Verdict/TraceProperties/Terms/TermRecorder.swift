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
  var keepsEveryState = false

  var groupCount: Int { groups.count }

  mutating func consider(_ event: TraceEvent, _ context: EventContext) {
    if case .serverNamed = event.kind { return }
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
    readers[slot].read(event, context)
    if !context.dialect.showsMessages { pinEarlyCommit(at: event.position, context) }
  }

  func record(of group: GroupID, _ symbols: TraceSymbols, omissions: Omissions, hasUnrecordedChange: Bool)
    -> TermRecord
  {
    var own = Int(group.rawValue) < groups.count ? groups[Int(group.rawValue)] : Group()
    own.kinds.omissions = omissions
    if !omissions.isEmpty { own.kinds.omitsEntries = true }
    if symbols.run.kind == .model { own.kinds.noteModel() }
    own.kinds.hasUnrecordedChange = hasUnrecordedChange
    var histories = own.slots.map { readers[$0].history }
    for place in histories.indices where symbols.hasUnions { histories[place].rename(symbols.canonical) }
    return TermRecord(of: group, histories, own.kinds) { symbols[$0] }
  }

  private func omitsEntries(before event: TraceEvent, _ context: EventContext) -> Bool {
    guard case .persisted(let write) = event.kind else { return context.state.log.change.isUnexplained }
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
