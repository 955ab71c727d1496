import RaftTraceChecker
import TraceFormat

/// Sentences on what servers report themselves: panics, disks, stalls, clocks and requests.
extension StatisticsSentences {
  func diagnostic(_ finding: Finding) -> String {
    let name = server(finding)
    switch finding.kind {
    case .panicked: return panic(finding)
    case .troubledWithAll:
      let what = finding.trouble == .lateHeartbeat ? "sent late heartbeats to" : "lost contact with"
      return "\(name) \(what) all its peers at the same time (\(Numerals.times(finding.count ?? 0))). "
        + "Unless they all stopped, the fault is in its own host or link."
    case .troubleBefore where finding.trouble == .panic: return "\(name) had panicked\(detail(finding))"
    case .troubleBefore:
      let distance = finding.duration?.upper.value ?? 0
      let when =
        distance == 0
        ? "Until that leader change" : "\(DurationWords.text(distance)) before that leader change"
      return
        "\(when), \(name) \(complaint(finding))\(longest(finding).map { " (\($0))" } ?? "")\(detail(finding))"
    case .applyLag:
      return "\(name)'s apply lag peaked at \(entries(finding.count ?? 0)) (commit \(index(finding.index))) "
        + "and was \(Numerals.grouped(finding.total ?? 0)) at the end of its log."
    case .applyStuck:
      return
        "\(name) stopped applying at \(index(finding.earlierIndex))\(length(finding, after: "for")), while the "
        + "commit index reached \(finding.index ?? .zero). Its state machine is stale."
    case .troubled where finding.trouble == .linesDropped:
      return
        "\(name)'s logger reports that it dropped \(finding.total.map { Numerals.count($0, "line") } ?? "lines")."
    default:
      let isAction = finding.trouble.map(TroubleReport.Trouble.operatorActions.contains) ?? false
      let often = finding.count.flatMap { $0 > 1 && !isAction ? Numerals.times($0) : nil }
      let parts = [often, longest(finding)].compactMap { $0 }
      return
        "\(name) \(complaint(finding))\(parts.isEmpty ? "" : " (\(parts.joined(separator: ", ")))")\(detail(finding))"
    }
  }

  /// The end of a sentence: the program's own words after a colon, or a full stop.
  private func detail(_ finding: Finding) -> String {
    guard let detail = finding.detail else { return "." }
    let text = VisibleText.escaped(sentences.symbols[detail])
    return ": “\(text.count > Self.detailWidth ? text.prefix(Self.detailWidth - 1) + "…" : text[...])”"
  }

  private static let detailWidth = 120

  private func longest(_ finding: Finding) -> String? {
    finding.longest.map { "\(finding.count ?? 1 > 1 ? "up to " : "")\(DurationWords.text($0))" }
  }

  /// What a server reported, in the past tense, to follow its name.
  private func complaint(_ finding: Finding) -> String {
    let peers = finding.others.isEmpty ? "a peer" : names(finding.others)
    switch finding.trouble {
    case .slowDisk: return "reported slow disk writes"
    case .diskFailed: return "failed to write to its disk"
    case .stalled: return "stalled"
    case .lateHeartbeat: return "sent late heartbeats to \(peers)"
    case .peerUnreachable: return "lost contact with \(peers)"
    case .clockDifference: return "reported that its clock differs from that of \(peers)"
    case .slowApply: return "was slow to apply entries"
    case .slowRead: return "was slow to answer reads"
    case .readDropped: return "dropped reads because it had no leader"
    case .proposalDropped: return "dropped proposals because it had no leader"
    case .linesDropped: return "dropped log lines"
    case .panic: return "panicked"
    case .leaderLost: return "lost its leader, \(peers)"
    case .quorumLost: return "stepped down because no quorum responded"
    case .requestIgnored:
      return "ignored a vote request from \(peers) because its leader's lease had not expired"
    case .laterTerm: return "saw a higher term at \(peers)"
    case .notVoter where finding.others.isEmpty: return "reported that it is not a voter"
    case .notVoter: return "rejected \(peers), which is not a voter in its configuration"
    case .noVoters: return "could not start an election because it knows no voters"
    case .quorumMissing where finding.others.isEmpty: return "reported that it cannot reach a quorum"
    case .quorumMissing: return "lacked a quorum and got no answer from \(peers)"
    case .misdirected where finding.others.isEmpty: return "received messages for another server or cluster"
    case .misdirected: return "and \(peers) disagree on a server or cluster ID"
    case .catchUpFailed where !finding.others.isEmpty: return "could not bring \(peers) up to date"
    case .catchUpFailed: return "could not accept the entries or the snapshot that it needs"
    case .leaderUnknown: return "knew no leader"
    case .memberAdded where finding.index != nil: return "committed entries that propose adding \(peers)"
    case .memberRemoved where finding.index != nil: return "committed entries that propose removing \(peers)"
    case .memberAdded: return "saw \(peers) join the cluster"
    case .memberRemoved where finding.others.isEmpty: return "was removed from the cluster"
    case .memberRemoved: return "saw \(peers) leave the cluster"
    case .entriesLost:
      guard finding.others.isEmpty, let count = finding.total else {
        return "found that \(peers) had lost acknowledged entries"
      }
      return "discarded the last \(count == 1 ? "entry" : entries(count)) of its log"
    case .quorumRefused: return "was rejected by a quorum of voters"
    case .logDiscarded: return "discarded its whole log"
    case .groupDeleted: return "deleted its replica of the group"
    case .secondVote:
      return "voted for \(peers) in a term in which it had already voted, unless lines are missing"
    case .leaderAssumed: return "treated \(peers) as the leader"
    case .transferFailed:
      // The entries of several reports are summed, so only a single report gives the lag.
      let lag = finding.total.flatMap { finding.count == 1 ? ", which was \(entries($0)) behind" : nil }
      return "could not transfer leadership to \(peers)\(lag ?? "")"
    case .proposalAborted:
      return "reported writes with an unknown outcome, in flight when leadership was lost"
    case .snapshotNeeded: return "reported a snapshot for \(peers)"
    case .stopRequested: return "was asked to stop"
    case .electionTimeout: return "logged its election timeout"
    case .newClusterForced: return "was started with --force-new-cluster"
    case .membershipForced: return "replaced its membership outside of Raft"
    case .backupRestored: return "restored its state from a backup"
    case .applyBehind, nil: return "fell behind in applying entries"
    }
  }

  private func panic(_ finding: Finding) -> String {
    guard finding.index != nil, let end = finding.earlierIndex else {
      return "\(server(finding)) panicked\(detail(finding))"
    }
    let why =
      finding.reason == .lostBeforeStart
      ? "They were already missing when it started, so its disk was probably wiped or restored."
      : "Either its disk lost them, or a leader without them made it truncate its log."
    return "\(server(finding)) panicked: its log ends at index \(end) and lacks at least "
      + "\(entries(finding.count ?? 0)) that it had acknowledged. \(why)"
  }
}
