import RaftModel
import TraceFormat

/// The origin of the configuration that is in use after a step.
enum MembershipRelation: Hashable, Sendable {
  case unchanged
  /// The configuration of the log's snapshot before the step.
  case ofSnapshotBefore
  /// The configuration of the message's snapshot.
  case ofMessage
  case exact(Membership)

  static let all: [MembershipRelation] = [.unchanged, .ofSnapshotBefore, .ofMessage]

  func value(_ step: StepKnowledge) -> Membership? {
    switch self {
    case .unchanged: step.before.membership
    case .ofSnapshotBefore: step.before.log.snapshot.membership
    case .ofMessage: step.received(.installSnapshotRequest)?.snapshot.membership
    case .exact(let membership): membership
    }
  }

  static func fitting(_ membership: Membership, _ step: StepKnowledge) -> [MembershipRelation] {
    let found = all.filter { $0.value(step) == membership }
    return found.isEmpty ? [.exact(membership)] : found
  }
}

extension ServerLog {
  /// Sets the configuration, unless an entry after the snapshot carries one.
  mutating func use(_ membership: Membership) {
    guard membershipIndex == .zero, membership != self.membership else { return }
    var base = snapshot
    base.membership = membership
    compact(into: base)
  }
}
