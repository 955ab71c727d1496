import TraceFormat

/// Collects the starts at which servers are in an earlier term than before.
struct TermRegressions {
  private var shown = SlotArray<Term?>(nil)
  /// The last start of a server whose term is not shown yet, and the term before it.
  private var starts = SlotArray<(position: SourcePosition, from: Term, isTold: Bool)?>(nil)
  private var found: [TermRegression] = []

  /// More are not told one by one.
  private static let maximum = 100

  mutating func consider(_ event: TraceEvent, _ context: EventContext) {
    // Where lines show what is durable, a term that falls is a violation.
    guard context.dialect.durability == .onEvidence else { return }
    let slot = context.slot
    if event.isStart {
      // A member that is made anew under its old name was ended first, and begins with nothing.
      let isOld = event.observation.lastLogIndex.value.map { $0 > .zero || !context.life.hasEnded } ?? false
      if !event.isUnseen, isOld || !context.mayBeNewServer(event), let from = shown[slot] {
        starts[slot] = (event.position, from, !event.observation.isEmpty)
      }
      shown[slot] = nil
    }
    guard let term = event.observation.currentTerm.value else { return }
    shown[slot] = term
    guard let start = starts[slot] else { return }
    starts[slot] = nil
    guard term < start.from, found.count < Self.maximum else { return }
    let isFar = term == .zero || start.from.rawValue - term.rawValue > 1
    found.append(
      TermRegression(
        server: event.server, position: start.position, from: start.from, to: term,
        suggestsLostDisk: start.isTold && isFar && !context.dialect.isComplete))
  }

  /// Those that no violation tells already.
  func untold(by violations: [Violation], _ recreations: ClusterRecreations) -> [TermRegression] {
    let told = Set(violations.flatMap { $0.witnesses.map(\.position) })
    return found.filter { !told.contains($0.position) }.map { setback in
      var setback = setback
      setback.mayBeNewCluster = recreations.beginnings.contains(setback.position)
      return setback
    }
  }
}
