/// The configurations that each server may be using at each of its steps.
///
/// A step is wrong only if it is wrong under each of them. If they are unknown, that step is not checked, and all others are.
package struct QuorumRecord {
  /// A line's statement about the configuration of its server.
  package struct Report {
    package enum Kind { case state, inUse, proposal, snapshot }

    package let kind: Kind
    package let configuration: ConfigurationID
    package fileprivate(set) var index: LogIndex?
    /// Whether its voters differ from all that the server may have been using.
    fileprivate(set) var changesVoters = false
    /// Whether other configurations, which no line shows, must have come before it.
    package fileprivate(set) var skipsSteps = false

    package init?(_ event: TraceEvent) {
      switch event.kind {
      case .configurationProposed(let change):
        kind = .proposal
        configuration = change.configuration
        index = change.index.value
      case .configurationInUse(let change):
        kind = .inUse
        configuration = change.configuration
        index = change.index.value
      default:
        if let shown = event.observation.configuration.value {
          kind = .state
          configuration = shown
        } else if case .snapshotInstalled(let snapshot) = event.kind, let shown = snapshot.configuration.value
        {
          kind = .snapshot
          configuration = shown
        } else {
          return nil
        }
      }
    }
  }

  private let symbols: TraceSymbols
  /// By the numbers of groups and slots.
  package private(set) var groups: [GroupMembership] = []
  package private(set) var servers = SlotArray(ServerConfiguration())
  /// For each slot, the decisions that further reports may still justify.
  private var waiting: [[LateConfigurations]] = []
  private var settled: [SourcePosition: LateConfigurations] = [:]
  /// The voters that the user has declared.
  package var declared: [GroupID: ConfigurationID] = [:]

  package init(symbols: TraceSymbols) { self.symbols = symbols }

  package subscript(group: GroupID) -> GroupMembership {
    Int(group.rawValue) < groups.count ? groups[Int(group.rawValue)] : GroupMembership()
  }

  /// Makes room for a server and its group.
  package mutating func include(slot: Int, group: Int) {
    while groups.count <= group { groups.append(GroupMembership()) }
    while waiting.count <= slot { waiting.append([]) }
  }

  /// The configurations that a server may be using now; one that shows none has that of its group, until that changes.
  package func configurations(ofSlot slot: Int, group: Int) -> [ConfigurationID] {
    guard servers[slot].possible.isEmpty else { return servers[slot].possible }
    return groups[group].first.flatMap { groups[group].hasChanged ? nil : [$0] } ?? []
  }

  /// The configuration that the user has declared for a group; nil if its lines show one, or a change.
  package func declaredConfiguration(of group: GroupID) -> ConfigurationID? {
    guard !declared.isEmpty, self[group].first == nil, !self[group].hasChanged
    else {
      return nil
    }
    return declared[group]
  }

  /// Takes in the next line of a server.
  ///
  /// - Parameter ledTerm: the term that the server leads, if that is known.
  /// - Returns: the line's report, unless it only repeats the known configuration.
  @discardableResult
  package mutating func consider(
    _ event: TraceEvent, slot: Int, dialect: SourceDialect, ledTerm: Term? = nil
  ) -> Report? {
    if event.isStart { servers[slot].restart(at: event, symbols) }
    if event.summarizes != nil { skipRemovedSteps(slot) }
    if event.name == .snapshotTaken, case .snapshotTaken(let snapshot) = event.kind,
      let shown = snapshot.configuration.value
    {
      groups[Int(event.group.rawValue)].note(shown, at: event.position, symbols)
    }
    let report = Report(event).flatMap { take($0, event, slot, dialect, ledTerm) }
    if servers[slot].hasBeenAlone { servers[slot].boundSolitude(by: event) }
    guard !waiting[slot].isEmpty else { return report }
    for i in waiting[slot].indices {
      if let report { waiting[slot][i].note(report) }
      waiting[slot][i].pass(event, isAnnounced: servers[slot].isAnnounced || !servers[slot].isInStates)
    }
    closeWindows(slot)
    return report
  }

  private mutating func take(
    _ shown: Report, _ event: TraceEvent, _ slot: Int, _ dialect: SourceDialect, _ ledTerm: Term?
  ) -> Report? {
    let group = Int(event.group.rawValue)
    noteKind(of: shown, event, slot, ledTerm)
    let known = servers[slot].possible
    let isRepetition = known.count == 1 && known[0] == shown.configuration
    // A server that waits to be added may show a configuration without voters.
    guard !isRepetition, case let lists = symbols[shown.configuration], !lists.voters.isEmpty else {
      return nil
    }
    if !groups[group].hasChanged {
      groups[group].isChangeInOrder = shown.kind == .proposal && dialect.isOrdered
    }
    if groups[group].first == nil, shown.kind == .proposal, shown.index ?? .zero > LogIndex(1) {
      groups[group].lacksStart = true
      groups[group].noteChange(at: event.position)
    }
    if event.isStart { groups[group].lacksStart = false }
    groups[group].note(shown.configuration, at: event.position, symbols)
    var report = shown
    report.changesVoters = !known.contains { symbols[$0].hasVoters(of: lists) }
    report.skipsSteps =
      shown.kind != .proposal && !known.isEmpty && !known.contains { symbols[$0].isOneStep(to: lists) }
    let isOnAppend = dialect.configurationUse == .onAppend
    var others: [ConfigurationID] = []
    switch shown.kind {
    case .proposal:
      let showsUse = servers[slot].isAnnounced || servers[slot].isInStates
      if showsUse || !isOnAppend { others = configurations(ofSlot: slot, group: group) }
    case .snapshot: others = known
    case .state, .inUse:
      guard let proposal = servers[slot].proposal else { break }
      if proposal.configuration == shown.configuration {
        report.index = report.index ?? proposal.index.value
        servers[slot].proposal = nil
      } else if !isOnAppend {
        others = [proposal.configuration]
      }
    }
    servers[slot].use(
      others + [shown.configuration], from: isOnAppend ? report.index : nil, at: event,
      shown: shown.configuration, symbols)
    return report
  }

  /// Notes in which ways the trace shows configurations.
  private mutating func noteKind(of report: Report, _ event: TraceEvent, _ slot: Int, _ ledTerm: Term?) {
    let group = Int(event.group.rawValue)
    if case .configurationProposed(let change) = event.kind {
      let term = event.observation.currentTerm.value ?? ledTerm
      let keepsVoters = servers[slot].possible.last.map {
        symbols[$0].hasVoters(of: symbols[change.configuration])
      }
      groups[group].add(
        .init(
          configuration: change.configuration, index: report.index, term: term,
          changesVoters: keepsVoters != true))
      servers[slot].proposal = change
      servers[slot].proposingTerm = term ?? Term(.max)
      servers[slot].derivedTerm = max(servers[slot].derivedTerm, term ?? .zero)
    } else if report.kind == .inUse {
      servers[slot].isAnnounced = true
      groups[group].isAnnounced = true
    } else if report.kind == .state, !event.isStart {
      servers[slot].isInStates = true
      groups[group].isInStates = true
      let role = event.observation.role
      guard role == .known(.candidate) || role == .known(.leader),
        let term = event.observation.currentTerm.value
      else { return }
      servers[slot].derivedTerm = max(servers[slot].derivedTerm, term)
      if servers[slot].proposingTerm ?? .zero < term { servers[slot].confirmedTerm = term }
    }
  }

  /// Derives the configurations of a candidate that does not announce them from the end of its log.
  package mutating func noteCampaign(
    in term: Term, lastLog: LogPosition?, _ event: TraceEvent, slot: Int, dialect: SourceDialect
  ) {
    let group = Int(event.group.rawValue)
    guard !servers[slot].isAnnounced, !groups[group].entries.isEmpty, term > servers[slot].derivedTerm else {
      return
    }
    servers[slot].derivedTerm = term
    let logged = groups[group].configurations(
      inLogEndingWith: lastLog ?? Self.anyLog(before: term),
      use: lastLog == nil ? .onApply : dialect.configurationUse)
    let isUnknown = groups[group].lacksStart && !logged.isExhaustive && !servers[slot].isInStates
    if isUnknown { return servers[slot].use([], at: event, symbols) }
    // Its own last change may have been removed from its log.
    let older = logged.isExhaustive ? [] : groups[group].startingOnes + servers[slot].possible
    servers[slot].use(older + logged.possible, at: event, symbols)
  }

  /// The end of the longest log with which a server can enter a term.
  package static func anyLog(before term: Term) -> LogPosition {
    LogPosition(term: Term(max(term.rawValue, 1) - 1), index: LogIndex(.max))
  }

  package mutating func notePeer(_ peer: ServerID, of event: TraceEvent) {
    groups[Int(event.group.rawValue)].notePeer(peer, at: event.position)
  }

  /// Takes in a diagnostic, which may report a change of membership.
  package mutating func consider(diagnostic event: TraceEvent) {
    guard case .reported(let report) = event.kind, Int(event.group.rawValue) < groups.count else { return }
    switch report.topic {
    case .notice(.memberAdded), .notice(.memberRemoved), .trouble(.membershipForced),
      .trouble(.newClusterForced):
      groups[Int(event.group.rawValue)].noteChange(at: event.position)
    default: break
    }
  }
}

