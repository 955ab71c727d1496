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
  }

  private static let variableNames = [
    "committed", "immediatelyCommitted", "committedEntries", "committedSet", "commits",
  ].map { SpecWord($0) }
  private static let commitTermFields = ["commitTerm", "committedTerm", "cterm"].map { SpecWord($0) }

  private let variable: String
  private var known: Set<LogPosition> = []

  /// Nil if the servers have a commit index, or the state has no history variable.
  init?(first state: SpecState, _ reading: SpecReading) {
    let names = state.variables.keys.sorted().filter {
      Self.variableNames.contains(SpecWord($0)) && state.variables[$0]?.elements != nil
    }
    guard reading.layout.places[.commitIndex] == nil, let name = names.first else { return nil }
    variable = name
    known = Set(commits(in: state, reading).map(\.entry))
  }

  /// The commits that a state adds, each with the leader that made it.
  mutating func newCommits(
    in state: SpecState, _ servers: [(name: String, server: SpecServer)], _ reading: SpecReading
  ) -> [(name: String, server: SpecServer, entry: LogPosition)] {
    var result: [(name: String, server: SpecServer, entry: LogPosition)] = []
    for commit in commits(in: state, reading).sorted(by: { $0.entry.index > $1.entry.index }) {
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

  private func commits(in state: SpecState, _ reading: SpecReading) -> [Commit] {
    (state.variables[variable]?.elements ?? []).compactMap { Self.commit($0, reading) }
  }

  /// Reads `<<index, term>>`, `<<index, term, commitTerm>>`, `[index, term]` or `[entry, term]`.
  private static func commit(_ value: SpecValue, _ reading: SpecReading) -> Commit? {
    let termFields = reading.vocabulary.entryFields[.term] ?? []
    if let entry = value["entry"].flatMap({ commit($0, reading) }) {
      return Commit(entry: entry.entry, term: term(value.field(commitTermFields + termFields)))
    }
    var parts = [reading.indexField(of: value).map { SpecValue.integer($0) }, value.field(termFields)]
    parts.append(value.field(commitTermFields))
    if case .sequence(let values) = value, (2...3).contains(values.count) {
      parts = [values[0], values[1], values.count == 3 ? values[2] : nil]
    }
    guard let number = parts[0]?.integer, let index = reading.index(number), let entryTerm = term(parts[1])
    else { return nil }
    return Commit(entry: LogPosition(term: entryTerm, index: index), term: term(parts[2]))
  }

  private static func term(_ value: SpecValue?) -> Term? {
    guard let number = value?.integer, let term = UInt64(exactly: number) else { return nil }
    return Term(term)
  }
}

extension SpecServer {
  fileprivate func holds(_ entry: LogPosition) -> Bool { log?[entry.index]?.term == .known(entry.term) }
}
