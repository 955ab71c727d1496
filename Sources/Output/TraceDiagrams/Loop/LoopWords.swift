import RaftTraceChecker
import TraceFormat
import TraceWording

/// The few words of a loop's diagram.
struct LoopWords {
  let failure: Stall
  let words: StatisticsSentences

  private var n: String { words.name(failure.server) }
  private var peer: String { failure.peer.map(words.name) ?? "its followers" }
  private var shown: LogIndex { failure.indices.first ?? .zero }
  private var due: LogIndex { failure.indices.last ?? .zero }

  /// What one mark stands for, or what the server does not do during a silence.
  var attempt: String {
    switch failure.kind {
    case .voteRefused, .splitVotes, .equalTimeouts: "asks for a vote and is refused"
    case .votesNotRequested, .votesNotCounted, .timerNotReset: "starts an election"
    case .staleLeader: "sends a request of the old term \(failure.term)"
    case .commitStalled, .commitNotSent, .commitNotShown: "sends a request that does not commit entry \(due)"
    case .entriesNotSent: "sends \(peer) a request that ends at entry \(shown) or before"
    case .snapshotRepeated: "sends \(peer) a snapshot"
    case .nextIndexStuck, .slowBackoff, .entriesRejected: "rejects AppendEntries"
    case .commitIgnored: "accepts a request, and does not commit entry \(due)"
    case .entryNotApplied:
      "\(failure.peer == nil ? "sends" : "accepts") a request, and does not apply entry \(due)"
    case .unanswered: "gets a request and does not answer"
    case .noElection: "\(n) hears from no leader, and starts no election"
    case .leaderSilent: "\(n) sends nothing to \(peer)"
    case .applyStalled: "\(n) does not apply entry \(due)"
    case .noLeaderElected: "no election is won"
    case .noElectionStarted: "no server enters a new term"
    case .entryNotCopied, .entryNotCommitted, .commitNotLearned, .lockHeld: "\(n) \(mistake)"
    }
  }

  /// What the blamed server does wrong in a round.
  var mistake: String {
    switch failure.kind {
    case .voteRefused: "refuses a vote that is due"
    case .splitVotes, .equalTimeouts: "keeps campaigning together with \(peer)"
    case .votesNotRequested: "asks only \(words.names(failure.voters))"
    case .votesNotCounted: "has a majority, and does not lead"
    case .timerNotReset: "campaigns although it has just heard from its leader"
    case .staleLeader: "stays leader of term \(failure.term)"
    case .noLeaderElected: "wins no election" + length
    case .entryNotCopied: "does not get entry \(due)"
    case .commitStalled, .commitNotShown, .entryNotCommitted: "does not commit entry \(due)"
    case .commitNotSent: "does not announce commit index \(due)"
    case .entriesNotSent: "sends nothing after entry \(shown)"
    case .snapshotRepeated: "sends the same snapshot again"
    case .nextIndexStuck: "does not lower prevLogIndex"
    case .slowBackoff: "lowers prevLogIndex by only one"
    case .entriesRejected: "rejects a request that matches its log"
    case .commitIgnored, .commitNotLearned: "keeps commit index \(shown)"
    case .entryNotApplied, .applyStalled: "does not apply entry \(due)"
    case .unanswered: "never answers"
    case .lockHeld: "never releases its lock"
    case .noElection: "starts no election" + length
    case .noElectionStarted: "enters no new term" + length
    case .leaderSilent: "sends no heartbeat" + length
    }
  }

  private var length: String { failure.duration.map { " for \(DurationWords.rough($0))" } ?? "" }

