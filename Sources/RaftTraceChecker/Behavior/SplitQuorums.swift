import SafetyRules

/// Two clashing decisions whose quorums share no server, and the changes of configuration between them (Raft §6).
struct SplitQuorums {
  private typealias Act = BehaviorIndex.Act

  /// The later decision.
  let step: Int
  let changes: [BehaviorIndex.Act]

  /// - Parameter decisions: those of a `Dependence`: a commit, two elections of one term, and a later election.
  init?(_ decisions: [Witness], in index: BehaviorIndex) {
    let elections = decisions.compactMap { line in
      index.elections.values.joined().first {
        $0.step == index.step(at: line.position) && $0.server == line.server && line.committedEntry == nil
      }
    }
    var pairs: [(earlier: Act, supporters: [ServerID], election: Act)] = []
    if elections.count > 1, elections[0].term == elections[1].term {
      let rivals = elections.prefix(2).sorted { $0.step < $1.step }
      pairs.append((rivals[0], index.supporters(of: rivals[0]), rivals[1]))
    }
    if let entry = decisions.first?.committedEntry, let commit = index.firstCommits[entry],
      let election = elections.last, election.term > entry.term
    {
      let copies = (index.copies[entry] ?? []).filter { $0.step <= commit.step && $0.term <= commit.term }
      pairs.append((commit, copies.map(\.server), election))
    }
    let splits = pairs.compactMap { earlier, supporters, election -> (step: Int, changes: [Act])? in
      let voters = index.supporters(of: election)
      let others = voters.filter { !supporters.contains($0) }
      let needsNoCommonServer =
        others == voters || index.support(forElection: election, by: others) != .contradicted
      let changes = index.reconfigurations(between: earlier, and: election).map(\.act)
      return needsNoCommonServer && !changes.isEmpty ? (max(earlier.step, election.step), changes) : nil
    }
    guard let first = splits.map(\.step).min() else { return nil }
    step = first
    changes = splits.flatMap(\.changes)
  }

  /// The wrong changes among them.
  func suspects(among findings: [Finding], in index: BehaviorIndex) -> [Finding] {
    let wrong = findings.filter { $0.changesMembership && changes.map(\.step).contains(index.step(of: $0)) }
    let direct = wrong.filter { !$0.breaks(.changeNeedsOwnCommit) }
    guard direct.isEmpty else { return direct }
    // That rule keeps a leader from missing the change of an earlier one.
    return wrong.last { finding in changes.contains { $0.server != finding.server } }.asList
  }
}

extension Witness {
  /// The last entry that the line commits.
  var committedEntry: LogPosition? {
    guard case .committed(let index, let term) = statement else { return nil }
    return term.value.map { LogPosition(term: $0, index: index) }
  }
}
