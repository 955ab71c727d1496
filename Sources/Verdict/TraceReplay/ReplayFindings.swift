import TraceCore

/// Collects a replay's refutations and deviations, and counts its checks.
struct ReplayFindings {
  /// The result without its deviations and its status.
  private var found = ConformanceResult(status: .inconclusive)
  private var deviations = DeviationTally()
  private var sample = FindingSample<Refutation>()
  /// The latest refutation, to which further failures on its line are added.
  private var latest: Refutation?

  mutating func add(_ backing: Backing) { found.backings.add(backing) }

  mutating func note(_ reason: UnusedEvidence.Reason, _ line: ReplayLine) {
    found.unusedEvidence.note(reason, at: line.event)
  }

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
    if let known = latest, known.position == event.position, known.server == event.server {
      latest?.nearMisses += nearMisses.filter { miss in !known.nearMisses.contains { $0.rule == miss.rule } }
      return
    }
    if let latest { sample.add(latest) }
    latest = refutation(nearMisses)
  }

  var result: ConformanceResult {
    var result = found
    result.refutations = sample.findings + [latest].compactMap { $0 }
    result.deviations = deviations.deviations()
    result.settleStatus()
    return result
  }
}
