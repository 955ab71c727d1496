import SafetyRules
import TraceCore

/// The commits whose quorum may include a server that did not have the entry on disk.
///
/// Raft Figure 2 (persistent state) · dissertation §10.2.1.
///
/// The evidence is a lower `durableIndex` at the commit or after it, a restart without the entry, or the absence of a `persisted`
/// event. A follower is compared with the moment of the commit, which is possible only in an ordered trace.
struct UnwrittenCommits {
  /// A counted server that is not known to have had the entry on disk.
  fileprivate struct Replica {
    var server: ServerID
    var slot: Int
    /// The server's last line about its disk before the commit; evidence only if it logs every write.
    var lastWrite: Witness?
    /// A line at or after the commit that shows the entry missing from the disk.
    var proof: Witness?
    /// Whether a later line can still be such a proof.
    var isWatched = true
  }

  fileprivate struct Commit {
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

  fileprivate static let openMaximum = 8
  fileprivate static let closedMaximum = 20

  /// The latest commits that have a watched replica.
  fileprivate var open: [Commit] = []
  fileprivate var proven: [Commit] = []
  /// Those that lack a quorum only if their servers log every write.
  fileprivate var presumed: [Commit] = []

  func contradictions(_ replay: Replay) -> [PropertyFinding] {
    func evidence(against replica: Replica) -> Witness? {
      replica.proof
        ?? (replay.servers.lasting[replica.slot].promises.disk.logsEveryWrite ? replica.lastWrite : nil)
    }
    let commits = (proven + presumed + open).sorted {
      ($0.backing.term, $0.index) < ($1.backing.term, $1.index)
    }
    return commits.compactMap { commit in
      let backing = commit.backing
      let mayHaveChanged = replay.shared.quorums[backing.group].mayHaveChanged(before: backing.position)
      guard
        let voters = commit.votersWithoutQuorum(replay.symbols, lacking: { evidence(against: $0) != nil }),
        !(commit.assumesConfiguration && mayHaveChanged)
      else { return nil }
      let missing = commit.replicas.compactMap(evidence)
      let stored = voters.count { voter in backing.includes(voter) && !missing.contains { $0.server == voter }
      }
      // After a restart the disk may be at fault instead of the commit, and a leader cannot see its followers' disks.
      let isLeadersFault = missing.allSatisfy { $0.server == backing.server && !$0.statement.isStart }
      let isProven = commit.votersWithoutQuorum(replay.symbols) { $0.proof != nil } != nil
      return PropertyFinding(
        group: backing.group,
        clash: .committedWithoutQuorum(
          backing.server, commit.index, backing.term, acknowledgements: stored, voters: voters.count),
        witnesses: (commit.lines + missing).sorted { $0.position < $1.position },
        blamed: isLeadersFault ? backing.position : nil,
        excuse: commit.assumesConfiguration ? .membershipChanged : isProven ? nil : .writesAreNotLogged)
    }
  }
}

extension Step {
  /// An acknowledgement may be logged while it waits for its write, but must not arrive before it.
  func checkStored(through index: LogIndex, by follower: ServerID, in term: Term, _ delivery: Witness) {
    guard isComplete, let slot = slot(of: follower), let limit = withServer(slot, { $0.promises.disk.limit }),
      limit.index < index, let promise = withServer(slot, { $0.promises.held })
    else { return }
    let isStanding = promise.term == term && promise.kind == .acknowledged && promise.restart == nil
    guard isStanding, promise.index >= index, withServer(slot, { $0.following.term }) == term,
      !withServer(slot, { $0.promises.disk.hasUnloggedWrite })
    else { return }
    let miss = NearMiss(of: .acknowledgesOnlyStored, expected: .index(limit.index), found: .index(index))
    let accepted = withProcess(slot, { $0.applied.accepted })
    let response = accepted.last { $0.request.value.body.reachedIndex == index }?.response ?? promise.witness
    let refutation = Refutation(
      group: event.group, server: follower, position: response.position, shown: response.statement,
      nearMisses: [miss], causes: [limit.witness, delivery])
    record(Finding(refutation: refutation).provided(.logsEveryWrite(slot: slot)))
  }

