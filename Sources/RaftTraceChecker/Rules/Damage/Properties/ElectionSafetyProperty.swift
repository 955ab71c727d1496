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
/// In the tree, a branch has one leader. Checked over all elections, not only current leaders, to catch a leader that stepped down before its rival won the same term.
struct ElectionSafetyProperty: FactProperty {
  func judge(_ tree: TreePaths, _ names: ServerNames, _ findings: inout Findings) {
    for branch in tree.branches {
      findings.tested(branch.leaders.count)
      guard branch.leaders.count > 1 else { continue }
      let all = branch.leaders.sorted { $0.witness.position < $1.witness.position }
      func violation(_ rivals: [Branch.Leader]) -> Finding {
        Finding(
          property: .electionSafety, group: tree.group,
          values: .twoLeaders(rivals[0].server, rivals[1].server, branch.term),
          witnesses: rivals.compactMap(\.candidacy) + rivals.map(\.witness))
      }
      // If a named and a guessed server each report a win in separate files, they are not merged into one.
      let own = all.filter { $0.witness.server == $0.server }
      if all.count == 2, Set(own.map { names.symbols[$0.witness.position.file] }).count == 2,
        own.count(where: { names.symbols.isNamedByGuess($0.server) }) == 1,
        own.contains(where: { !names.symbols.isNamedByFile($0.server) })
      {
        findings.doubt(violation(all), needing: .oneCluster)
        continue
      }
      names.nameless.identify(leaders: all.map(\.server), names.symbols)
      // Later lines may have shown that two names denote one server.
      var seen: Set<ServerID> = []
      let rivals = all.filter { seen.insert(names.symbols.canonical($0.server)).inserted }
      if rivals.count > 1 { findings.violate(violation(rivals)) }
    }
  }
}
