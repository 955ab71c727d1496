/// Why a leader must not begin a change of configuration; dissertation §4.1.
package enum MembershipFault: Hashable, Sendable {
  /// A quorum of this configuration and one of the new need not share a server.
  case quorumsApart(from: ConfigurationID)
  case previousIsUncommitted(ConfigurationID)
  /// No quorum of the current configuration has a committed entry.
  case entryLeftBehind(LogPosition, current: ConfigurationID)
  case noCommitInTerm(Term)

  package var rule: Rule {
    switch self {
    case .quorumsApart: .changeIsOneStep
    case .previousIsUncommitted, .entryLeftBehind: .changeWaitsForCommit
    case .noCommitInTerm: .changeNeedsOwnCommit
    }
  }
}
