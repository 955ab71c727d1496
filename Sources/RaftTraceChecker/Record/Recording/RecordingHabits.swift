/// Which kinds of change the lines of a group record, and whether they omit some.
struct RecordingHabits: Sendable {
  private(set) var recordsAppends = false
  /// Whether requests show the logs, so that appends need no lines.
  private(set) var showsMessages = false
  private(set) var showsCommits = false
  private(set) var recordsSnapshots = false
  /// The line at which a leader has created entry 1; until then, all logs were empty.
  private(set) var firstEntry: SourcePosition?
  private var showsStepDown = false
  private(set) var hasSilentStepDown = false
  private(set) var followersAppend = false
  private var firstServer: ServerID?
  private(set) var hasSeveralServers = false
  /// The first server that appended an entry of each term, until a second one has.
  private var appenders: [Term: ServerID] = [:]
  /// What the values that were carried in this group take for granted.
  private(set) var premises: Needs = []
  /// The first line of a complete trace with an entry that no line appended.
  private(set) var unexplainedEntry: UnusedEvidence?
  // These are about sources that are read as written.
  private var shownOmissions = Omissions()
  private var firstAppend: UnusedEvidence?

  /// Whether a leader is still one if no line says otherwise.
  var recordsStepDowns: Bool { showsStepDown && !hasSilentStepDown }

  /// The line which shows that the group omits others.
  var omission: UnusedEvidence? {
    guard recordsAppends else { return nil }
    return shownOmissions.first ?? (omitsFollowers ? firstAppend : nil)
  }

  var omissions: Omissions {
    guard omission != nil else { return Omissions() }
    var all = shownOmissions
    if omitsFollowers || showsMessages { all.isHabit = true }
    return all
  }

  /// Whether the trace begins before the first entry, and has lines for the appends of leaders and followers.
  var showsEachLogGrow: Bool { firstEntry != nil && followersAppend && !showsMessages }

  private var omitsFollowers: Bool { hasSeveralServers && !followersAppend }

  /// Whether the event's file has shown the time when all logs were empty.
  func followsFirstEntry(_ event: TraceEvent) -> Bool {
    firstEntry.map { $0.file == event.position.file && $0 < event.position } ?? false
  }

  /// Whether the lines that are shown to be missing account for a violation, and do not merely put it in doubt.
  func explains(_ violation: Finding) -> Bool {
    let omitsAllFollowers = !followersAppend && !shownOmissions.isEmpty
    return showsMessages || omitsAllFollowers || violation.witnesses.contains(where: shownOmissions.covers)
  }

  /// What holds of the group whatever lines are missing.
  var stated: RecordingHabits {
    var habits = RecordingHabits()
    habits.showsCommits = showsCommits
    return habits
  }

  mutating func consider(_ event: TraceEvent, _ context: EventContext) {
    if !showsCommits {
      showsCommits =
        event.shownCommit != nil || event.committedEntry != nil || event.message?.body.commit != nil
    }
    if !followersAppend, case .entriesAppended(let batch) = event.kind {
      noteAppender(of: batch, event.server)
    }
    guard context.state.isWhole else { return }
    premises.formUnion(context.state.premises)
    if context.dialect.summarizesAppends { followersAppend = true }
    firstServer = firstServer ?? event.server
    if event.server != firstServer { hasSeveralServers = true }
    if context.state.log.change.isUnexplained, context.dialect.needs[.everyChange] == .suggested {
      shownOmissions.add(of: event.server, after: context.state.log.change.lastExact, before: event.position)
    }
    let recordsEveryAppend =
      context.dialect.isComplete && !context.dialect.showsMessages && !context.dialect.isExcerpt
    if context.state.log.change.isUnexplained, recordsEveryAppend, unexplainedEntry == nil {
      unexplainedEntry = UnusedEvidence(.unexplainedEntries, server: event.server, at: event.position)
    }
    switch event.kind {
    case .roleChanged(.follower): if context.state.before.role == .leader { showsStepDown = true }
    case .entriesAppended(let batch):
      note(batch, event, context)
      noteStepDown(into: batch.entries.last?.term.value, context)
    case .voteDecided(let vote) where vote.isGranted && !vote.isPreVote:
      noteStepDown(into: vote.term.value, context)
    case .roleChanged(.candidate): if context.state.before.role == .leader { hasSilentStepDown = true }
    case .snapshotInstalled: recordsSnapshots = true
    default: break
    }
  }

  private mutating func note(_ batch: EntryBatch, _ event: TraceEvent, _ context: EventContext) {
    recordsAppends = true
    showsMessages = context.dialect.showsMessages
    if firstAppend == nil, context.dialect.needs[.everyChange] == .suggested {
      firstAppend = UnusedEvidence(.omittedFollowers, server: event.server, at: event.position)
    }
    // A server whose role is unknown may be a leader. `appenders` can tell, but only if the entries have terms.
    let hasTerms = batch.entries.first?.term.isKnown == true
    if context.state.after.role.map({ $0 != .leader }) ?? !hasTerms { followersAppend = true }
    guard let first = batch.entries.first, first.index == LogIndex(1),
      let led = context.state.ledTerm(after: event)
    else { return }
    if first.term.agrees(with: .known(led)) { firstEntry = firstEntry ?? event.position }
  }

  /// Of two servers that append entries of one term, one is a follower.
  private mutating func noteAppender(of batch: EntryBatch, _ server: ServerID) {
    for entry in batch.entries where entry.index > .zero {
      guard let term = entry.term.value, term > .zero else { continue }
      let first = appenders.updateValue(server, forKey: term)
      if first.isKnownToDiffer(from: server) { followersAppend = true }
    }
    if followersAppend { appenders = [:] }
  }

  private mutating func noteStepDown(into term: Term?, _ context: EventContext) {
    guard context.state.before.role == .leader, let led = context.state.before.office?.term else { return }
    if term.isKnownAbove(led) { hasSilentStepDown = true }
  }
}
