import LoggedErrors
package import TraceEvents
package import TraceHistory

/// Something that an operator did to a cluster, and that is no fault.
package struct PlannedChange: Fact {
  package enum Kind: Hashable, Sendable {
    case addition, additionAsLearner, promotion
    /// The servers took the place of one that was removed.
    case replacement(of: Party)
    case upgrade(from: String, to: String)
    case downgrade(from: String, to: String)
    case defragmentation
    case newAddress(ServerID)
  }

  package let kind: Kind
  package fileprivate(set) var servers: [Party]
  /// On the group's common clock.
  package fileprivate(set) var during: Interval
  package var lines: [SourcePosition]

  init(_ move: AddressChange, at time: WallTime) {
    self.init(.newAddress(move.address), .server(move.server), at: time, move.start)
  }

  fileprivate init(_ kind: Kind, _ server: Party, at time: WallTime, _ line: SourcePosition?) {
    self.kind = kind
    servers = [server]
    during = Interval(at: time)
    lines = line.asList
  }
}

extension Observations {
  /// In order; the same thing, done to one server after another, is one change.
  func plannedChanges(_ files: [FileErrors]) -> [PlannedChange] {
    let defragmentations = errors.defragmentations.map {
      PlannedChange(.defragmentation, $0.party, at: $0.end.time, $0.end.line)
    }
    var all: [PlannedChange] = changesOfMembers + changesOfVersion(files)
    all += defragmentations + group.addressChanges.map { PlannedChange($0, at: time($0.start)) }
    all.sort { $0.during.begin < $1.during.begin }
    return all.suffix(Thresholds.detail).reduce(into: []) { joined, next in
      guard let i = joined.lastIndex(where: { $0.kind == next.kind }),
        joined[i].during.overlaps(next.during, slack: Thresholds.recurrence)
      else { return joined.append(next) }
      joined[i].servers = (joined[i].servers + next.servers).uniqued
      joined[i].during = joined[i].during.union(next.during)
      joined[i].lines = next.lines
    }
  }

  /// The additions and promotions after the cluster had formed; the one that is next to a removal is a replacement.
  private var changesOfMembers: [PlannedChange] {
    let all = Array(evidence.membership.changes.suffix(Thresholds.detail))
    let founders = founders
    let kinds: [ClusterHistory.MembershipChange.Kind: PlannedChange.Kind] = [
      .added: .addition, .addedAsLearner: .additionAsLearner, .promoted: .promotion,
    ]
    var changes: [Int: PlannedChange] = [:]
    for (i, (change, at)) in all.enumerated() {
      let own = all.indices.filter { all[$0].change.server == change.server }
      let isFounding =
        founders.contains(change.server) && !own.contains { $0 < i && all[$0].change.kind == .removed }
      let isPromotedLater =
        change.kind == .addedAsLearner && own.contains { $0 > i && all[$0].change.kind == .promoted }
      guard let kind = kinds[change.kind], !isFounding, !isPromotedLater else { continue }
      changes[i] = PlannedChange(kind, .server(change.server), at: time(at), change.lines.first)
    }
    for (i, (removal, at)) in all.enumerated() where removal.kind == .removed {
      let near = changes.filter { _, change in
        [.addition, .promotion].contains(change.kind) && change.servers != [.server(removal.server)]
          && change.during.contains(time(at), slack: Thresholds.recurrence)
      }.keys.sorted()
      guard let j = near.first(where: { $0 > i }) ?? near.last, let added = changes[j] else { continue }
      changes[j] = PlannedChange(
        .replacement(of: .server(removal.server)), added.servers[0], at: max(time(at), added.during.end),
        j > i ? added.lines.first : removal.lines.first)
    }
    return changes.sorted { $0.key < $1.key }.map(\.value)
  }

  /// The servers with which a new cluster began, although its first leader added them one by one.
  ///
  /// They were added while it had fewer than three members, or just after another of them.
  private var founders: Set<ServerID> {
    guard let first = history.leaderships.first else { return [] }
    var founders: Set<ServerID> = []
    var latest: WallTime? = nil
    for (change, at) in evidence.membership.changes.prefix(while: { $0.change.kind != .removed }) {
      guard time(at) - time(first.start) <= Thresholds.pause else { break }
      let voters = evidence.membership.voters(at: time(at) - .nanoseconds(1))?.map(Party.server) ?? []
      let isSmall = Set(voters + founders.map(Party.server)).count < Thresholds.usualVoters
      let firstLine = coverage.logs[.server(change.server)]?.first.time
      let hasWaited = first.isFirstOfCluster && firstLine.isAtOrBefore(time(first.start))
      let isNext = latest.map { time(at) - $0 }.isAtMost(Thresholds.reaction)
      guard change.kind != .promoted, isSmall || isNext || hasWaited else {
        continue
      }
      founders = founders.union([change.server])
      latest = time(at)
    }
    return founders
  }

  private func changesOfVersion(_ files: [FileErrors]) -> [PlannedChange] {
    let directory = PeerDirectory(group, [])
    return files.flatMap { file in
      zip(file.versions, file.versions.dropFirst()).compactMap { old, new -> PlannedChange? in
        let line = new.line.position
        guard case let writers = directory.writers(of: line.file), writers.count == 1,
          !group.symbols.filesOfSeveralSources.contains(line.file), !group.symbols.hasTurnedFiles
        else { return nil }
        let kind: PlannedChange.Kind =
          old.numbers.lexicographicallyPrecedes(new.numbers)
          ? .upgrade(from: old.text, to: new.text) : .downgrade(from: old.text, to: new.text)
        let time = new.line.time.map { $0 + evidence.clock.shift(of: writers[0]) } ?? end
        return PlannedChange(kind, .server(writers[0]), at: time, line)
      }
    }
  }
}
