import RaftTraceChecker
import TraceFormat

/// Sentences on who was leader, and why that ended.
extension StatisticsSentences {
  /// Why a leader was elected, for a row of the table.
  func why(_ row: ElectedLeader) -> String {
    if !row.rivals.isEmpty { return "\(names(row.rivals)) also led this term" }
    guard let change = row.change else {
      return row.isFirstOfCluster ? "first election" : "first leader shown"
    }
    let precursor = row.precursor.flatMap { $0.server == change.server ? $0.trouble : nil }
    let after = precursor.flatMap {
      [.panic, .peerUnreachable].contains($0) ? nil : " (\(TroubleWords.name($0)))"
    }
    return cause(of: change) + (after ?? "") + (row.gap.followsTermReset ? "; terms were reset" : "")
  }

  private func cause(of change: Finding) -> String {
    let old = server(change)
    switch change.reason {
    case .timeoutAfterSilence?: return "probably no heartbeats from \(old)"
    case .higherTerm?:
      return "\(old) stepped down for a higher term" + from(change)
    case .transfer? where change.by != nil && change.by != change.others.first:
      return "\(old) transferred leadership to \(change.by.map { name($0) } ?? "")"
    case .unknown?, nil: return "not shown"
    default: return "\(old) \(ending(change.reason))"
    }
  }

  /// The server that had the higher term, with a leading blank; empty if it is unknown.
  private func from(_ finding: Finding) -> String {
    let isNonvoter = finding.detail.map { sentences.symbols[$0] == "Nonvoter" } ?? false
    return finding.by.map { " from \(isNonvoter ? "non-voter " : "")\(name($0))" } ?? ""
  }

  /// How a leader's term ended, to follow its name.
  func ending(_ reason: FindingReason?) -> String {
    switch reason {
    case .stopped?: "shut down"
    case .died?: "crashed or was killed"
    case .panicked?: "panicked"
    case .steppedDownAlone?, .steppedDown?: "stepped down"
    case .quorumLost?: "lost its quorum"
    case .higherTerm?: "stepped down for a higher term"
    case .transfer?: "transferred leadership"
    case .removal?: "was removed from the cluster"
    default: "lost leadership"
    }
  }

  func leaderChange(_ finding: Finding) -> String {
    if finding.kind == .leadershipEnded {
      let next =
        finding.others.isEmpty
        ? "The logs show no later leader." : "\(names(finding.others)) also led that term."
      return "Leader \(server(finding)) (\(term(finding.term))) \(ending(finding.reason)). \(next)"
    }
    let old = "\(server(finding)) (\(term(finding.earlierTerm)))"
    let next = "\(other(finding)) became leader in \(term(finding.term))."
    switch finding.reason {
    case .transfer?:
      let heir = finding.by.flatMap { $0 == finding.others.first ? nil : " to \(name($0))" } ?? ""
      return "Leader \(old) transferred leadership\(heir). \(next)"
    case .timeoutAfterSilence?:
      let candidate = finding.others.last.map { name($0) } ?? "A follower"
      return "\(candidate) started an election, probably after missing heartbeats from \(old). \(next)"
    case .higherTerm?:
      return "Leader \(old) stepped down for a higher term\(from(finding)). \(next)"
    case .steppedDownAlone?:
      return "Leader \(old) stepped down in its own term, because it lost its quorum or was asked to. \(next)"
    case .unknown?, nil: return "The logs do not show why \(old) lost leadership. \(next)"
    default: return "Leader \(old) \(ending(finding.reason)). \(next)"
    }
  }

  func noLeader(_ finding: Finding) -> String {
    let leader = server(finding)
    switch finding.kind {
    case .noLeaderSince:
      let leaders =
        finding.others.isEmpty ? leader : names([finding.server].compactMap { $0 } + finding.others)
      let rest = length(finding).map { " The logs continue for \($0) without one." } ?? ""
      return
        "\(leaders) (\(term(finding.term))) \(ending(finding.reason)), and no later leader is shown.\(rest)"
    case .noLeaderUntil:
      let end = finding.reason == .firstCommit ? "first commit" : "election"
      let new = "the \(end) of \(leader) (\(term(finding.term)))"
      let place = finding.others.first.map { "between \(name($0)) (\(term(finding.earlierTerm))) and \(new)" }
      let unaware = finding.unaware.flatMap { own in
        DurationWords.text(own).map { " \(name(own.clock)) knew no leader for \($0)." }
      }
      let length = length(ofGap: finding, isBrief: false) ?? "unknown"
      return "Time without a leader \(place ?? "before \(new)"): \(length)."
        + (finding.followsTermReset ? " The terms were reset." : "") + (unaware ?? "")
    case .knewNoLeader:
      return
        "\(leader) reported \(Numerals.times(finding.count ?? 0))\(length(finding, after: "over")) that it had no leader."
    case .noLeaderAtEnd:
      let count = finding.count ?? 0
      let duration = finding.duration?.lower.value.map { "the last \(DurationWords.text($0)) of its log" }
      guard count > 1 else {
        return
          "\(leader) was still waiting for votes \(duration.map { "for \($0)" } ?? "at the end of its log")."
      }
      return
        "\(leader) tried \(Numerals.times(count)) to be elected \(duration.map { "in \($0)" } ?? "at the end of its log"), without success."
    default: return "The logs show no leader."
    }
  }

