/// An acknowledgement that arrives, and each copy that a commit counts, is on disk.
///
/// Raft Figure 2 (persistent state) · dissertation §10.2.1.
struct DiskWrites: StepReader {
  let step: ReplayedStep
  private var peers: Peers { Peers(step: step) }

  /// An acknowledgement may be logged while it waits for its write, but must not arrive before it.
  func checkStored(through index: LogIndex, by follower: ServerID, in term: Term, _ delivery: Witness) {
    guard isComplete, let slot = peers.slot(of: follower),
      let limit = peers.server(in: slot).promises.disk.limit,
      limit.index < index, let promise = peers.server(in: slot).promises.held
    else { return }
    let isStanding = promise.term == term && promise.kind == .acknowledged && promise.restart == nil
    guard isStanding, promise.index >= index, peers.server(in: slot).following.term == term,
      !peers.server(in: slot).promises.disk.hasUnloggedWrite
    else { return }
    let miss = Values.breaks(.acknowledgesOnlyStored, expected: .index(limit.index), found: .index(index))
    let accepted = peers.acceptedRequests(of: slot)
    let response = accepted.last { $0.request.value.body.reachedIndex == index }?.response ?? promise.witness
    let refutation = Finding(
      group: event.group,
      step: Witness(position: response.position, server: follower, statement: response.statement),
      values: miss, causes: [limit.witness, delivery])
    recorder.record(PendingRefutation(refutation: refutation).provided(.logsEveryWrite(slot: slot)))
  }

  /// Takes in a commit that has enough acknowledgements.
  func watchWrites(for backing: Backing, _ index: LogIndex, _ k: Int) {
    let counted = ([event.server] + backing.supporters.map(\.server)).uniqued
    let replicas = counted.compactMap { server -> UnwrittenCommits.Replica? in
      let isComparable = !dialect.reusesIdentities && group.slots[server]?.count == 1
      guard let slot = server == event.server ? slot : isComparable ? peers.slot(of: server) : nil,
        peers.server(in: slot).recording.key?.file == event.position.file
      else { return nil }
      let limit = peers.server(in: slot).promises.disk.limit
      return limit?.index ?? .zero < index
        ? .init(server: server, slot: slot, lastWrite: limit?.witness) : nil
    }
    let commit = UnwrittenCommits.Commit(
      backing: backing, index: index,
      lines: [lasting.campaigns[k].leads, event.witness(ofCommit: index)].compactMap(\.self),
      assumesConfiguration: !Configurations(step: step).isCertain, replicas: replicas)
    guard commit.votersWithoutQuorum(symbols, lacking: { _ in true }) != nil else { return }
    shared.unwritten.open.append(commit)
    if shared.unwritten.open.count > UnwrittenCommits.openMaximum { close(0) }
  }

  func followDisk() {
    lasting.promises.disk.consider(event)
    for i in shared.unwritten.open.indices.reversed() {
      guard let k = shared.unwritten.open[i].replicas.firstIndex(where: { $0.slot == slot && $0.isWatched })
      else { continue }
      let index = shared.unwritten.open[i].index
      let term = shared.unwritten.open[i].backing.term
      examine(&shared.unwritten.open[i].replicas[k], for: index, of: term)
      if !shared.unwritten.open[i].replicas.contains(where: \.isWatched) { close(i) }
    }
  }

  /// The log on disk only grows until entries are replaced, so an entry that is missing now was missing at the commit.
  private func examine(_ replica: inout UnwrittenCommits.Replica, for index: LogIndex, of term: Term) {
    if event.isStart {
      // A last index of 0 alone could hide a snapshot, but not if the server logs writes and has logged none.
      let isEmpty =
        state.lastLogIndex == .known(.zero) && replica.lastWrite != nil && lasting.promises.disk.logsWrites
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
    let commit = shared.unwritten.open.remove(at: i)
    let mayLack = { [self] (replica: UnwrittenCommits.Replica) in
      replica.proof != nil
        || replica.lastWrite != nil && !peers.server(in: replica.slot).promises.disk.hasUnloggedWrite
    }
    if commit.votersWithoutQuorum(symbols, lacking: { $0.proof != nil }) != nil {
      if shared.unwritten.proven.count < UnwrittenCommits.closedMaximum {
        shared.unwritten.proven.append(commit)
      }
    } else if shared.unwritten.presumed.count < UnwrittenCommits.closedMaximum,
      commit.votersWithoutQuorum(symbols, lacking: mayLack) != nil
    {
      shared.unwritten.presumed.append(commit)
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
