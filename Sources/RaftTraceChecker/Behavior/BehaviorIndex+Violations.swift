/// Builds the tree of entries from a model's whole logs, which show more than its events if steps may be missing.
extension BehaviorIndex {
  var violationsInLogs: [Finding] {
    var tree = EntryTree()
    addEntries(to: &tree)
    addLeaders(to: &tree)
    addCommits(to: &tree)
    let paths = TreePaths(tree, of: group)
    let judges: [(PropertyKind, (TreePaths, inout Findings) -> Void)] = [
      (.logMatching, LogMatchingProperty.judge), (.leaderCompleteness, LeaderCompletenessProperty.judge),
      (.stateMachineSafety, StateMachineSafetyProperty.judge),
    ]
    return judges.compactMap { kind, judge in
      var findings = Findings(of: kind)
      judge(paths, &findings)
      return findings.violations.first
    }
  }

  /// A specification may replace a log entry by entry, so an old entry after a new one proves nothing.
  private func addEntries(to tree: inout EntryTree) {
    for change in changes.joined() where change.step == 0 || change.before.log != change.after.log {
      let line = Cited(ShownEntry.Source.listedLog, at: states[change.step].position, of: change.id)
      for entry in change.after.log ?? []
      where change.step == 0 || change.before.entry(at: entry.index) != entry {
        guard let term = entry.term.value, term > .zero else { continue }
        let previous = change.after.entry(at: entry.index.previous)?.term.value
        tree[term].add(ShownEntry(entry: entry, previousTerm: previous, line: line))
      }
    }
  }

  private func addLeaders(to tree: inout EntryTree) {
    for election in elections.values.joined() {
      let server = election.server
      let term = election.term
      tree[term].add(
        Branch.Leader(server: server, directness: .won, witness: witness(election, .becameLeader(term))))
      let log = self[election]?.log ?? []
      // Some specifications append the leader's first entry in the step of its election.
      if let first = log.first(where: { $0.term == .known(term) }) {
        let line = Cited(ShownEntry.Source.listedLog, at: states[election.step].position, of: server)
        let previous = self[election]?.entry(at: first.index.previous)?.term.value
        tree[term][server].firstOwn = ShownEntry(entry: first, previousTerm: previous, line: line)
      }
      guard let end = self[election]?.observation.logEnd, end.term != .known(term) else { continue }
      tree[term][server].heard.take(end, witness(election, .logEnd(end)))
    }
  }

  private func addCommits(to tree: inout EntryTree) {
    for (entry, commit) in firstCommits where self[commit]?.has(.leader) == true {
      let line = witness(commit, .committed(entry.index, entryTerm: .known(entry.term)))
      tree.add(
        Commit(
          index: entry.index, sort: Commit.Sort(place: .onBranch(entry.term), bound: commit.term), line: line)
      )
    }
  }
}