  /// The time without a leader; nil if it is unknown.
  ///
  /// - Parameter isBrief: whether to give only the more useful bound, without the clock.
  func length(ofGap finding: Finding, isBrief: Bool) -> String? {
    let estimate = finding.estimate.map { "\(DurationWords.text(atMost: $0)) if the servers' clocks agree" }
    guard var bounds = finding.duration, bounds.isKnown else { return estimate.map { "about \($0)" } }
    if isBrief, let upper = bounds.upper.value, bounds.lower.value ?? 0 < upper / 2 {
      bounds.lower = .unknown
    }
    guard let known = DurationWords.text(bounds) else { return estimate.map { "at most \($0)" } }
    if isBrief { return estimate.map { "at most \($0)" } ?? known }
    return "\(known) (\(name(bounds.clock))'s clock)" + (estimate.map { ", and at most \($0)" } ?? "")
  }

  /// A leader whose election no line shows.
  func ledBefore(_ finding: Finding) -> String {
    let leader = server(finding)
    if finding.reason == .followed {
      return "\(names(finding.others)) followed leader \(leader) in an unknown term."
    }
    let rest = length(finding).map { " It then had no leader for \($0)." } ?? ""
    guard finding.others.isEmpty else {
      let term = finding.term.map { " in term \($0)" } ?? ""
      return
        "\(names(finding.others)) lost contact with its leader, \(leader)\(term.isEmpty ? "" : ",")\(term).\(rest)"
    }
    let range = finding.possibleTerms.map { "in a term between \($0.lowerBound) and \($0.upperBound)" }
    let led = "\(leader) was leader \(range ?? "in \(term(finding.earlierTerm))")"
    guard let reason = finding.reason else { return "\(led)." }
    let by = from(finding)
    let lease = finding.longest.map { " after \(DurationWords.text($0)) without contact" } ?? ""
    return "\(led). It \(ending(reason))\(by)\(lease).\(rest)"
  }

  func unnamedLeader(_ finding: Finding) -> String {
    let known =
      "\(finding.term.map { "Term \($0)" } ?? "A term") had a leader that the logs do not name: "
      + "\(server(finding)) ignored \(other(finding))'s vote request because it still had a leader."
    guard finding.reason == .timeoutAfterSilence else { return known }
    let since = length(finding).map { ", \($0) after its log last grew" } ?? ""
    return "\(known) It then started an election itself\(since), so that leader probably failed."
  }

  func churn(_ finding: Finding) -> String {
    let (count, total) = (finding.count ?? 0, finding.total ?? 0)
    switch finding.kind {
    case .possibleRivals:
      return "\(names(finding.others)) may each have been leader in \(term(finding.term))."
    case .leaderChanges:
      let cause =
        switch finding.reason {
        case .timeoutAfterSilence?: "a follower started an election, probably after missing heartbeats"
        case .unknown?, nil: "the logs do not show the cause"
        default: "the leader \(ending(finding.reason))"
        }
      return "In \(Numerals.grouped(count)) of \(Numerals.count(total, "leader change")), \(cause)."
    case .leaderChangesOfDay:
      return
        "\(finding.day.map(date) ?? "One day") had \(Numerals.count(total, "leader change")), \(count) of them unplanned."
    default:
      return
        "\(count) of \(total) leaders were challenged by a follower only \(length(finding) ?? "moments") after it had "
        + "accepted them. Their heartbeats probably did not arrive in time."
    }
  }
}

extension Finding {
  /// Whether the new leader's term is not higher than the previous one's, as after disks were wiped or restored.
  fileprivate var followsTermReset: Bool {
    earlierTerm.map { earlier in term.map { $0 <= earlier } ?? false } ?? false
  }
}
