import RaftTraceChecker
import TraceFormat

/// Sentences on elections, why they failed, and the timers that start them.
extension StatisticsSentences {
  func election(_ finding: Finding) -> String {
    let count = finding.count ?? 0
    switch finding.kind {
    case .electionsWon:
      let rounds = Int(finding.index?.rawValue ?? 0)
      let parts = [
        finding.total.flatMap { $0 > 0 ? Numerals.count($0, "election") : nil },
        rounds > 0 ? Numerals.count(rounds, "pre-vote round") : nil,
        count == 0 ? "no leader" : Numerals.count(count, "leader"),
      ]
      guard parts.contains(where: { $0 != nil && $0 != "no leader" }) else { return "No election is logged." }
      return "The logs show \(Numerals.list(parts.compactMap { $0 }, "and"))."
    case .termsBurnt:
      let rate =
        finding.rate.flatMap { $0 > 0 ? ", \(pace($0))\(length(finding, after: "over"))" : nil } ?? ""
      return
        "Terms with no known leader: \(Numerals.grouped(count)) of \(Numerals.grouped(finding.total ?? 0)) "
        + "(the term rose from \(range(finding))\(rate))."
    case .storm:
      return
        "\(server(finding)) saw the term rise from \(range(finding))\(length(finding, after: "in"))."
        + (finding.by.map { " The only candidate shown is \(name($0))." } ?? "")
    case .attempts: return "\(server(finding)) tried to be elected \(Numerals.times(count))."
    case .termRepeated:
      return
        "\(server(finding)) started two elections for \(term(finding.term)), although each election should have a new term."
    default: return "\(server(finding)) was leader \(Numerals.times(count))."
    }
  }

  private func range(_ finding: Finding) -> String {
    "\(finding.earlierTerm ?? .zero) to \(finding.term ?? .zero)"
  }

  /// Terms per minute, or per hour or day if that is less than one.
  private func pace(_ rate: Double) -> String {
    if rate >= 1 { return "\(rounded(rate)) per minute" }
    return rate * 60 >= 1 ? "\(rounded(rate * 60)) per hour" : "\(rounded(rate * 1440)) per day"
  }

  private func rounded(_ number: Double) -> String {
    number >= 10 ? "\(Int128(number.rounded()))" : "\((number * 10).rounded() / 10)"
  }

  func campaign(_ finding: Finding) -> String {
    let (name, term) = (server(finding), term(finding.term))
    let what =
      switch finding.kind {
      case .preVoteFailed: "\(name) lost \(Numerals.count(finding.count ?? 1, "pre-vote round")) in \(term)"
      case .preVoteOpen: "\(name) asked for pre-votes in \(term)"
      case .campaignOpen: "\(name) started an election in \(term)"
      case _ where finding.term == nil && finding.reason != .staleLog:
        "\(name) lost \(Numerals.count(finding.total ?? 1, "election"))"
      default: "\(name) lost the election in \(term)"
      }
    guard let votes = finding.votes, let asked = finding.asked else { return "\(what): \(failure(finding))." }
    return
      "\(what): \(failure(finding)). It had \(votes) of \(asked) votes and needed \(Quorum.majority(of: asked))."
  }

  private func failure(_ finding: Finding) -> String {
    let others = finding.others.isEmpty ? "another server" : names(finding.others)
    switch finding.reason {
    case .splitVote?: return "the vote was split with \(others)"
    case .rival?: return "\(others) also ran in that term"
    case .staleLog?:
      let isPreVote = finding.kind == .preVoteFailed || finding.kind == .preVoteOpen
      let deficit = (isPreVote ? nil : finding.count).map { "\(entries($0)) " } ?? ""
      return
        "its log (\(logEnd(finding.earlierIndex, finding.earlierEntryTerm))) was \(deficit)behind that of \(others) "
        + "(\(logEnd(finding.index, finding.entryTerm)))"
        + (finding.total.map { ", and \($0) servers rejected it" } ?? "")
    case .noAnswer? where finding.others.isEmpty: return "no vote request or reply is logged"
    case .noAnswer?: return "no reply from \(others) is logged"
    case .timedOut?: return "it timed out without a majority"
    case .gaveWay?: return "it became a follower again, probably after hearing from a leader or a higher term"
    case .leaderKnown?: return "it was rejected by \(others), which still had a leader"
    case .notInConfiguration?: return "it is not a voter in its own configuration"
    case .superseded?:
      return finding.others.isEmpty
        ? "a higher term began" : "it heard from \(others) in the same or a higher term"
    case .lostToAnother?: return "\(others) won"
    case .endNotShown?:
      return finding.others.isEmpty
        ? "the result is not logged" : "no result and no reply from \(others) is logged"
    case .restarted?: return "it stopped or restarted"
    default:
      return finding.others.isEmpty
        ? "the logs do not show why" : "\(others) rejected it, for a reason that is not logged"
    }
  }

