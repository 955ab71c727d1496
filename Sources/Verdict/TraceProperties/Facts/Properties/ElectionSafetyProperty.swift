import TraceCore

extension PropertyKind {
  public static let electionSafety = PropertyKind(
    invariant: "ElectionSafety", checkedBy: ElectionSafetyProperty.self,
    why: """
      A server votes once per term and a leader needs a majority, so a term can have only one leader. With two leaders, \
      two different entries can be committed at the same index. The check covers the whole trace: the two leaders need not \
      be in office at the same time.
      """,
    needs: ["which server leads a term"])
}

/// At most one leader is elected in a given term.
///
/// Raft §5.2 and Figure 3 · dissertation Lemma 2.
///
/// Checked over all elections, not only current leaders, to catch a leader that stepped down before its rival won the same term.
struct ElectionSafetyProperty: FactProperty {
  private struct Leader {
    var server: ServerID
    var directness: Leadership.Directness
    var witness: Witness
  }

  /// By group, the leaders of each term; more than one only in a violation.
  private var leaders = SlotArray<[Term: [Leader]]>([:])
  /// The terms with more than one leader, in the order of their discovery.
  private var contested: [(group: Int, term: Term)] = []
  /// The leadership that was recorded last in each group, which most lines only repeat.
  private var latest = SlotArray<Leadership?>(nil)

  mutating func consider(_ event: TraceEvent, _ context: EventContext, _ findings: inout Findings) {
    event.forEachLeadership { leadership in
      if leadership.repeats(latest[context.group]) { return }
      latest[context.group] = leadership
      record(leadership, event, context.group, &findings)
    }
  }

  private mutating func record(
    _ leadership: Leadership, _ event: TraceEvent, _ group: Int, _ findings: inout Findings
  ) {
    let leader = Leader(
      server: leadership.leader, directness: leadership.directness,
      witness: event.witness(leadership.statement(on: event)))
    let known = leaders[group][leadership.term] ?? []
    if let i = known.firstIndex(where: { $0.server == leader.server }) {
      if leader.directness > known[i].directness { leaders[group][leadership.term]?[i] = leader }
      return
    }
    if known.count == 1 { contested.append((group, leadership.term)) }
    leaders[group][leadership.term] = known + [leader]
    findings.tested()
  }

  mutating func finish(_ names: ServerNames, _ findings: inout Findings) {
    for (group, term) in contested.sorted(by: { ($0.group, $0.term) < ($1.group, $1.term) }) {
      guard let found = leaders[group][term] else { continue }
      let all = found.sorted { $0.witness.position < $1.witness.position }
      // If a named and a guessed server each report a win in separate files, they are not merged into one.
      let own = all.filter { $0.witness.server == $0.server }
      if all.count == 2, Set(own.map { names.symbols[$0.witness.position.file] }).count == 2,
        own.count(where: { names.symbols.isNamedByGuess($0.server) }) == 1,
        own.contains(where: { !names.symbols.isNamedByFile($0.server) })
      {
        findings.lacks(ServerNames.clusterNeed)
        continue
      }
      names.nameless.identify(leaders: all.map(\.server), names.symbols)
      // Later lines may have shown that two names denote one server.
      var seen: Set<ServerID> = []
      let rivals = all.filter { seen.insert(names.symbols.canonical($0.server)).inserted }
      guard rivals.count > 1 else { continue }
      findings.violate(
        Violation(
          property: .electionSafety, group: GroupID(UInt32(group)),
          clash: .twoLeaders(rivals[0].server, rivals[1].server, term), witnesses: rivals.map(\.witness)))
    }
  }
}
