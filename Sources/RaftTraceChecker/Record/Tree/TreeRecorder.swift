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
