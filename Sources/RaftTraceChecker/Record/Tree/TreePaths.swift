/// A finished tree of entries, which says what each log holds and which entries are committed.
///
/// Filling in a log from the tree assumes Log Matching, so no path leads through a branch that is contested.
final class TreePaths {
  /// A commit, with the term of its entry if the tree gives it.
  struct Committed {
    let commit: Commit
    let term: Term?

    var index: LogIndex { commit.index }
    var entry: LogEntry {
      let held = commit.origin?.entry
      return LogEntry(
        index: index, term: Observed(term),
        payload: term == nil && held?.index == index ? held?.payload ?? .unknown : .unknown)
    }
  }

  /// How a branch hangs in the tree.
  private struct Node {
    /// The lowest index that is known to be on the branch.
    var first: LogIndex
    var parent: LogPosition?
    /// An ancestor by which a search takes a logarithmic number of steps (Myers' skew-binary jumps).
    var jump: LogPosition?
    var depth = 0
  }

  private struct Question: Hashable {
    var entry: LogEntry
    var basis: Commit.Basis
  }

  let group: GroupID
  let habits: RecordingHabits
  var answers: [Term: Cited<ClientOperation>] { tree.answers }
  /// By term.
  let branches: [Branch]
  /// In the order of their lines.
  private(set) var commits: [Committed] = []
  private let tree: EntryTree
  private var nodes: [Term: Node] = [:]
  /// The highest commit with each bound.
  private var highestCommits: [Term: LogIndex] = [:]
  /// The latest term whose leader may have committed an entry; 0 if there is none.
  private var latestCommitters: [Question: Term] = [:]

  init(_ tree: EntryTree, of group: GroupID, _ habits: RecordingHabits = RecordingHabits()) {
    self.tree = tree
    self.group = group
    self.habits = habits
    branches = tree.branches.keys.sorted().map { tree[$0] }
    let all = tree.allCommits
    for branch in branches where !all.isEmpty && !branch.isContested { nodes[branch.term] = node(of: branch) }
    for commit in all {
      if let bound = commit.sort.bound {
        highestCommits[bound] = max(highestCommits[bound] ?? .zero, commit.index)
      }
    }
    commits = all.map { commit in
      if let term = commit.ownTerm { return Committed(commit: commit, term: term) }
      let found = commit.sort.place.term.flatMap { descend(from: $0, to: commit.index) }
      return Committed(commit: commit, term: found?.index == commit.index ? found?.term : nil)
    }
  }

  /// The entry at an index in the log with that end, or else the nearest known entry after it.
  func entry(at index: LogIndex, inLogEnding end: LogPosition) -> LogPosition {
    end.index <= index ? end : descend(from: end.term, to: index) ?? end
  }

  /// The lines that lead from the end of a log to the result of `entry(at:inLogEnding:)`.
  func proof(ofEntryAt index: LogIndex, inLogEnding end: LogPosition) -> [Witness] {
    end.index <= index ? [] : proof(from: end.term, to: index)
  }

  /// The lines that show which entry is committed, and last the commit itself.
  func proof(of committed: Committed) -> [Witness] {
    let commit = committed.commit
    let origin = [commit.origin?.witness].compactMap(\.self)
    guard commit.ownTerm == nil, let term = committed.term, let branch = commit.sort.place.term else {
      return origin + [commit.line]
    }
    var line = commit.line
    if case .committed(let index, _) = line.statement {
      line.statement = .committed(index, entryTerm: .known(term))
    }
    return proof(from: branch, to: commit.index) + origin + [line]
  }

  func electedLogs(of leader: Branch.Leader, in branch: Branch) -> [ElectedLog] {
    branch[leader.server].logs(in: branch, carriesLogs: habits.recordsAppends)
  }

