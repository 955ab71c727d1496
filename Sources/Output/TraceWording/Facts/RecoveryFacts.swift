import RaftTraceChecker
import TraceFormat

extension BestSurvivor: WordedFact {
  func worded(_ words: StatisticsSentences) -> String {
    let end = lastIndex == nil && lastTerm == nil ? "" : " (\(words.logEnd(lastIndex, lastTerm)))"
    let best = words.few(servers)
    let has = servers.count == 1 ? "has" : "have"
    let caveat = absent.isEmpty ? "" : " \(words.few(absent)) may hold later entries."
    return switch basis {
    case .dataDirectories:
      "\(best) \(has) the most up-to-date log\(end), as the data directories prove.\(caveat)"
    case .logLines:
      "\(best) \(has) the most up-to-date log\(end), according to what the survivors logged.\(caveat)"
    case .partial:
      "\(best) \(has) the most up-to-date log\(end) as far as is known, but no line shows the last entry of \(words.few(uncompared)).\(caveat)"
    case .onlySurvivor: "\(best) is the only known survivor\(end).\(caveat)"
    case .unknown:
      "The logs do not show which of \(words.few(uncompared)) is most up to date. Compare their last terms and indices first."
    }
  }
}

extension LogLoss: WordedFact {
  func worded(_ words: StatisticsSentences) -> String {
    let now = after == .zero ? "an empty log" : "last index \(after)"
    return "\(words.name(server)) had entries up to at least index \(before) but restarted with \(now)."
  }
}

extension TermLoss: WordedFact {
  func worded(_ words: StatisticsSentences) -> String {
    "\(words.name(server)) was in term \(before) but restarted in term \(after)."
  }
}

extension LifetimeBeginning: WordedFact {
  func worded(_ words: StatisticsSentences) -> String {
    let who = words.few(servers)
    let was = servers.count > 1 ? "were" : "was"
    return switch origin {
    case .forcedCluster:
      "\(who) \(was) started with --force-new-cluster, which began lifetime \(number) of the cluster."
    case .forcedMembership:
      "\(who) replaced the membership outside of Raft, which began lifetime \(number) of the cluster."
    case .restore: "\(who) started from a backup, which began lifetime \(number) of the cluster."
    case .wipe: "\(who) started with empty state, which began lifetime \(number) of the cluster."
    }
  }
}

extension RecoveryLoss: WordedFact {
  func worded(_ words: StatisticsSentences) -> String {
    let effect = returning.isEmpty ? "the recovery lost" : "the recovered log lacked"
    let risk =
      returning.isEmpty
      ? "" : " If \(words.list(returning.map(words.name), "or")) kept its data, the replicas may differ."
    switch loss {
    case .entries(let range, _):
      let entries =
        range.lowerBound == range.upperBound
        ? "entry \(range.lowerBound)" : "entries \(range.lowerBound) to \(range.upperBound)"
      return
        "\(words.name(server)) had committed index \(range.upperBound), so \(effect) at least \(entries).\(risk)"
    case .terms(let term, _):
      return
        "Term \(term) already had a leader, so \(effect) whatever was committed from that term on.\(risk)"
    }
  }
}
