/// Grows the tree of entries of each group, in one pass.
struct TreeRecorder: StepConsumer {
  private var branchReaders = SlotArray(BranchReader())
  private var commitReaders = SlotArray(CommitReader())
  private var trees = SlotArray(EntryTree())

  func judge(_ step: Step, before state: inout CarriedState) -> EventKind? { nil }

  mutating func take(_ step: Step, as event: TraceEvent, _ context: EventContext) {
    take(fact: event, context)
  }

  mutating func take(fact event: TraceEvent, _ context: EventContext) {
    branchReaders[context.slot].read(event, context, into: &trees[context.group])
    commitReaders[context.slot].read(event, context, into: &trees[context.group])
  }

  func take(aside line: SourceLine) {}

  /// Adds the entries of a model's whole logs, which show more than its events if steps are missing or joined.
  mutating func take(logsOf behavior: CheckedBehavior, in group: GroupID) {
    var earlier: BehaviorState?
    for state in behavior.states {
      for server in state.servers {
        trees[Int(group.rawValue)].add(logOf: server, after: earlier?[server.id], at: state.position)
      }
      earlier = state
    }
  }

  /// The finished tree of a group.
  ///
  /// - Parameter premises: what its facts may take for granted.
  func paths(of group: GroupID, _ habits: RecordingHabits, assuming premises: Needs = .everyChange)
    -> TreePaths
  {
    let tree = trees[Int(group.rawValue)]
    guard premises.isSuperset(of: habits.premises) else {
      return TreePaths(tree.stated, of: group, habits.stated)
    }
    return TreePaths(tree, of: group, habits)
  }
}

extension EntryTree {
  /// Adds the entries that are new or have a new predecessor, and a leader's first own entry.
  fileprivate mutating func add(
    logOf server: BehaviorState.Server, after earlier: BehaviorState.Server?, at position: SourcePosition
  ) {
    let line = Cited(ShownEntry.Source.listedLog, at: position, of: server.id)
    let ledTerm = server.has(.leader) ? server.shownTerm : nil
    for entry in server.log ?? [] {
      guard let term = entry.term.value, term > .zero else { continue }
      let previous = server.entry(at: entry.index.previous)
      let shown = ShownEntry(entry: entry, previousTerm: previous?.term.value, line: line)
      let isKept = earlier?.entry(at: entry.index) == entry
      let keepsPredecessor = earlier?.entry(at: entry.index.previous) == previous
      if !isKept || !keepsPredecessor { self[term].add(shown) }
      if term == ledTerm { self[term][server.id].noteOwn(shown) }
    }
  }
}
