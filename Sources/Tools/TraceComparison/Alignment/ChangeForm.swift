import TraceEvents

/// Says that one trace records changes, where the other has only the states that they lead to.
struct ChangeForm {
  /// The variable that shows the result of each kind of change.
  private static let results: [EventName: ComparedField] = [
    .roleChanged: .role, .campaignStarted: .role, .voteGranted: .votedFor, .leaderObserved: .leader,
    .entriesAppended: .lastLogIndex, .logTruncated: .lastLogIndex, .snapshotInstalled: .lastLogIndex,
    .snapshotTaken: .snapshotIndex, .committed: .commitIndex, .applied: .lastApplied,
  ]
  /// The variables that cannot change without a line, in a trace that has lines of a kind.
  private static let followed: [EventName: FieldSet] = [
    .roleChanged: [.role], .entriesAppended: [.lastLogIndex, .lastLogTerm], .committed: [.commitIndex],
  ]

  /// The trace with the changes.
  let side: ComparedSide
  /// Its kinds of lines whose results the other trace shows.
  let joinedKinds: Set<EventName>
  /// The kinds of lines that both traces have, apart from states.
  let sharedKinds: Set<EventName>
  /// The variables whose changes it records.
  let followedFields: FieldSet

  /// Nil if both traces have changes, or if neither has.
  init?(_ sides: Sides<ComparedTrace>, ignoring ignored: Set<EventName>) {
    let surveys = sides.map(Survey.init)
    guard let side = ComparedSide.allCases.first(where: { surveys[$0.other].hasOnlyStates }) else {
      return nil
    }
    let own = surveys[side]
    let stated = surveys[side.other].fieldsOfAnyState
    let changes = own.kinds.filter { Self.results[$0].map(stated.contains) == true }
    self.side = side
    joinedKinds = changes.union([.observed])
    guard !changes.isEmpty, joinedKinds.isDisjoint(with: ignored) else { return nil }
    sharedKinds = own.kinds.intersection(surveys[side.other].kinds).subtracting([.observed])
    // A trace that has only actions says nothing about the steps of other kinds.
    let alwaysStated = own.kinds.contains(.observed) ? own.fieldsOfEveryStep : []
    followedFields = changes.reduce(alwaysStated) { $0.union(Self.followed[$1] ?? []) }
  }

  /// The kinds of lines in a trace, and the variables that they show.
  private struct Survey {
    var kinds: Set<EventName> = []
    var fieldsOfAnyState: FieldSet = []
    var fieldsOfEveryStep = FieldSet.observation

    init(_ trace: ComparedTrace) {
      for history in trace.histories {
        for number in 0..<history.count { add(history.shape(number).name, history.record(number)) }
      }
    }

    var hasOnlyStates: Bool { kinds.contains(.observed) && kinds.isDisjoint(with: results.keys) }

    private mutating func add(_ kind: EventName, _ record: EventRecord) {
      kinds.insert(kind)
      if kind == .observed { fieldsOfAnyState = fieldsOfAnyState.union(record.mask) }
      guard kind == .observed || results[kind] != nil else { return }
      fieldsOfEveryStep = fieldsOfEveryStep.intersection(record.isBefore ? [] : record.mask)
    }
  }
}
