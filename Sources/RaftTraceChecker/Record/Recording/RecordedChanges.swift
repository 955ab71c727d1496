/// What the steps say about the need `everyChange`: which changes have lines, and where some are shown to be missing.
///
/// A trace that is read as written can show at its last line that it omits others. Nothing waits for that: a finding that uses a
/// carried value has the need among its premises, and the ruling asks here whether the lines refute it.
package struct RecordedChanges: Sendable {
  private var groups = SlotArray(RecordingHabits())
  private var groupCount = 0
  /// Whether a source that says nothing about its completeness has lines that show only a change of a role or a log.
  package private(set) var areAssumed = false
  /// Whether lines are missing, so that a log without a line need not be empty.
  private var followsGap = false

  package init() {}

  subscript(group: GroupID) -> RecordingHabits { groups[Int(group.rawValue)] }

  // MARK: - While the steps arrive

  mutating func noteGap() { followsGap = true }

  /// Tells a server's state what may be assumed about the time until a line.
  mutating func prepare(_ state: inout CarriedState, for line: borrowing SourceLine) {
    let group = Int(line.event.group.rawValue)
    let answer = line.dialect.needs[.everyChange]
    if !areAssumed, answer == .suggested { areAssumed = line.event.mayRestOnEarlierLines }
    let isWhole = line.dialect.isComplete || answer >= .suggested
    let isAssumed = areAssumed && isWhole && !line.dialect.isComplete
    state.assume(
      isWhole: isWhole, premises: isAssumed ? .everyChange : [], recordsAppends: groups[group].recordsAppends,
      followersAppend: groups[group].followersAppend)
  }

  /// Whether a log of which no line before this event shows anything is empty.
  func showsEmptyLogs(before event: TraceEvent) -> Bool { !followsGap && followsFirstEntry(event) }

  mutating func consider(_ event: TraceEvent, _ context: EventContext) {
    groupCount = max(groupCount, context.group + 1)
    groups[context.group].consider(event, context)
  }

  // MARK: - After the last step

  var groupIDs: [GroupID] { (0..<groupCount).map { GroupID(UInt32($0)) } }
  /// Those of the groups that record appends.
  var appending: some Sequence<RecordingHabits> {
    (0..<groupCount).lazy.map { groups[$0] }.filter(\.recordsAppends)
  }

  /// The first line which shows that the trace omits others.
  package var omission: UnusedEvidence? { appending.lazy.compactMap(\.omission).first { _ in true } }
  package var recordsAppends: Bool { appending.contains(where: \.recordsAppends) }
  /// Whether no log of some group was followed from line to line.
  package var omitsByHabit: Bool { appending.contains(where: \.omissions.isHabit) }

  /// Whether the event's file has shown the time when all logs were empty.
  package func followsFirstEntry(_ event: TraceEvent) -> Bool {
    groups[Int(event.group.rawValue)].followsFirstEntry(event)
  }

  /// Whether the log of a source's server changes only at its lines.
  package func carriesLogs(of group: GroupID, _ dialect: SourceDialect) -> Bool {
    guard self[group].recordsAppends else { return false }
    return dialect.needs[.everyChange] >= (self[group].omissions.isHabit ? .granted : .suggested)
  }

  /// Whether a finding uses a carried value that may have changed without a line.
  func refutes(_ finding: Finding) -> Bool {
    let isCarried = finding.premises.contains(.everyChange) || finding.needs == .everyChange
    return isCarried && self[finding.group].omissions.putInDoubt(finding.witnesses)
  }

  /// A doubt of the replay in the light of the omissions; nil if one explains it.
  func weighing(_ doubt: Finding) -> Finding? {
    guard !refutes(doubt) else { return nil }
    let own = self[doubt.group]
    let showsSnapshots = own.recordsAppends && own.recordsSnapshots
    var weighed = doubt
    switch doubt.needs {
    // A snapshot without a line explains a skipped command.
    case .everyApply: weighed.withholdsVerdict = showsSnapshots || own.omissions.isEmpty
    case .everySnapshot: weighed.withholdsVerdict = showsSnapshots
    default: break
    }
    return weighed
  }
}

extension TraceEvent {
  /// Whether a carried value can change what the event proves; a log is carried only from the first append on.
  fileprivate var mayRestOnEarlierLines: Bool {
    switch kind {
    case .entriesAppended, .logTruncated, .committed: true
    case .roleChanged(.leader): !observation.currentTerm.isKnown
    default: false
    }
  }
}
