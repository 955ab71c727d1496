package import TraceFormat

/// Finds the steps that Raft requires and that do not happen, in the states, events or messages of any format.
///
/// Every entry passes five steps: elect, copy, commit, learn and apply. `DueSteps` follows which of them are due, and
/// `RunEnd` names the first one for which a server has waited too long. `MessageWatch` refines that answer.
///
/// A deployed cluster's logs show too little for this, and only yield the standstills that their lines state.
package struct ProgressChecker {
  /// What is kept of one group; most groups of a fleet need neither of the large parts.
  private struct Group {
    var steps: Indirect<DueSteps>?
    var messages: Indirect<MessageWatch>?
    /// The configuration that each server has shown last.
    var configurations: [(server: ServerID, id: ConfigurationID)] = []
    /// Whether a test or a simulator may have recorded the run, and the steps are followed from its first line.
    var mayBeOwnRun = false
    /// Whether the first lines already show that one did.
    var isOwnRun = false

    /// The first lines at which servers have panicked.
    var panics: [ServerPanic] = []

    var isWatched: Bool { steps != nil || messages != nil }

    mutating func configuration(after event: TraceEvent) -> ConfigurationID? {
      let place = configurations.firstIndex { $0.server == event.server }
      var shown = place.map { configurations[$0].id }
      event.forEachConfiguration { shown = $0 }
      if shown == nil, case .snapshotTaken(let snapshot) = event.kind { shown = snapshot.configuration.value }
      guard let shown else { return nil }
      if let place {
        configurations[place].id = shown
      } else {
        configurations.appendSparingly((event.server, shown))
      }
      return shown
    }

    private mutating func notePanic(_ event: TraceEvent) {
      guard mayBeOwnRun, panics.count < ProgressChecker.panicMaximum, case .reported(let report) = event.kind,
        report.trouble == .panic
      else { return }
      panics.append(ServerPanic(server: event.server, detail: report.detail.value, lines: [event.position]))
    }

    mutating func consider(
      _ event: TraceEvent, _ dialect: SourceDialect, isRecording: Bool, _ recording: Recording,
      _ symbols: TraceSymbols
    ) {
      let configuration = configuration(after: event)

      if !isWatched, isRecording || ProgressChecker.mayBeOwnRun(event, dialect, recording) {
        mayBeOwnRun = true
        // The kind of an unknown program's log is decided at its end.
        isOwnRun = isRecording || recording.grants(.fairness) || !recording.hasServerLogs
      }
      if steps == nil, mayBeOwnRun || event.statesApplyLag && !dialect.needs.denies(.fairness) {
        steps = Indirect(wrappedValue: DueSteps(dialect, voters: recording.voters, isOwnRun: isOwnRun))
      }
      if messages == nil, isRecording || event.isAboutAppendEntries && !dialect.needs.denies(.fairness) {
        messages = Indirect(wrappedValue: MessageWatch())
      }
      if event.name == .troubleReported { notePanic(event) }
      steps?.wrappedValue.consider(event, configuration, symbols)
      messages?.wrappedValue.consider(event, configuration, dialect, isWhole: isRecording, symbols)
    }
  }

  private static let panicMaximum = 20

  private let symbols: TraceSymbols
  private(set) var recording = Recording()
  /// By the number of the group.
  private var groups: [Group] = []

  package init(symbols: TraceSymbols) { self.symbols = symbols }

  /// Takes in the items of a batch, before its events.
  package mutating func consider(items: [TraceItem]) { recording.add(items) }

  /// Takes in a batch of events that have their lifetimes.
  package mutating func consider(_ events: [TraceEvent], dialect: SourceDialect) {
    let isRecording = isRecording(dialect)
    let events = events.span
    for i in events.indices where !symbols.areClients(events[i].server) {
      let place = Int(events[i].group.rawValue)
      while groups.count <= place { groups.append(Group()) }
      groups[place].consider(events[i], dialect, isRecording: isRecording, recording, symbols)
    }
  }

  /// Whether a source is a recording of every message, as a test makes it.
  private func isRecording(_ dialect: SourceDialect) -> Bool {
    guard !dialect.isExcerpt, dialect.showsMessages else { return false }
    return dialect.isComplete ? recording.grants(.fairness) : dialect.coverage == .whole
  }

  /// Whether a line may be of an implementer's own run, and show how it ends.
  private static func mayBeOwnRun(
    _ event: TraceEvent, _ dialect: SourceDialect, _ recording: Recording
  ) -> Bool {
    guard !dialect.needs.denies([.regularLines, .fairness]), !dialect.isExcerpt else { return false }
    guard !recording.denies(.fairness) else { return false }
    // A guess misses too many steps, unless each line has a state.
    if dialect.isGuess { return recording.grants(.fairness) && event.showsState }
    return recording.grants(.fairness) || !recording.hasServerLogs || dialect.isFromUnknownSystem
  }

  /// Judges the end of each group that has something to report.
  package func finish() -> [GroupProgress] {
    let watched = groups.indices.filter { groups[$0].isWatched }.map { GroupID(UInt32($0)) }
    let results = TestResults(recording, runCount: watched.count, symbols)
    let found = watched.map { progress(of: $0, results.outcome(of: $0)) }.filter { !$0.isEmpty }
    return found.sorted { symbols.isListedBefore($0.group, $1.group) }
  }

  private func progress(of id: GroupID, _ test: TestResults.Outcome) -> GroupProgress {
    let group = groups[Int(id.rawValue)]
    let numbers = LineNumbers(symbols: symbols)
    let steps = group.steps?.wrappedValue
    let messages = group.messages?.wrappedValue
    let showsEnd = group.isOwnRun || group.mayBeOwnRun && recording.grants(.fairness)
    let end = showsEnd ? steps.map { RunEnd($0, test.notes, numbers) } : nil
    let latestEntry = messages?.latestEntry(test.notes)
    let stalls = end?.firstStalls(test, mayGuess: latestEntry == nil) ?? []
    let unapplied = test.hasPassed ? [] : end?.lastingStalls(at: .apply) ?? []
    let stated = (messages?.standstills ?? []) + (steps?.longestApplyPauses ?? [])

    var progress = GroupProgress(group: id, panics: group.panics)
    progress.standstills = (stated.earliestFirst(numbers) + (group.isOwnRun ? unapplied : [])).map(standstill)
    guard let messages, messages.isRecording == true else {
      progress.stalls = recording.lifetimes.isReplaced(id) ? [] : stalls
      progress.warnsOfStandstills = !recording.hasGuesses
      return progress
    }
    progress.stalls = messages.stalls(test.notes, refining: stalls, unapplied: unapplied, numbers)
    // A simulation that did not fail and lacks no step is described like a cluster.
    let isSoundSimulation = messages.isComplete && progress.stalls.isEmpty && test.notes.failure == nil
    progress.warnsOfStandstills = isSoundSimulation
    guard !isSoundSimulation else { return progress }
    progress.recording = GroupProgress.Recording(
      servers: byName(messages.writers), firstPartialLine: messages.firstPartialLine, latestEntry: latestEntry
    )
    return progress
  }

  /// The finding as a measurement, with the servers' canonical IDs.
  private func standstill(_ finding: Finding) -> Finding {
    var finding = finding
    finding.stall.isStandstill = true
    finding.stall.server = symbols.canonical(finding.stall.server)
    finding.stall.peer = finding.stall.peer.map(symbols.canonical)
    finding.stall.voters = byName(finding.stall.voters)
    return finding
  }

  private func byName(_ servers: [ServerID]) -> [ServerID] {
    servers.map(symbols.canonical).uniqued.sorted {
      NaturalOrder.isBefore(symbols.displayName($0), symbols.displayName($1))
    }
  }
}

extension TraceEvent {
  fileprivate var isAboutAppendEntries: Bool {
    let type = messageType
    return type == .appendEntriesRequest || type == .appendEntriesResponse
  }

  fileprivate var statesApplyLag: Bool { shownApplication.map { $0.applied < $0.commit } ?? false }
}
