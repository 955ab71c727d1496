import SafetyRules

/// The commits whose quorum may include a server that did not have the entry on disk.
///
/// Raft Figure 2 (persistent state) · dissertation §10.2.1.
///
/// The evidence is a lower `durableIndex` at the commit or after it, a restart without the entry, or the absence of a `persisted`
/// event. A follower is compared with the moment of the commit, which is possible only in an ordered trace.
struct UnwrittenCommits {
  /// A counted server that is not known to have had the entry on disk.
  struct Replica {
    var server: ServerID
    var slot: Int
    /// The server's last line about its disk before the commit; evidence only if it logs every write.
    var lastWrite: Witness?
    /// A line at or after the commit that shows the entry missing from the disk.
    var proof: Witness?
    /// Whether a later line can still be such a proof.
    var isWatched = true
  }

  struct Commit {
    var backing: Backing
    var index: LogIndex
    var lines: [Witness]
    /// Whether the configuration comes from an earlier line, and so applies only if the membership has not changed.
    var assumesConfiguration: Bool
    var replicas: [Replica]

    func votersWithoutQuorum(_ symbols: TraceSymbols, lacking: (Replica) -> Bool) -> [ServerID]? {
      InternedVoters(backing.configurations, symbols).votersLacking(entryOf: backing.term) { server in
        backing.includes(server) && !replicas.contains { $0.server == server && lacking($0) }
      }
    }
  }

  static let openMaximum = 8
  static let closedMaximum = 20

  /// The latest commits that have a watched replica.
  var open: [Commit] = []
  var proven: [Commit] = []
  /// Those that lack a quorum only if their servers log every write.
  var presumed: [Commit] = []

  /// `check --follow` announces a finding with a premise as a suspicion, which later lines may withdraw.
  func contradictions(_ replay: Replay) -> [Finding] {
    func evidence(against replica: Replica) -> Witness? {
      replica.proof
        ?? (replay.run.servers[replica.slot].promises.disk.logsEveryWrite ? replica.lastWrite : nil)
    }
    let commits = (proven + presumed + open).sorted {
      ($0.backing.term, $0.index) < ($1.backing.term, $1.index)
    }
    return commits.compactMap { commit in
      let backing = commit.backing
      let mayHaveChanged = replay.run.quorums[backing.group].mayHaveChanged(before: backing.position)
      guard
        let voters = commit.votersWithoutQuorum(replay.symbols, lacking: { evidence(against: $0) != nil }),
        !(commit.assumesConfiguration && mayHaveChanged)
      else { return nil }
      let missing = commit.replicas.compactMap(evidence)
      let stored = Values.Tally(among: voters) { voter in
        backing.includes(voter) && !missing.contains { $0.server == voter }
      }
      // After a restart the disk may be at fault instead of the commit, and a leader cannot see its followers' disks.
      let isLeadersFault = missing.allSatisfy { $0.server == backing.server && !$0.statement.isStart }
      let isProven = commit.votersWithoutQuorum(replay.symbols) { $0.proof != nil } != nil
      var found = Finding(
        .fewCopies(commit.index, stored),
        in: backing.group, (commit.lines + missing).sorted { $0.position < $1.position },
        blaming: isLeadersFault ? backing.position : nil
      ).taken(by: backing.server, in: backing.term)
      if commit.assumesConfiguration { found.premises.insert(.fixedVoters) }
      if !isProven { found.premises.insert(.everyWrite) }
      return found
    }
  }
}
