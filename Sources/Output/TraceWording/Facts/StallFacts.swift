package import RaftTraceChecker
import TraceFormat

/// The words for the first of the five steps that is due when a run ends.
extension Stall {
  private var shown: LogIndex { indices.first ?? .zero }
  private var due: LogIndex { indices.last ?? .zero }

  /// What follows "safe, but" in the first line of a report; nil if the run recovered.
  func clause(_ words: StatisticsSentences) -> String? {
    guard lastsToEnd else { return nil }
    let probably = isProbable ? "probably " : ""
    let stuck = "\(words.name(server)) is \(probably)stuck"
    return switch kind {
    case .noLeaderElected: isProbable ? "it ends without a leader" : "no leader is elected"
    case .noElectionStarted where isProbable: "it ends without a leader"
    // Without timestamps, the steps may be faster than those that measured the election timeout.
    case .noElectionStarted: "it \(duration == nil ? "probably " : "")stalls without a leader"
    case .entryNotCopied where waiting.count > 1: "\(words.few(waiting)) are \(probably)stuck"
    case .entryNotCopied: shown == .zero ? "\(stuck) with an empty log" : "\(stuck) at entry \(shown)"
    case .entryNotCommitted, .commitNotLearned, .commitStalled, .commitIgnored:
      "\(stuck) at commit index \(shown)"
    case .applyStalled, .entryNotApplied: "\(stuck) at applied index \(shown)"
    case .lockHeld: "\(words.name(server)) never releases its lock"
    case .nextIndexStuck, .slowBackoff, .snapshotRepeated, .entriesNotSent:
      "\(words.name(peer ?? server)) does not catch up"
    default: "a step that is due does not happen"
    }
  }

  /// How long the server has gone on without the step, with a leading blank.
  private func persistence(_ words: StatisticsSentences) -> String {
    guard count > 0 else { return " to the end" }
    let length = duration.flatMap { $0 > .zero ? " in \(words.duration($0))" : nil } ?? ""
    return " for at least \(words.count(count, "more step"))\(length)"
  }

  func sentenceAboutElections(_ words: StatisticsSentences) -> String {
    let terms = count == 1 ? "term \(term)" : "\(words.grouped(count)) terms, up to term \(term)"
    let campaign = waiting.count == 1 ? "campaigns" : "campaign"
    let idle = peer.map { " \(words.name($0)) has a more up-to-date log, but never campaigns." } ?? ""
    return "From this line on, \(words.few(waiting)) \(campaign), but no server wins in \(terms).\(idle)"
  }

  func sentenceAboutVacancy(_ words: StatisticsSentences) -> String {
    if restartCount > 0 {
      return "From this line on, term \(term) has no leader. \(words.few(voters)) each restart at least "
        + "\(restartCount) times without starting an election."
    }
    return "From this line on, term \(term) has no leader, although \(words.few(voters)) keep running. "
      + "\(words.name(server)) stays in that term\(persistence(words))."

  }

  func sentenceAboutCopy(_ logs: [LogPosition], _ nextIndex: LogIndex?, _ words: StatisticsSentences)
    -> String
  {
    let who = words.name(server)
    let leader = words.name(peer ?? server)
    // The terms matter only if the logs conflict, or may.
    let showsTerms = logs.count == 2 && shown != .zero && logs[0].term != logs[1].term
    let terms = showsTerms ? logs.map { " (term \($0.term))" } : ["", ""]
    let place = shown == .zero ? "empty" : "at entry \(shown)\(terms[0])"
    return
      "From this line on, \(who) lacks entries of its leader. Its log stays \(place)\(persistence(words)), while that of \(leader), "
      + "which leads term \(term), reaches entry \(due)\(terms[1])."
      + (nextIndex.map { " The leader's nextIndex for it is \($0)." } ?? "")
  }

  func sentenceAboutCommit(_ isQuorumMatched: Bool?, _ words: StatisticsSentences) -> String {
    let matches =
      switch isQuorumMatched {
      case true?: " Its matchIndex shows that quorum."
      case false?: " Its matchIndex does not show that quorum."
      case nil: ""
      }
    let have = voters.count == 1 ? "has" : "have"
    return
      "From this line on, a quorum has an uncommitted entry of term \(term). \(words.names(voters)) \(have) entry \(due), "
      + "but the leader's commit index stays at \(shown)\(persistence(words)).\(matches)"
  }

  func sentenceAboutLearning(showsLog: Bool, _ words: StatisticsSentences) -> String {
    let who = words.name(server)
    let leader = words.name(peer ?? server)
    let copy = showsLog ? ", which \(who) has" : ""
    return
      "From this line on, the commit index of \(who) is behind its leader's. It stays at \(shown)\(persistence(words)), "
      + "although \(leader) has committed entry \(due)\(copy)."
  }

  /// Begins a hint with what a test may have done instead, unless the messages rule that out.
  private func check(unless excuse: String) -> String {
    isConnected ? "Check" : "Unless the test \(excuse), check"
  }

  var hintAboutElections: String {
    if peer != nil {
      return
        "Check that the election timer is reset only by the leader's requests and by granting a vote, and not by every RequestVote."
    }
    guard count > 2 else {
      return
        "No further election follows. Unless the run was cut short or the machine stalled, check that a candidate's timer fires again, and that no lock is held during an RPC."
    }
    return
      "Unless the test separates these servers, check that votedFor is cleared in a new term, how logs are compared and votes counted, and that each election draws a new timeout."
  }

  func hintAboutCopy(_ nextIndex: LogIndex?) -> String {
    guard let nextIndex, nextIndex > shown.next else {
      return
        "\(check(unless: "stops this server or cuts it off")) that the leader lowers nextIndex after a rejected AppendEntries. Then check the follower's consistency check, and that compacted entries are sent as a snapshot."
    }
    return
      "The leader's nextIndex is beyond the end of this log. \(check(unless: "stops this server or cuts it off")) that the leader lowers it after a rejected AppendEntries."
  }

  func hintAboutCommit(_ isQuorumMatched: Bool?) -> String {
    let opening = check(unless: "drops the replies")
    return switch isQuorumMatched {
    case true?:
      "Check that the leader recounts after each successful AppendEntries, counts itself, and needs no more than a majority."
    case false?: "\(opening) that each successful AppendEntries raises matchIndex."
    case nil:
      "\(opening) that each successful AppendEntries raises matchIndex, and that the leader then recounts and counts itself."
    }
  }

  func hintAboutLearning(showsLog: Bool) -> String {
    "\(check(unless: "stops this server or cuts it off")) that heartbeats carry leaderCommit, and that a follower uses it even if a request has no entries."
      + (showsLog ? "" : " No line shows its log, so it may instead lack the entry.")
  }
}

extension ClusterWarning {
  /// What does not happen, from which line on, and where to look; nil unless the warning is about a missing step.
  package func stallInBrief(_ words: StatisticsSentences) -> String? {
    guard let stallFinding else { return nil }
    let symbols = words.sentences.symbols
    let line = LinePlaces(symbols).location(stallFinding.lines[0], isNamed: true)
    let place = symbols.isUnnamed(group) ? line : "group \(words.sentences.name(group)), \(line)"
    return "\(title(words)) (\(place)). \(stallFinding.stall.hint)"
  }
}
