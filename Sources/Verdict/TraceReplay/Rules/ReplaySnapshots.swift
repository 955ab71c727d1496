import TraceCore

/// Snapshots: they cover only committed entries, and are installed only from a leader.
///
/// Raft §7 and Figure 13.
extension Replay {
  private static let receivedSnapshotMaximum = 16

  /// Takes in a snapshot that a leader has sent.
  mutating func expect(_ snapshot: Snapshot, _ s: Int) {
    servers[s].pendingSnapshot = snapshot
    servers[s].restore(through: snapshot.lastIncludedIndex)
    servers[s].receivedSnapshots.removeAll { $0.lastIncludedIndex == snapshot.lastIncludedIndex }
    servers[s].receivedSnapshots.append(snapshot)
    if servers[s].receivedSnapshots.count > Self.receivedSnapshotMaximum {
      servers[s].receivedSnapshots.removeFirst()
    }
  }

  /// Lets an earlier snapshot explain a line that shows it to be installed.
  mutating func resumeSnapshot(_ line: ReplayLine) {
    let (s, shown) = (line.slot, line.event.observation)
    var index: LogIndex?
    if case .snapshotInstalled(let snapshot) = line.event.kind {
      index = snapshot.lastIncludedIndex
    } else if !line.kinds.showsLogs {
      index = shown.snapshotIndex.value ?? shown.commitIndex.value
    }
    guard let k = servers[s].receivedSnapshots.firstIndex(where: { $0.lastIncludedIndex == index }) else {
      return
    }
    let snapshot = servers[s].receivedSnapshots.remove(at: k)
    guard servers[s].pendingSnapshot != snapshot else { return }
    servers[s].pendingSnapshot = snapshot
    servers[s].lateSnapshotIndex = max(servers[s].lateSnapshotIndex, snapshot.lastIncludedIndex)
    // If no event marks the installation, it may have preceded the last request.
    if !line.kinds.showsLogs {
      servers[s].hasUnknownEffect = true
      servers[s].following.isWhole = false
    }
  }

  mutating func take(_ snapshot: Snapshot, _ line: ReplayLine) {
    let s = line.slot
    let index = snapshot.lastIncludedIndex
    servers[s].snapshotFloor = max(servers[s].snapshotFloor, index)
    findings.tested()
    if let commit = commitIndex(at: line), index > max(commit, servers[s].restoredIndex) {
      return findings.refute(
        line, .tookSnapshot(snapshot),
        [NearMiss(of: .snapshotIsCommitted, expected: .index(commit), found: .index(index))],
        because: [servers[s].lines.commit])
    }
    if line.kinds.showsLogs, let term = snapshot.lastIncludedTerm.value,
      servers[s].log.contains(term, at: index) == false
    {
      let own = servers[s].log.term(at: index).map { ReplayValue.term($0) }
      let miss = NearMiss(of: .snapshotIsOwn, expected: own, found: .term(term))
      findings.refute(line, .tookSnapshot(snapshot), [miss], because: [servers[s].lines.log])
    }
  }

  mutating func install(_ snapshot: Snapshot, _ line: ReplayLine) {
    let s = line.slot
    let index = snapshot.lastIncludedIndex
    let floor = max(servers[s].commitFloor, servers[s].snapshotFloor)
    findings.tested()
    if line.dialect.showsMessages, servers[s].term != nil, !servers[s].mayFollowUnseenCause,
      servers[s].pendingSnapshot?.lastIncludedIndex != index
    {
      let sent = servers[s].pendingSnapshot.map { ReplayValue.index($0.lastIncludedIndex) }
      let miss = NearMiss(of: .installIsExplained, expected: sent, found: .index(index))
      findings.refute(line, .installedSnapshot(snapshot), [miss], because: [causeWitness(s)])
    } else if index < floor {
      let miss = NearMiss(of: .commitDoesNotFall, expected: .index(floor), found: .index(index))
      findings.refute(
        line, .installedSnapshot(snapshot), [miss], because: [servers[s].lines.commit, causeWitness(s)])
    }
    servers[s].snapshotFloor = max(servers[s].snapshotFloor, index)
    servers[s].restore(through: index)
    replaceLog(by: snapshot, line)
    guard line.event.observation.moment == .before else { return }
    servers[s].commitIndex = nil
    servers[s].lastApplied = nil
  }

  /// Keeps the entries after the snapshot if the log agrees with it, and discards them otherwise.
  private mutating func replaceLog(by snapshot: Snapshot, _ line: ReplayLine) {
    let s = line.slot
    let index = snapshot.lastIncludedIndex
    let term = snapshot.lastIncludedTerm.value
    switch servers[s].log.contains(term, at: index) {
    case true?: break
    case false?: servers[s].log = ReplayedLog(last: index, term: term)
    case nil:
      let isAfter = line.event.observation.moment == .after
      let shown = isAfter ? line.event.observation.lastHeldIndex : nil
      servers[s].log =
        shown.map { ReplayedLog(last: $0, term: line.event.observation.lastLogTerm.value) } ?? .unknown
      if let term { servers[s].log.learn(term, at: index) }
    }
  }
}
