import TraceFormat

/// Finds where a cluster may have been re-created: its servers restarted under their old names with empty disks.
///
/// Terms and indices then start again, so lines from before and after prove nothing together. But if a member of the old cluster
/// survives and the wiped servers talk to it again, the cluster is the same and they have broken their promises.
struct ClusterRecreations {
  private var histories = SlotArray<DiskLossHistory?>(nil)
  /// Whether a slot has a history, which is too large to look at for each event.
  private var hasHistory = SlotArray<Bool>(false)
  private var slotCount = 0
  /// Of clusters that may have been founded anew, by file the lines at which a server began with nothing.
  private var blankStarts: [GroupMember: [FileID: [UInt32]]] = [:]
  /// The same of all servers, whether or not their cluster may have been re-created.
  private var allBlankStarts: [GroupMember: [FileID: [UInt32]]] = [:]
  /// Servers that did not begin anew and are of such a cluster; nil where it cannot be told of which.
  private var sides: [GroupMember: Generation?] = [:]
  /// Servers with lines in several files, none of which speaks of another: nothing but a name joins the files.
  private var loners: Set<GroupMember> = []
  /// By server and file the line before which it was a cluster of its own, which it has left with nothing.
  private var endsOfSolitude: [GroupMember: [FileID: UInt32]] = [:]
  /// The same of servers that were removed, and came back as new ones.
  private var endsOfService: [GroupMember: [FileID: UInt32]] = [:]
  /// Whom others show as a candidate or the leader of term 1: it was not alone then.
  private var known: Set<GroupMember> = []
  private var symbols: TraceSymbols?
  /// The lines at which servers of a cluster that may be founded anew began with nothing.
  private(set) var beginnings: Set<SourcePosition> = []

  /// Takes in whether the event's server has lost all that it had, and of whom it speaks.
  mutating func consider(_ event: TraceEvent, _ context: EventContext) {
    // What is on stable storage by declaration does not vanish.
    guard context.dialect.durability == .onEvidence, !context.dialect.isComplete else { return }
    let slot = context.slot
    let line = context.symbols.ordinal(ofLine: event.position.line, in: event.position.file)
    if !hasHistory[slot] {
      hasHistory[slot] = true
      histories[slot] = DiskLossHistory(event, at: line, dialect: context.dialect)
      slotCount = max(slotCount, slot + 1)
    }
    histories[slot]?.consider(event, at: line)
    event.forEachOther { histories[slot]?.note($0) }
    event.forEachContender(of: Term(1)) { known.insert(GroupMember(group: event.group, server: $0)) }
    event.forEachConfiguration { configuration in
      histories[slot]?.note(context.symbols[configuration])
    }
  }

  /// Finds the clusters of which nobody went on.
  mutating func settle(_ symbols: TraceSymbols, removed: RemovedServers) {
    self.symbols = symbols
    let histories = besideOtherFiles((0..<slotCount).compactMap { self.histories[$0] })
    let (removed, known) = (Set(removed.members.map(canonical)), Set(known.map(canonical)))
    for history in histories {
      let member = canonical(history.member)
      if let end = history.endOfSolitude, !(history.solitudeIsAssumed && known.contains(member)) {
        endsOfSolitude[member, default: [:]][history.file] = end
      }
      if removed.contains(member), let end = history.blankStarts.last {
        endsOfService[member, default: [:]][history.file] = end
      }
    }
    let renewed = histories.filter { !$0.blankStarts.isEmpty }
    for history in renewed {
      allBlankStarts[canonical(history.member), default: [:]][history.file, default: []] +=
        history.blankStarts
    }
    let byGroup = renewed.isEmpty ? [:] : Dictionary(grouping: histories, by: \.member.group)
    for group in Set(renewed.map(\.member.group)) {
      let members = byGroup[group] ?? []
      if settle(members) { continue }
      // Others may have begun anew beside those that did.
      let areTold = members.contains(where: \.tellsBlankStart)
      _ = settle(members.map { $0.withFurtherStarts(areToldElsewhere: areTold) })
    }
  }

