import SafetyRules

/// Follows the states of a trace apart from its other lines, so that those lines cannot hide what the states prove.
///
/// The rules may take states for a record of every step only if no other line shows a step that the states skip, as it would
/// among states that are polled. A line of another kind may precede the state of its own step, and then tells the time of that step.
struct StateLines {
  private enum Status {
    /// The group has no other lines yet.
    case alone
    case amongOthers
    case skipsSteps
  }

  private struct Group {
    var status = Status.alone
    var kinds = RecordedKinds()
    /// The variables that the states show.
    var shown: Variables = []
    var latestSlot: Int?
  }

  /// What other lines have shown of a server since its latest state.
  private struct Lead {
    var headway = Headway()
    var changed: Variables = []
    /// The rank of the first line with such a change.
    var rank = UInt64.max
    /// Whether they show several steps; that is a skip only if a state follows.
    var hasSeveralSteps = false
    /// Whether one has put entries on disk that no line has shown in the log.
    var persistsUnshownEntries = false
  }

  private var groups = SlotArray(Group())
  private var readers = SlotArray(HistoryReader(of: ServerID(0)))
  private var leads = SlotArray(Lead())

  func isAlone(inGroup group: Int) -> Bool { groups[group].status == .alone }

  /// Takes over a group's histories before its first line of another kind.
  mutating func separate(
    group: Int, from all: SlotArray<HistoryReader>, among slots: [Int], _ kinds: RecordedKinds
  ) {
    // The replay judges a trace of every message, and a server's log has no state for most steps.
    guard !kinds.declaresMessages, !kinds.isIncidental else { return groups[group].status = .skipsSteps }
    groups[group] = Group(status: .amongOthers, kinds: kinds)
    for slot in slots {
      readers[slot] = all[slot]
      leads[slot].headway = Headway(all[slot].history.states.last)
    }
  }

  func follows(group: Int) -> Bool { groups[group].status == .amongOthers }

  /// Adds a server whose first line is still to be read.
  mutating func add(_ reader: HistoryReader, slot: Int) { readers[slot] = reader }

  /// Takes in a state, a start or an end.
  ///
  /// - Parameter whole: the server's history from all its earlier lines.
  mutating func read(
    state event: TraceEvent, _ context: EventContext, after whole: RecordedHistory, among slots: [Int]
  ) {
    let slot = context.slot
    groups[context.group].kinds.note(context.dialect)
    groups[context.group].kinds.note(event)
    groups[context.group].latestSlot = slot
    let skipsSteps = leads[slot].hasSeveralSteps || event.isStart && leads[slot].persistsUnshownEntries
    if skipsSteps { groups[context.group].status = .skipsSteps }
    if event.isStart {
      Self.addUnprintedState(to: &readers[slot].history, of: whole, leads[slot])
      leads[slot] = Lead()
    }
    readers.markFrontier(before: context, among: slots)
    readers[slot].read(event, context)
    readers[slot].history.date(stateAt: event.position, from: leads[slot].rank)
    if event.name == .observed {
      let stated = Variables(statedBy: event)
      groups[context.group].shown.formUnion(stated)
      leads[slot].changed.formIntersection(groups[context.group].shown.subtracting(stated))
      if stated.contains(.log) { leads[slot].persistsUnshownEntries = false }
      if leads[slot].changed.isEmpty { leads[slot].rank = .max }
    }
    readers.markEvidence(
      for: event, context, among: slots, showsTimeOfSupport: groups[context.group].kinds.showsTimeOfSupport)
  }

  mutating func read(possibleStart start: TraceEvent, _ context: EventContext) {
    readers[context.slot].read(possibleStart: start, context)
  }

  /// Notes a server's values after a state, a start or an end.
  mutating func settle(slot: Int, at state: RecordedState?) { leads[slot].headway = Headway(state) }

  /// Takes in a line of another kind.
  ///
  /// - Parameter state: the server's state from all its lines, including this one.
  mutating func read(other event: TraceEvent, _ context: EventContext, reaching state: RecordedState) {
    let slot = context.slot
    var changed = leads[slot].headway.advance(to: state, by: event)
    if case .persisted(let write) = event.kind, write.lastLogIndex.value.isKnownAbove(state.log.reach) {
      leads[slot].persistsUnshownEntries = true
      changed.insert(.log)
    }
    let continuesHandler = groups[context.group].latestSlot == slot
    groups[context.group].latestSlot = slot
    guard !changed.isEmpty else { return }
    // One handler may write a line for each entry that it appends or commits.
    let repeatable: Variables = [.log, .commit]
    let repeated = changed.intersection(leads[slot].changed).subtracting(continuesHandler ? repeatable : [])
    if !repeated.isEmpty { leads[slot].hasSeveralSteps = true }
    leads[slot].changed.formUnion(changed)
    leads[slot].rank = min(leads[slot].rank, event.position.rank)
  }

