package import TraceEvents

/// What a server reported about itself or its peers, summed over all such lines.
package struct ReportedProblem: ServerFact, AboutDiagnostic {
  package var server: ServerID
  package var topic: Diagnostic.Topic
  package var peers: [ServerID] = []
  /// The number of lines.
  package var reports: Int?
  /// The sum of what the lines count, such as dropped lines or lost entries.
  package var total: Int?
  /// The longest duration that the lines report.
  package var longest: Duration?
  /// The log index in the report; for a member's addition or removal, it marks a mere proposal.
  package var index: LogIndex?
  /// The program's own message in the last line.
  package var detail: NameID?
  package var lines: [SourcePosition] = []

  /// The sum of one or more signs with one topic.
  package init(_ signs: [Sign], of server: ServerID) {
    let sum = signs.dropFirst().reduce(into: signs[0]) { $0.extend(by: $1) }
    self.server = server
    topic = sum.topic
    peers = signs.compactMap(\.peer).uniqued
    reports = sum.reports
    total = sum.count > 0 ? sum.count : nil
    longest = sum.longest
    index = sum.index
    detail = sum.detail
    lines = [sum.longestAt.position, sum.last.position].uniqued
  }

  package var isNotable: Bool {
    switch topic {
    case .trouble(.slowApply), .notice(.memberAdded): false
    case .notice(.memberRemoved): index != nil
    default: true
    }
  }

  /// Whether the server reports that it has no vote itself, which concerns the membership even without a campaign.
  package var isFromNonvoter: Bool { trouble == .notVoter && peers.isEmpty }
}

extension Trouble {
  /// The operator actions after which Raft's guarantees do not hold.
  package static let operatorActions: [Self] = [.newClusterForced, .membershipForced, .backupRestored]
}

extension AboutDiagnostic {
  package var isOperatorAction: Bool { trouble.map(Trouble.operatorActions.contains) ?? false }
}
