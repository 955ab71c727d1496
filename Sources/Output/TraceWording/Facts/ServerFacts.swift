package import RaftTraceChecker
import TraceFormat

extension LoggedExit: WordedFact {
  func worded(_ words: StatisticsSentences) -> String {
    let name = words.name(party)
    let line = "“\(words.quotation(exit.text))”"
    let end =
      switch exit.manner {
      case .stopped: "\(name) stopped: \(line)"
      case .failed: "\(name) failed: \(line)"
      case .killed: "\(name) was killed: \(line)"
      case .outOfMemory: "\(name) was killed for lack of memory: \(line)"
      case .timedOut: "\(name) took too long to start: \(line)"
      }
    if exit.isGivenUp { return "\(end) (systemd has given up restarting it)" }
    guard let count = exit.restartCount, count > 1 else { return end }
    return "\(end) (systemd's restart counter is at \(words.grouped(count)))"
  }
}

extension ProcessStop: WordedFact {
  func worded(_ words: StatisticsSentences) -> String {
    let name = words.name(server)
    switch manner {
    case .shutdown: return isSeal ? "\(name) was sealed." : "\(name) shut down."
    case .fatalError: return "\(name) ended with a fatal error."
    case _ where isCrash: return "\(name) crashed."
    default:
      return isLastLine
        ? "The process of \(name) ended after this line."
        : "A peer lost its connection to \(name), or was refused."
    }
  }
}

extension ServerNote: WordedFact {
  func worded(_ words: StatisticsSentences) -> String {
    let name = words.name(party)
    return switch kind {
    case .rejectedOtherCluster: "\(name) rejected a message of the other cluster."
    case .outlivedCluster:
      "\(name) was probably still running in the earlier cluster after the new one had begun."
    case .ledEarlierCluster: "\(name) became the last leader of the earlier cluster."
    case .evictedByRecovery: "\(name) was told that it is no longer a member, and exited."
    case .followedEarlierLeader:
      "\(name) heard from the leader of the earlier cluster after its forced start."
    case .startedSealed: "\(name) started, and no later line shows that it was unsealed."
    case .unsealedLater: "\(name) started sealed."
    case .lastLineAsLeader: "\(name) led at this line, and logged no reaction when its successor was elected."
    case .startedInSecondLog:
      "\(name) started in a second log, although its first log does not show it stopping."
    case .stoppedAtEachStart:
      "\(name) was told to stop three times in a row, each time within ten minutes of starting."
    case .stoppedRaft: "\(name) stopped Raft, and no later line shows a restart."
    }
  }
}

extension ServerRestart: WordedFact {
  /// What it recovered, with a leading blank: " in term 2 with last index 308".
  package var recovered: String {
    let log = lastIndex.map { $0 == .zero ? " with an empty log" : " with last index \($0)" }
    return (term.map { " in term \($0)" } ?? "") + (log ?? "")
  }

  func worded(_ words: StatisticsSentences) -> String {
    guard !hasFailed else { return "\(words.name(server)) began to start\(recovered), and failed." }
    let how =
      earlierEnd == .killed
      ? " It had logged no shutdown." : earlierEnd == .fatalError ? " It had panicked." : ""
    let back = timeToRejoin.flatMap { words.duration($0) }.map { " and rejoined \($0) later" } ?? ""
    return "\(words.name(server)) restarted\(recovered)\(back).\(how)"
  }
}

extension ClusterHistory.MembershipChange.Kind {
  /// What happened, to follow the name of one server or of several.
  package func phrase(isPlural: Bool = false) -> String {
    let was = isPlural ? "were" : "was"
    return switch self {
    case .added: "joined the cluster"
    case .addedAsLearner: isPlural ? "joined as learners" : "joined as a learner"
    case .promoted: isPlural ? "became voters" : "became a voter"
    case .demoted: "\(was) demoted to learner"
    default: "\(was) removed from the cluster"
    }
  }
}

extension ClusterHistory.MembershipChange: WordedFact {
  func worded(_ words: StatisticsSentences) -> String {
    "\(words.name(server)) \(kind.phrase())."
      + (ownCluster == nil ? "" : " Until then it had led a cluster of its own.")
  }
}

extension ClockOffset: WordedFact {
  func worded(_ words: StatisticsSentences) -> String {
    let least = min(bounds.lowerBound.magnitude, bounds.upperBound.magnitude)
    let direction = bounds.lowerBound > .zero ? "ahead of" : "behind"
    let basis = isInDoubt ? "If the logs are from the same run of the cluster," : "Messages show that"
    return
      "\(basis) \(words.name(server))'s clock is at least \(words.duration(least)) \(direction) \(words.name(reference))'s."
  }
}

extension ConfigurationUse: WordedFact {
  func worded(_ words: StatisticsSentences) -> String {
    let when = [term.map { "term \($0)" }, index.map { "index \($0)" }].compactMap { $0 }
    return
      "Voters\(when.isEmpty ? "" : " (\(when.joined(separator: ", ")))"): \(words.sentences.phrase(configuration))."
  }
}

extension LoopbackAddress: WordedFact {
  func worded(_ words: StatisticsSentences) -> String {
    let shown = address.map { " \(words.name($0))" } ?? ""
    let subject =
      shown == " \(words.name(server))" ? "Server \(words.identity(of: server))" : words.name(server)
    let effect = voters.map { " One of \($0) voters is therefore unreachable." } ?? ""
    return "\(subject) has the loopback address\(shown), so its peers connect to themselves.\(effect)"
  }
}

extension Outsider: WordedFact {
  func worded(_ words: StatisticsSentences) -> String {
    "\(words.name(server)) takes part but is in no known configuration."
  }
}

extension ServerPanic: WordedFact {
  func worded(_ words: StatisticsSentences) -> String {
    guard let missing, let missingCount else {
      return "\(words.name(server)) panicked\(words.ending(with: detail))"
    }
    let why =
      wereMissingAtStart
      ? "They were already missing when it started, so its disk was probably wiped or restored."
      : "Either its disk lost them, or a leader without them made it truncate its log."
    return
      "\(words.name(server)) panicked: its log ends at index \(missing.lowerBound.previous) and lacks at least \(words.entries(missingCount)) that it had acknowledged. \(why)"
  }
}