  /// The histories that a group's states give; nil if it has no other lines, or if the states skip steps.
  ///
  /// - Parameter all: the readers of all lines.
  func histories(ofGroup group: Int, slots: [Int], beside all: SlotArray<HistoryReader>)
    -> (histories: [RecordedHistory], kinds: RecordedKinds)?
  {
    guard follows(group: group) else { return nil }
    let stateless = slots.filter { readers[$0].history.states.isEmpty }
    let slots = slots.filter { !readers[$0].history.states.isEmpty }
    // Another file may have lines of the same servers that change nothing.
    let servers = Set(slots.map { readers[$0].history.server })
    let addsNothing = stateless.allSatisfy {
      servers.contains(all[$0].history.server) && !leads[$0].changed.goesBeyondTerm
    }
    let lacksEntries = slots.contains { leads[$0].persistsUnshownEntries }
    guard addsNothing, !lacksEntries else { return nil }
    let printedCount = slots.reduce(0) { count, slot in
      count + readers[slot].history.states.dropFirst().count { $0.deed == .shows }
    }
    let unprintedCount = slots.count { !leads[$0].changed.isEmpty }
    guard printedCount > unprintedCount else { return nil }
    let histories = slots.map { slot in
      var history = readers[slot].history
      Self.addUnprintedState(to: &history, of: all[slot].history, leads[slot])
      for reply in all[slot].history.replies { history.add(reply) }
      return history
    }
    return (histories, groups[group].kinds)
  }

  /// A process may end before it prints its last step, which can still support the steps of others.
  private static func addUnprintedState(
    to history: inout RecordedHistory, of whole: RecordedHistory, _ lead: Lead
  ) {
    guard !lead.changed.isEmpty, var state = whole.states.last else { return }
    state.isSummary = true
    state.announcedRank = lead.rank
    history.add(state)
  }
}

private struct Variables: OptionSet {
  let rawValue: UInt8

  static let term = Variables(rawValue: 1 << 0)
  static let role = Variables(rawValue: 1 << 1)
  static let vote = Variables(rawValue: 1 << 2)
  static let log = Variables(rawValue: 1 << 3)
  static let commit = Variables(rawValue: 1 << 4)
}

extension Variables {
  var goesBeyondTerm: Bool { !isSubset(of: .term) }

  init(statedBy event: TraceEvent) {
    self = []
    if event.observation.currentTerm.isKnown { insert(.term) }
    if event.shownRole != nil { insert(.role) }
    if event.observation.votedFor.isKnown { insert(.vote) }
    if event.observation.lastLogIndex.isKnown || event.observedLog != nil { insert(.log) }
    if event.observation.commitIndex.isKnown { insert(.commit) }
  }
}

/// How far a server has come; a line that repeats an earlier step changes none of it.
private struct Headway {
  private var term = Term.zero
  private var role: Role?
  private var vote: ServerID?
  private var lastEntryTerm = Term.zero
  private var reach = LogIndex.zero
  private var commitIndex = LogIndex.zero

  init(_ state: RecordedState? = nil) {
    guard let state else { return }
    term = state.term
    role = state.role
    vote = state.vote.value ?? nil
    lastEntryTerm = state.log.lastKnown.term
    reach = state.log.reach
    commitIndex = state.commitIndex
  }

  /// Returns the variables that have advanced.
  mutating func advance(to state: RecordedState, by event: TraceEvent) -> Variables {
    var changed: Variables = []
    if state.term > term {
      changed.insert(.term)
      term = state.term
      vote = nil
    }
    // Many programs print a pre-candidate as a follower.
    if let new = event.shownRole ?? state.role, new != role, new != .preCandidate {
      changed.insert(.role)
      role = new
    }
    if let new = state.votedFor, new != vote {
      changed.insert(.vote)
      vote = new
    }
    let replacesEntries = state.log.lastKnown.term > lastEntryTerm
    if replacesEntries || state.log.reach > reach {
      changed.insert(.log)
      lastEntryTerm = state.log.lastKnown.term
      reach = state.log.reach
    }
    if state.commitIndex > commitIndex {
      changed.insert(.commit)
      commitIndex = state.commitIndex
    }
    return changed
  }
}
