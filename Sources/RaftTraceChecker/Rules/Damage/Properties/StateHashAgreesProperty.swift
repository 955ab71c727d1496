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
  /// The first line that shows a digest of the state at an index.
  private struct Shown: Archivable {
    enum Form: Hashable {
      case hash
      case taken(Observed<Term>)
      case installed(Observed<Term>)
    }

    let line: Cited<(digest: PayloadHash, form: Form)>

    var archived: Cited<(digest: PayloadHash, form: Form)>? { line }

    init(_ line: Cited<(digest: PayloadHash, form: Form)>, at index: LogIndex) { self.line = line }

    func witness(at index: LogIndex) -> Witness {
      func snapshot(_ term: Observed<Term>) -> Snapshot {
        Snapshot(lastIncludedIndex: index, lastIncludedTerm: term, content: .known(line.value.digest))
      }
      return switch line.value.form {
      case .hash: line.witness(.stateHash(index, line.value.digest))
      case .taken(let term): line.witness(.tookSnapshot(snapshot(term)))
      case .installed(let term): line.witness(.installedSnapshot(snapshot(term)))
      }
    }
  }

  private var states = DigestTable<Shown>(capacity: 1 << 16)
  /// A snapshot's payload stands for the state at its index.
  private var snapshots = DigestTable<Shown>(capacity: 1 << 12)

  mutating func consider(_ event: TraceEvent, _ context: EventContext, _ findings: inout Findings) {
    switch event.kind {
    case .snapshotTaken(let snapshot):
      compare(snapshot, as: .taken(snapshot.lastIncludedTerm), event, &findings)
    case .snapshotInstalled(let snapshot):
      compare(snapshot, as: .installed(snapshot.lastIncludedTerm), event, &findings)
    default: break
    }
    guard let hash = event.observation.stateHash.value, let index = event.observation.lastApplied.value else {
      return
    }
    Self.compare(Cited((hash, .hash), by: event), at: index, in: &states, event, &findings)
  }

  private mutating func compare(
    _ snapshot: Snapshot, as form: Shown.Form, _ event: TraceEvent, _ findings: inout Findings
  ) {
    guard let content = snapshot.content.value else { return }
    let line = Cited((digest: content, form: form), by: event)
    Self.compare(line, at: snapshot.lastIncludedIndex, in: &snapshots, event, &findings)
  }

  private static func compare(
    _ line: Cited<(digest: PayloadHash, form: Shown.Form)>, at index: LogIndex,
    in table: inout DigestTable<Shown>, _ event: TraceEvent, _ findings: inout Findings
  ) {
    let key = GroupIndex(group: Int(event.group.rawValue), index: index)
    if table.mayHaveForgotten(key) { findings.cannotCompare(at: event) }
    let shown = Shown(line, at: index)
    let known = table.update(key, initial: shown) { $0 }
    guard known.line.position != line.position else { return }
    findings.tested()
    guard known.line.value.digest != line.value.digest else { return }
    findings.violate(
      Finding(
        property: .stateHashAgrees, group: event.group,
        values: .stateHashesDiffer(index, known.line.value.digest, line.value.digest),
        witnesses: [known.witness(at: index), shown.witness(at: index)]))
  }
}
