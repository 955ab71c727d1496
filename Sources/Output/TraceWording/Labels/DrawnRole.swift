package import RaftTraceChecker
import TraceFormat

/// What a diagram shows as a server's role.
package enum DrawnRole: Hashable, Sendable {
  case role(Role)
  /// The server is a candidate or a pre-candidate, and its lines do not say which.
  case campaigning
  case removed
  case down
  case unknown

  package init(_ state: ShownState) {
    if state.isStopped {
      self = .down
    } else if let role = state.role.value {
      self = .role(role)
    } else {
      self = state.isCampaigning ? .campaigning : state.isRemoved ? .removed : .unknown
    }
  }

  /// Nil if the role is unknown.
  package var word: String? {
    switch self {
    case .role(let role): role.word
    case .campaigning: "campaigning"
    case .removed: "removed"
    case .down: "down"
    case .unknown: nil
    }
  }
}