/// Decisions that lack a quorum by the lines before them.
extension QuorumRecord {
  /// Begins to collect the reports that may still justify the decision on a line.
  package mutating func awaitReports(
    after event: TraceEvent, in term: Term, slot: Int, lastSent: LogIndex, awaitsApplication: Bool
  ) {
    waiting[slot].append(
      LateConfigurations(after: event, in: term, lastSent: lastSent, awaitsApplication: awaitsApplication))
    closeWindows(slot)
  }

  package mutating func forgetReports(after position: SourcePosition) { settled[position] = nil }

  /// A summary may come long after a decision, and so is no late report on it.
  private mutating func skipRemovedSteps(_ slot: Int) {
    for late in waiting[slot] { settled[late.position] = late }
    waiting[slot] = []
  }

  private mutating func closeWindows(_ slot: Int) {
    for late in waiting[slot] where !late.isOpen { settled[late.position] = late }
    waiting[slot].removeAll { !$0.isOpen }
  }

  /// Counts a backing again, with all that the trace has shown since.
  ///
  /// - Parameter lastLog: the end of a log whose entries may hold a configuration that the server did not report.
  package func recount(
    _ backing: Backing, slot: Int, lastLog: LogPosition?, use: SourceDialect.ConfigurationUse,
    isInOrder: Bool, by agrees: (ServerID) -> Bool
  ) -> QuorumCount {
    let group = self[backing.group]
    let late = settled[backing.position] ?? waiting[slot].first { $0.position == backing.position }
    let log = servers[slot].isAnnounced ? nil : lastLog
    let logged = log.map {
      group.configurations(inLogEndingWith: $0, use: $0.index == LogIndex(.max) ? .onApply : use)
    }
    let further = (logged?.possible ?? []) + (late?.configurations ?? [])
    let count = QuorumCount(in: further + backing.configurations, symbols, by: agrees)
    guard count != .reached, declaredConfiguration(of: backing.group) == nil else { return count }
    if group.unrecordedChange != nil {
      // Before the first sign of a change, only a removal can have gone unseen.
      let voters = count.votersWithoutMajority ?? []
      let needsMore = voters.count(where: agrees) < Quorum.majority(of: voters.count - 1)
      return isInOrder && needsMore && !group.hasUnrecordedChange(before: backing.position) ? count : .unknown
    }
    // A server that only its states describe may have changed its configuration after the last one.
    let isUnconfirmed =
      late?.isOpen == true && group.hasChanged && !group.isAnnounced && group.entries.isEmpty
    let hasUnknownMember = !group.members.isSuperset(of: backing.supporters.map(\.server) + [backing.server])
    let isUnknown =
      isUnconfirmed || late?.isUnknown == true
      || log != nil && group.hasForgottenEntries || hasUnknownMember && !backing.supporters.isEmpty
    return isUnknown ? .unknown : count
  }
}
