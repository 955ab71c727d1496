/// Carries each server's state, grows each group's tree of entries, and lets the properties judge both.
struct StateCheck {
  /// Whether a source that is read as written is taken to show every change.
  private var trustsWriting = true
  var current = CarriedState()
  private var branchReaders = SlotArray(BranchReader())
  private var commitReaders = SlotArray(CommitReader())
  private var trees = SlotArray(EntryTree())
  private var groupCount = 0
  /// Whether lines are missing, so that a log without a line need not be empty.
  var followsGap = false
  /// Nil if the properties were not requested.
  var properties: PropertySet?

  init(_ catalogue: [PropertyKind]?) { properties = catalogue.map(PropertySet.init) }

  /// A copy that allows for missing lines from here on, with the properties to which that matters; no replay advances it.
  var cautious: StateCheck {
    var copy = self
    copy.trustsWriting = false
    copy.properties = properties?.readingCarriedState
    return copy
  }

  /// The first line which shows that the trace omits others.
  var omission: UnusedEvidence? { (0..<groupCount).lazy.compactMap { trees[$0].habits.omission }.first }

  func omissions(in group: GroupID) -> Omissions { trees[Int(group.rawValue)].habits.omissions }

  /// Those of the groups that record appends.
  var habits: [GroupID: RecordingHabits] {
    let groups = (0..<groupCount).filter { trees[$0].habits.recordsAppends }
    return Dictionary(uniqueKeysWithValues: groups.map { (GroupID(UInt32($0)), trees[$0].habits) })
  }

  /// Makes `current` a server's state before its next event.
  mutating func prepare(for event: TraceEvent, slot: Int, _ dialect: SourceDialect) {
    current.select(slot)
    let group = Int(event.group.rawValue)
    let isWhole = dialect.isComplete || trustsWriting && dialect.needs.suggests(.everyChange)
    current.assume(
      isWhole: isWhole, recordsAppends: trees[group].habits.recordsAppends,
      followersAppend: trees[group].habits.followersAppend)
  }

  /// - Parameters:
  ///   - event: that of the step, without misleading fields.
  ///   - observe: gets the context that the properties get.
  mutating func consider(
    _ event: TraceEvent, in step: Step, _ symbols: TraceSymbols, observe: (EventContext) -> Void = { _ in }
  ) {
    let slot = step.slot
    let dialect = step.line.dialect
    let group = Int(event.group.rawValue)
    prepare(for: event, slot: slot, dialect)
    groupCount = max(groupCount, group + 1)
    if let vote = step.earlierVote { judge(vote.event, isNew: false, slot: slot, dialect, symbols) { _ in } }
    if current.isWhole, !followsGap, trees[group].habits.followsFirstEntry(event) {
      current.log.beginEmpty()
    }
    current.follow(event, dialect: dialect)
    judge(event, isNew: true, slot: slot, dialect, symbols, observe)
  }

  /// Takes in further entries of the line that was considered last, which change no server's state.
  mutating func considerEntries(
    of event: TraceEvent, slot: Int, dialect: SourceDialect, symbols: TraceSymbols
  ) {
    judge(event, isNew: false, slot: slot, dialect, symbols) { _ in }
  }

  private mutating func judge(
    _ event: TraceEvent, isNew: Bool, slot: Int, _ dialect: SourceDialect, _ symbols: TraceSymbols,
    _ observe: (EventContext) -> Void
  ) {
    let group = Int(event.group.rawValue)
    if !isNew { current.rest() }
    withUnsafeMutablePointer(to: &current) { state in
      let context = EventContext(slot: slot, state: state, dialect: dialect, group: group, symbols: symbols)
      observe(context)
      trees[group].habits.consider(event, context)
      branchReaders[slot].read(event, context, into: &trees[group])
      commitReaders[slot].read(event, context, into: &trees[group])
      properties?.consider(event, context)
    }
  }

  func paths(of group: GroupID) -> TreePaths { TreePaths(trees[Int(group.rawValue)], of: group) }

  mutating func finish(_ names: ServerNames, _ replay: ReplayResult) -> [Findings] {
    var proven = replay
    for group in 0..<groupCount {
      let paths = paths(of: GroupID(UInt32(group)))
      properties?.judge(paths, names)
      proven.contradictions.removeAll(where: paths.explains)
    }
    var findings = properties?.finish(names) ?? []
    let hasUnknownOffice = proven.contradictions.count < replay.contradictions.count
    for i in findings.indices {
      findings[i].add(proven, names)
      guard hasUnknownOffice, findings[i].property == .commitCurrentTerm else { continue }
      findings[i].retract(findings[i].facts, forWantOf: Needs.everyStepDown.evidence)
    }
    return findings
  }
}

extension TreePaths {
  /// Whether a leader may have stepped down without a line, and learned of its commit from a later leader.
  fileprivate func explains(_ found: Finding) -> Bool {
    guard found.premises.contains(.everyStepDown), found.group == group,
      case .step(.commitsOldTerm(let entry, _), _, let term) = found.clash
    else { return false }
    return mayBeLearned(entry, since: term.next, basis: .office)
  }
}
