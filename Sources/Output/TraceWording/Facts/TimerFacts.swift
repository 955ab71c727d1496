import RaftTraceChecker
import TraceFormat

extension EarlyElections: WordedFact {
  func worded(_ words: StatisticsSentences) -> String {
    "\(words.name(server)) started an election only \(words.duration(silence) ?? "moments") after an AppendEntries from its leader. "
      + "\(count) of its \(total) timeouts came while requests were arriving on time."
  }
}

extension ElectionTimeouts: WordedFact {
  func worded(_ words: StatisticsSentences) -> String {
    "\(words.name(server))'s election timer fired after \(words.measured(duration)) (\(words.times(count)))."
  }
}

extension MessageTiming: WordedFact {
  func worded(_ words: StatisticsSentences) -> String {
    let time = words.measured(DurationBounds(exactly: median, clock: server))
    let timeout = tooShortTimeout.map { "the election timeout of \(words.duration($0))" }
    return switch kind {
    case .heartbeatInterval:
      "\(words.name(server)) sent a heartbeat every \(time) (median of \(words.grouped(count)))."
        + (timeout.map { " With \($0), one lost heartbeat can trigger an election." } ?? "")
    case .voteRoundTrip:
      "\(words.name(server))'s vote requests were answered after \(time) (median of \(words.grouped(count)))."
        + (timeout.map { " That is more than a tenth of \($0) (Raft §5.6)." } ?? "")
    }
  }
}

extension IdenticalTimeouts: WordedFact {
  func worded(_ words: StatisticsSentences) -> String {
    "The election timers of \(words.names(servers)) fired \(words.times(count)), always after \(words.measured(duration))."
  }
}

extension LongDelay: WordedFact {
  func worded(_ words: StatisticsSentences) -> String {
    let name = words.name(server)
    let length = words.duration(length)
    let timeout = words.duration(timeout)
    return switch trouble {
    case .slowDisk: "A disk write on \(name) took \(length), longer than the election timeout of \(timeout)."
    case .lateHeartbeat:
      "\(name) sent a heartbeat \(length) late, which exceeds the election timeout of \(timeout)."
    default: "\(name) stalled for \(length), longer than the election timeout of \(timeout)."
    }
  }
}

extension TimerSetting: WordedFact {
  func worded(_ words: StatisticsSentences) -> String {
    "\(words.name(server))'s election timeout is set to \(words.duration(timeout))."
  }
}
