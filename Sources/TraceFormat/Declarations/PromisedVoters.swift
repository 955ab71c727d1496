/// Puts the voters that `--every-step` declares into a written trace, so that its check needs no option.
struct PromisedVoters {
  /// The groups whose events have their own, as those of a run that `minimize` has made.
  private var groupsWithConfiguration: Set<GroupID> = []

  /// The event with its group's configuration; nil if it is to be written as it is.
  mutating func adding(to event: TraceEvent, _ symbols: TraceSymbols) -> TraceEvent? {
    guard symbols.run.declaresEveryStep, let configuration = symbols.run.declaredConfigurations[event.group]
    else { return nil }
    if QuorumRecord.Report(event) != nil { groupsWithConfiguration.insert(event.group) }
    let needsVoters = event.isStart || event.name == .roleChanged || event.name == .committed
    guard needsVoters || !event.observation.isEmpty, !groupsWithConfiguration.contains(event.group) else {
      return nil
    }
    var shown = event
    shown.observation.configuration = .known(configuration)
    return shown
  }
}
