import TraceEvents

/// Says how each kind of line of one server is compared.
struct LineUses {
  enum Use {
    /// The other side must have the same line.
    case line
    /// It is a state, which may stand for actions of the other side.
    case state
    /// It is an action, and only its result can be found in the states of the other side.
    case action
    /// The other side may be unable to record it.
    case oneSided
    case ignored
  }

  /// The number of lines of each kind.
  let counts: Sides<[EventName: Int]>
  private var uses: [EventName: Use] = [:]
  /// The fields that each side changes by actions, and that the other only states.
  private(set) var resultFields = Sides<FieldSet>(a: [], b: [])

  /// - Parameter changedFields: those that actions change, at any server of a side.
  init(_ histories: Sides<ServerHistory>, changedFields: Sides<FieldSet>, options: ComparisonOptions) {
    counts = histories.map { history in
      (0..<history.count).reduce(into: [EventName: Int]()) { $0[history.shape($1).name, default: 0] += 1 }
    }
    let ignored = options.ignoredEvents
    // A trace that records some actions may just not have taken the others.
    for side in ComparedSide.allCases where changedFields[side.other] == [] && !ignored.contains(.observed) {
      resultFields[side] = changedFields[side].intersection(histories[side.other].statedFields)
    }
    let results = resultFields.a.union(resultFields.b)
    // Display names and diagnostics are not part of the run's behavior.
    let names = Set(counts.a.keys).union(counts.b.keys).subtracting([.serverNamed, .troubleReported])
    for name in names.subtracting(ignored) {
      let isOneSided = ComparedSide.allCases.contains { name.isAbsent(from: counts[$0]) }
      uses[name] = isOneSided && options.kinds == .shared ? .oneSided : .line
      if let field = name.resultField, results.contains(field) { uses[name] = .action }
    }
    if joinsActions { uses[.observed] = .state }
  }

  subscript(name: EventName) -> Use { uses[name] ?? .ignored }

  /// Whether a state of one side may stand for several lines of the other.
  var joinsActions: Bool { resultFields != Sides(a: [], b: []) }

  /// Whether a line that has no counterpart is a difference.
  func isCompared(_ name: EventName) -> Bool { self[name] != .oneSided && self[name] != .ignored }

  /// The columns that a side's actions give, so that they can be compared with the states of the other.
  func columns(givenBy side: ComparedSide) -> [ComparedColumn] {
    let fields = resultFields[side]
    let givesTerm = fields.contains(.role) || fields.contains(.votedFor)
    return ComparedColumn.allCases.filter { $0 == .term ? givesTerm : fields.contains($0.field) }
  }
}

extension ComparedColumn {
  /// Whether a new term resets it.
  var endsWithTerm: Bool { self == .term || self == .votedFor || self == .leader }

  var field: ComparedField {
    switch self {
    case .role: .role
    case .term: .currentTerm
    case .votedFor: .votedFor
    case .leader: .leader
    case .log: .lastLogIndex
    case .commitIndex: .commitIndex
    }
  }
}
