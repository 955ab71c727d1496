import RaftModel
import TraceCore

/// Finds commits whose quorum includes a server that did not have the entry on disk.
///
/// Raft Figure 2 (persistent state) · dissertation §10.2.1.
///
/// The evidence is a lower `durableIndex` at the commit or after it, a restart without the entry, or the absence of a `persisted`
/// event. An acknowledgement that is logged before the write proves nothing: it may wait in a queue. So a follower is compared
/// with the moment of the commit, which is possible only in an ordered trace.
struct UnwrittenCommits {
  /// A commit that has enough acknowledgements.
  struct Commit {
    var line: Witness
    var group: GroupID
    var index: LogIndex
    var term: Term
    var election: Witness?
    var configuration: ShownConfiguration
    /// The voters that the leader may have counted, including itself.
    var counted: [ServerID]
  }

  /// A counted server that is not known to have had the entry on disk.
  private struct Replica {
    var server: ServerID
    var slot: Int
    /// The server's last line about its disk before the commit; evidence only if it logs every write.
    var lastWrite: Witness?
    /// A line at or after the commit that shows the entry missing from the disk.
    var proof: Witness?
    /// Whether a later line can still be such a proof.
    var isWatched = true
  }

  /// A commit that lacks a quorum if none of these replicas had the entry on disk.
  private struct Suspect {
    var commit: Commit
    var replicas: [Replica]
  }

  private struct Group {
    /// The latest commits that have a watched replica.
    var open: [Suspect] = []
    var proven: [Suspect] = []
    /// Commits that lack a quorum only if their servers log every write.
    var presumed: [Suspect] = []
    /// The slot of each server; nil if it has several, because its lines are in several files.
    var slots: [ServerID: Int?] = [:]
  }

  /// The most commits of one group that are watched at a time.
  private static let openMaximum = 8

  private var disks = SlotArray<DiskState>(DiskState())
  private var groups = SlotArray<Group>(Group())
  private var groupCount = 0
  private var isRegistered = SlotArray<Bool>(false)
  /// The file of each slot: only the lines of one file are ordered against each other.
  private var files = SlotArray<FileID?>(nil)

  /// Records an event of a complete trace, before `note` records the commit that it may be.
  mutating func consider(_ event: TraceEvent, _ context: EventContext) {
    guard context.dialect.durability == .onEvidence else { return }
    register(event, context)
    disks[context.slot].consider(event)
    if event.concernsDisk, !groups[context.group].open.isEmpty { watch(event, context) }
  }

  /// Records a commit that has enough acknowledgements.
  mutating func note(_ commit: Commit, _ event: TraceEvent, _ context: EventContext) {
    guard context.dialect.durability == .onEvidence else { return }
    let replicas = commit.counted.compactMap { server -> Replica? in
      guard let slot = slot(of: server, event, context) else { return nil }
      guard let limit = disks[slot].limit else { return Replica(server: server, slot: slot) }
      return limit.index < commit.index ? Replica(server: server, slot: slot, lastWrite: limit.witness) : nil
    }
    let suspect = Suspect(commit: commit, replicas: replicas)
    guard !replicas.isEmpty, votersWithoutQuorum(suspect, lacking: { _ in true }) != nil else { return }
    groups[context.group].open.append(suspect)
    if event.concernsDisk { watch(event, context) }
    if groups[context.group].open.count > Self.openMaximum { close(0, of: context.group) }
  }

  /// The violations, by group, term and index, each with the configuration that it rests on.
  ///
  /// A presumed one also rests on its servers logging every write.
  mutating func finish() -> [(violation: Violation, configuration: ShownConfiguration, isPresumed: Bool)] {
    var result: [(violation: Violation, configuration: ShownConfiguration, isPresumed: Bool)] = []
    for group in 0..<groupCount {
      while !groups[group].open.isEmpty { close(0, of: group) }
      let suspects = (groups[group].proven + groups[group].presumed).sorted {
        ($0.commit.term, $0.commit.index) < ($1.commit.term, $1.commit.index)
      }
      for suspect in suspects {
        guard let violation = violation(suspect) else { continue }
        let isPresumed = votersWithoutQuorum(suspect, lacking: { $0.proof != nil }) == nil
        result.append((violation, suspect.commit.configuration, isPresumed))
      }
    }
    return result
  }

  private mutating func register(_ event: TraceEvent, _ context: EventContext) {
    guard !isRegistered[context.slot] else { return }
    isRegistered[context.slot] = true
    files[context.slot] = event.position.file
    groupCount = max(groupCount, context.group + 1)
    let isFirst = groups[context.group].slots[event.server] == nil
    groups[context.group].slots.updateValue(isFirst ? context.slot : nil, forKey: event.server)
  }

  /// The slot of a counted server, if its lines are ordered against the commit.
  private func slot(of server: ServerID, _ commit: TraceEvent, _ context: EventContext) -> Int? {
    if server == commit.server { return context.slot }
    guard context.dialect.isOrdered, !context.dialect.reusesIdentities,
      let slot = groups[context.group].slots[server] ?? nil, files[slot] == commit.position.file
    else { return nil }
    return slot
  }

