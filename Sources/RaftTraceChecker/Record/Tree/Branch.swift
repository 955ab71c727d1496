/// What the lines show of one term: who led it, with which log, and where its entries begin.
struct Branch {
  struct Leader {
    var server: ServerID
    var directness: Leadership.Directness
    var witness: Witness
    /// The line that shows the term, if that of the election does not.
    var candidacy: Witness?
    /// Whether its lines would show each append, and have said nothing about its log before it won.
    var hasUntouchedLog = false
    /// Whether it won this term only if no line is missing.
    var isCarried = false
  }

  private struct Entries {
    var starts: [ShownEntry] = []
    var lowest: ShownEntry
    var highestContinuation: ShownEntry?

    mutating func add(_ shown: ShownEntry, of term: Term) {
      let index = shown.entry.index
      if index < lowest.entry.index { lowest = shown }
      guard let parent = shown.parent else { return }
      if parent.term == term {
        if index > highestContinuation?.entry.index ?? .zero { highestContinuation = shown }
      } else if starts.count < 2, starts.first?.parent != parent {
        starts.append(shown)
      }
    }
  }

  let term: Term
  private var shownLeaders = Twofold([Leader]())
  private var candidates: [Candidate] = []
  /// Nil while no entry is shown, which keeps the many terms of ordinary logs small.
  private var shownEntries = Twofold(Indirect<Entries>?.none)

  init(term: Term) { self.term = term }

  /// More than one only in a violation, or if a server has two names.
  var leaders: [Leader] { shownLeaders.all }
  private var entries: Indirect<Entries>? { shownEntries.all }

  /// The branch without the facts that rest on a carried value.
  var stated: Branch {
    var branch = self
    branch.shownLeaders = shownLeaders.stated
    branch.shownEntries = shownEntries.stated
    branch.candidates = candidates.map(\.stated)
    return branch
  }

  /// The entries that follow one of another term; a second one only if it differs from the first.
  var starts: [ShownEntry] { entries?.wrappedValue.starts ?? [] }
  var lowest: ShownEntry? { entries?.wrappedValue.lowest }
  /// The last entry that follows one of this term.
  var highestContinuation: ShownEntry? { entries?.wrappedValue.highestContinuation }

  subscript(server: ServerID) -> Candidate {
    get { candidates.first { $0.server == server } ?? Candidate(server: server) }
    _modify {
      let known = candidates.firstIndex { $0.server == server }
      if known == nil { candidates.append(Candidate(server: server)) }
      yield &candidates[known ?? candidates.count - 1]
    }
  }

  mutating func add(_ leader: Leader) {
    shownLeaders.add(leader, isCarried: leader.isCarried) { leaders, leader in
      guard let i = leaders.firstIndex(where: { $0.server == leader.server }) else {
        return leaders.append(leader)
      }
      if leader.directness > leaders[i].directness { leaders[i] = leader }
    }
  }

  mutating func add(_ shown: ShownEntry) {
    shownEntries.add(shown, isCarried: shown.isParentCarried, stated: shown.stated) { [term] entries, shown in
      if entries == nil { entries = Indirect(wrappedValue: Entries(lowest: shown)) }
      entries?.wrappedValue.add(shown, of: term)
    }
  }

  mutating func withdraw(leader server: ServerID) {
    shownLeaders.add(server, isCarried: false) { leaders, server in
      leaders.removeAll { $0.server == server && $0.candidacy != nil }
    }
  }

  /// Whether the term had a leader, even if no line names it.
  var isLed: Bool { !leaders.isEmpty || lowest != nil }

  /// Whether the lines contradict each other about the branch, so that an entry of this term names no single log.
  var isContested: Bool {
    guard leaders.count <= 1, starts.count <= 1 else { return true }
    guard let parent = starts.first?.parent, let lowest else { return false }
    return lowest.entry.index <= parent.index || parent.term > term
  }

  /// The end of the log that the entries of this term continue, with the lines that show it.
  func start(carriesLogs: Bool) -> (parent: LogEnd, proof: [Witness])? {
    if let link = starts.first, let parent = link.parent { return (LogEnd(parent), link.proofOfParent) }
    guard let leader = leaders.first,
      let log = self[leader.server].logs(in: self, carriesLogs: carriesLogs).first(where: \.beginsBranch)
    else { return nil }
    return (log.end, log.indexProof + [leader.witness])
  }
}

extension LogEnd {
  init(_ position: LogPosition) { self.init(index: .known(position.index), term: .known(position.term)) }
}
