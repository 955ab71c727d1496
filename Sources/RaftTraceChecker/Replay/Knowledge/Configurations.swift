/// The configurations that a server may be using, and the quorums in them.
///
/// Raft §6 · dissertation §4.1.
struct Configurations: StepReader {
  /// Older entries with configurations are not looked for in a log.
  private static let entryMaximum = 256

  let step: ReplayedStep

  var ofServer: ServerConfiguration { quorumRecord.servers[slot] }

  var ofGroup: GroupMembership { quorumRecord.groups[Int(event.group.rawValue)] }

  var possible: [ConfigurationID] {
    if let declared { return [declared] }
    return quorumRecord.configurations(ofSlot: slot, group: Int(event.group.rawValue))
  }

  /// The voters that the user has declared, if the lines show each reply that could count toward a quorum.
  var declared: ConfigurationID? {
    // Few runs declare one, and asking the record for every event is costly.
    guard step.hasDeclaredVoters else { return nil }
    guard let declared = quorumRecord.declaredConfiguration(of: event.group) else { return nil }
    return lasting.recording.showsEachPromise(dialect) ? declared : nil
  }

  /// Whether the configuration in use is certain at this event.
  var isCertain: Bool {
    state.configuration.isKnown || kinds.showsConfigurations || declared != nil
  }

  /// Whether the configuration that was shown last still applies, as far as the lines say.
  var stillApplies: Bool { dialect.showsMessages || isCertain || !ofGroup.hasChanged }

  /// The line that shows the server's configuration, if the group has had several.
  var line: Witness? { ofGroup.firstLines.count > 1 ? ofServer.line : nil }

  /// Whether each step shows a change of membership as the paper makes it.
  var showsChangesInLog: Bool {
    isComplete && dialect.configurationUse == .onAppend && !has(.quorumsInEveryConfiguration)
  }

  /// Whether the lines of earlier leaders, with their changes, came before this one.
  var hasReadEarlierChanges: Bool {
    (dialect.isOrdered || !group.hasEarlyReceipt) && !lasting.recording.followsGap
  }

  func backing(
    _ decision: Backing.Decision, in term: Term, by supporters: [Supporter],
    under known: [ConfigurationID]? = nil
  ) -> Backing {
    Backing(
      decision, at: event, in: term, configurations: known ?? possible, supporters: supporters)
  }

  func quorumCount(of backing: Backing) -> QuorumCount {
    QuorumCount(in: backing.configurations, symbols, by: backing.includes)
  }

  /// What could still make a quorum of a backing.
  func shortfall(of backing: Backing, _ k: Int) -> PendingRefutation.Shortfall {
    let campaign = lasting.campaigns[k]
    var shortfall = PendingRefutation.Shortfall(backing: backing, slot: slot, dialect: dialect)
    shortfall.followsGap = lasting.recording.mayHaveUnseenConfiguration
    var isReported = ofServer.confirmedTerm == campaign.term
    if case .commit(let index) = backing.decision {
      shortfall.possibleSupporters = campaign.possibleEnds.filter { $0.value >= index }.keys.sorted()
      let followsOwnChange = campaign.lastChange?.index.map { $0 <= index } ?? false
      if followsOwnChange, dialect.configurationUse == .onAppend { isReported = true }
    }
    if !isReported { shortfall.lastLog = campaign.lastLog ?? QuorumRecord.anyLog(before: campaign.term) }
    return shortfall
  }

  /// Whether a server is known not to be a member of the configuration in use.
  func excludes(_ server: ServerID) -> Bool {
    implied.configuration.map { !symbols[$0].hasVoter(server) && !symbols[$0].learners.contains(server) }
      ?? false
  }

  /// The entries with configurations that the server's log may hold, and whether it holds each for certain.
  var logged: [(entry: GroupMembership.Entry, isCertain: Bool)] {
    ofGroup.entries.suffix(Self.entryMaximum).compactMap { entry in
      let isHeld = entry.index.flatMap { process.ownLog.contains(entry.term, at: $0) }
      return isHeld == false ? nil : (entry, isHeld == true)
    }
  }

  /// The latest of them; nil if the log holds none, or if that is uncertain.
  var latestLogged: GroupMembership.Entry? {
    guard !ofGroup.entries.isEmpty, !ofGroup.hasForgottenEntries, !lasting.recording.followsGap else {
      return nil
    }
    let latest = logged.max {
      $0.entry.index ?? LogIndex(.max) < $1.entry.index ?? LogIndex(.max)
    }
    return latest?.isCertain == true ? latest?.entry : nil
  }
}
