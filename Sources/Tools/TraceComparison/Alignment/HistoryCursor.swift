import TraceEvents

/// A place among one server's lines, with the state that they have reached.
struct HistoryCursor {
  private let history: ServerHistory
  private let symbols: TraceSymbols
  private let uses: LineUses

  /// The number of the next line.
  private(set) var next = 0
  /// Nil at the end.
  private(set) var use: LineUses.Use?
  /// The states before and after the next line; blank unless actions are joined.
  private(set) var before = ComparedState()
  private(set) var after = ComparedState()
  private(set) var reachedBefore = ReachedValues()
  private(set) var reachedAfter = ReachedValues()
  /// The log that the next line lists, and only if actions are joined.
  private(set) var listedLog: ObservedLog?
  /// Whether the next line appends beyond the end of the log, so that an append before it is missing.
  private(set) var skipsEntries = false
  /// The numbers of the latest line, of the latest state, and of the first state from the next line on.
  private(set) var latest: Int?
  private(set) var latestState: Int?
  private(set) var nextState: Int?

  init(_ history: ServerHistory, symbols: TraceSymbols, uses: LineUses) {
    self.history = history
    self.symbols = symbols
    self.uses = uses
    findNextState()
    read()
  }

  mutating func advance() {
    latest = next
    next += 1
    if use == .state {
      latestState = latest
      findNextState()
    }
    read()
  }

  /// Whether the next line begins a campaign without raising the term, as a poll for pre-votes does (dissertation §9.6).
  var beginsPoll: Bool {
    let polls = after.role == .known(.candidate) || after.role == .known(.preCandidate)
    return polls && after.role != before.role && after.term.isKnown && after.term == before.term
  }

  /// Whether the next line gives a column a value that takes an action, unlike those of a restart or of a new term.
  func gains(_ column: ComparedColumn) -> Bool {
    let hasNewTerm = after.term != before.term
    func gainsPeer(_ peer: KeyPath<ComparedState, Observed<ServerID?>>) -> Bool {
      // A change of role implies a server's own vote and leadership.
      guard case .known(let named?) = after[keyPath: peer], named != history.server else { return false }
      return hasNewTerm || after[keyPath: peer] != before[keyPath: peer]
    }
    return switch column {
    case .role: after.seeksOffice && (hasNewTerm || after.role != before.role)
    case .term: false
    case .votedFor: gainsPeer(\.votedFor)
    case .leader: gainsPeer(\.leader)
    case .log: after.lastLogIndex.value.isKnownAbove(before.lastLogIndex.value ?? .zero)
    case .commitIndex: after.commitIndex.value.isKnownAbove(before.commitIndex.value ?? .zero)
    }
  }

  private mutating func findNextState() {
    guard uses.joinsActions else { return }
    nextState = (next..<history.count).first { use(ofLine: $0) == .state }
  }

  /// The events of a model's step share a line, and a state among them shows only a part of that step.
  private func use(ofLine number: Int) -> LineUses.Use {
    let use = uses[history.shape(number).name]
    guard use == .state, number + 1 < history.count else { return use }
    return history.position(number + 1) == history.position(number) ? .oneSided : use
  }

  /// Moves on to a line that may be compared.
  private mutating func read() {
    while next < history.count {
      use = use(ofLine: next)
      if uses.joinsActions { follow() }
      // A line that is not compared may still reach a state.
      if uses.joinsActions || use == .line { return }
      next += 1
    }
    use = nil
    before = after
    reachedBefore = reachedAfter
  }

  /// A missing line is a difference, so a value lasts until a line changes it, whatever the source declares.
  private mutating func follow() {
    var dialect = history.dialect
    dialect.isComplete = true
    let event = history.declaringEvent(next)
    before = after
    after.take(event, dialect: dialect, symbols: symbols)
    reachedBefore = reachedAfter
    reachedAfter.take(event)
    listedLog = event.observedLog
    skipsEntries = event.firstAppendedIndex.isKnownAbove(before.lastLogIndex.value?.next ?? LogIndex(.max))
  }
}

extension TraceEvent {
  fileprivate var firstAppendedIndex: LogIndex? {
    guard case .entriesAppended(let batch) = kind, batch.isWhole else { return nil }
    return batch.entries.first?.index
  }
}
