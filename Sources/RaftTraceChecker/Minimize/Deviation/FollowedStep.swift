import RaftExploration
import RaftModel

/// A step in which a trace shows that the rules were followed.
struct FollowedStep {
  var outcome: RuleOutcome
  var action: Action
}

extension StepDeviation {
  /// Drops the relations that would change the outcome of these steps; nil if a field is left without one.
  func agreeing(with steps: [FollowedStep], by model: RaftModel) -> StepDeviation? {
    var result = self
    var place = 0
    while place < steps.count {
      switch result.difference(in: steps[place], by: model) {
      case .none: place += 1
      case .some(let relations):
        guard result.dropFirst(of: relations) else { return nil }
        place = 0
      }
    }
    return result
  }

  /// The part of a step's outcome that would change.
  private enum Difference { case term, vote, log, commitIndex, lastApplied, other }

  private func difference(in step: FollowedStep, by model: RaftModel) -> Difference? {
    guard let i = step.action.server else { return nil }
    var state = step.outcome.after
    apply(to: &state, StepKnowledge(step.outcome, i, step.action), model)
    let now = state[i]
    let expected = step.outcome.after[i]
    if now.currentTerm != expected.currentTerm { return .term }
    if now.votedFor != expected.votedFor { return .vote }
    if now.role != expected.role || now.membership != expected.membership { return .other }
    if !now.log.hasSameTerms(as: expected.log) { return .log }
    if now.commitIndex != expected.commitIndex { return .commitIndex }
    if now.lastApplied != expected.lastApplied { return .lastApplied }
    let packets = step.outcome.after.network.packets
    let isSame = state.network.packets.allSatisfy { packet in packets.contains { $0.isSame(as: packet) } }
    return isSame && state.network.packets.count == packets.count ? nil : .other
  }

  /// Moves on to the next relation that fits the deviating steps; false if there is none.
  private mutating func dropFirst(of difference: Difference) -> Bool {
    switch difference {
    case .term: Self.dropFirst(&term)
    case .vote: Self.dropFirst(&vote)
    case .log: Self.dropFirst(&log) || Self.dropFirst(&compaction)
    case .commitIndex: Self.dropFirst(&commitIndex)
    case .lastApplied: Self.dropFirst(&lastApplied)
    case .other: false
    }
  }

  private static func dropFirst<Relation>(_ relations: inout [Relation]) -> Bool {
    guard relations.count > 1 else { return false }
    relations.removeFirst()
    return true
  }
}
