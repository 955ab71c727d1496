extension PropertyKind {
  public static let leaderCompleteness = PropertyKind(
    invariant: "LeaderCompleteness", checkedBy: LeaderCompletenessProperty.self,
    why: """
      Entries flow only from the leader to its followers. If a leader lacks a committed entry, it overwrites that entry on \
      the other servers, and an acknowledged write is lost.
      """,
    needs: ["a commit and a later leader's log"])
}

/// An entry committed in a term is in the log of every leader of a later term.
///
/// Raft §5.4.3 and Figure 3.
///
/// In the tree, an entry that was committed by term T lies before the start of every branch after T. This also finds a stale
/// leader that commits late. The term of the *entry* is not a bound: a leader of a term between the two may lack it (Figure 8).
///
/// An entry of an earlier term that is committed by term T must be in the log of T's leader too. Either it was committed
/// before T, or that leader committed it, and a leader only adds entries of its own term.
struct LeaderCompletenessProperty: FactProperty {
  private static let proofMaximum = 10 * Findings.violationMaximum

  /// The commits that imply the others, provided that all lie on one path.
  private struct Highest {
    private var byIndex: TreePaths.Committed?
    private var byIndexWithTerm: TreePaths.Committed?
    private var byTerm: TreePaths.Committed?

    var all: [TreePaths.Committed] { [byIndex, byTerm, byIndexWithTerm].compactMap(\.self) }

    mutating func add(_ committed: TreePaths.Committed) {
      if committed.index > byIndex?.index ?? .zero { byIndex = committed }
      guard let term = committed.term else { return }
      if committed.index > byIndexWithTerm?.index ?? .zero { byIndexWithTerm = committed }
      if term > byTerm?.term ?? .zero { byTerm = committed }
    }
  }

  func judge(_ tree: TreePaths, _ names: ServerNames, _ findings: inout Findings) {
    let byBound = Dictionary(grouping: tree.commits, by: \.commit.sort.bound)
    var bounds = byBound.keys.compactMap(\.self).sorted()[...]
    var highest: [Commit.Basis: Highest] = [:]
    for branch in tree.branches {
      while let bound = bounds.first, bound < branch.term {
        for committed in byBound[bounds.removeFirst()] ?? [] {
          highest[committed.commit.sort.basis, default: Highest()].add(committed)
        }
      }
      for leader in branch.leaders {
        let earlier = Commit.Basis.allCases.flatMap { highest[$0]?.all ?? [] }
        let older = (byBound[branch.term] ?? []).filter {
          Self.isInherited($0.commit, by: branch[leader.server], in: branch.term)
        }
        Self.compare(leader, of: branch, earlier: earlier, older: older.reversed(), tree, &findings)
      }
    }
    let isBounded = byBound.keys.contains { $0 != nil } || tree.commits.isEmpty
    if !tree.habits.showsCommits || !isBounded { findings.partlyCheckedGroups.insert(tree.group) }
  }

  /// Whether the entry is from an earlier term, so that this leader cannot have created it.
  private static func isInherited(_ commit: Commit, by leader: Candidate, in term: Term) -> Bool {
    guard let latest = commit.sort.place.term, latest < term else { return false }
    // A follower that keeps an old suffix behind a snapshot makes the leader's own entries look older than they are.
    return commit.ownTerm != nil || commit.index < leader.firstOwn?.entry.index ?? LogIndex(.max)
  }

  /// Each leader is reported at most once.
  private static func compare(
    _ leader: Branch.Leader, of branch: Branch, earlier: [TreePaths.Committed], older: [TreePaths.Committed],
    _ tree: TreePaths, _ findings: inout Findings
  ) {
    guard !earlier.isEmpty || !older.isEmpty else { return }
    let logs = tree.electedLogs(of: leader, in: branch)
    let inherited = branch[leader.server].inherited
    for log in logs + branch[leader.server].bound.asList {
      for committed in earlier + older where tree.holds(log, committed.entry) == false {
        let reachesEntry =
          inherited.map { $0.index >= committed.index && $0.term >= committed.term ?? .zero } ?? false
        let isUnderstated = reachesEntry && !log.reaches(committed.entry)
        guard !isUnderstated,
          !tree.mayBeLearned(committed.entry, since: branch.term, basis: committed.commit.sort.basis)
        else { continue }
        findings.tested()
        // A proof can be as long as the tree is deep.
        guard findings.violationCount < Self.proofMaximum || !findings.hasViolation(in: tree.group) else {
          return findings.countAnother()
        }
        return findings.violate(violation(by: leader, of: branch.term, with: log, lacking: committed, tree))
      }
    }
    if logs.isEmpty, leader.hasUntouchedLog, tree.habits.showsEachLogGrow, let committed = earlier.first {
      let empty = ElectedLog(end: LogEnd(LogPosition.zero), isExact: false, indexProof: [], termProof: [])
      findings.doubt(
        violation(by: leader, of: branch.term, with: empty, lacking: committed, tree),
        needing: .startingLog)
    }
    guard let highest = earlier.map(\.index).max() else { return }
    let hasTerm = earlier.contains { $0.term != nil }
    if logs.contains(where: { $0.end.index.isKnown || hasTerm }) { findings.tested() }
    let isConfirmed = earlier.contains { committed in
      committed.index == highest && logs.contains { tree.holds($0, committed.entry) == true }
    }
    if !isConfirmed { findings.partlyCheckedGroups.insert(tree.group) }
  }

  private static func violation(
    by leader: Branch.Leader, of term: Term, with log: ElectedLog, lacking committed: TreePaths.Committed,
    _ tree: TreePaths
  ) -> Finding {
    let commit = committed.commit
    let isShort = log.end.index.value.map { $0 < commit.index } ?? false
    // A log that is too short lacks the entry, whichever it is.
    let needsEntry = !isShort || commit.sort.bound == term && commit.ownTerm != nil
    var proof = [commit.office].compactMap(\.self) + (needsEntry ? tree.proof(of: committed) : [commit.line])
    if log.reaches(committed.entry),
      let end = LogPosition.observed(term: log.end.term, index: log.end.index).value
    {
      proof += tree.proof(ofEntryAt: commit.index, inLogEnding: end)
    }
    proof +=
      (isShort ? log.indexProof : log.termProof) + [leader.candidacy, leader.witness].compactMap(\.self)
    return Finding(
      property: .leaderCompleteness, group: tree.group,
      values: .leaderLacksCommitted(
        leader: leader.server, term, log.isExact ? log.end : LogEnd(index: .unknown, term: .unknown),
        committed: commit.index, entryTerm: Observed(needsEntry ? committed.term : commit.ownTerm),
        by: commit.sort.bound ?? term),
      witnesses: proof.uniqued)
  }
}

extension ElectedLog {
  /// Whether the end alone leaves room for an entry.
  fileprivate func reaches(_ entry: LogEntry) -> Bool {
    end.index.value.mayBeAtLeast(entry.index) && end.term.value.mayBeAtLeast(entry.term.value ?? .zero)
  }
}
