/// All logs of one group as paths in a tree, with one branch for each term.
///
/// Raft §5.3 and Figure 3. Only the leader of a term creates entries of that term, and it begins where its log ended when it was
/// elected. So an index and a term name a whole log. The tree needs no order between servers, and grows only with the terms.
struct EntryTree {
  /// The lowest and the highest commit of each sort; they imply those in between.
  private typealias Commits = [Commit.Sort: (lowest: Commit, highest: Commit)]
  private(set) var branches: [Term: Branch] = [:]
  private var commits = Twofold(Commits())
  private var writes = Twofold([Term: Cited<ClientOperation>]())

  /// For each term, the write with the highest index that its leader has acknowledged to a client.
  var answers: [Term: Cited<ClientOperation>] { writes.all }

  /// The tree without the facts that rest on a carried value.
  var stated: EntryTree {
    var tree = self
    tree.branches = branches.mapValues(\.stated)
    tree.commits = commits.stated
    tree.writes = writes.stated
    return tree
  }

  subscript(term: Term) -> Branch {
    get { branches[term] ?? Branch(term: term) }
    _modify { yield &branches[term, default: Branch(term: term)] }
  }

  mutating func add(_ answer: Cited<ClientOperation>, in term: Term, isCarried: Bool) {
    writes.add(answer, isCarried: isCarried) { writes, answer in
      if answer.value.index.value ?? .zero > writes[term]?.value.index.value ?? .zero {
        writes[term] = answer
      }
    }
  }

  mutating func add(_ commit: Commit) {
    commits.add(commit, isCarried: commit.isCarried, stated: commit.stated, by: Self.add)
  }

  private static func add(to commits: inout Commits, _ commit: Commit) {
    func widen(_ extent: inout (lowest: Commit, highest: Commit)) {
      if commit.index < extent.lowest.index { extent.lowest = commit }
      if commit.index > extent.highest.index { extent.highest = commit }
    }
    widen(&commits[commit.sort, default: (commit, commit)])
  }

  /// In the order of their lines.
  var allCommits: [Commit] {
    let all = commits.all.values.flatMap {
      $0.lowest.index == $0.highest.index ? [$0.highest] : [$0.lowest, $0.highest]
    }
    return all.sorted {
      ($0.line.position, $0.index, $0.sort.mixed) < ($1.line.position, $1.index, $1.sort.mixed)
    }
  }
}

/// A line's evidence that the entries up to an index are committed.
struct Commit {
  /// What is known about the last of these entries.
  enum Place: Hashable {
    case unknown
    /// It has this term.
    case onBranch(Term)
    /// It is in a log whose last entry has this term.
    case belowEnd(Term)
    /// It is in the log of this term's leader.
    case inLeadersLog(Term)

    /// The entry's own term is at most this.
    var term: Term? {
      switch self {
      case .unknown: nil
      case .onBranch(let term), .belowEnd(let term), .inLeadersLog(let term): term
      }
    }
  }

  /// What the bound rests on.
  enum Basis: UInt64, CaseIterable {
    /// The server still led, because no line says that it stepped down.
    case office
    /// A line at or after the commit shows the term.
    case statedTerm
    /// The server was still in the term that it showed last, which a follower can leave without a line.
    case earlierTerm
  }

  struct Sort: MixedKey {
    var place: Place
    /// The commit happened in this term or an earlier one; nil until its server shows a term.
    var bound: Term?
    var basis = Basis.statedTerm

    var mixed: UInt64 {
      let kind: UInt64 =
        switch place {
        case .unknown: 0
        case .onBranch: 1
        case .belowEnd: 2
        case .inLeadersLog: 3
        }
      let terms = (place.term?.rawValue ?? 0).mixed ^ (bound?.rawValue ?? .max)
      return terms << 4 | kind << 2 | basis.rawValue
    }
  }

  var index: LogIndex
  var sort: Sort
  var line: Witness
  /// The line that shows the place, if `line` does not state it.
  var origin: HeldEntry?
  /// The line that shows the bound, if `line` does not.
  var office: Witness?
  /// Whether the bound holds only if no line is missing.
  var isBoundCarried = false
  /// The place and the origin that the line states, if the others come from a carried log.
  var statedEntry: (place: Place, origin: HeldEntry?)?

  var isCarried: Bool { isBoundCarried || statedEntry != nil }

  /// Whether the entry's term is known without a carried value.
  var statesOwnTerm: Bool { if case .onBranch = statedEntry?.place ?? sort.place { true } else { false } }

  /// The commit without its carried values; nil if it then says nothing.
  fileprivate var stated: Commit? {
    guard !isBoundCarried, let statedEntry, statedEntry.place != .unknown || sort.bound != nil else {
      return nil
    }
    var commit = self
    commit.sort.place = statedEntry.place
    commit.origin = statedEntry.origin
    commit.statedEntry = nil
    guard statedEntry.place != sort.place else { return commit }
    switch line.statement {
    case .applied(let entry):
      commit.line.statement = .applied(LogEntry(index: index, term: .unknown, payload: entry.payload))
    default: commit.line.statement = .committed(index, entryTerm: .unknown)
    }
    return commit
  }

  /// The entry's term, if the server's own lines show it.
  var ownTerm: Term? { if case .onBranch(let term) = sort.place { term } else { nil } }
}
