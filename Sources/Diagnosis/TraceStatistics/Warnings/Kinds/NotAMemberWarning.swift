import TraceEvents
import TraceHistory

extension WarningKind {
  /// A server is not a cluster member.
  ///
  /// A server reports that it is not a voter and the logs end without a leader, or a peer rejects it more than once as a
  /// non-voter.
  public static let notAMember = WarningKind(
    name: "NotAMember", category: .noLeader,
    summary: "a server is not a cluster member",
    rule: { evidence in
      evidence.reports(.notVoter).filter {
        $0.isFromNonvoter ? evidence.endsWithoutLeader : $0.reports ?? 0 > 1
      }
    })
}
