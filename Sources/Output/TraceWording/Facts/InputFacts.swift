import RaftTraceChecker
import TraceFormat

extension IgnoredEvents: WordedFact {
  func worded(_ words: StatisticsSentences) -> String {
    "\(words.count(count, "event")) from \(words.name(server)) \(count == 1 ? "was" : "were") ignored because the per-server history limit was reached."
  }
}

extension InputFlaw: WordedFact {
  func worded(_ words: StatisticsSentences) -> String {
    let name = subject.map { words.name($0) } ?? ""
    return switch kind {
    case .withoutEvents(let file): "\(words.name(file)) has no recognized Raft events."
    case .unattributed(let file, let count):
      "\(words.name(file)) has \(words.count(count, "line")) about Raft without a server name. "
        + "They were skipped, because the file may hold several servers' logs. Pass each server's log as a separate file."
    case .split(let files):
      "\(name)'s lines are in \(files) files: either one log is split, or two servers have the same name."
    case .backwardTimes(let count, let step):
      "\(name)'s timestamps go backwards \(words.times(count)), by at most \(words.duration(atMost: step))."
    case .wholeSeconds: "\(name)'s timestamps are whole seconds, so its durations are rounded."
    case .withoutTimes: "\(name)'s lines have no timestamps, so its durations are unknown."
    }
  }
}

extension MissingLog: WordedFact {
  func worded(_ words: StatisticsSentences) -> String {
    if words.sentences.symbols.lifetimeNames.strays[server] != nil {
      return "The log of \(words.name(server)) shows it only outside this cluster."
    }
    guard !candidates.isEmpty else { return "There is no log of \(words.name(server))." }
    let nameless = words.list(candidates.map { words.name($0) }, "or")
    return
      "There is no log of \(words.name(server)), unless it is \(nameless), whose log does not name its server."
  }
}
