package import TraceCore

/// What a server reported about itself or its peers, summed over all such lines.
package struct ReportedProblem: ServerFact {
  package var server: ServerID
  package var trouble: TroubleReport.Trouble
  package var peers: [ServerID] = []
  /// The number of lines.
  package var reports: Int?
  /// The sum of what the lines count, such as dropped lines or lost entries.
  package var total: Int?
  /// The longest duration that the lines report, in nanoseconds.
  package var longest: Int64?
  /// The log index in the report; for a member's addition or removal, it marks a mere proposal.
  package var index: LogIndex?
  /// The program's own message in the last line.
  package var detail: NameID?
  package var lines: [SourcePosition] = []

  /// The sum of one or more signs of one trouble.
  package init(_ signs: [Sign], of server: ServerID) {
    let sum = signs.dropFirst().reduce(into: signs[0]) { $0.extend(by: $1) }
    (self.server, trouble, peers) = (server, sum.trouble, signs.compactMap(\.peer).uniqued)
    (reports, total) = (sum.reports, sum.count > 0 ? sum.count : nil)
    (longest, index, detail) = (sum.longest, sum.index, sum.detail)
    lines = [sum.longestAt.position, sum.last.position].uniqued
  }

  package var isNotable: Bool {
    ![.slowApply, .memberAdded].contains(trouble) && (trouble != .memberRemoved || index != nil)
  }

  /// Whether the server reports that it has no vote itself, which concerns the membership even without a campaign.
  package var isFromNonvoter: Bool { trouble == .notVoter && peers.isEmpty }

  package func sentence(_ words: any Wording) -> String {
    let name = words.name(server)
    guard trouble != .linesDropped else {
      return "\(name)'s logger reports that it dropped \(total.map { words.count($0, "line") } ?? "lines")."
    }
    let isAction = TroubleReport.Trouble.operatorActions.contains(trouble)
    let parts = [reports.flatMap { $0 > 1 && !isAction ? words.times($0) : nil }, length(words)].compactMap {
      $0
    }
    return
      "\(name) \(complaint(words))\(parts.isEmpty ? "" : " (\(parts.joined(separator: ", ")))")\(words.ending(with: detail))"
  }

  func length(_ words: any Wording) -> String? {
    longest.map { "\(reports ?? 1 > 1 ? "up to " : "")\(words.duration($0))" }
  }

  /// What the server reported, in the past tense, to follow its name.
  func complaint(_ words: any Wording) -> String {
    let them = peers.isEmpty ? "a peer" : words.names(peers)
    switch trouble {
    case .slowDisk: return "reported slow disk writes"
    case .diskFailed: return "failed to write to its disk"
    case .stalled: return "stalled"
    case .lateHeartbeat: return "sent late heartbeats to \(them)"
    case .peerUnreachable: return "lost contact with \(them)"
    case .clockDifference: return "reported that its clock differs from that of \(them)"
    case .slowApply: return "was slow to apply entries"
    case .slowRead: return "was slow to answer reads"
    case .readDropped: return "dropped reads because it had no leader"
    case .proposalDropped: return "dropped proposals because it had no leader"
    case .linesDropped: return "dropped log lines"
    case .panic: return "panicked"
    case .leaderLost: return "lost its leader, \(them)"
    case .quorumLost: return "stepped down because no quorum responded"
    case .requestIgnored:
      return "ignored a vote request from \(them) because its leader's lease had not expired"
    case .laterTerm: return "saw a higher term at \(them)"
    case .notVoter where peers.isEmpty: return "reported that it is not a voter"
    case .notVoter: return "rejected \(them), which is not a voter in its configuration"
    case .noVoters: return "could not start an election because it knows no voters"
    case .quorumMissing where peers.isEmpty:
      return "reported that it cannot reach a quorum" + (total.map { " of \($0) voters" } ?? "")
    case .quorumMissing: return "lacked a quorum and got no answer from \(them)"
    case .misdirected where peers.isEmpty: return "received messages for another server or cluster"
    case .misdirected: return "and \(them) disagree on a server or cluster ID"
    case .catchUpFailed where !peers.isEmpty: return "could not bring \(them) up to date"
    case .catchUpFailed: return "could not accept the entries or the snapshot that it needs"
    case .leaderUnknown: return "knew no leader"
    case .memberAdded where index != nil: return "committed entries that propose adding \(them)"
    case .memberRemoved where index != nil: return "committed entries that propose removing \(them)"
    case .memberAdded where peers.isEmpty: return "reported that it joined the cluster"
    case .memberAdded: return "saw \(them) join the cluster"
    case .memberRemoved where peers.isEmpty: return "was removed from the cluster"
    case .memberRemoved: return "saw \(them) leave the cluster"
    case .entriesLost:
      guard peers.isEmpty, let count = total else {
        return "found that \(them) had lost acknowledged entries"
      }
      return "discarded the last \(count == 1 ? "entry" : words.entries(count)) of its log"
    case .quorumRefused: return "was rejected by a quorum of voters"
    case .logDiscarded: return "discarded its whole log"
    case .groupDeleted: return "deleted its replica of the group"
    case .secondVote:
      return "voted for \(them) in a term in which it had already voted, unless lines are missing"
    case .leaderAssumed: return "treated \(them) as the leader"
    case .transferFailed:
      // The entries of several reports are summed, so only a single report gives the lag.
      let lag = total.flatMap { reports == 1 ? ", which was \(words.entries($0)) behind" : nil }
      return "could not transfer leadership to \(them)\(lag ?? "")"
    case .proposalAborted:
      return "reported writes with an unknown outcome, in flight when leadership was lost"
    case .snapshotNeeded: return "reported a snapshot for \(them)"
    case .stopRequested: return "was asked to stop"
    case .electionTimeout: return "logged its election timeout"
    case .newClusterForced: return "was started with --force-new-cluster"
    case .membershipForced: return "replaced its membership outside of Raft"
    case .backupRestored: return "restored its state from a backup"
    case .applyBehind: return "fell behind in applying entries"
    }
  }
}

extension TroubleReport.Trouble {
  /// The operator actions after which Raft's guarantees do not hold.
  package static let operatorActions: [Self] = [.newClusterForced, .membershipForced, .backupRestored]
}
