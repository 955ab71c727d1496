import RaftTraceChecker
import TraceFormat

/// What servers tell of themselves: panics, disks, stalls, clocks, reads.
extension StatisticsSentences {
  func trouble(_ finding: Finding) -> String {
    switch finding.kind {
    case .panicked: return panic(finding)
    case .troubledWithAll:
      let what = finding.trouble == .lateHeartbeat ? "was late with heartbeats to" : "lost touch with"
      return
        "\(server(finding)) \(what) all its peers at the same time, \(Numerals.times(finding.count ?? 0)): what they share is its own host or link, unless they all stopped"
    case .troubleBefore:
      return
        "before that, \(before(finding)) (one came before the other, by one clock; that is no proof of a cause)"
    case .applyLag:
      return
        "\(server(finding)) had \(Numerals.count(finding.count ?? 0, "entry", "entries")) to apply at most, up to \(index(finding.index)), and \(Numerals.grouped(finding.total ?? 0)) at last"
    case .applyStuck:
      return
        "\(server(finding)) applied nothing behind \(index(finding.earlierIndex)) for \(span(finding)), with \(index(finding.index)) committed: it cannot serve, and would lead with an old state"
    case .troubled where finding.trouble == .linesDropped:
      let lines = finding.total.map { Numerals.count($0, "line") } ?? "lines"
      return "\(server(finding))'s log says itself that it leaves out \(lines)"
    default:
      return "\(server(finding)) \(complaint(finding))\(howOften(finding))\(detail(finding))"
    }
  }

  /// The program's own words behind a sentence: `: "x509: certificate has expired"`.
  private func detail(_ finding: Finding) -> String {
    guard let detail = finding.detail else { return "" }
    let text = VisibleText.escaped(sentences.symbols[detail])
    return ": “\(text.count > Self.detailWidth ? text.prefix(Self.detailWidth - 1) + "…" : text[...])”"
  }

  private static let detailWidth = 120

  /// The trouble that came before a leader was lost, to stand in a row about it: "n1 told of a slow disk 1.2 s before".
  func before(_ finding: Finding) -> String {
    guard finding.trouble != .panic else { return "\(server(finding)) panicked\(detail(finding))" }
    let distance = finding.duration?.upper.value
    let when = distance.map { $0 == 0 ? " until then" : ", last \(DurationWords.text($0)) before" } ?? ""
    return "\(server(finding)) \(complaint(finding))\(longest(finding))\(when)\(detail(finding))"
  }

  private func index(_ index: LogIndex?) -> String { index.map { "\($0)" } ?? "?" }

  /// How often, and the longest: " (3 times, up to 1.2 s)".
  private func howOften(_ finding: Finding) -> String {
    let parts = [finding.count.map { Numerals.times($0) }, longestWords(finding)].compactMap { $0 }
    return parts.isEmpty ? "" : " (\(parts.joined(separator: ", ")))"
  }

  private func longestWords(_ finding: Finding) -> String? {
    finding.longest.map { "\(finding.count ?? 1 > 1 ? "up to " : "")\(DurationWords.text($0))" }
  }

  private func longest(_ finding: Finding) -> String {
    longestWords(finding).map { " (\($0))" } ?? ""
  }

  private func complaint(_ finding: Finding) -> String {
    let peers = finding.others.isEmpty ? "a peer" : names(finding.others)
    switch finding.trouble {
    case .slowDisk: return "told of slow writes to its disk"
    case .diskFailed: return "failed to write to its disk"
    case .stalled: return "did not come to its work"
    case .lateHeartbeat: return "was late with heartbeats to \(peers)"
    case .peerUnreachable: return "lost touch with \(peers)"
    case .clockDifference: return "found its clock off that of \(peers)"
    case .slowApply: return "was slow to apply"
    case .slowRead: return "was slow to answer reads"
    case .readDropped: return "dropped reads, as nobody led"
    case .proposalDropped: return "dropped proposals, as nobody led"
    case .linesDropped: return "left out lines of its log"
    case .panic: return "panicked"
    case .leaderLost: return "lost its leader, \(peers)"
    case .quorumLost: return "stepped down, as no quorum answered it"
    case .requestIgnored:
      return "ignored requests of \(peers) for its vote, as its leader's lease had not expired"
    case .laterTerm: return "met a later term of \(peers)"
    case .notVoter where finding.others.isEmpty: return "has no vote in the membership that it knows"
    case .notVoter: return "refused \(peers), which has no vote in the membership that it knows"
    case .quorumMissing: return "told of a missing quorum"
    case .misdirected where finding.others.isEmpty: return "got messages for another server or cluster"
    case .misdirected: return "and \(peers) take each other for servers of another name or cluster"
    case .catchUpFailed where !finding.others.isEmpty: return "could not bring \(peers) up to date"
    case .catchUpFailed: return "could not take the entries that it lacks"
    case .leaderUnknown: return "knew no leader"
    case .memberAdded where finding.index != nil: return "committed entries that ask to add \(peers)"
    case .memberRemoved where finding.index != nil: return "committed entries that ask to remove \(peers)"
    case .memberAdded: return "saw \(peers) join the membership"
    case .memberRemoved where finding.others.isEmpty: return "was removed from the membership"
    case .memberRemoved: return "saw \(peers) leave the membership"
    case .entriesLost:
      guard finding.others.isEmpty, let count = finding.total else {
        return "found \(peers) without entries that it had acknowledged"
      }
      return "threw away \(Numerals.count(count, "entry", "entries")) at the end of its log"
    case .quorumRefused: return "campaigned and was refused by a quorum"
    case .logDiscarded: return "threw its whole log away"
    case .groupDeleted: return "deleted its replica of the group"
    case .secondVote: return "voted for \(peers) in a term in which it had voted, unless lines are missing"
    case .leaderAssumed: return "took \(peers) for the leader"
    case .transferFailed:
      // Of several reports the entries are summed up.
      let lag = finding.total.flatMap { finding.count == 1 ? ", which was \(entries($0)) behind" : nil }
      return "could not hand over to \(peers)\(lag ?? "")"
    case .proposalAborted:
      return "told of writes under way when a leadership was lost: their outcome is unknown"
    case .snapshotNeeded: return "told of a snapshot for \(peers)"
    case .stopRequested: return "was told to stop"
    case .electionTimeout: return "told its election timeout"
    case .applyBehind, nil: return "was behind in applying"
    }
  }

  private func panic(_ finding: Finding) -> String {
    guard finding.index != nil, let end = finding.earlierIndex else {
      return "\(server(finding)) ended itself (panic or failed assertion)\(detail(finding))"
    }
    let lost = Numerals.count(finding.count ?? 0, "entry", "entries")
    let why =
      finding.reason == .lostBeforeStart
      ? "its log was so short at its start already: look for a disk that was wiped or restored before"
      : "either its disk lost entries, or a leader without them had them cut off"
    return
      "\(server(finding)) panicked: its log ends at \(end), at least \(lost) short of what it had acknowledged; \(why)"
  }
}