  private func logEnd(_ index: LogIndex?, _ term: Term?) -> String {
    let parts = [index.map { "last index \($0)" }, term.map { "\(index == nil ? "last " : "")term \($0)" }]
    return index == nil && term == nil
      ? "last entry unknown" : parts.compactMap { $0 }.joined(separator: ", ")
  }

  func candidate(_ finding: Finding) -> String {
    let log = logEnd(finding.index, finding.term)
    switch finding.kind {
    case .electable: return "\(server(finding)) can be elected (\(log))."
    case .notElectable:
      return
        "\(server(finding)) cannot be elected: its log (\(log)) is behind that of \(names(finding.others))."
    case .electableNeverCampaigned:
      return "Only \(server(finding)) has a log that can win an election, and it never starts one."
    default:
      let (rounds, rejections) = (Int(finding.earlierIndex?.rawValue ?? 0), Int(finding.index?.rawValue ?? 0))
      return "\(server(finding)) started \(Numerals.count(finding.count ?? 0, "election"))"
        + (rounds > 0 ? " and \(Numerals.count(rounds, "pre-vote round"))," : "")
        + " and won \(Numerals.grouped(finding.total ?? 0))."
        + (rejections > 0 ? " It received \(Numerals.count(rejections, "rejection"))." : "")
    }
  }

  func logsAtVotes(_ finding: Finding) -> String {
    let (count, first, last) = (finding.count ?? 0, finding.earlierIndex ?? .zero, finding.index ?? .zero)
    switch finding.kind {
    case .noProgress:
      return "The log grew by only \(entries(count)) in terms \(range(finding)) (index \(first) to \(last)). "
        + "They may all be no-op entries of new leaders."
    case .termsWithoutEntries:
      return "\(names(finding.others)) have no entries from terms \(range(finding)). "
        + "Either those elections failed, or their leaders never replicated to these servers."
    case .splitVotes where finding.reason == .rival:
      return "Terms \(range(finding)) each had several candidates and no leader."
    case .splitVotes:
      return
        "The vote was split in \(count) terms from \(range(finding)): candidates with equal logs had each voted for themselves."
    default:
      return
        "\(server(finding))'s log stayed at index \(first) over \(count) vote requests, while that of \(other(finding)) "
        + "grew to \(last). It receives no entries, so it is probably partitioned or stalled."
    }
  }

  func timer(_ finding: Finding) -> String {
    let (name, count) = (server(finding), finding.count ?? 0)
    let length = length(finding) ?? "less than the timestamps can show"
    let timeout = finding.timeout.map { "the election timeout of \(DurationWords.text($0))" }
    switch finding.kind {
    case .timerSetting:
      return "\(name)'s election timeout is set to \(DurationWords.text(finding.timeout ?? 0))."
    case .electionTimer: return "\(name)'s election timer fired after \(length) (\(Numerals.times(count)))."
    case .identicalTimeouts:
      return
        "The election timers of \(names(finding.others)) fired \(Numerals.times(count)), always after \(length)."
    case .timerNotReset:
      return
        "\(name) started an election only \(self.length(finding) ?? "moments") after an AppendEntries from its leader. "
        + "\(count) of its \(finding.total ?? count) timeouts came while requests were arriving on time."
    case .heartbeatTimer:
      return "\(name) sent a heartbeat every \(length) (median of \(Numerals.grouped(count)))."
        + (timeout.map { " With \($0), one lost heartbeat can trigger an election." } ?? "")
    case .roundTrip:
      return "\(name)'s vote requests were answered after \(length) (median of \(Numerals.grouped(count)))."
        + (timeout.map { " That is more than a tenth of \($0) (Raft §5.6)." } ?? "")
    default:
      let duration = DurationWords.text(finding.longest ?? 0)
      let what =
        switch finding.trouble {
        case .slowDisk?: "took \(duration) for a disk write"
        case .lateHeartbeat?: "was \(duration) late with a heartbeat"
        default: "stalled for \(duration)"
        }
      return
        "\(name) \(what), longer than \(timeout ?? "the election timeout"), which is enough to trigger an election."
    }
  }
}
