import RaftTraceChecker
import TraceFormat

/// Sentences on servers: whom they reach, how they replicate and restart, and what the input lacks about them.
extension StatisticsSentences {
  func reach(_ finding: Finding) -> String {
    let (name, count) = (server(finding), finding.count ?? 0)
    switch finding.kind {
    case .reaches: return "Messages from \(name) reached \(other(finding)) \(Numerals.times(count))."
    case .neverArrives:
      return
        "\(name) sent \(Numerals.count(finding.total ?? 0, "message")) to \(other(finding)), and no line shows that any arrived."
    case .reachUnknown: return "The logs do not show whether \(name) can reach \(other(finding))."
    case .refusesItself:
      return "\(name) received and rejected its own vote request \(Numerals.times(count)). "
        + "A peer's address points back to it, or two servers have the same ID."
    case .isolated:
      return
        "\(name) tried \(Numerals.times(count))\(length(finding, after: "in")) to be elected and got no reply from \(names(finding.others))."
    default:
      return
        "Leader \(name) (\(term(finding.term))) sent no message to any server\(length(finding, after: "for")). "
        + "Its host or process probably stalled."
    }
  }

  func replication(_ finding: Finding) -> String {
    let (name, count, total) = (server(finding), finding.count ?? 0, finding.total ?? 0)
    switch finding.kind {
    case .commitStalled:
      return
        "The commit index of \(name), leader in \(term(finding.term)), stayed at \(finding.earlierIndex ?? .zero)"
        + "\(length(finding, after: "for")), although \(names(finding.others)) acknowledged entries up to \(index(finding.index))."
    case .followerStuck:
      let previous = finding.index.map { ", whose prevLogIndex never went below \($0)" } ?? ""
      return "\(name) rejected \(Numerals.grouped(count)) consecutive AppendEntries from \(other(finding))"
        + "\(length(finding, after: "in"))\(previous)."
        + (finding.earlierIndex.map { " Its log stayed at index \($0)." } ?? "")
    case .commitLatency:
      let parts = [
        finding.duration?.lower.value.map { "median \(DurationWords.text($0))" },
        finding.quantile99.map { "p99 \(DurationWords.text($0))" },
        finding.duration?.upper.value.map { "maximum \(DurationWords.text($0))" },
      ].compactMap { $0 }
      return
        "From append to commit at \(name): \(parts.joined(separator: ", ")) (\(Numerals.count(count, "append")))."
    case .replicationLag:
      return
        "\(other(finding)) lagged behind \(name) by at most \(entries(count)), and by \(Numerals.grouped(total)) at its last acknowledgement."
    case .quorumMaker:
      let maker = finding.others.first == finding.server ? "its own disk write" : other(finding)
      return
        "For \(Numerals.grouped(count)) of \(name)'s \(Numerals.count(total, "commit")), \(maker) completed the quorum."
    case .quorumMargin:
      let voters = "\(count) of \(total) voters took part in \(term(finding.term)) (leader \(name))"
      guard finding.others.isEmpty else {
        return "At least \(voters). No line shows \(names(finding.others)) taking part."
      }
      let margin = count - Quorum.majority(of: total)
      return "\(voters), \(margin > 0 ? "\(margin) more than" : "exactly") a quorum."
    case .entriesCut: return truncation(finding)
    case .entriesAbandoned:
      let known =
        finding.reason == .wasCommitted
        ? "Some of them were committed."
        : finding.total.map { "Clients had already received \(Numerals.count($0, "acknowledgement"))." }
      return
        "\(name) was elected in \(term(finding.term)) without the last \(count == 1 ? "entry" : entries(count)) of \(other(finding)) "
        + "(up to \(index(finding.index)), \(term(finding.entryTerm))). \(known ?? "That is safe for uncommitted entries.")"
    default:
      let end = finding.index.map { ", up to index \($0)" } ?? ""
      let sent = "\(name) was sent \(Numerals.count(count, "snapshot"))\(length(finding, after: "in"))\(end)."
      return sent
        + (finding.kind == .snapshotLoop
          ? " It may not be catching up before the log is compacted again." : "")
    }
  }

