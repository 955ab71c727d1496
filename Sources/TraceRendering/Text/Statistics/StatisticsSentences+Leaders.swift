import RaftTraceChecker
import TraceFormat

/// Who led, how it ended and why another one followed.
extension StatisticsSentences {
  func noLeader(_ finding: Finding) -> String {
    let leader = server(finding)
    switch finding.kind {
    case .noLeaderSince:
      let rest = duration(finding).map { "; none led for \($0) up to the last line" } ?? ""
      let leaders =
        finding.others.isEmpty ? leader : names([finding.server].compactMap { $0 } + finding.others)
      return
        "no later leader is shown than \(leaders) (\(term(finding.term))), which \(ending(finding.reason))\(rest)"
    case .noLeaderUntil:
      let sign =
        finding.reason == .firstCommit
        ? "its first commit" : "its election (no commit of it is shown)"
      let back = finding.isBehindFall ? ", as the terms went back" : ""
      let new = "\(leader) (\(term(finding.term))\(back))"
      let place =
        finding.others.first.map { "from \(name($0)) (\(term(finding.earlierTerm))) to \(new)" }
        ?? "before \(new), the first leader whose term is shown"
      return "\(length(ofGap: finding) ?? span(finding)), \(place), up to \(sign)\(unaware(finding))"
    case .knewNoLeader:
      let span = duration(finding).map { " over \($0)" } ?? ""
      return "\(leader) said that it knew none (\(Numerals.times(finding.count ?? 0))\(span))"
    default: return "nobody is shown to lead"
    }
  }

  /// A leadership of a term that no line shows.
  func ledBefore(_ finding: Finding) -> String {
    if finding.reason == .followed {
      return "\(server(finding)), as \(names(finding.others)) tells, in a term that is not certain"
    }
    let term = finding.term.map { " in term \($0)" } ?? ""
    let witness = finding.others.isEmpty ? "" : "; \(names(finding.others)) lost it\(term)"
    let by = finding.by.map { " of \(name($0))" } ?? ""
    let lease = finding.longest.map {
      ", as a leader should whose lease runs out (\(DurationWords.text($0)) without contact)"
    }
    let end = finding.reason.map { "; it \(ending($0))\(by)\(lease ?? "")" } ?? ""
    let rest = duration(finding).map { "; behind that no leader is shown for \($0)" } ?? ""
    let led = finding.earlierTerm.map { "led term \($0)" } ?? "led, in a term that is not certain"
    return "\(server(finding)) \(led)\(witness)\(end)\(rest)"
  }

  func ending(_ reason: FindingReason?) -> String {
    switch reason {
    case .stopped?: "stopped in good order"
    case .died?: "ended without a line of it (killed, or crashed) and started again"
    case .panicked?: "ended itself (panic)"
    case .steppedDownAlone?: "stepped down in its own term"
    case .steppedDown?: "stepped down"
    case .quorumLost?: "lost its quorum and stepped down"
    case .higherTerm?: "met a later term"
    case .transfer?: "handed over"
    case .removal?: "was removed"
    default: "ended"
    }
  }

  func deposition(_ finding: Finding) -> String {
    let old = server(finding)
    if finding.kind == .leadershipEnded {
      let next =
        finding.others.isEmpty
        ? "nobody is shown to have followed" : "\(names(finding.others)) led the same term"
      return "\(old) (\(term(finding.term))) \(ending(finding.reason)); \(next)"
    }
    let own = "\(old) (\(term(finding.earlierTerm)))"
    let new = "\(other(finding)) (\(term(finding.term)))"
    switch finding.reason {
    case .transfer?:
      guard let heir = finding.by, heir != finding.others.first else {
        let isHeir = finding.by != nil || finding.isOfNextTerm
        return "\(own) handed leadership over" + (isHeir ? " to \(new)" : "; \(new) followed")
      }
      return "\(own) handed leadership over to \(name(heir)); \(new) followed"
    case .timeoutAfterSilence?:
      let isAtOnce = finding.others.count < 2 && finding.isOfNextTerm
      let campaigner = isAtOnce ? new : finding.others.last.map { name($0) } ?? new
      let next = isAtOnce ? "" : "; \(new) followed"
      return "\(campaigner) campaigned, as after silence of \(own) (no transfer is shown)\(next)"
    case .higherTerm?:
      let who = finding.by.map { name($0) } ?? "a server"
      return
        "a later term of \(who) reached \(own) while it led, so a living leader was disturbed; \(new) won"
    case .steppedDownAlone?:
      return "\(own) stepped down in its own term (lost its quorum, or was told to); \(new) followed"
    case .steppedDown?:
      return "\(own) stepped down (lost its quorum, was told to, or met a later term); \(new) followed"
    case .quorumLost?: return "\(own) lost its quorum and stepped down; \(new) followed"
    case .removal?: return "\(own) was removed from the membership; \(new) followed"
    case .stopped?: return "\(own) was stopped in good order; \(new) followed"
    case .died?:
      return "\(own) ended without a line of it (killed, or crashed); \(new) followed"
    case .panicked?: return "\(own) ended itself (panic); \(new) followed"
    default: return "\(new) followed \(own); why is not observable"
    }
  }

  /// How long nobody led, to stand in a row about the leader that followed.
  func gap(_ finding: Finding) -> String {
    let end = finding.reason == .firstCommit ? "to its first commit" : "to its election"
    let gap =
      length(ofGap: finding).map { "no leader shown for \($0), \(end)" }
      ?? "how long nobody led is not observable"
    return gap + unaware(finding)
  }

  private func length(ofGap finding: Finding) -> String? {
    guard let estimate = finding.estimate.map({ DurationWords.text($0) }) else { return duration(finding) }
    if finding.duration?.isKnown != true {
      return "\(estimate) from the old one's end, if their clocks agree"
    }
    let most = "at most \(estimate) if the clocks agree"
    return duration(finding).map { "\($0) (\(most))" } ?? most
  }

  /// How long one server knew no leader, where another may have led.
  private func unaware(_ finding: Finding) -> String {
    guard let own = finding.unaware, let text = DurationWords.text(own) else { return "" }
    return "; \(name(own.clock)) knew none for \(text)"
  }

  /// Why the leader before did not lead on.
  func cause(of finding: Finding) -> String {
    let old = server(finding)
    switch finding.reason {
    case .transfer?: return "\(old) handed over"
    case .timeoutAfterSilence?:
      let campaigner = finding.others.count > 1 ? name(finding.others[1]) : "it"
      return "\(campaigner) campaigned, as after silence of \(old) (no transfer is shown)"
    case .higherTerm?:
      if let by = finding.by, by == finding.others.first {
        return "it campaigned while \(old) was still leading"
      }
      let who = finding.by.map { name($0) } ?? "a server"
      return "\(old) was still leading when \(who) disturbed it with a later term"
    case .steppedDownAlone?: return "\(old) stepped down in its own term (lost its quorum, or was told to)"
    case .steppedDown?:
      return "\(old) stepped down (lost its quorum, was told to, or met a later term)"
    case .quorumLost?: return "\(old) lost its quorum and stepped down"
    case .removal?: return "\(old) was removed"
    case .stopped?: return "\(old) was stopped in good order"
    case .panicked?: return "\(old) ended itself"
    case .died?: return "\(old) was killed or crashed (it ends without a line and starts again)"
    default: return "why \(old) did not lead on is not observable"
    }
  }
}

extension Finding {
  /// Whether no term lies between the two leaderships.
  fileprivate var isOfNextTerm: Bool { earlierTerm.map { $0.rawValue &+ 1 } == term?.rawValue }
}