  /// Whether a log holds an entry; nil if the lines do not decide it.
  func holds(_ log: ElectedLog, _ entry: LogEntry) -> Bool? {
    if let last = log.end.index.value, last < entry.index { return false }
    if log.end.index == .known(entry.index), !log.lastPayload.agrees(with: entry.payload) { return false }
    guard let term = entry.term.value, let lastTerm = log.end.term.value else { return nil }
    if lastTerm < term { return false }
    guard let last = log.end.index.value else { return nil }
    let end = LogPosition(term: lastTerm, index: last)
    let own = log.isPath && lastTerm > term ? self.entry(at: entry.index, inLogEnding: end) : end
    if own.term == term { return log.isExact ? true : nil }
    return log.isPath && (own.index == entry.index || own.term < term) ? false : nil
  }

  /// Whether a server may have left its carried term without a line, and learned of a commit from the leader of this term or a later one.
  func mayBeLearned(_ entry: LogEntry, since term: Term, basis: Commit.Basis) -> Bool {
    guard basis == .earlierTerm || basis == .office && !habits.recordsStepDowns else { return false }
    let question = Question(entry: entry, basis: basis)
    let latest = latestCommitters[question] ?? branches.last { mayHaveCommitted(question, $0) }?.term ?? .zero
    latestCommitters[question] = latest
    return latest >= term
  }

  private func mayHaveCommitted(_ question: Question, _ branch: Branch) -> Bool {
    guard let leader = branch.leaders.first, leader.directness > .believed else { return branch.isLed }
    // A leader's commit has a line if that of the deposed leader has one.
    if question.basis == .office, highestCommits[branch.term] ?? .zero < question.entry.index { return false }
    return !electedLogs(of: leader, in: branch).contains { log in
      let mayHaveCreated =
        question.entry.term.agrees(with: .known(branch.term))
        && log.end.index.value ?? .zero < question.entry.index
      return !mayHaveCreated && holds(log, question.entry) == false
    }
  }

  /// The nodes of all earlier terms must exist.
  private func node(of branch: Branch) -> Node? {
    let lowest = branch.lowest?.entry.index
    guard let end = branch.start(carriesLogs: habits.recordsAppends)?.parent, let last = end.index.value,
      last < lowest ?? last.next
    else { return lowest.map { Node(first: $0) } }
    guard let term = end.term.value, term > .zero, last > .zero else { return Node(first: last.next) }
    let parent = LogPosition(term: term, index: last)
    var node = Node(first: last.next, parent: parent, jump: parent, depth: 1)
    guard let above = nodes[term], above.parent != nil else { return node }
    // The lines disagree if a branch begins after one of its entries.
    guard above.first <= last else { return Node(first: last.next) }
    node.depth = above.depth + 1
    if let middle = above.jump.flatMap({ nodes[$0.term] }), let far = middle.jump,
      above.depth - middle.depth == middle.depth - (nodes[far.term]?.depth ?? 0)
    {
      node.jump = far
    }
    return node
  }

  private func descend(from term: Term, to index: LogIndex) -> LogPosition? {
    var nearest: LogPosition?
    while nearest?.index != index, case let branch = nearest?.term ?? term, let node = nodes[branch] {
      if node.first <= index { return LogPosition(term: branch, index: index) }
      guard let parent = node.parent, let jump = node.jump else { break }
      nearest = jump.index > index ? jump : parent
    }
    return nearest
  }

  private func proof(from term: Term, to index: LogIndex) -> [Witness] {
    var steps: [[Witness]] = []
    var next: Term? = term
    while let term = next.take(), let node = nodes[term] {
      if let lowest = tree[term].lowest, lowest.entry.index <= index {
        steps.append([lowest.witness])
      } else if node.first <= index || node.parent != nil {
        steps.append(tree[term].start(carriesLogs: habits.recordsAppends)?.proof ?? [])
        if let parent = node.parent, parent.index > index { next = parent.term }
      }
    }
    return Array(steps.reversed().joined())
  }
}