  private mutating func watch(_ event: TraceEvent, _ context: EventContext) {
    for i in groups[context.group].open.indices.reversed() {
      var suspect = groups[context.group].open[i]
      guard let k = suspect.replicas.firstIndex(where: { $0.slot == context.slot && $0.isWatched }) else {
        continue
      }
      examine(&suspect.replicas[k], suspect.commit, event)
      groups[context.group].open[i] = suspect
      if !suspect.replicas.contains(where: \.isWatched) { close(i, of: context.group) }
    }
  }

  /// The log on disk only grows until entries are replaced, so an entry that is missing now was missing at the commit.
  private func examine(_ replica: inout Replica, _ commit: Commit, _ event: TraceEvent) {
    if event.isStart {
      replica.isWatched = false
      guard lacks(commit.index, at: event, replica) else { return }
      return replica.proof = event.startWitness
    }
    if event.mayWriteOrReplace(commit.index, of: commit.term) { return replica.isWatched = false }
    guard let durable = event.observation.durableIndex.value else { return }
    replica.isWatched = false
    if max(durable, event.observation.snapshotIndex.value ?? .zero) < commit.index {
      replica.proof = event.diskWitness(through: durable)
    }
  }

  private func lacks(_ index: LogIndex, at start: TraceEvent, _ replica: Replica) -> Bool {
    // A server that starts in term 0 may have been wiped, which is a different fault.
    guard start.observation.currentTerm.value ?? .zero > .zero else { return false }
    if let recovered = start.recoveredIndex { return recovered < index }
    // A last index of 0 alone could hide a snapshot, but not if the server logs writes and has logged none.
    return start.observation.lastLogIndex == .known(.zero) && replica.lastWrite != nil
      && disks[replica.slot].logsWrites
  }

  private mutating func close(_ i: Int, of group: Int) {
    let suspect = groups[group].open.remove(at: i)
    if votersWithoutQuorum(suspect, lacking: { $0.proof != nil }) != nil {
      if groups[group].proven.count < Findings.violationMaximum { groups[group].proven.append(suspect) }
    } else if groups[group].presumed.count < Findings.violationMaximum,
      votersWithoutQuorum(
        suspect, lacking: { $0.proof != nil || $0.lastWrite != nil && !disks[$0.slot].hasUnloggedWrite })
        != nil
    {
      groups[group].presumed.append(suspect)
    }
  }

  private func votersWithoutQuorum(_ suspect: Suspect, lacking: (Replica) -> Bool) -> [ServerID]? {
    Quorum.votersWithoutMajority(in: suspect.commit.configuration.lists) { server in
      suspect.commit.counted.contains(server)
        && !suspect.replicas.contains { $0.server == server && lacking($0) }
    }
  }

  private func evidence(against replica: Replica) -> Witness? {
    replica.proof ?? (disks[replica.slot].logsEveryWrite ? replica.lastWrite : nil)
  }

  private func violation(_ suspect: Suspect) -> Violation? {
    guard let voters = votersWithoutQuorum(suspect, lacking: { evidence(against: $0) != nil }) else {
      return nil
    }
    let commit = suspect.commit
    let missing = suspect.replicas.compactMap(evidence(against:))
    let stored = commit.counted.count { server in
      voters.contains(server) && !missing.contains { $0.server == server }
    }
    let witnesses = [commit.election, commit.line].compactMap { $0 } + missing
    // After a restart without the entry, the disk may be at fault instead of the commit.
    let restsOnRestart = missing.contains { if case .started = $0.statement { true } else { false } }
    return Violation(
      property: .commitQuorum, group: commit.group,
      clash: .committedWithoutQuorum(
        commit.line.server, commit.index, commit.term, acknowledgements: stored, voters: voters.count),
      witnesses: witnesses.sorted { $0.position < $1.position },
      firstUnexplained: restsOnRestart ? nil : commit.line.position)
  }
}

extension TraceEvent {
  /// Whether the event can show or change what is on its server's disk.
  fileprivate var concernsDisk: Bool {
    switch kind {
    case .start, .persisted, .entriesAppended, .logTruncated, .snapshotTaken, .snapshotInstalled: true
    case .messageReceived(let message) where message.body.comesFromLeader: true
    default: observation.durableIndex.isKnown
    }
  }

  /// Whether the event may write, remove or replace the entry that the leader of a term committed at an index.
  fileprivate func mayWriteOrReplace(_ index: LogIndex, of term: Term) -> Bool {
    switch kind {
    case .persisted(let write): write.lastLogIndex.value ?? index >= index
    case .entriesAppended(let batch): batch.entries.first?.index ?? index <= index
    case .logTruncated(let first): first <= index
    case .snapshotTaken(let snapshot): snapshot.lastIncludedIndex >= index
    case .snapshotInstalled: true
    case .messageReceived(let message): message.body.comesFromLeader && message.term != .known(term)
    default: false
    }
  }
}
