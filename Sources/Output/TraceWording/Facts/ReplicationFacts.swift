import RaftTraceChecker
import TraceFormat

extension Truncation: WordedFact {
  func worded(_ words: StatisticsSentences) -> String {
    let size = count.map { " (\(words.entries($0)))" } ?? ""
    let when = term.map { " in term \($0)" } ?? ""
    let commit = wasCommitted ? ", although it had reported some of them as committed" : ""
    return "\(words.name(server)) truncated its log from index \(first)\(size)\(when)\(commit)."
  }
}

extension CommitTimes: WordedFact {
  func worded(_ words: StatisticsSentences) -> String {
    "From append to commit at \(words.name(server)): median \(words.duration(median)), p99 \(words.duration(quantile99)), maximum \(words.duration(maximum)) (\(words.count(count, "append")))."
  }
}

extension ElectionWithoutEntries: WordedFact {
  func worded(_ words: StatisticsSentences) -> String {
    let known =
      wereCommitted
      ? "Some of them were committed."
      : acknowledgements.map { "Clients had already received \(words.count($0, "acknowledgement"))." }
    return
      "\(words.name(server)) was elected in term \(term) without the last \(count == 1 ? "entry" : words.entries(count)) of \(words.name(holder)) (up to index \(holderIndex), term \(leaderEnd.term)). \(known ?? "That is safe for uncommitted entries.")"
  }
}

extension EntryLag: WordedFact {
  func worded(_ words: StatisticsSentences) -> String {
    let name = words.name(server)
    let largest = words.entries(lag.largest)
    let last = words.grouped(lag.last)
    guard let follower else {
      return
        "\(name)'s apply lag peaked at \(largest) (commit index \(lag.target)) and was \(last) at the end of its log."
    }
    return
      "\(words.name(follower)) lagged behind \(name) by at most \(largest), and by \(last) at its last acknowledgement."
  }
}

extension QuorumCompletion: WordedFact {
  func worded(_ words: StatisticsSentences) -> String {
    let last = completer == server ? "its own disk write" : words.name(completer)
    return
      "For \(words.grouped(count)) of \(words.name(server))'s \(words.count(total, "commit")), \(last) completed the quorum."
  }
}

extension SnapshotSeries: WordedFact {
  func worded(_ words: StatisticsSentences) -> String {
    let end = lastIndex.map { ", up to index \($0)" } ?? ""
    let loop = isLoop ? " The leader may be compacting its log faster than this follower catches up." : ""
    return
      "\(words.name(server)) needed \(words.count(count, "snapshot"))\(words.duration(duration, after: "in"))\(end).\(loop)"
  }
}

extension Stall {
  /// The sentence about a standstill, which blames nobody.
  func measurement(_ words: StatisticsSentences) -> String {
    let name = words.name(peer ?? server)
    let during = words.duration(bounds, after: "for")
    return switch kind {
    case .nextIndexStuck(let followerEnd):
      "\(name) rejected \(words.grouped(rejections)) consecutive AppendEntries from \(words.name(server))\(words.duration(bounds, after: "in"))."
        + (indices.first.map { " Their prevLogIndex never went below \($0)." } ?? "")
        + (followerEnd.map { " The follower's log stayed at index \($0)." } ?? "")
    case .applyStalled:
      "\(name) applied nothing after index \(indices[0])\(during), while the commit index reached \(indices[1]). Its state machine is stale."
    default:
      "The commit index of \(name), leader in term \(term), stayed at \(indices[0])\(during), although \(words.names(voters)) acknowledged entry \(indices[1])."
    }
  }
}

extension TermParticipation: WordedFact {
  func worded(_ words: StatisticsSentences) -> String {
    let part = "\(count) of \(voters) voters took part in term \(term) (leader \(words.name(server)))"
    guard absent.isEmpty else { return "At least \(part). No line shows \(words.names(absent)) taking part." }
    let margin = count - Quorum.majority(of: voters)
    return "\(part), \(margin > 0 ? "\(margin) more than" : "exactly") a quorum."
  }
}
