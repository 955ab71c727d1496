import RaftTraceChecker
import TraceFormat

/// What is told of servers: whom they reach, how they work, restart and are named, and what of them is missing.
extension StatisticsSentences {
  func reach(_ finding: Finding) -> String {
    switch finding.kind {
    case .reaches:
      return "\(server(finding)) reaches \(other(finding)) (\(Numerals.times(finding.count ?? 0)))"
    case .neverArrives:
      return
        "\(server(finding)) sent to \(other(finding)) \(Numerals.times(finding.total ?? 0)); no line shows that anything arrived"
    case .reachUnknown: return "\(server(finding)) to \(other(finding)): no evidence"
    case .refusesItself:
      return
        "\(server(finding)) refused itself its vote \(Numerals.times(finding.count ?? 0)): what it sends to others comes back to it, so an address is wrong or two servers have one id; no fault of Raft"
    case .isolated:
      return
        "\(server(finding)) campaigned \(Numerals.times(finding.count ?? 0)) in a row and got no answer of \(names(finding.others)), for \(span(finding))"
    default:
      return
        "\(server(finding)), leader of \(term(finding.term)), sent nothing to anybody for \(span(finding)): a stop of host or process, or nothing to send"
    }
  }

  func work(_ finding: Finding) -> String {
    switch finding.kind {
    case .commitLatency:
      let parts = [
        finding.duration?.lower.value.map { "median \(DurationWords.text($0))" },
        finding.quantile99.map { "99 % \(DurationWords.text($0))" },
        finding.duration?.upper.value.map { "slowest \(DurationWords.text($0))" },
      ].compactMap { $0 }
      return
        "\(server(finding)): \(parts.joined(separator: ", ")) (\(Numerals.count(finding.count ?? 0, "append")), append to commit by its own clock)"
    case .replicationLag:
      return
        "\(other(finding)) was at most \(Numerals.count(finding.count ?? 0, "entry", "entries")) behind \(server(finding)) when it acknowledged any, the last time \(Numerals.grouped(finding.total ?? 0))"
    default:
      let (count, total) = (finding.count ?? 0, finding.total ?? 0)
      let voters = "\(term(finding.term)) of \(server(finding)): \(count) of \(total) voters"
      // A server that tells nothing may have followed all the same.
      guard finding.others.isEmpty else { return "\(voters) are shown with it, not \(names(finding.others))" }
      let margin = count - Quorum.majority(of: total)
      return "\(voters) took part at some time, \(margin > 0 ? "\(margin) more than" : "just") a quorum"
    }
  }

  func restart(_ finding: Finding) -> String {
    switch finding.kind {
    case .entriesCut:
      let first = finding.earlierIndex.map { "\($0)" } ?? "?"
      let count = finding.count.map { " (\(Numerals.count($0, "entry", "entries")))" } ?? ""
      let range =
        finding.index.map { $0 == finding.earlierIndex ? "entry \(first)" : "entries \(first) to \($0)" }
        ?? "its entries from \(first) on"
      let commit = finding.reason == .wasCommitted ? ", though it had told some as committed" : ""
      return
        "\(server(finding)) cut off \(range)\(count)\(finding.term.map { " in term \($0)" } ?? "")\(commit)"
    case .entriesAbandoned:
      let last =
        "the last \(entries(finding.count ?? 0)) of \(other(finding)) (to \(finding.index ?? .zero) of \(term(finding.entryTerm)))"
      return "\(server(finding)) won \(term(finding.term)) without \(last)"
        + (finding.reason == .wasCommitted ? ", though some were committed" : ": legal unless committed")
    case .termWentBack:
      return "\(server(finding)) was in \(term(finding.earlierTerm)) and starts in \(term(finding.term))"
    case .logWentBack:
      return
        "\(server(finding))'s log reached at least \(finding.earlierIndex.map { "\($0)" } ?? "?") and ends at \(finding.index.map { "\($0)" } ?? "?") after a start"
    default:
      let state = [
        finding.term.map { "in term \($0)" }, finding.index.map { "its log to \($0)" },
      ].compactMap { $0 }
      let end: String? =
        switch finding.reason {
        case .died?: "with no line of an end before"
        case .panicked?: "behind a panic"
        default: nil
        }
      let how = end.map { "again, \($0)" } ?? "again"
      let comma = end == nil && finding.term != nil ? "" : ","
      let with = state.isEmpty ? "" : "\(comma) \(state.joined(separator: ", "))"
      let back = duration(finding).map { "; it followed or led after \($0)" } ?? ""
      return "\(server(finding)) starts \(how)\(with)\(back)"
    }
  }

  func membership(_ finding: Finding) -> String {
    switch finding.kind {
    case .outsideConfiguration:
      return "\(server(finding)) takes part, and no membership that is shown names it"
    case .loopbackName:
      let address = finding.detail.map { ", \(VisibleText.name(sentences.symbols[$0]))" } ?? ""
      let voters = finding.total.map { ", so one of \($0) voters is out of reach" } ?? ""
      return
        "\(server(finding)) is known by a loopback address\(address): others that dial it dial themselves\(voters)"
    default:
      let members = finding.configuration.map { sentences.phrase($0) } ?? "?"
      return
        "\(members)\(finding.term.map { ", term \($0)" } ?? "")\(finding.index.map { ", entry \($0)" } ?? "")"
    }
  }

  func evidence(_ finding: Finding) -> String {
    let count = finding.count ?? 0
    switch finding.kind {
    case .noLogOf where finding.others.isEmpty: return "no file has lines of \(server(finding))"
    case .noLogOf:
      let nameless = Numerals.list(finding.others.map { name($0) }, "or")
      return
        "no file has lines of \(server(finding)), unless it is \(nameless), whose log does not name its server"
    case .fileWithoutEvents:
      return
        "\(finding.file.map { VisibleText.name(sentences.symbols[$0]) } ?? "a file") has no line of Raft that was understood"
    case .linesWithoutServer:
      let file = finding.file.map { VisibleText.name(sentences.symbols[$0]) } ?? "a file"
      return
        "\(Numerals.count(count, "line")) about Raft in \(file) left out: several servers may share it, and these do not say whose they are; give each server's log by itself"
    case .severalFiles:
      return
        "\(server(finding))'s lines stand in \(count) files: two servers of one name, or one log in parts"
    case .timeWentBack:
      let by = finding.duration?.upper.value.map { ", by \(DurationWords.text($0)) at most" } ?? ""
      return "\(Numerals.count(count, "line")) of \(server(finding)) earlier than the line before\(by)"
    case .wholeSeconds: return "\(server(finding))'s times are whole seconds: its durations are rounded"
    case .withoutTimes: return "\(server(finding))'s lines have no times: its durations are not observable"
    case .clockOffset:
      return
        "\(server(finding))'s clock is \(finding.duration.flatMap { DurationWords.text($0) } ?? "?") off that of \(other(finding)), by their messages"
    default:
      return "\(Numerals.count(count, "event")) of \(server(finding)) found no room and are in no answer"
    }
  }
}
