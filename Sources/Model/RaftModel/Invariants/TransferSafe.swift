import TraceEvents

/// A leader transfers leadership to one up-to-date voter at a time, and accepts no commands meanwhile.
///
/// Dissertation §3.10.
package enum TransferSafe: Invariant {
  package static let sentence =
    "a leader transfers leadership to one up-to-date voter at a time, and accepts no commands meanwhile"
  package static let reference = "Dissertation §3.10"
  package static let layer = InvariantLayer.accounting
  package static let concerns: StepAspects = [
    .transferTarget, .sent(.timeoutNow), .sent(.requestVoteRequest), .clientAppend, .changeMembership,
  ]

  package static func judge(
    before: ClusterState, _ action: Action, after: ClusterState, _ context: StepContext
  ) -> Judgement {
    guard let i = action.server else { return .notConcerned }
    if !context.aspects.isDisjoint(with: [.clientAppend, .changeMembership]) {
      guard before[i].role == .leader else { return .notConcerned }
      return Judgement(
        before[i].transferTarget == nil || before[i].log == after[i].log,
        otherwise: "\(i.modelName) accepts a command during a leadership transfer")
    }
    if case .transferLeadership = action { return checkTransfer(i, before, after, context) }
    if let target = after[i].transferTarget, target != before[i].transferTarget {
      return .violated("\(i.modelName) transfers leadership to \(target.modelName) without being asked to")
    }
    let isAsked = action.received?.kind == .timeoutNow
    let wrong = context.firstSent(in: after) { $0.kind == .requestVoteRequest && $0.isTransfer != isAsked }
    guard context.aspects.contains(.sent(.requestVoteRequest)) else { return .notConcerned }
    return Judgement(
      wrong == nil,
      otherwise:
        "\(i.modelName) is \(isAsked ? "" : "not ")asked to campaign by its leader, but its vote request says otherwise"
    )
  }

  private static func checkTransfer(
    _ i: ServerID, _ before: ClusterState, _ after: ClusterState, _ context: StepContext
  ) -> Judgement {
    guard let target = after[i].transferTarget else {
      return Judgement(
        !context.aspects.contains(.sent(.timeoutNow)),
        otherwise: "\(i.modelName) sends TimeoutNow without recording the transfer")
    }
    let end = before[i].log.lastIndex
    guard before[i].transferTarget == nil else {
      return .violated(
        "\(i.modelName) transfers leadership to \(target.modelName) while another transfer is under way")
    }
    guard before[i].membership.voters.contains(target), target != i else {
      return .violated(
        "\(i.modelName) transfers leadership to \(target.modelName), which is not one of the other voters")
    }
    guard before[i].matchIndex[target] == end else {
      return .violated(
        """
        \(i.modelName) transfers leadership to \(target.modelName), known to match up to index \(before[i].matchIndex[target]) of \
        \(end)
        """)
    }
    let other = context.firstSent(in: after) { $0.kind == .timeoutNow && $0.destination != target }
    return Judgement(
      other == nil, otherwise: "\(i.modelName) asks a server other than \(target.modelName) to campaign")
  }
}
