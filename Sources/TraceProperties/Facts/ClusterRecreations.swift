import TraceFormat

/// Finds where a cluster may have been re-created: its servers restarted under their old names with empty disks.
///
/// Terms and indices then start again, so lines from before and after prove nothing together. But if a member of the old cluster
/// survives and the wiped servers talk to it again, the cluster is the same and they have lost persistent state.
struct ClusterRecreations {
  /// Which generation of a re-created cluster a line belongs to.
  private struct Generation: Hashable {
    /// The number of later generations.
    var later: Int
    /// The number of re-creations, or nil for the last generation; earlier generations match only if this number agrees.
    var count: Int?
    /// The file, if the server has blank starts in several files, which have no order.
    var file: FileID?

    init(later: Int, of count: Int, file: FileID? = nil) {
      self.later = later
      self.file = file
      self.count = later == 0 ? nil : count
    }
  }

  /// The servers that lines connect with the time before and after a blank start.
  private typealias Sides = (before: Set<GroupMember>, after: Set<GroupMember>)

  private let symbols: TraceSymbols
  private var histories = SlotArray<DiskLossHistory?>(nil)
  /// Whether a slot has a history; kept separately, because reading the large history for each event is slow.
  private var hasHistory = SlotArray<Bool>(false)
  private var slotCount = 0
  /// The lines of each server's blank starts (restarts with an empty disk), in possibly re-created clusters.
  private var blankStarts: [GroupMember: [FileID: [UInt32]]] = [:]
  /// The blank starts of all servers, whether or not their cluster may have been re-created.
  private var allBlankStarts: [GroupMember: [FileID: [UInt32]]] = [:]
  /// The generation of each server without a blank start in such a cluster; nil if it is unknown.
  private var sides: [GroupMember: Generation?] = [:]
  /// The servers with lines in several files that mention no peer, so that only the name connects the files.
  private var loners: Set<GroupMember> = []
  /// By server and file, the blank start before which the server was a standalone cluster.
  private var endsOfSolitude: [GroupMember: [FileID: UInt32]] = [:]
  /// By server and file, the blank start at which a removed server returned as a new one.
  private var endsOfService: [GroupMember: [FileID: UInt32]] = [:]
  /// The servers that peers show as a candidate or leader in term 1, and that were therefore not standalone.
  private var known: Set<GroupMember> = []
  /// The blank starts in clusters that may have been re-created.
  private(set) var beginnings: Set<SourcePosition> = []

  init(symbols: TraceSymbols) { self.symbols = symbols }

  /// Records the blank starts of the event's server, and the peers that it mentions.
  mutating func consider(_ event: TraceEvent, _ context: EventContext) {
    // A source that is complete or declares its state durable has no re-created clusters.
    guard context.dialect.durability == .onEvidence, !context.dialect.isComplete else { return }
    let slot = context.slot
    let line = ordinal(of: event.position)
    if !hasHistory[slot] {
      hasHistory[slot] = true
      histories[slot] = DiskLossHistory(event, at: line, dialect: context.dialect)
      slotCount = max(slotCount, slot + 1)
    }
    histories[slot]?.consider(event, at: line)
    event.forEachOther { histories[slot]?.note($0) }
    event.forEachContender(of: Term(1)) { known.insert(GroupMember(group: event.group, server: $0)) }
    event.forEachConfiguration { histories[slot]?.note(context.symbols[$0]) }
  }