  /// Finds the servers that began with nothing in several files, and those that nothing but their name joins.
  private mutating func besideOtherFiles(_ histories: [DiskLossHistory]) -> [DiskLossHistory] {
    let byMember = Dictionary(grouping: histories) { canonical($0.member) }
    for (member, parts) in byMember where Set(parts.map(\.file)).count > 1 {
      let others = parts.reduce(into: Set<ServerID>()) {
        $0.formUnion($1.others.before.union($1.others.behind))
      }
      if others.allSatisfy({ canonical(GroupMember(group: member.group, server: $0)) == member }) {
        loners.insert(member)
      }
    }
    return histories.map { history in
      let blank = byMember[canonical(history.member)]?.filter { $0.beginning != nil } ?? []
      guard history.beginning != nil, Set(blank.map(\.beginning)).count > 1 else { return history }
      return history.besideOtherBeginning(isFirst: history.file == blank[0].file)
    }
  }

  /// Takes note that the group's cluster was founded anew, if that may be.
  private mutating func settle(_ members: [DiskLossHistory]) -> Bool {
    for history in members {
      blankStarts[canonical(history.member), default: [:]][history.file, default: []] += history.blankStarts
    }
    let joined = joinedOthers(members)
    guard isFoundedAnew(members, joined) else {
      for history in members { blankStarts[canonical(history.member)] = nil }
      return false
    }
    for history in members {
      beginnings.formUnion(
        history.blankStarts.map { line in
          SourcePosition(
            file: history.file, line: symbols?.ordinal(ofLine: line, in: history.file) ?? line)
        })
    }
    for member in joined.before { sides[member] = .some(Generation(later: 1, of: 1)) }
    let isOneOfTwo = members.allSatisfy { $0.blankStarts.count <= 1 }
    for member in joined.behind { sides[member] = .some(isOneOfTwo ? Generation(later: 0, of: 1) : nil) }
    return true
  }

  /// Whether nobody of the old cluster is in the new one, or goes on without it.
  private func isFoundedAnew(
    _ members: [DiskLossHistory], _ joined: (before: Set<GroupMember>, behind: Set<GroupMember>)
  ) -> Bool {
    guard joined.before.isDisjoint(with: joined.behind) else { return false }
    // One server alone has lost its disk, unless it had other companions before than it has behind, or no other tells anything.
    let renewed = Set(members.filter { !$0.blankStarts.isEmpty }.map { canonical($0.member) })
    let isAlone = members.allSatisfy { renewed.contains(canonical($0.member)) && $0.blankStartsAreTold }
    guard renewed.count > 1 || isAlone || haveOtherCompanions(members) else { return false }
    return members.allSatisfy { history in
      let member = canonical(history.member)
      return renewed.contains(member) || joined.behind.contains(member)
        || symbols?.filesOfSeveralSources.contains(history.file) != true && history.hasEnded(among: members)
    }
  }

  /// Whether servers that began anew speak of others before and of others behind, and of nobody on both sides.
  private func haveOtherCompanions(_ members: [DiskLossHistory]) -> Bool {
    var others: (before: Set<GroupMember>, behind: Set<GroupMember>) = ([], [])
    for history in members where !history.blankStarts.isEmpty {
      func lasting(_ servers: Set<ServerID>) -> [GroupMember] {
        servers.map { canonical(GroupMember(group: history.member.group, server: $0)) }
          .filter { !hasBegunAnew($0) }
      }
      others.before.formUnion(lasting(history.others.before))
      others.behind.formUnion(lasting(history.others.behind))
    }
    return !others.before.isEmpty && !others.behind.isEmpty && others.before.isDisjoint(with: others.behind)
  }

