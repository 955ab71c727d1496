import SafetyRules

extension RunSteps {
  /// The steps in the order of their timestamps; nil if one has none, or if that order is impossible.
  func orderedByTime() -> [Step]? {
    let times = all.compactMap { line(of: $0)?.time?.nanoseconds }
    guard times.count == all.count else { return nil }
    var latest: [ServerID: Int64] = [:]
    for (step, time) in zip(all, times) where latest.updateValue(time, forKey: step.server).isKnownAbove(time)
    {
      return nil
    }
    let timed = all.indices.sorted { times[$0] < times[$1] }.map { all[$0] }
    return hasEffectBeforeCause(timed) ? nil : timed
  }

  /// Whether a server votes before its candidate campaigns, or has an entry before the leader that creates it.
  private func hasEffectBeforeCause(_ steps: [Step]) -> Bool {
    let states = steps.compactMap { self.state(of: $0) }
    let sought = Set(states.filter(\.seeksOffice).map(\.term))
    let filled = Set(states.filter { $0.leads && $0.log.lastKnown.term == $0.term }.map(\.term))
    var begun: Set<Term> = []
    var created: [Term: LogIndex] = [:]
    for state in states {
      let last = state.log.lastKnown
      if state.seeksOffice { begun.insert(state.term) }
      if state.leads, last.term == state.term { created[last.term] = last.index }
      let votesEarly = state.votedFor != nil && sought.contains(state.term) && !begun.contains(state.term)
      let copiesEarly = filled.contains(last.term) && last.index > created[last.term] ?? .zero
      if state.isStep, votesEarly || copiesEarly { return true }
    }
    return false
  }
}