  /// What Raft does next, and the conditions for it that the check has found to hold.
  var progress: (step: String, conditions: [String]) {
    func end(_ log: LogPosition) -> String {
      log.index == .zero ? "empty" : "term \(log.term), index \(log.index)"
    }
    switch failure.kind {
    case .noLeaderElected:
      return (
        "A connected quorum elects a leader. Here:",
        ["\(words.few(failure.voters)) entered new terms", "no server wins up to term \(failure.term)"]
      )
    case .noElectionStarted:
      return (
        "\(n) must start an election:",
        [
          "term \(failure.term) has no leader",
          "\(words.few(failure.voters)) keep \(failure.restartCount > 0 ? "restarting" : "running")",
        ]
      )
    case .entryNotCopied:
      return (
        "\(peer) must send \(n) entry \(due):",
        ["\(n) follows it in term \(failure.term)", "\(n) lacks the entry"]
      )
    case .entryNotCommitted:
      return (
        "\(n) must commit entry \(due):",
        [
          "\(words.names(failure.voters)) have it", "that is a quorum",
          "it is of the current term \(failure.term)",
        ]
      )
    case .commitNotLearned:
      return (
        "\(n) must commit entry \(due):",
        ["it follows \(peer) in term \(failure.term)", "\(peer) has committed it"]
      )
    case .voteRefused(let candidateLog, let ownLog):
      let logs =
        "the candidate's log (\(end(candidateLog))) is at least as up-to-date as its own (\(end(ownLog)))"
      return ("\(n) must grant the vote:", ["no message shows another vote in term \(failure.term)", logs])
    case .splitVotes(let range), .equalTimeouts(let range, _):
      let waits = range.map {
        [$0.lowerBound, $0.upperBound].map(DurationWords.rough).uniqued.joined(separator: " to ")
      }
      return (
        "Random timeouts end a split vote. Here:",
        ["\(n) lost \(Numerals.count(failure.count, "election")) to a split vote"]
          + waits.map { "it waited \($0) between them" }.asList
      )
    case .votesNotRequested:
      return ("\(n) must ask all servers at once:", ["it is a candidate in term \(failure.term)"])
    case .votesNotCounted:
      return (
        "\(n) must become leader:",
        [
          "\(words.names(failure.voters)) voted for it in term \(failure.term)",
          "with its own vote, that is a majority",
        ]
      )
    case .timerNotReset: return ("\(n) must stay a follower:", ["it had just answered its leader, \(peer)"])
    case .staleLeader:
      return ("\(n) must step down:", ["it leads term \(failure.term)", "\(peer) has sent it a later term"])
    case .commitStalled, .commitNotShown, .commitNotSent:
      return (
        "\(n) must \(failure.kind == .commitNotSent ? "announce" : "commit") entry \(due):",
        [
          "\(words.names(failure.voters)) acknowledged it", "with \(n), that is a majority",
          "it is of the current term \(failure.term)",
        ]
      )
    case .entriesNotSent:
      return (
        "\(n) must send the entries after \(shown):",
        ["its log reaches entry \(due)", "\(peer) has all that it was sent"]
      )
    case .snapshotRepeated:
      return ("\(n) must go on with entries:", ["\(peer) has acknowledged the snapshot up to entry \(shown)"])
    case .nextIndexStuck:
      return (
        "\(n) must lower nextIndex:",
        ["\(peer) has rejected the request", "the term is still \(failure.term)"]
      )
    case .slowBackoff:
      return (
        "A leader can skip a whole term at once. Here:",
        ["each rejection moves it back by one entry", "\(peer) does not catch up before the end"]
      )
    case .entriesRejected(let afterSnapshot):
      return (
        "\(n) must accept the request:",
        [
          "its \(afterSnapshot ? "snapshot" : "log") ends at entry \(shown)",
          "the request follows exactly that entry",
        ]
      )
    case .commitIgnored:
      return ("\(n) must commit entry \(due):", ["it has accepted a request that commits it"])
    case .entryNotApplied, .applyStalled:
      return (
        "\(n) must apply entry \(due):",
        ["the entry is committed"]
          + (failure.voters.isEmpty ? [] : ["\(words.names(failure.voters)) applied it"])
      )
    case .lockHeld:
      return ("\(n) must release its lock:", ["it has held it\(length)", "each further step needs it"])
    case .unanswered:
      return ("\(n) must answer:", ["the request has arrived", "no line shows that \(n) stopped"])
    case .noElection:
      return (
        "\(n) must start an election:",
        ["it has heard from no leader\(length)", "it has granted no vote since"]
      )
    case .leaderSilent:
      return (
        "\(n) must send heartbeats:", ["it leads term \(failure.term)", "its last request was answered"]
      )
    }
  }

  /// The words on an arrow, with the value that the loop is about.
  func label(_ message: Message) -> String {
    let term = message.term.value.map { ", term \($0)" } ?? ""
    switch message.body {
    case .requestVoteResponse(let response):
      return (response.voteGranted.word("vote granted", "refused") ?? "reply") + term
    case .appendEntriesResponse(let response):
      let match = response.matchIndex.value.flatMap { $0 > .zero ? ", up to entry \($0)" : nil } ?? ""
      return response.success.word("accepted" + match, "rejected" + term) ?? "reply" + term
    case .installSnapshotResponse(let response):
      return response.success.word("accepted", "rejected").map {
        $0 + (response.matchIndex.value.map { ", up to entry \($0)" } ?? term)
      } ?? "reply" + term
    case .appendEntriesRequest(let request): return "AppendEntries" + (value(of: request) ?? term)
    case .installSnapshotRequest(let request):
      return "InstallSnapshot, up to entry \(request.snapshot.lastIncludedIndex)"
    default: return (message.body.isResponse ? "reply" : message.body.type.title) + term
    }
  }

  private func value(of request: AppendEntriesRequest) -> String? {
    switch failure.kind {
    case .nextIndexStuck, .slowBackoff, .entriesRejected:
      request.prevLogIndex.value.map { ", prevLogIndex \($0)" }
    case .commitStalled, .commitNotSent, .commitNotShown, .commitIgnored, .entryNotApplied:
      request.leaderCommit.value.map { ", leaderCommit \($0)" }
    case .entriesNotSent: request.entries.entries.last.map { ", up to entry \($0.index)" } ?? ", no entries"
    default: nil
    }
  }
}
