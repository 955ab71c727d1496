import RaftTraceChecker
import TraceFormat

extension Isolation: WordedFact {
  func worded(_ words: StatisticsSentences) -> String {
    "\(words.name(server)) asked for votes \(words.times(attempts)), and no line shows a reply from \(words.names(asked))\(words.duration(duration, after: "within"))."
  }
}

extension MessageFlow: WordedFact {
  func worded(_ words: StatisticsSentences) -> String {
    let name = words.name(server)
    let other = words.name(destination)
    guard let arrived else { return "The logs do not show whether \(name) can reach \(other)." }
    return arrived > 0
      ? "Messages from \(name) reached \(other) \(words.times(arrived))."
      : "\(name) sent \(words.count(sent, "message")) to \(other), and no line shows that any arrived."
  }
}

extension ProblemWithAllPeers: WordedFact {
  func worded(_ words: StatisticsSentences) -> String {
    let name = words.name(server)
    let times = count > 1 ? " (\(words.times(count)))" : ""
    let deed = trouble == .lateHeartbeat ? "sent late heartbeats to" : "lost contact with"
    let report = "\(name) \(deed) all its peers at the same time\(times)."
    return "\(report) Unless they all stopped, the fault is in its own host or link."
  }
}

extension SelfRejection: WordedFact {
  func worded(_ words: StatisticsSentences) -> String {
    "\(words.name(server)) received and rejected its own vote request \(words.times(count)). "
      + "A peer's address points back to it, or two servers have the same ID."
  }
}

extension SilentLeader: WordedFact {
  func worded(_ words: StatisticsSentences) -> String {
    "Leader \(words.name(server)) (\(words.term(term))) sent no message to any server\(words.duration(duration, after: "for")). "
      + "It probably stalled."
  }
}
