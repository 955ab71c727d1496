import TraceCore

/// The steps that show Raft at work in a correct run.
extension KeySteps {
  /// The first election and commit, and the most eventful change of leader with the repair of a log.
  ///
  /// The most important come first. It is empty if no leader is shown.
  package var highlights: [KeyStep] {
    let terms = Dictionary(grouping: all, by: \.term)
    let periods = leaderships.map { LeaderPeriod(election: $0, steps: terms[$0.term] ?? []) }
    guard let start = periods.firstIndex(where: { $0.commit != nil }) ?? periods.indices.first else {
      return []
    }
    let first = periods[start]
    let changes = zip(periods[start...], periods[start...].dropFirst()).map { LeaderChange(old: $0, new: $1) }
    // Of equally eventful changes, the earliest leaves the least unexplained.
    let mostEventful = changes.min { $0.weight > $1.weight }
    let proposal = periods.lazy.compactMap(\.proposal).first
    let installation = all.first(where: \.isInstallation)
    guard let change = mostEventful else {
      let stop = first.steps.first { $0.kind == .stopped && restart(after: $0) != nil }
      let steps = [first.election, first.commit, first.creation, first.repair, first.lastCommit]
      return (steps + [first.rejection, proposal, stop, stop.flatMap(restart)]).compactMap(\.self).uniqued
    }
    let new = change.new
    let lost = new.truncation?.truncatedIndex.flatMap { index in
      creations(at: index).last { $0.term < new.election.term }
    }
    let steps = [first.election, first.commit, new.election, new.repair, new.commit, change.stop]
    let details = [
      new.truncation ?? new.rejection, lost, change.old.election, proposal, installation, first.creation,
    ]
    return (steps + details + [change.refusal, new.creation]).compactMap(\.self).uniqued
  }

  private func restart(after stop: KeyStep) -> KeyStep? {
    all.first { $0.isRestart && stop.precedes($0) }
  }
}

/// What all servers do in the term of one leader.
private struct LeaderPeriod {
  let election: KeyStep
  let steps: [KeyStep]

  var creation: KeyStep? { steps.first { $0.createdIndices != nil } }
  var commit: KeyStep? { steps.first { $0.commitIndex != nil } }
  var lastCommit: KeyStep? { steps.last { $0.commitIndex != nil } }
  var truncation: KeyStep? { steps.first { $0.truncatedIndex != nil } }
  var stop: KeyStep? { steps.first { election.precedes($0) && ($0.kind == .stopped || $0.isRestart) } }

  /// A change of membership after which the leader still commits.
  var proposal: KeyStep? {
    guard let lastCommit else { return nil }
    return steps.first { step in
      guard case .configured(_, isProposal: true) = step.kind else { return false }
      return step.precedes(lastCommit)
    }
  }

  var rejection: KeyStep? {
    steps.first { $0.kind == .rejected(leader: election.server) && catchingUp(after: $0) != nil }
  }

  /// The step in which a follower whose log differed from the leader's catches up.
  var repair: KeyStep? {
    (truncation ?? rejection).flatMap(catchingUp) ?? steps.first(where: \.isInstallation)
  }

  private func catchingUp(after mismatch: KeyStep) -> KeyStep? {
    steps.first { mismatch.precedes($0) && ($0.isInstallation || $0.acknowledgedIndex(to: election) != nil) }
  }
}

private struct LeaderChange {
  let old: LeaderPeriod
  let new: LeaderPeriod

  /// The end of the old leader's process, if that came before the election.
  var stop: KeyStep? { old.stop.flatMap { $0.mayPrecede(new.election) ? $0 : nil } }

  var refusal: KeyStep? {
    new.steps.first { step in
      guard case .refused = step.kind else { return false }
      return step.mayPrecede(new.election)
    }
  }

  /// The number of things that it shows; a commit counts twice, and so does another leader.
  var weight: Int {
    let isOtherServer = old.election.server != new.election.server
    return [new.commit, new.commit, new.truncation, new.repair, stop].count { $0 != nil }
      + (isOtherServer ? 2 : 0)
  }
}

extension KeyStep {
  fileprivate var isInstallation: Bool { if case .installed = kind { true } else { false } }
}