  private func truncation(_ finding: Finding) -> String {
    let count = finding.count.map { " (\(entries($0)))" } ?? ""
    let term = finding.term.map { " in term \($0)" } ?? ""
    let commit = finding.reason == .wasCommitted ? ", although it had reported some of them as committed" : ""
    return "\(server(finding)) truncated its log from \(index(finding.earlierIndex))\(count)\(term)\(commit)."
  }

  /// What a server recovered, with a leading blank: " in term 2 with last index 308".
  func recovered(_ restart: Finding) -> String {
    let log = restart.index.map { $0 == .zero ? " with an empty log" : " with last index \($0)" }
    return (restart.term.map { " in term \($0)" } ?? "") + (log ?? "")
  }

  func restart(_ finding: Finding) -> String {
    let name = server(finding)
    switch finding.kind {
    case .termWentBack:
      return "\(name) was in \(term(finding.earlierTerm)) but restarted in \(term(finding.term))."
    case .logWentBack:
      let now = finding.index == .zero ? "an empty log" : "last \(index(finding.index))"
      return "\(name) had entries up to at least \(index(finding.earlierIndex)) but restarted with \(now)."
    case .restartAssumed: return "The term or commit index was reset here, so a restart was assumed."
    default:
      let how =
        switch finding.reason {
        case .died?: " It had logged no shutdown."
        case .panicked?: " It had panicked."
        default: ""
        }
      let back = length(finding).map { " and rejoined \($0) later" } ?? ""
      return "\(name) restarted\(recovered(finding))\(back).\(how)"
    }
  }

  func membership(_ finding: Finding) -> String {
    switch finding.kind {
    case .outsideConfiguration: return "\(server(finding)) takes part but is in no known configuration."
    case .loopbackName:
      let address = finding.detail.map { " \(VisibleText.name(sentences.symbols[$0]))" } ?? ""
      let identity = finding.server.map { VisibleText.name(sentences.symbols[$0]) } ?? ""
      let subject = address == " \(server(finding))" ? "Server \(identity)" : server(finding)
      let voters = finding.total.map { " One of \($0) voters is therefore unreachable." } ?? ""
      return
        "\(subject) has the loopback address\(address), so its peers connect to themselves.\(voters)"
    default:
      let when = [finding.term.map { "term \($0)" }, finding.index.map { "index \($0)" }].compactMap { $0 }
      let members = finding.configuration.map { sentences.phrase($0) } ?? "unknown"
      return "Voters\(when.isEmpty ? "" : " (\(when.joined(separator: ", ")))"): \(members)."
    }
  }

  func evidence(_ finding: Finding) -> String {
    let (name, count) = (server(finding), finding.count ?? 0)
    let file = finding.file.map { VisibleText.name(sentences.symbols[$0]) } ?? "A file"
    switch finding.kind {
    case .noLogOf where finding.others.isEmpty: return "There is no log of \(name)."
    case .noLogOf:
      let nameless = Numerals.list(finding.others.map { self.name($0) }, "or")
      return "There is no log of \(name), unless it is \(nameless), whose log does not name its server."
    case .fileWithoutEvents: return "\(file) has no recognized Raft events."
    case .linesWithoutServer:
      return
        "\(file) has \(Numerals.count(count, "line")) about Raft without a server name. They were skipped, "
        + "because the file may hold several servers' logs. Pass each server's log as a separate file."
    case .severalFiles:
      return
        "\(name)'s lines are in \(count) files: either one log is split, or two servers have the same name."
    case .timeWentBack:
      let by = finding.duration?.upper.value.map { ", by at most \(DurationWords.text(atMost: $0))" } ?? ""
      return "\(name)'s timestamps go backwards \(Numerals.times(count))\(by)."
    case .wholeSeconds: return "\(name)'s timestamps are whole seconds, so its durations are rounded."
    case .withoutTimes: return "\(name)'s lines have no timestamps, so its durations are unknown."
    case .clockOffset:
      let bounds = [finding.duration?.lower.value, finding.duration?.upper.value].compactMap { $0 }
      let least = bounds.map { Int64(clamping: $0.magnitude) }.min() ?? 0
      let direction = bounds.first ?? 0 > 0 ? "ahead of" : "behind"
      return
        "Messages show that \(name)'s clock is at least \(DurationWords.text(least)) \(direction) \(other(finding))'s."
    default:
      return
        "\(Numerals.count(count, "event")) from \(name) \(count == 1 ? "was" : "were") ignored because the per-server history limit was reached."
    }
  }
}