  /// Finds the clusters in which no server kept its state.
  mutating func settle(removed: RemovedServers) {
    let all = (0..<slotCount).lazy.compactMap { [histories] in histories[$0] }
    let members = Array(all.map(\.member)).map(canonical)
    // Usually each server has one history without a blank start, and then there is nothing to find.
    guard all.contains(where: { !$0.blankStarts.isEmpty }) || Set(members).count < members.count else {
      return
    }
    let histories = besideOtherFiles(Array(all))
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
      // Other servers may have had blank starts that their lines do not report.
      let areTold = members.contains(where: \.tellsBlankStart)
      _ = settle(members.map { $0.withFurtherStarts(areToldElsewhere: areTold) })
    }
  }

  /// Fills `loners`, and adds a blank start to the histories of servers that begin blank in several files.
  private mutating func besideOtherFiles(_ histories: [DiskLossHistory]) -> [DiskLossHistory] {
    let byMember = Dictionary(grouping: histories) { canonical($0.member) }
    for (member, parts) in byMember where Set(parts.map(\.file)).count > 1 {
      let others = parts.flatMap { $0.others.before.union($0.others.after) }
      if others.allSatisfy({ canonical($0, in: member.group) == member }) { loners.insert(member) }
    }
    return histories.map { history in
      let blank = byMember[canonical(history.member)]?.filter { $0.beginning != nil } ?? []
      guard history.beginning != nil, Set(blank.map(\.beginning)).count > 1 else { return history }
      return history.besideOtherBeginning(isFirst: history.file == blank[0].file)
    }
  }

  /// Records that the group's cluster was re-created if that is possible, and returns whether it is.
  private mutating func settle(_ members: [DiskLossHistory]) -> Bool {
    for history in members {
      blankStarts[canonical(history.member), default: [:]][history.file, default: []] += history.blankStarts
    }
    let joined = joinedOthers(members)
    guard isRecreated(members, joined) else {
      for history in members { blankStarts[canonical(history.member)] = nil }
      return false
    }
    for history in members {
      for start in history.blankStarts {
        let line = symbols.ordinal(ofLine: start, in: history.file)
        beginnings.insert(SourcePosition(file: history.file, line: line))
      }
    }
    for member in joined.before { sides[member] = .some(Generation(later: 1, of: 1)) }
    let isOneOfTwo = members.allSatisfy { $0.blankStarts.count <= 1 }
    for member in joined.after { sides[member] = .some(isOneOfTwo ? Generation(later: 0, of: 1) : nil) }
    return true
  }

  /// Whether no server of the old cluster is in the new one or keeps running beside it.
  private func isRecreated(_ members: [DiskLossHistory], _ joined: Sides) -> Bool {
    guard joined.before.isDisjoint(with: joined.after) else { return false }
    // A single blank start is a lost disk, unless the server's peers changed with it or no other server has lines.
    let renewed = Set(members.filter { !$0.blankStarts.isEmpty }.map { canonical($0.member) })
    let isAlone = members.allSatisfy { renewed.contains(canonical($0.member)) && $0.blankStartsAreTold }
    guard renewed.count > 1 || isAlone || haveDifferentPeers(members) else { return false }
    return members.allSatisfy { history in
      let member = canonical(history.member)
      return renewed.contains(member) || joined.after.contains(member)
        || !symbols.filesOfSeveralSources.contains(history.file) && history.hasEnded(among: members)
    }
  }

  /// Whether the restarted servers mention peers both before and after their blank starts, and none on both sides.
  private func haveDifferentPeers(_ members: [DiskLossHistory]) -> Bool {
    var others: Sides = ([], [])
    for history in members where !history.blankStarts.isEmpty {
      others.before.formUnion(withoutBlankStart(history.others.before, in: history.member.group))
      others.after.formUnion(withoutBlankStart(history.others.after, in: history.member.group))
    }
    return !others.before.isEmpty && !others.after.isEmpty && others.before.isDisjoint(with: others.after)
  }

  /// The servers without a blank start that lines connect with the old cluster, and with the new one.
  ///
  /// A server without a log may have had a blank start too, so it is ignored if the cluster was restored or only one server has
  /// lines. Otherwise it counts as a survivor, because a lost disk is more common than a new cluster.
  private func joinedOthers(_ histories: [DiskLossHistory]) -> Sides {
    let withLines = Set(histories.map { canonical($0.member) })
    // Whether servers without lines of their own count as survivors.
    let countsSilent = withLines.count > 1 && !histories.allSatisfy(\.blankStartsAreRestored)
    func lasting(_ servers: Set<ServerID>, of history: DiskLossHistory) -> Set<GroupMember> {
      withoutBlankStart(servers, in: history.member.group).filter { countsSilent || withLines.contains($0) }
    }
    var sides: Sides = ([], [])
    var friends: [Set<GroupMember>] = []
    for history in histories {
      let member = canonical(history.member)
      let before = lasting(history.others.before, of: history)
      if hasBlankStart(member) {
        sides.before.formUnion(before)
        sides.after.formUnion(lasting(history.others.after, of: history))
      } else {
        friends.append(before.union([member]))
      }
    }
    // Each server without a blank start is on the same side as its peers; repeat until nothing is added.
    var count = -1
    while count != sides.before.count + sides.after.count {
      count = sides.before.count + sides.after.count
      for group in friends {
        if !group.isDisjoint(with: sides.before) { sides.before.formUnion(group) }
        if !group.isDisjoint(with: sides.after) { sides.after.formUnion(group) }
      }
    }
    return sides
  }

  private func withoutBlankStart(_ servers: Set<ServerID>, in group: GroupID) -> Set<GroupMember> {
    Set(servers.map { canonical($0, in: group) }.filter { !hasBlankStart($0) })
  }

  private func hasBlankStart(_ member: GroupMember) -> Bool {
    blankStarts[member]?.values.contains { !$0.isEmpty } ?? false
  }

  /// Whether the lines can be treated as belonging to one cluster.
  func areOfOneCluster(_ lines: [Witness], group: GroupID) -> Bool {
    let alone = endsOfSolitude.isEmpty ? [] : Set(lines.map { place(of: $0, group, before: endsOfSolitude) })
    if alone.count > 1 { return false }
    if !endsOfService.isEmpty {
      let byServer = Dictionary(grouping: lines) { canonical($0.server, in: group) }
      for lines in byServer.values
      where Set(lines.map { place(of: $0, group, before: endsOfService) }).count > 1 {
        return false
      }
    }
    guard !blankStarts.isEmpty || !loners.isEmpty else { return true }
    var generations: Set<Generation?> = []
    for line in lines {
      let member = canonical(line.server, in: group)
      if loners.contains(member) {
        generations.insert(Generation(later: 0, of: 0, file: line.position.file))
        continue
      }
      // A server without a blank start fits any generation, unless lines connect it with only one.
      guard let files = blankStarts[member], hasBlankStart(member) || sides[member] != nil else { continue }
      generations.insert(generation(of: line.position, member, files))
    }
    return generations.count < 2 && generations != [nil]
  }

  /// Whether a blank start separates some of the lines, so that blank starts of the other servers would explain them.
  func maySeparate(_ lines: [Witness], group: GroupID) -> Bool {
    guard !allBlankStarts.isEmpty else { return false }
    let startsBefore = lines.map { line in
      let starts = allBlankStarts[canonical(line.server, in: group)]?[line.position.file] ?? []
      return starts.count { $0 <= ordinal(of: line.position) }
    }
    return Set(startsBefore).count > 1
  }

  /// The line's server if the line precedes that server's blank start in `ends`, otherwise nil.
  private func place(
    of line: Witness, _ group: GroupID, before ends: [GroupMember: [FileID: UInt32]]
  ) -> GroupMember? {
    let member = canonical(line.server, in: group)
    guard let end = ends[member]?[line.position.file] else { return nil }
    return ordinal(of: line.position) < end ? member : nil
  }

  private func generation(
    of position: SourcePosition, _ member: GroupMember, _ files: [FileID: [UInt32]]
  ) -> Generation? {
    if let side = sides[member] { return side }
    guard let starts = files[position.file], !starts.isEmpty else { return nil }
    let isInSeveral = files.values.count { !$0.isEmpty } > 1
    let line = ordinal(of: position)
    return Generation(
      later: starts.count { $0 > line }, of: starts.count, file: isInSeveral ? position.file : nil)
  }

  private func ordinal(of position: SourcePosition) -> UInt32 {
    symbols.ordinal(ofLine: position.line, in: position.file)
  }

  private func canonical(_ member: GroupMember) -> GroupMember { canonical(member.server, in: member.group) }

  private func canonical(_ server: ServerID, in group: GroupID) -> GroupMember {
    GroupMember(group: group, server: symbols.canonical(server))
  }
}
