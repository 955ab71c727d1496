import TraceCore

/// The violations that only whole logs show, because the properties compare the ends of logs and the entries of one event.
extension BehaviorIndex {
  var violationsInLogs: [Violation] { [mismatchedLogs, incompleteLeader, rivalCommits].compactMap(\.self) }

  private var mismatchedLogs: Violation? {
    var first: [LogPosition: (previous: Term, witness: Witness)] = [:]
    for change in changes.joined() where change.before.log != change.after.log {
      let log = change.after.log ?? []
      for (before, entry) in zip(log, log.dropFirst()) {
        guard let position = entry.position.value, let previous = before.term.value,
          first[position]?.previous != previous
        else { continue }
        let line = witness(change.step, change.id, .entryFollows(entry, prevTerm: previous))
        guard let other = first[position] else {
          first[position] = (previous, line)
          continue
        }
        // A specification may replace a log entry by entry, so an old entry after a new one proves nothing.
        guard change.before.entry(at: entry.index) != entry
        else { continue }
        return Violation(
          property: .logMatching, group: group,
          clash: .predecessorsDiffer(position, other.previous, previous),
          witnesses: [other.witness, line])
      }
    }
    return nil
  }

  private var incompleteLeader: Violation? {
    let commits = firstCommits.filter { self[$0.value]?.has(.leader) == true }.sorted { $0.key < $1.key }
    for election in elections.values.joined().sorted(by: { ($0.step, $0.server) < ($1.step, $1.server) }) {
      guard let leader = self[election],
        let (entry, commit) = commits.first(where: { $0.value.term < election.term && leader.lacks($0.key) })
      else { continue }
      let end = LogEnd(index: leader.observation.lastLogIndex, term: leader.observation.lastLogTerm)
      return Violation(
        property: .leaderCompleteness, group: group,
        clash: .leaderLacksCommitted(
          leader: leader.id, election.term, end, committed: entry.index, entryTerm: .known(entry.term),
          by: commit.term),
        witnesses: [
          witness(commit.step, commit.server, .committed(entry.index, entryTerm: .known(entry.term))),
          witness(election.step, leader.id, .becameLeader(election.term)),
        ])
    }
    return nil
  }

  /// Two leaders commit different entries at one index, which need not be the last that either commits.
  private var rivalCommits: Violation? {
    let commits = firstCommits.filter { self[$0.value]?.has(.leader) == true }
      .sorted { ($0.value.step, $0.key) < ($1.value.step, $1.key) }
    var first: [LogIndex: (entry: LogEntry, witness: Witness)] = [:]
    for (position, commit) in commits {
      let entry = LogEntry(index: position.index, term: .known(position.term))
      let line = witness(commit.step, commit.server, .committed(entry.index, entryTerm: entry.term))
      guard let other = first.updateValue((entry, line), forKey: entry.index) else { continue }
      return Violation(
        property: .stateMachineSafety, group: group,
        clash: .differentEntriesCommitted(entry.index, other.entry, entry), witnesses: [other.witness, line])
    }
    return nil
  }

  private func witness(_ step: Int, _ server: ServerID, _ statement: Statement) -> Witness {
    Witness(position: states[step].position, server: server, statement: statement)
  }
}
