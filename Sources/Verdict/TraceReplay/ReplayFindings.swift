import TraceCore

/// Collects a replay's refutations and deviations, and counts its checks.
struct ReplayFindings {
  /// The result without its deviations and its status.
  private var found = ConformanceResult(status: .inconclusive)
  private var deviations = DeviationTally()
  /// The line of the last refutation, to which further failures on that line are added.
  private var lastRefuted: SourcePosition?

  mutating func countEvent() { found.replayedEvents += 1 }

  /// Counts a tested requirement.
  mutating func tested() { found.facts += 1 }

  /// Records the rules that a line breaks: harmless ones as deviations, and the others as a refutation.
  ///
  /// Further failures on an already rejected line become additional near misses.
  mutating func refute(
    _ line: ReplayLine, _ shown: Statement, _ misses: [NearMiss], because causes: [Witness?] = []
  ) {
    let event = line.event
    func refutation(_ nearMisses: [NearMiss]) -> Refutation {
      Refutation(of: event, shown, nearMisses, causes: causes.compactMap { $0 }.uniqued)
    }
    for miss in misses where miss.isHarmless { deviations.add(miss, at: event) { refutation([miss]) } }
    let nearMisses = misses.filter { !$0.isHarmless }
    if nearMisses.isEmpty { return }
    if lastRefuted == event.position, let last = found.refutations.indices.last,
      found.refutations[last].server == event.server
    {
      let known = found.refutations[last].nearMisses.map(\.rule)
      found.refutations[last].nearMisses += nearMisses.filter { !known.contains($0.rule) }
      return
    }
    lastRefuted = event.position
    found.refutationCount += 1
    guard found.refutations.count < ConformanceResult.refutationMaximum else { return }
    found.refutations.append(refutation(nearMisses))
  }

  var result: ConformanceResult {
    var result = found
    result.deviations = deviations.deviations()
    result.settleStatus()
    return result
  }
}
