import RaftTraceChecker
import TraceFormat

/// What shows only over several elections: logs that do not grow, leaders that do not last, timers that do not fit.
extension StatisticsSentences {
  func unnamedLeader(_ finding: Finding) -> String {
    let held =
      "\(term(finding.term)) had one that no line names: \(server(finding)) held to it against \(other(finding))"
    guard finding.reason == .timeoutAfterSilence else { return held }
    let since = length(finding).map { ", \($0) after its log was last seen to grow" } ?? ""
    return
      "\(held), then campaigned itself\(since). Leaders do not campaign: it seems that a third server led and fell silent"
  }

  func logsAtVotes(_ finding: Finding) -> String {
    let terms = "\(finding.earlierTerm ?? .zero) to \(finding.term ?? .zero)"
    let (count, first, last) = (finding.count ?? 0, finding.earlierIndex ?? .zero, finding.index ?? .zero)
    switch finding.kind {
    case .noProgress:
      return
        "the logs grew by \(entries(count)) from term \(terms) (\(first) to \(last)): new leaders' empty ones may be all"
    case .termsWithoutEntries:
      return
        "terms \(terms) had left no entry in the logs of \(names(finding.others)): they elected nobody, or nobody who reached these"
    case .splitVotes:
      return
        "split votes in \(count) terms from \(terms): the logs were equal, and who refused had voted for itself"
    default:
      return
        "\(server(finding)) gets no entries, as if cut off or stalled: its log stood at \(first) over \(count) requests, "
        + "while that of \(other(finding)) grew to \(last), \(entries(Int(clamping: last.rawValue - first.rawValue))) ahead"
    }
  }

  func churn(_ finding: Finding) -> String {
    let (count, total) = (finding.count ?? 0, finding.total ?? 0)
    switch finding.kind {
    case .leaderChanges: return "\(count) of \(total): \(causeOfChanges(finding.reason))"
    case .leaderChangesOfDay:
      return
        "\(finding.day.map(date) ?? "?"): \(Numerals.count(total, "change")), \(count) without a transfer, stop or removal"
    default:
      return
        "\(count) of \(total) leaders were followed for only \(length(finding) ?? "a moment") until a follower campaigned, "
        + "as when heartbeats do not arrive (a stalled leader, or loss one way)"
    }
  }

  private func causeOfChanges(_ reason: FindingReason?) -> String {
    switch reason {
    case .timeoutAfterSilence?: "a follower campaigned, as after silence"
    case .unknown?, nil: "why is not observable"
    case .transfer?, .stopped?, .removal?: "the leader \(ending(reason)), which is no fault"
    default: "the leader \(ending(reason))"
    }
  }

  func timer(_ finding: Finding) -> String {
    let (name, count, length) = (
      server(finding), finding.count ?? 0, length(finding) ?? "less than its times show"
    )
    let timeout = finding.timeout.map { "an election timeout of \(DurationWords.text($0))" }
    switch finding.kind {
    case .timerSetting: return "\(name) is set to \(timeout ?? "an election timeout")"
    case .electionTimer: return "\(name)'s election timer fired after \(length) (\(Numerals.times(count)))"
    case .heartbeatTimer:
      let advice = timeout.map { ": with \($0), one that is lost may cost an election" } ?? ""
      return "\(name) sent a heartbeat every \(length) (median of \(Numerals.grouped(count)))\(advice)"
    case .roundTrip:
      let advice = timeout.map { ": too slow for \($0), which should be ten times that (Raft §5.6)" } ?? ""
      return
        "\(name)'s requests for votes were answered after \(length) (median of \(Numerals.grouped(count)))\(advice)"
    default:
      let trouble = finding.trouble.map(TroubleWords.name) ?? "trouble"
      return
        "\(name)'s \(trouble) of \(DurationWords.text(finding.longest ?? 0)) outlasts \(timeout ?? "the timeout"): "
        + "that deposes a leader; mend the host, or raise the timeout"
    }
  }

  func replication(_ finding: Finding) -> String {
    let count = finding.count ?? 0
    if finding.kind == .quorumMaker {
      let maker = finding.others.first == finding.server ? "its own disk" : other(finding)
      return
        "\(Numerals.grouped(count)) of \(Numerals.count(finding.total ?? 0, "commit")) of \(server(finding)) waited for \(maker) last"
    }
    let end = finding.index.map { ", up to entry \($0)" } ?? ""
    let sent =
      "\(server(finding)) was sent \(Numerals.count(count, "snapshot"))\(length(finding).map { " in \($0)" } ?? "")\(end)"
    return finding.kind == .snapshotLoop
      ? "\(sent): so many may be a loop, in which it does not catch up before the log is compacted again"
      : sent
  }

  /// The day of a moment: 2026-11-23.
  func date(_ time: WallTime) -> String { String(time.iso8601.prefix(10)) }

  func entries(_ count: Int) -> String { Numerals.count(count, "entry", "entries") }

  private func length(_ finding: Finding) -> String? { finding.duration.flatMap { DurationWords.text($0) } }
}