  /// The servers that did not begin anew and that lines join with the others as they were before, and as they were behind.
  ///
  /// One without a line of its own may have begun anew as well, and its name proves nothing of a cluster that was restored, or
  /// where only one server has lines. Otherwise it is taken for one that went on: a lost disk is more common than a new cluster.
  private func joinedOthers(_ histories: [DiskLossHistory]) -> (
    before: Set<GroupMember>, behind: Set<GroupMember>
  ) {
    let telling = Set(histories.map { canonical($0.member) })
    let silentCount = telling.count > 1 && !histories.allSatisfy(\.blankStartsAreRestored)
    func lasting(_ servers: Set<ServerID>, of history: DiskLossHistory) -> Set<GroupMember> {
      Set(
        servers.map { canonical(GroupMember(group: history.member.group, server: $0)) }.filter {
          (silentCount || telling.contains($0)) && !hasBegunAnew($0)
        })
    }
    var sides: (before: Set<GroupMember>, behind: Set<GroupMember>) = ([], [])
    var friends: [Set<GroupMember>] = []
    for history in histories {
      let member = canonical(history.member)
      let before = lasting(history.others.before, of: history)
      if hasBegunAnew(member) {
        sides.before.formUnion(before)
        sides.behind.formUnion(lasting(history.others.behind, of: history))
      } else {
        friends.append(before.union([member]))
      }
    }
    var count = -1
    while count != sides.before.count + sides.behind.count {
      count = sides.before.count + sides.behind.count
      for group in friends {
        if !group.isDisjoint(with: sides.before) { sides.before.formUnion(group) }
        if !group.isDisjoint(with: sides.behind) { sides.behind.formUnion(group) }
      }
    }
    return sides
  }

  private func hasBegunAnew(_ member: GroupMember) -> Bool {
    blankStarts[member]?.values.contains { !$0.isEmpty } ?? false
  }

  /// Whether lines of a group may be taken for those of one cluster.
  func areOfOneCluster(_ lines: [Witness], group: GroupID) -> Bool {
    let alone = endsOfSolitude.isEmpty ? [] : Set(lines.map { place(of: $0, group, before: endsOfSolitude) })
    if alone.count > 1 { return false }
    if !endsOfService.isEmpty {
      let byServer = Dictionary(grouping: lines) { canonical(GroupMember(group: group, server: $0.server)) }
      for lines in byServer.values
      where Set(lines.map { place(of: $0, group, before: endsOfService) }).count > 1 {
        return false
      }
    }
    guard !blankStarts.isEmpty || !loners.isEmpty else { return true }
    var generations: Set<Generation?> = []
    for line in lines {
      let member = canonical(GroupMember(group: group, server: line.server))
      if loners.contains(member) {
        generations.insert(Generation(later: 0, of: 0, file: line.position.file))
        continue
      }
      // Who did not begin anew is of the same cluster as anybody, unless lines join it with one side only.
      guard let files = blankStarts[member], hasBegunAnew(member) || sides[member] != nil else { continue }
      generations.insert(generation(of: line.position, member, files))
    }
    return generations.count < 2 && generations != [nil]
  }

  /// Whether a blank start separates some of the lines, so that blank starts of the other servers would explain them.
  func maySeparate(_ lines: [Witness], group: GroupID) -> Bool {
    guard !allBlankStarts.isEmpty else { return false }
    let startsBefore = lines.map { line in
      let member = canonical(GroupMember(group: group, server: line.server))
      let file = line.position.file
      let place = symbols?.ordinal(ofLine: line.position.line, in: file) ?? line.position.line
      return allBlankStarts[member]?[file]?.count { $0 <= place } ?? 0
    }
    return Set(startsBefore).count > 1
  }

  /// The line's server, where it wrote the line before one of these.
  private func place(
    of line: Witness, _ group: GroupID, before ends: [GroupMember: [FileID: UInt32]]
  ) -> GroupMember? {
    let member = canonical(GroupMember(group: group, server: line.server))
    guard let end = ends[member]?[line.position.file] else { return nil }
    let place = symbols?.ordinal(ofLine: line.position.line, in: line.position.file) ?? line.position.line
    return place < end ? member : nil
  }

  private func generation(
    of position: SourcePosition, _ member: GroupMember, _ files: [FileID: [UInt32]]
  ) -> Generation? {
    if let side = sides[member] { return side }
    guard let starts = files[position.file], !starts.isEmpty else { return nil }
    let isInSeveral = files.values.count { !$0.isEmpty } > 1
    let line = symbols?.ordinal(ofLine: position.line, in: position.file) ?? position.line
    return Generation(
      later: starts.count { $0 > line }, of: starts.count, file: isInSeveral ? position.file : nil)
  }

  private func canonical(_ member: GroupMember) -> GroupMember {
    GroupMember(group: member.group, server: symbols?.canonical(member.server) ?? member.server)
  }
}
