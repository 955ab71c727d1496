import TraceEvents

/// Reads commits from a history variable, for specifications whose servers have no commit index.
///
/// The variable is a set of entries. It does not say who committed an entry, so a commit is reported only if exactly one leader
/// can have made it.
struct SpecCommitHistory {
  /// An element of the variable.
  private struct Commit {
    var entry: LogPosition
    /// The term in which the entry was committed, if the element states it.
    var term: Term?
    /// The other reading of a tuple, with the term before the index; nil for a record.
    var swapped: LogPosition?
  }

  private static let variableNames = [
    "committed", "immediatelyCommitted", "committedEntries", "committedSet", "commits",
  ].map { SpecWord($0) }
  private static let commitTermFields = ["commitTerm", "committedTerm", "cterm"].map { SpecWord($0) }

  let variable: String
  /// The elements of earlier states, each read with the index first.
  private var seen: Set<LogPosition> = []
  /// The entries that are committed.
  private var known: Set<LogPosition> = []
  /// Whether tuples have the term before the index; nil until a tuple fits the logs in only one order.
  private var hasTermFirst: Bool?

  /// Nil if the servers have a commit index, or the state has no history variable.
  init?(first state: SpecState, _ reading: SpecReading) {
    let names = state.variables.keys.sorted().filter {
      Self.variableNames.contains(SpecWord($0)) && state.variables[$0]?.elements != nil
    }
    guard reading.layout.places[.commitIndex] == nil, let name = names.first else { return nil }
    variable = name
    seen = Set(commits(in: state, reading).map(\.entry))
  }

  /// The commits that a state adds, each with the leader that made it.
  mutating func newCommits(in state: SpecState, _ servers: SpecServers, _ reading: SpecReading) -> [(
    name: String, server: SpecServer, entry: LogPosition
  )] {
    var result: [(name: String, server: SpecServer, entry: LogPosition)] = []
    let elements = commits(in: state, reading).filter { !seen.contains($0.entry) }
    seen.formUnion(elements.map(\.entry))
    for element in elements { inferOrder(from: element, servers.map { $0.server }) }
    for commit in elements.compactMap(ordered).sorted(by: { $0.entry.index > $1.entry.index }) {
      guard known.insert(commit.entry).inserted else { continue }
      let holders = servers.filter { $0.server.holds(commit.entry) }
      // An entry before a committed one was committed with it.
      let isImplied = known.contains { later in
        later.index > commit.entry.index && holders.contains { $0.server.holds(later) }
      }
      let leaders = holders.filter {
        $0.server.role == .known(.leader) && $0.server.currentTerm.agrees(with: Observed(commit.term))
      }
      guard !isImplied, leaders.count == 1 else { continue }
      result.append((leaders[0].name, leaders[0].server, commit.entry))
    }
    return result
  }

  /// Decides the order within tuples if the logs hold an entry for only one of the two readings.
  private mutating func inferOrder(from commit: Commit, _ servers: [SpecServer]) {
    guard hasTermFirst == nil, let swapped = commit.swapped else { return }
    let fitsTermFirst = servers.contains { $0.holds(swapped) }
    if fitsTermFirst != servers.contains(where: { $0.holds(commit.entry) }) { hasTermFirst = fitsTermFirst }
  }

  /// The commit in the order that this specification uses; nil if the order matters and is unknown.
  private func ordered(_ commit: Commit) -> Commit? {
    guard let swapped = commit.swapped, swapped != commit.entry else { return commit }
    return hasTermFirst.map { Commit(entry: $0 ? swapped : commit.entry, term: commit.term) }
  }

  private func commits(in state: SpecState, _ reading: SpecReading) -> [Commit] {
    (state.variables[variable]?.elements ?? []).compactMap { Self.commit($0, reading) }
  }

  /// Reads `<<index, term>>`, `<<index, term, commitTerm>>`, `[index, term]` or `[entry, term]`; a tuple may begin with the term.
  private static func commit(_ value: SpecValue, _ reading: SpecReading) -> Commit? {
    let termFields = reading.vocabulary.entryFields[.term] ?? []
    if let entry = value["entry"].flatMap({ commit($0, reading) }) {
      return Commit(
        entry: entry.entry, term: term(value.field(commitTermFields + termFields)), swapped: entry.swapped)
    }
    var parts = [reading.indexField(of: value).map { SpecValue.integer($0) }, value.field(termFields)]
    parts.append(value.field(commitTermFields))
    var swapped: LogPosition?
    if case .sequence(let values) = value, (2...3).contains(values.count) {
      if let index = values[1].integer.flatMap({ reading.index($0) }), let entryTerm = term(values[0]) {
        swapped = LogPosition(term: entryTerm, index: index)
      }
      parts = [values[0], values[1], values.count == 3 ? values[2] : nil]
    }
    guard let number = parts[0]?.integer, let index = reading.index(number), let entryTerm = term(parts[1])
    else { return nil }
    return Commit(entry: LogPosition(term: entryTerm, index: index), term: term(parts[2]), swapped: swapped)
  }

  private static func term(_ value: SpecValue?) -> Term? {
    guard let number = value?.integer, let term = UInt64(exactly: number) else { return nil }
    return Term(term)
  }
}

extension SpecServer {
  fileprivate func holds(_ entry: LogPosition) -> Bool { log?[entry.index]?.term == .known(entry.term) }
}
