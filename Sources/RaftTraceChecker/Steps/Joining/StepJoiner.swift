/// Joins the adjacent lines of one server that make one legal step, before any rule sees them.
///
/// A line that is wrong by itself is held back if it may begin a `HalfStep`. If the next lines complete that step, the rules get
/// them in the order of Figure 2, and otherwise as they are written.
struct StepJoiner {
  private struct OpenStep {
    var half: any HalfStep
    var lines: [SourceLine]
  }

  /// A handler may write a line for each entry.
  private static let heldMaximum = 4096
  private static let habitMaximum = 256

  /// If false, only the lines of assignments are joined.
  var joinsHalfSteps = true
  private var assignments = AssignmentJoiner()
  /// By slot.
  private var open: [Int: OpenStep] = [:]
  /// One server's lines that are still to be examined, and those that are ready for the rules.
  private var pending: ArraySlice<SourceLine> = []
  private var ready: ArraySlice<SourceLine> = []
  /// By the first line of the step.
  private(set) var unprovenHabits: [SourcePosition: PossibleHabit] = [:]
  private var groupsWithEarlyCommits: Set<GroupID> = []

  var slotsWithHeldLines: [Int] { assignments.slotsWithHeldLines.union(open.keys).sorted() }

  /// Takes in the next line of a server.
  ///
  /// - Parameter state: that of the server after the lines that were passed on; `inout` only spares a copy.
  /// - Returns: whether the rules can see the line at once; otherwise `next` has what they can see.
  mutating func passes(_ line: SourceLine, slot: Int, after state: inout CarriedState) -> Bool {
    var released: [SourceLine] = []
    let isHeld = assignments.holds(line, slot: slot, released: &released)
    let standsAlone = !isHeld && released.isEmpty && (open.isEmpty || open.index(forKey: slot) == nil)
    if standsAlone, halfStep(begunBy: line.event, line.dialect, after: &state) == nil { return true }
    pending += released
    if !isHeld { pending.append(line) }
    return false
  }

  /// The next line for the rules; call it until it returns nil.
  mutating func next(slot: Int, after state: inout CarriedState) -> SourceLine? {
    while ready.isEmpty, let line = pending.popFirst() {
      if let step = open.removeValue(forKey: slot) {
        extend(step, by: line, slot: slot)
      } else if let half = halfStep(begunBy: line.event, line.dialect, after: &state) {
        open[slot] = OpenStep(half: half, lines: [line])
      } else {
        return line
      }
    }
    return ready.popFirst()
  }

  /// Passes on a server's lines as they are, because nothing will complete their step.
  mutating func release(_ slot: Int) -> [SourceLine] {
    (open.removeValue(forKey: slot)?.lines ?? []) + assignments.release(slot)
  }

  private mutating func extend(_ step: consuming OpenStep, by line: SourceLine, slot: Int) {
    switch step.half.take(line.event) {
    case .continues where step.lines.count < Self.heldMaximum:
      step.lines.append(line)
      open[slot] = step
    case .completes:
      if step.half is EarlyCommit { groupsWithEarlyCommits.insert(line.event.group) }
      ready = step.half.joined(step.lines.map(\.event), last: line.event).map(line.replaced)[...]
    case .continues, .isAnotherStep:
      if unprovenHabits.count < Self.habitMaximum {
        unprovenHabits[step.lines[0].event.position] = step.half.unprovenHabit
      }
      ready = step.lines[...]
      pending = [line] + pending
    }
  }

  private func halfStep(begunBy event: TraceEvent, _ dialect: SourceDialect, after state: inout CarriedState)
    -> (any HalfStep)?
  {
    guard joinsHalfSteps, !dialect.needs.grants(.wholeSteps) else { return nil }
    guard event.observation.moment == .after else { return nil }
    guard event.name != .messageSent, event.name != .messageReceived, event.name != .applied else {
      return nil
    }
    let half: (any HalfStep)?
    switch event.kind {
    case .committed(let commit) where event.shownRole ?? state.after.role == .leader:
      half = EntrywiseCommit(commit, event, state)
    case .committed(let commit):
      half = EarlyCommit(commit, event, state, isHabit: groupsWithEarlyCommits.contains(event.group))
    case .logTruncated(let index) where state.after.role != .leader:
      half = dialect.showsMessages ? nil : RewrittenEntries(from: index, state)
    default: half = LateStepDown(event, dialect, role: state.after.role, term: state.after.term)
    }
    return half
  }
}
