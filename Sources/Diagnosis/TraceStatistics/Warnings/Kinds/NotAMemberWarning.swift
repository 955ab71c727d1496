import TraceCore

extension WarningKind {
  /// A server is not a cluster member.
  public static let notAMember = WarningKind(
    name: "NotAMember", category: .noLeader,
    summary: "a server is not a cluster member",
    meaning:
      "A server cannot be elected, because it is not a voter in its own configuration or in that of its peers.",
    causes:
      "This usually means that the server was removed, or that its address changed after its data directory was created.",
    remedy:
      "Compare its ID and address with the stored configuration.",
    title: { warning, words in
      (warning.facts[0] as? ReportedProblem).map {
        "\(words.name($0.peers.first ?? $0.server)) cannot be elected: it is not a voting member"
      }
    },
    outcome: { warning, words in
      // A server reports that it cannot be elected when its election timer fires.
      (warning.facts[0] as? ReportedProblem).flatMap {
        $0.isFromNonvoter ? "\(words.name($0.server)) found no leader" : nil
      }
    },
    rule: { evidence in
      evidence.reports(.notVoter).filter {
        $0.isFromNonvoter ? evidence.endsWithoutLeader : $0.reports ?? 0 > 1
      }
    })
}
