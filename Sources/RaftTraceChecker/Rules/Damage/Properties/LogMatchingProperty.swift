extension PropertyKind {
  public static let logMatching = PropertyKind(
    invariant: "LogMatching", checkedBy: LogMatchingProperty.self,
    why: """
      A leader creates one entry per index in its term, and a follower accepts it only if its log contains the entry \
      that precedes it in the leader's log. Every comparison of logs by their last entry depends on this property.
      """,
    needs: ["terms of adjacent entries, or payloads"], quotesPayloads: true)
}

/// If two logs hold an entry with the same index and term, the logs are identical up to it.
///
/// Raft §5.3 and Figure 3.
///
/// By induction it is enough that an entry's index and term determine its payload and the term of the entry before it. In the tree,
/// a branch has one start, which decides the terms at any distance. A table of entries has their payloads, and the two lines
/// that make the shortest proof.
struct LogMatchingProperty: FactProperty {
  /// What the first lines showed of an entry, and where.
  private struct Known: Archivable {
    var payload: PayloadHash?
    var payloadLine = Line()
    var previousTerm: Term?
    var previousLine = Line()
    /// The line that shows the predecessor, if it is another.
    var predecessorLine: Cited<HeldEntry.Source>?
    var isPreviousCarried = false

    init() {}

    init(_ archived: Cited<(digest: PayloadHash, form: Bool)>, at index: LogIndex) {
      payload = archived.value.digest
      payloadLine = Line(position: archived.position, server: archived.server, isApplied: archived.value.form)
    }

    /// The tree has the predecessor, so only the payload is kept; the form says whether its line applies the entry.
    var archived: Cited<(digest: PayloadHash, form: Bool)>? {
      payload.map { Cited(($0, payloadLine.isApplied), at: payloadLine.position, of: payloadLine.server) }
    }
  }

  /// A line, kept small; it becomes a witness when it is needed.
  private struct Line {
    var position = SourcePosition(file: FileID(0), line: 0)
    var server = ServerID(0)
    var isApplied = false

    func witness(of entry: LogEntry) -> Witness { witness(isApplied ? .applied(entry) : .appended(entry)) }

    func witness(_ statement: Statement) -> Witness {
      Witness(position: position, server: server, statement: statement)
    }
  }

  private var entries = DigestTable<Known>(capacity: 1 << 17)

  mutating func consider(_ event: TraceEvent, _ context: EventContext, _ findings: inout Findings) {
    context.forEachEntry(of: event) { note($0, event, context, &findings) }
  }

  /// Finds a start of a branch at an entry that has another predecessor elsewhere.
  func judge(_ tree: TreePaths, _ names: ServerNames, _ findings: inout Findings) {
    for branch in tree.branches where !findings.hasViolation(in: tree.group) {
      for start in branch.starts.reversed() {
        guard let own = start.parent?.term, let (other, proof) = rivalPredecessor(of: start, in: branch)
        else { continue }
        let entry = LogPosition(term: branch.term, index: start.entry.index)
        return findings.violate(
          Finding(
            property: .logMatching, group: tree.group, values: .predecessorsDiffer(entry, other, own),
            witnesses: proof + start.proofOfParent))
      }
    }
  }

  private func rivalPredecessor(of start: ShownEntry, in branch: Branch) -> (Term, [Witness])? {
    let index = start.entry.index
    let links = branch.starts + [branch.highestContinuation].compactMap(\.self)
    if let rival = links.first(where: { $0.entry.index == index && $0.parent != start.parent }),
      let parent = rival.parent
    {
      return (parent.term, rival.proofOfParent)
    }
    // The term's only leader has created every entry between these two.
    guard branch.leaders.count <= 1, let lowest = branch.lowest, lowest.entry.index < index,
      let highest = branch.highestContinuation, highest.entry.index > index
    else { return nil }
    return (branch.term, [lowest.witness, highest.witness])
  }

  private mutating func note(
    _ shown: ShownEntry, _ event: TraceEvent, _ context: EventContext, _ findings: inout Findings
  ) {
    let entry = shown.entry
    let previous = shown.previousTerm
    guard let position = entry.position.value, previous != nil || entry.payload.isKnown else { return }
    let key = GroupIndex(group: context.group, term: position.term, index: position.index)
    if entry.payload.isKnown, entries.mayHaveForgotten(key) { findings.cannotCompare(at: event) }
    let line = Line(position: shown.line.position, server: event.server, isApplied: event.showsAppliedEntry)
    let known = entries.update(key, initial: Known()) { known in
      let earlier = known
      if known.payload == nil, let payload = entry.payload.value {
        known.payload = payload
        known.payloadLine = line
      }
      let isMoreDirect = known.isPreviousCarried && !shown.isParentCarried
      if known.previousTerm == nil || isMoreDirect, let previous {
        known.previousTerm = previous
        known.previousLine = line
        known.predecessorLine = shown.predecessor?.line
        known.isPreviousCarried = shown.isParentCarried
      }
      return earlier
    }
    if let payload = entry.payload.value, let earlier = known.payload {
      findings.tested()
      if payload != earlier {
        let first = LogEntry(index: entry.index, term: entry.term, payload: .known(earlier))
        findings.violate(
          Finding(
            property: .logMatching, group: event.group, values: .entriesDiffer(position.index, position.term),
            witnesses: [known.payloadLine.witness(of: first), line.witness(of: entry)]))
      }
    }
    guard let previous, let earlier = known.previousTerm else { return }
    findings.assuming(Needs(isCarried: known.isPreviousCarried || shown.isParentCarried)) { findings in
      findings.tested()
      if previous != earlier {
        // The other log's entry need not have the same payload.
        let other = LogEntry(
          index: entry.index, term: entry.term,
          payload: known.payload == entry.payload.value ? entry.payload : .unknown)
        let first = ShownEntry(
          entry: other, previousTerm: earlier,
          line: Cited(.append, at: known.previousLine.position, of: known.previousLine.server),
          predecessor: HeldEntry(
            LogEntry(index: entry.index.previous, term: .known(earlier)), line: known.predecessorLine))
        findings.violate(
          Finding(
            property: .logMatching, group: event.group,
            values: .predecessorsDiffer(position, earlier, previous),
            witnesses: first.proofOfParent + shown.proofOfParent))
      }
    }
  }
}