  /// Takes in a commit that has enough acknowledgements.
  func watchWrites(for backing: Backing, _ index: LogIndex, _ k: Int) {
    let counted = ([event.server] + backing.supporters.map(\.server)).uniqued
    let replicas = counted.compactMap { server -> UnwrittenCommits.Replica? in
      let isComparable = !dialect.reusesIdentities && group.slots[server]?.count == 1
      guard let slot = server == event.server ? slot : isComparable ? slot(of: server) : nil,
        withServer(slot, { $0.key?.file }) == event.position.file
      else { return nil }
      let limit = withServer(slot, { $0.promises.disk.limit })
      return limit?.index ?? .zero < index
        ? .init(server: server, slot: slot, lastWrite: limit?.witness) : nil
    }
    let commit = UnwrittenCommits.Commit(
      backing: backing, index: index,
      lines: [server.campaigns[k].leads, event.witness(ofCommit: index)].compactMap(\.self),
      assumesConfiguration: !showsConfiguration, replicas: replicas)
    guard commit.votersWithoutQuorum(symbols, lacking: { _ in true }) != nil else { return }
    group.unwritten.open.append(commit)
    if group.unwritten.open.count > UnwrittenCommits.openMaximum { close(0) }
  }

  func followDisk() {
    server.promises.disk.consider(event)
    for i in group.unwritten.open.indices.reversed() {
      guard let k = group.unwritten.open[i].replicas.firstIndex(where: { $0.slot == slot && $0.isWatched })
      else { continue }
      let index = group.unwritten.open[i].index
      let term = group.unwritten.open[i].backing.term
      examine(&group.unwritten.open[i].replicas[k], for: index, of: term)
      if !group.unwritten.open[i].replicas.contains(where: \.isWatched) { close(i) }
    }
  }

  /// The log on disk only grows until entries are replaced, so an entry that is missing now was missing at the commit.
  private func examine(_ replica: inout UnwrittenCommits.Replica, for index: LogIndex, of term: Term) {
    if event.isStart {
      // A last index of 0 alone could hide a snapshot, but not if the server logs writes and has logged none.
      let isEmpty =
        state.lastLogIndex == .known(.zero) && replica.lastWrite != nil && server.promises.disk.logsWrites
      // A server that starts in term 0 may have been wiped, which is a different fault.
      let hasDisk = state.currentTerm.value.isKnownAbove(.zero)
      if hasDisk, event.recoveredIndex.map({ $0 < index }) ?? isEmpty { replica.proof = event.startWitness }
    } else if !event.mayWriteOrReplace(index, of: term) {
      guard let durable = state.durableIndex.value else { return }
      if max(durable, state.snapshotIndex.value ?? .zero) < index {
        replica.proof = event.diskWitness(through: durable)
      }
    }
    replica.isWatched = false
  }

  private func close(_ i: Int) {
    let commit = group.unwritten.open.remove(at: i)
    let mayLack = { [self] (replica: UnwrittenCommits.Replica) in
      replica.proof != nil
        || replica.lastWrite != nil && !withServer(replica.slot, { $0.promises.disk.hasUnloggedWrite })
    }
    if commit.votersWithoutQuorum(symbols, lacking: { $0.proof != nil }) != nil {
      if group.unwritten.proven.count < UnwrittenCommits.closedMaximum {
        group.unwritten.proven.append(commit)
      }
    } else if group.unwritten.presumed.count < UnwrittenCommits.closedMaximum,
      commit.votersWithoutQuorum(symbols, lacking: mayLack) != nil
    {
      group.unwritten.presumed.append(commit)
    }
  }
}

extension TraceEvent {
  /// Whether the event may write, remove or replace the entry that the leader of a term committed at an index.
  fileprivate func mayWriteOrReplace(_ index: LogIndex, of term: Term) -> Bool {
    switch kind {
    case .persisted(let write): write.lastLogIndex.value.mayBeAtLeast(index)
    case .entriesAppended(let batch): (batch.entries.first?.index).mayBeAtMost(index)
    case .logTruncated(let first): first <= index
    case .snapshotTaken(let snapshot): snapshot.lastIncludedIndex >= index
    case .snapshotInstalled: true
    case .messageReceived(let message): message.body.comesFromLeader && message.term != .known(term)
    default: false
    }
  }
}
