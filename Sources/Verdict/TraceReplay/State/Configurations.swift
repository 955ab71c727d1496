import TraceCore

/// The configurations that a server may be using, and the quorums in them.
///
/// Raft §6 · dissertation §4.1.
extension Step {
  /// Older entries with configurations are not looked for in a log.
  private static let entryMaximum = 256

  var membership: ServerConfiguration { shared.quorums.servers[slot] }
  var groupMembership: GroupMembership { shared.quorums.groups[Int(event.group.rawValue)] }

  var possibleConfigurations: [ConfigurationID] {
    if let declaredConfiguration { return [declaredConfiguration] }
    return shared.quorums.configurations(ofSlot: slot, group: Int(event.group.rawValue))
  }

  /// The voters that the user has declared, if the lines show each reply that could count toward a quorum.
  var declaredConfiguration: ConfigurationID? {
    guard let declared = shared.quorums.declaredConfiguration(of: event.group) else { return nil }
    return showsEachPromise ? declared : nil
  }

  /// Whether the configuration in use is certain at this event.
  var showsConfiguration: Bool {
    state.configuration.isKnown || kinds.showsConfigurations || declaredConfiguration != nil
  }

  /// Whether the configuration that was shown last still applies, as far as the lines say.
  var keepsConfiguration: Bool { dialect.showsMessages || showsConfiguration || !groupMembership.hasChanged }

  /// The line that shows the server's configuration, if the group has had several.
  var configurationLine: Witness? { groupMembership.firstLines.count > 1 ? membership.line : nil }

  /// Whether each step shows a change of membership as the paper makes it.
  var showsChangesInLog: Bool {
    isComplete && dialect.configurationUse == .onAppend && !has(.quorumsInEveryConfiguration)
  }

  /// Whether the lines of earlier leaders, with their changes, came before this one.
  var hasReadEarlierChanges: Bool { (dialect.isOrdered || !group.hasEarlyReceipt) && !server.followsGap }

  /// The server's latest message, if that is a reply.
  var lastReply: Cited<Message>? { process.inputs.last.flatMap { $0.value.body.isResponse ? $0 : nil } }

  func use(_ configuration: ConfigurationID) {
    implied.use(configuration)
    if implied.logged.contains(.configuration) {
      process.lines.configuration = event.witness(.configurationIs(configuration))
    }
  }

  func backing(
    _ decision: Backing.Decision, in term: Term, by supporters: [Supporter],
    under known: [ConfigurationID]? = nil
  ) -> Backing {
    Backing(
      decision, at: event, in: term, configurations: known ?? possibleConfigurations, supporters: supporters)
  }

  func count(_ backing: Backing) -> QuorumCount {
    QuorumCount(in: backing.configurations, symbols, by: backing.includes)
  }

  /// What could still make a quorum of a backing.
  func shortfall(of backing: Backing, _ k: Int) -> Finding.Shortfall {
    let campaign = server.campaigns[k]
    var shortfall = Finding.Shortfall(backing: backing, slot: slot, dialect: dialect)
    shortfall.followsGap = server.mayHaveUnseenConfiguration
    var isReported = membership.confirmedTerm == campaign.term
    if case .commit(let index) = backing.decision {
      shortfall.possibleSupporters = campaign.possibleEnds.filter { $0.value >= index }.keys.sorted()
      let followsOwnChange = campaign.lastChange?.index.map { $0 <= index } ?? false
      if followsOwnChange, dialect.configurationUse == .onAppend { isReported = true }
    }
    if !isReported { shortfall.lastLog = campaign.lastLog ?? QuorumRecord.anyLog(before: campaign.term) }
    return shortfall
  }

  /// Whether a server is known not to be a member of the configuration in use.
  func isOutsideConfiguration(_ server: ServerID) -> Bool {
    implied.configuration.map { !symbols[$0].hasVoter(server) && !symbols[$0].learners.contains(server) }
      ?? false
  }

  /// The entries with configurations that the server's log may hold, and whether it holds each for certain.
  var loggedConfigurations: [(entry: GroupMembership.Entry, isCertain: Bool)] {
    groupMembership.entries.suffix(Self.entryMaximum).compactMap { entry in
      let isHeld = entry.index.flatMap { process.log.contains(entry.term, at: $0) }
      return isHeld == false ? nil : (entry, isHeld == true)
    }
  }

  /// The latest of them; nil if the log holds none, or if that is uncertain.
  var latestLoggedConfiguration: GroupMembership.Entry? {
    guard !groupMembership.entries.isEmpty, !groupMembership.hasForgottenEntries, !server.followsGap else {
      return nil
    }
    let latest = loggedConfigurations.max {
      $0.entry.index ?? LogIndex(.max) < $1.entry.index ?? LogIndex(.max)
    }
    return latest?.isCertain == true ? latest?.entry : nil
  }

  /// Derives the configuration from the log if no line shows it; it becomes unknown if the log's entries are uncertain.
  func followConfiguration() {
    guard showsChangesInLog, !showsConfiguration, event.kind.name != .configurationProposed else { return }
    let keepsOwnChange =
      implied.role == .leader && leadership.flatMap { server.campaigns[$0].lastChange } != nil
    guard !keepsOwnChange, !loggedConfigurations.isEmpty else { return }
    implied.use(latestLoggedConfiguration?.configuration)
  }
}
