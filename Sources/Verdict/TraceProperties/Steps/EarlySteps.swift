import SafetyRules
import TraceCore

/// The elections and commits whose support comes only later in their file.
///
/// Late output explains each of them. It does not explain why one kind of step is early again and again, in a file
/// that has all other effects after their causes.
struct EarlySteps {
  /// A step with the first line of support that follows it.
  private struct Episode {
    let step: FaultyStep
    let support: SourcePosition
  }

  private let record: TermRecord
  private let steps: [FaultyStep]

  init(among suspected: [FaultyStep], in record: TermRecord) {
    self.record = record
    steps = suspected.filter { $0.restsOnAbsence && $0.needs.contains(.order) && $0.fault.awaitsSupport }
      .sorted { $0.step.position < $1.step.position }
  }

  /// The first step that late output is unlikely to explain.
  var exception: FaultyStep? {
    let isOneKind = Set(steps.map(\.fault.rule)).count == 1
    guard isOneKind, record.habits.isRuledOut(.printsLate) else { return nil }
    let episodes = steps.compactMap { step in
      firstSupport(after: step).map { Episode(step: step, support: $0) }
    }
    guard let first = episodes.first, !episodes.contains(where: Self.hasEarlierTime) else { return nil }
    // Output that is held back once delays the support of all steps until the same place.
    let recurs = episodes.contains { first.support < $0.step.step.position }
    return recurs ? episodes.first { !$0.step.needs.contains(.promptness) }?.step : nil
  }

  /// A timestamp proves nothing, but it suggests that the support was only printed late.
  private static func hasEarlierTime(_ episode: Episode) -> Bool {
    guard let supported = episode.support.time, let taken = episode.step.step.position.time else {
      return false
    }
    return supported < taken
  }

  private func firstSupport(after step: FaultyStep) -> SourcePosition? {
    let places = record.servers.compactMap { server -> TermRecord.Place? in
      switch step.fault {
      case .fewCopies(let index, _): record.copy(of: LogPosition(term: step.term, index: index), at: server)
      case .fewVotes: record.vote(of: server, for: step.step.server, in: step.term)
      default: nil
      }
    }
    let line = step.step.position
    return places.map { record[$0].position }.filter { $0.file == line.file && line < $0 }.min()
  }
}

extension RuleFault {
  fileprivate var awaitsSupport: Bool {
    switch self {
    case .fewVotes, .fewCopies, .commitsAhead: true
    default: false
    }
  }
}
