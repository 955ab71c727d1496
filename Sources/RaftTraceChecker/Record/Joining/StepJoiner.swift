/// Joins the adjacent lines of one server that make one legal step, before any rule sees them.
///
/// A line that is wrong by itself is held back if it may begin a `HalfStep`. If the next lines complete that step, the rules get
/// them in the order of Figure 2, and otherwise as they are written.
struct StepJoiner {
  /// A line that was held back, with what is needed to check it later.
  struct Held {
    var event: TraceEvent
    let dialect: SourceDialect
    let input: Int
  }

  private struct OpenStep {
    var half: any HalfStep
    var lines: [Held]
  }

  /// A handler may write a line for each entry.
  private static let heldMaximum = 4096
  private static let habitMaximum = 256

  private let symbols: TraceSymbols
  private var assignments = AssignmentJoiner()
  /// By slot.
  private var open: [Int: OpenStep] = [:]
  /// One server's lines that are still to be examined, and those that are ready for the rules.
  private var pending: ArraySlice<Held> = []
  private var ready: ArraySlice<Held> = []
  /// By the first line of the step.
  private(set) var unprovenHabits: [SourcePosition: PossibleHabit] = [:]
  private var groupsWithEarlyCommits: Set<GroupID> = []

  init(symbols: TraceSymbols) { self.symbols = symbols }

  var slotsWithHeldLines: [Int] { assignments.slotsWithHeldLines.union(open.keys).sorted() }

  /// Takes in the next event of a server.
  ///
  /// - Parameter state: that of the server after the lines that were passed on; `inout` only spares a copy.
  /// - Returns: whether the rules can see the event at once; otherwise `next` has what they can see.
  mutating func passes(
    _ event: TraceEvent, slot: Int, dialect: SourceDialect, input: Int, after state: inout CarriedState
  ) -> Bool {
    var released: [Held] = []
    let isHeld = assignments.holds(event, slot: slot, dialect: dialect, input: input, released: &released)
    let standsAlone = !isHeld && released.isEmpty && (open.isEmpty || open.index(forKey: slot) == nil)
    if standsAlone, halfStep(begunBy: event, dialect, after: &state) == nil { return true }
    pending += released
    if !isHeld { pending.append(Held(event: event, dialect: dialect, input: input)) }
    return false
  }

  /// The next line for the rules; call it until it returns nil.
  mutating func next(slot: Int, after state: inout CarriedState) -> Held? {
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
  mutating func release(_ slot: Int) -> [Held] {
    (open.removeValue(forKey: slot)?.lines ?? []) + assignments.release(slot)
  }

  private mutating func extend(_ step: consuming OpenStep, by line: Held, slot: Int) {
    switch step.half.take(line.event) {
    case .continues where step.lines.count < Self.heldMaximum:
      step.lines.append(line)
      open[slot] = step
    case .completes:
      if step.half is EarlyCommit { groupsWithEarlyCommits.insert(line.event.group) }
      ready =
        step.half.joined(step.lines.map(\.event), last: line.event).map {
          Held(event: $0, dialect: line.dialect, input: line.input)
        }[...]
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
    guard event.observation.moment == .after, dialect.mayShowHalfSteps else { return nil }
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
    // A model's steps are whole.
    return half != nil && symbols.run.kind != .model ? half : nil
  }
}
