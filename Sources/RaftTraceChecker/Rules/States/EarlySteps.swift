import SafetyRules

/// The elections and commits whose support comes only later in their file.
///
/// Late output explains each of them. It does not explain why one kind of step is early again and again, in a file
/// that has all other effects after their causes.
struct EarlySteps {
  /// A step with the states of other servers that show its support after it.
  private struct Episode {
    let step: Finding
    /// In the order of their lines.
    let supports: [TermRecord.Place]
  }

  private let record: TermRecord
  private let steps: [Finding]

  init(among suspected: [Finding], in record: TermRecord) {
    self.record = record
    steps = suspected.filter { $0.restsOnAbsence && $0.premises.contains(.order) && $0.values.awaitsSupport }
      .sorted { $0.step.position < $1.step.position }
  }

  /// The first step that late output is unlikely to explain.
  var exception: Finding? {
    let isOneKind = Set(steps.map(\.values.rule)).count == 1
    guard isOneKind, record.habits.isRuledOut(.printsLate) else { return nil }
    let episodes = steps.map { Episode(step: $0, supports: supports(after: $0)) }.filter {
      !$0.supports.isEmpty
    }
    guard let first = episodes.first, !episodes.contains(where: hasEarlierTime) else { return nil }
    let recurs = episodes.contains { record[first.supports[0]].position < $0.step.step.position }
    return recurs ? episodes.first(where: isUnexplained)?.step : nil
  }

  private func isUnexplained(_ episode: Episode) -> Bool {
    let line = episode.step.step.position
    return !episode.step.premises.contains(.promptness)
      && !episode.supports.contains { mayLag($0, behind: line) || mayBeBuffered($0, since: line) }
  }

  /// Whether the support comes no later than its server's quickest copy does, so that all of its output may lag that much.
  private func mayLag(_ support: TermRecord.Place, behind line: SourcePosition) -> Bool {
    guard let quickest = record.quickestCopy(inHistory: support.history) else { return true }
    return record[support].position.line - line.line <= quickest
  }

  /// Whether the support is in the first run of its server's lines after a step, as output is that was held back.
  private func mayBeBuffered(_ support: TermRecord.Place, since line: SourcePosition) -> Bool {
    let own = record.histories[support.history].states[...support.index]
    guard let next = own.first(where: { $0.lastRank > line.rank }) else { return true }
    let begin = next.rank > line.rank ? next.rank : next.lastRank
    let run = begin..<max(begin, record[support].rank)
    return !record.histories.enumerated().contains { number, history in
      number != support.history
        && history.states.contains { $0.position.file == line.file && (run ~= $0.rank || run ~= $0.lastRank) }
    }
  }

  /// A timestamp proves nothing, but it suggests that the support was only printed late.
  private func hasEarlierTime(_ episode: Episode) -> Bool {
    guard let supported = record[episode.supports[0]].position.time,
      let taken = episode.step.step.position.time
    else { return false }
    return supported < taken
  }

  private func supports(after step: Finding) -> [TermRecord.Place] {
    let places = record.servers.compactMap { server -> TermRecord.Place? in
      switch step.values {
      case .fewCopies(let index, _): record.copy(of: LogPosition(term: step.term, index: index), at: server)
      case .fewVotes: record.vote(of: server, for: step.step.server, in: step.term)
      default: nil
      }
    }
    let line = step.step.position
    return places.filter { record[$0].position.file == line.file && line < record[$0].position }
      .sorted { record[$0].rank < record[$1].rank }
  }
}

extension Values {
  fileprivate var awaitsSupport: Bool {
    switch self {
    case .fewVotes, .fewCopies, .commitsAhead: true
    default: false
    }
  }
}
