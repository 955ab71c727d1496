package import TraceCore

/// The replay of sources that log only some of their steps, such as server logs.
///
/// It follows each server's term, role and vote, and allows any steps between two lines except those that the program always
/// logs. A line that needs such a step is a refutation or a deviation if the input is whole. Otherwise the step's line may have
/// been lost, and the line is only listed as unexplained. What is impossible whatever lines are missing is left to the properties.
package struct PartialReplay {
  private let symbols: TraceSymbols
  private var servers: [PartialServer] = []
  private var summary = PartialReplayResult()
  private var facts = 0
  private var refuted = Rejections()
  private var unexplained = Rejections()
  private var deviations = DeviationTally()
  /// The inputs with a line that could not be read, which are not whole whatever their dialect says.
  private var inputsWithGaps: Set<Int> = []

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
    record(check, event)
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
    record(check, event)
    guard let term, check.isWhole else { return nil }
    var vote = event
    vote.kind = .voteDecided(
      VoteDecision(
        candidate: candidate, term: .known(term), isGranted: true, isPreVote: false, lastLogIndex: .unknown,
        lastLogTerm: .unknown))
    return vote
  }

  /// Adds what was found to the result of the replay of complete sources.
  package func result(with complete: ConformanceResult) -> ConformanceResult {
    guard summary.events > 0 else { return complete }
    var (conformance, partial) = (complete, summary)
    (partial.unexplained, partial.unexplainedCount) = unexplained.ofDistinctServers(symbols)
    let (refutations, count) = refuted.ofDistinctServers(symbols)
    conformance.partial = partial
    conformance.replayedEvents += summary.events
    conformance.facts += facts
    conformance.refutations = Array(
      (conformance.refutations + refutations).prefix(ConformanceResult.refutationMaximum))
    conformance.refutationCount += count
    conformance.deviations += deviations.deviations(excluding: symbols.isDoubtful)
    conformance.status =
      conformance.refutationCount > 0
      ? .violates : conformance.facts > 0 && partial.unexplainedCount == 0 ? .conforms : .inconclusive
    return conformance
  }

  private func isWhole(_ dialect: SourceDialect, _ input: Int) -> Bool {
    dialect.coverage == .whole && !inputsWithGaps.contains(input)
  }

  private mutating func record(_ check: LineCheck, _ event: TraceEvent) {
    facts += check.facts
    for var deviation in check.deviations {
      // The dialect parameters apply to complete traces only.
      deviation.nearMiss.dialectParameter = nil
      deviations.add(deviation.nearMiss, at: event) { Self.refutation(deviation, of: event) }
    }
    guard let rejection = check.rejection else { return }
    let refutation = Self.refutation(rejection, of: event)
    if check.isWhole { refuted.add(refutation) } else { unexplained.add(refutation) }
  }

  private static func refutation(_ rejection: LineCheck.Rejection, of event: TraceEvent) -> Refutation {
    var refutation = Refutation(
      group: event.group, server: event.server, position: event.position, shown: rejection.shown,
      nearMisses: [rejection.nearMiss], causes: rejection.causes.filter { $0.position != event.position })
    refutation.missingStep = rejection.step
    return refutation
  }
}

/// The first rejected lines, and the number of all.
private struct Rejections {
  private var first: [Refutation] = []
  private var counts: [ServerID: Int] = [:]
  private var lastPosition: SourcePosition?

  mutating func add(_ refutation: Refutation) {
    guard refutation.position != lastPosition else { return }
    lastPosition = refutation.position
    counts[refutation.server, default: 0] += 1
    if first.count < ConformanceResult.refutationMaximum { first.append(refutation) }
  }

  /// Omits the servers whose name was also used by another server, because their lines may be mixed.
  func ofDistinctServers(_ symbols: TraceSymbols) -> (first: [Refutation], count: Int) {
    (
      first.filter { !symbols.isDoubtful($0.server) },
      counts.reduce(0) { symbols.isDoubtful($1.key) ? $0 : $0 + $1.value }
    )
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
