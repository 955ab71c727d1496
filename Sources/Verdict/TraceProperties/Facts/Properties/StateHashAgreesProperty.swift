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
  private struct Hashed {
    var hash: PayloadHash
    var position: SourcePosition
    var server: ServerID
  }

  private var hashes = BoundedTable<GroupIndex, Hashed>(capacity: 1 << 16)

  mutating func consider(_ event: TraceEvent, _ context: EventContext, _ findings: inout Findings) {
    guard let hash = event.observation.stateHash.value, let index = event.observation.lastApplied.value else {
      return
    }
    let now = Hashed(hash: hash, position: event.position, server: event.server)
    let known = hashes.update(GroupIndex(group: context.group, index: index), initial: now) { $0 }
    guard known.position != now.position else { return }
    findings.tested()
    guard known.hash != hash else { return }
    let first = Witness(
      position: known.position, server: known.server, statement: .stateHash(index, known.hash))
    findings.violate(
      Violation(
        property: .stateHashAgrees, group: event.group, clash: .stateHashesDiffer(index, known.hash, hash),
        witnesses: [first, event.witness(.stateHash(index, hash))]))
  }
}
