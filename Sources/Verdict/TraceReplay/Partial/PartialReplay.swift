package import TraceCore

/// The replay of sources that log only some of their steps, such as server logs.
///
/// It follows each server's term, role and vote, and allows any steps between two lines except those that the
/// program always logs. A line that needs such a step is a refutation or a deviation if the input is *whole*,
/// which means that no line is missing. Otherwise the step's line may have been lost, and the line is only
/// listed as unexplained. The properties check what is impossible whatever lines are missing.
package struct PartialReplay {
  private let symbols: TraceSymbols
  private var servers: [PartialServer] = []
  private var summary = PartialReplayResult()
  private var facts = 0
  /// The rejected lines of each input that was whole when they were read, and those of all other inputs.
  private var refuted: [Int: Rejections] = [:]
  private var unexplained = Rejections()
  private var deviations = DeviationTally()
  private var hasRejectedWholeInput = false
  /// The servers whose input turned out not to be whole after a line was rejected.
  private var serversWithMissingLines: Set<ServerID> = []
  /// The inputs with a line that could not be read, which are not whole whatever their dialect says.
  private var inputsWithGaps: Set<Int> = []
  private var backings = Backings()

  package init(symbols: TraceSymbols) { self.symbols = symbols }

  /// Forgets the previous process of a server.
  package mutating func restart(slot: Int) {
    if slot < servers.count { servers[slot] = PartialServer() }
  }

  package mutating func noteGap(input: Int) { inputsWithGaps.insert(input) }

  /// Takes in the next event of a server.
  ///
  /// - Parameter slot: a dense number for the server's lines in one file.
  package mutating func consider(_ event: TraceEvent, slot: Int, dialect: SourceDialect, input: Int) {
    summary.events += 1
    summary.loggedSteps.formUnion(event.alwaysLogs)
    if !summary.showsReplication { summary.showsReplication = event.isReplication }
    while servers.count <= slot { servers.append(PartialServer()) }
    var check = LineCheck(
      symbols: symbols, divergences: dialect.divergences, isWhole: isWhole(dialect, input))
    servers[slot].replay(event, &check)
    record(check, event, dialect, input)
  }

  /// Takes in a diagnostic that shows no state.
  ///
  /// - Parameter slot: nil if the server has had no other event.
  /// - Returns: the vote that the diagnostic suspects, if the input is whole and so proves its term.
  package mutating func consider(
    diagnostic event: TraceEvent, slot: Int?, dialect: SourceDialect, input: Int
  ) -> TraceEvent? {
    summary.events += 1
    guard case .troubleReported(let report) = event.kind, report.trouble == .secondVote,
      let candidate = report.peer.value, let slot, slot < servers.count
    else { return nil }
    var check = LineCheck(
      symbols: symbols, divergences: dialect.divergences, isWhole: isWhole(dialect, input))
    let term = servers[slot].answerLastRequest(of: candidate, event, &check)
    record(check, event, dialect, input)
    guard let term, check.isWhole else { return nil }
    var vote = event
    vote.kind = .voteDecided(VoteDecision(candidate: candidate, term: .known(term), isGranted: true))
    return vote
  }

  /// Adds what was found to the result of the replay of complete sources.
  package func result(with complete: ConformanceResult) -> ConformanceResult {
    guard summary.events > 0 else { return complete }
    var (conformance, partial) = (complete, summary)
    let open = unexplained.ofDistinctServers(symbols)
    partial.unexplained = Array(open.prefix(ConformanceResult.refutationMaximum))
    partial.unexplainedCount = open.totalCount
    conformance.partial = partial
    conformance.replayedEvents += summary.events
    conformance.facts += facts
    conformance.refutations += refuted.sorted { $0.key < $1.key }.flatMap { $1.ofDistinctServers(symbols) }
    conformance.backings.add(backings)
    conformance.deviations += deviations.deviations {
      symbols.isDoubtful($0) || serversWithMissingLines.contains($0)
    }
    conformance.settleStatus()
    return conformance
  }

  private func isWhole(_ dialect: SourceDialect, _ input: Int) -> Bool {
    dialect.coverage == .whole && !inputsWithGaps.contains(input)
  }

  private mutating func record(
    _ check: LineCheck, _ event: TraceEvent, _ dialect: SourceDialect, _ input: Int
  ) {
    facts += check.facts
    if let backing = check.backing { backings.add(backing) }
    // A reader may learn late that lines are missing or out of order, which also explains the earlier rejections.
    if dialect.coverage == .partial, hasRejectedWholeInput {
      if let earlier = refuted.removeValue(forKey: input) { unexplained.add(earlier) }
      serversWithMissingLines.insert(event.server)
    }
    if check.isWhole, check.rejection != nil || !check.deviations.isEmpty { hasRejectedWholeInput = true }
    for var deviation in check.deviations {
      // The dialect parameters apply to complete traces only.
      deviation.nearMiss.dialectParameter = nil
      deviations.add(deviation.nearMiss, at: event) { Self.refutation(deviation, of: event) }
    }
    guard let rejection = check.rejection else { return }
    let refutation = Self.refutation(rejection, of: event)
    if check.isWhole {
      refuted[input, default: Rejections()].add(refutation)
    } else {
      unexplained.add(refutation)
    }
  }

  private static func refutation(_ rejection: LineCheck.Rejection, of event: TraceEvent) -> Refutation {
    var refutation = Refutation(of: event, rejection.shown, [rejection.nearMiss], causes: rejection.causes)
    refutation.missingStep = rejection.step
    return refutation
  }
}

/// The first rejected lines, and the number of all.
private struct Rejections {
  private var sample = FindingSample<Refutation>()
  private var lastPosition: SourcePosition?

  mutating func add(_ refutation: Refutation) {
    guard refutation.position != lastPosition else { return }
    lastPosition = refutation.position
    sample.add(refutation)
  }

  mutating func add(_ other: Rejections) {
    for refutation in other.sample.findings { sample.add(refutation) }
  }

  /// Omits the rejections whose server shared its name with another, or whose two servers may be one.
  ///
  /// A server's ID may appear after the rejected line, or never, if only its file names it.
  func ofDistinctServers(_ symbols: TraceSymbols) -> [Refutation] {
    sample.findings.filter { refutation in
      let distinct = refutation.distinctServers
      return !symbols.isDoubtful(refutation.server)
        && Set(distinct.map(symbols.canonical)).count == distinct.count
        && !distinct.contains(where: symbols.isNamedByFile)
    }
  }
}

extension TraceEvent {
  /// Whether the event shows entries being replicated, committed or applied.
  fileprivate var isReplication: Bool {
    switch kind {
    case .entriesAppended, .committed, .applied: return true
    case .messageSent(let message), .messageReceived(let message):
      guard case .appendEntriesRequest(let request) = message.body else { return false }
      return request.reach != nil
    default: return false
    }
  }
}
