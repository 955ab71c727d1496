import TraceCore

extension PropertyKind {
  public static let stateHashAgrees = PropertyKind(
    invariant: "StateHashAgrees", checkedBy: StateHashAgreesProperty.self,
    why: """
      Replicas that applied the same log must be equal. If they differ, an entry was applied twice, skipped or applied \
      differently. This can happen even when the logs agree.
      """,
    needs: ["hashes of two state machines at one index"], quotesPayloads: true)
}

/// State machines that have applied the same entries are equal.
///
/// Raft §5.4.3 (State Machine Safety), seen at the state machine · etcd: HashKV.
struct StateHashAgreesProperty: FactProperty {
  private var states = BoundedTable<GroupIndex, Cited<PayloadHash>>(capacity: 1 << 16)
  private var snapshots = BoundedTable<GroupIndex, (content: PayloadHash, line: Witness)>(capacity: 1 << 12)

  mutating func consider(_ event: TraceEvent, _ context: EventContext, _ findings: inout Findings) {
    switch event.kind {
    case .snapshotTaken(let snapshot): compare(snapshot, .tookSnapshot(snapshot), event, context, &findings)
    case .snapshotInstalled(let snapshot):
      compare(snapshot, .installedSnapshot(snapshot), event, context, &findings)
    default: break
    }
    guard let hash = event.observation.stateHash.value, let index = event.observation.lastApplied.value else {
      return
    }
    let known = states.update(GroupIndex(group: context.group, index: index), initial: Cited(hash, by: event))
    { $0 }
    guard known.position != event.position else { return }
    findings.tested()
    guard known.value != hash else { return }
    findings.violate(
      Violation(
        property: .stateHashAgrees, group: event.group, clash: .stateHashesDiffer(index, known.value, hash),
        witnesses: [known.witness(.stateHash(index, known.value)), event.witness(.stateHash(index, hash))]))
  }

  /// A snapshot's payload stands for the state at its index.
  private mutating func compare(
    _ snapshot: Snapshot, _ shown: Statement, _ event: TraceEvent, _ context: EventContext,
    _ findings: inout Findings
  ) {
    guard let content = snapshot.content.value else { return }
    let index = snapshot.lastIncludedIndex
    let line = event.witness(shown)
    let known = snapshots.update(GroupIndex(group: context.group, index: index), initial: (content, line)) {
      $0
    }
    guard known.line != line else { return }
    findings.tested()
    guard known.content != content else { return }
    findings.violate(
      Violation(
        property: .stateHashAgrees, group: event.group,
        clash: .stateHashesDiffer(index, known.content, content),
        witnesses: [known.line, line]))
  }
}
