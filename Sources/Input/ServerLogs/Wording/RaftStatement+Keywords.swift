import TraceEvents

/// Recognizes starts, and statements that consist of a keyword.
extension RaftStatement {
  private static let startVerbs: Set = [
    "started", "starting", "starts", "restart", "restarts", "restarted", "restarting", "booted", "booting",
    "rebooted", "initialized", "initializing", "initialised", "recovered", "listening",
  ]
  private static let afterStart: Set = [
    "on", "at", "with", "as", "in", "up", "node", "server", "raft", "from", "term", "t", "self",
    "successfully",
    "called",
  ]
  /// The other things that start.
  private static let activities: Set = [
    "election", "timer", "campaign", "vote", "snapshot", "replication", "heartbeat", "leader", "candidate",
    "connection", "client", "session", "worker", "thread", "loop", "stream", "request", "command", "cmd",
    "http",
    "rpc", "grpc", "api", "entries", "append",
  ]
  /// The words that a line of a few keywords has besides them.
  private static let labels = Vocabulary.serverLabels.union([
    "term", "t", "peer", "raft", "info", "debug", "in", "for", "at", "of", "tick", "time", "step", "event",
    "a",
    "the", "index", "idx", "cmd", "command", "has", "is", "was",
  ])

  /// Whether the server itself starts: `Node 1 started on :8000`, `Starting Raft node 1`.
  static func isStart(_ tokens: [Phrase.Token]) -> Bool {
    guard !tokens.has(activities) else { return false }
    return tokens.indices.contains { i in
      let before = i > 0 ? tokens[i - 1].word : nil
      let after = i + 1 < tokens.count ? tokens[i + 1].word : nil
      let isCallback = tokens[i] == .word("start", isJoined: true) && before == "on"
      return (tokens[i].isOne(of: startVerbs) || isCallback) && before.map(printers.contains) != false
        && after.map(afterStart.contains) != false
    }
  }

  /// A statement without a verb: `n1 LEADER term=2`, `New leader`, `leader_elected`.
  static func keyword(_ tokens: [Phrase.Token]) -> RaftStatement? {
    // In `Leader 2: term 3`, the role is the label of a server.
    let labelsValue = tokens.indices.contains { i in
      tokens[i].word == "leader" && tokens[(i + 1)...].first { $0 != .stop }?.place != nil
    }
    guard !labelsValue else { return nil }
    switch tokens.compactMap(\.word).filter({ !labels.contains($0) }).joined() {
    case "leader", "newleader", "leaderelected", "elected", "leads", "won", "becomeleader":
      return .takesRole(.leader, .printer)
    case "follower", "stepdown", "becomefollower": return .takesRole(.follower, .printer)
    case "candidate", "election", "newelection", "campaign", "campaigns", "becomecandidate", "startelection":
      return .campaigns
    case "crash", "crashes", "crashed": return .crashes
    default: return nil
    }
  }
}
