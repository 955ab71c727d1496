import TraceCore
import TraceEvidence

extension TimerSetting: FlatFact {
  var flat: Finding {
    Finding(kind: .timerSetting, timeout: timeout)
  }
}

extension ElectionTimeouts: FlatFact {
  var flat: Finding {
    Finding(kind: .electionTimer, count: count, duration: duration)
  }
}

extension IdenticalTimeouts: FlatFact {
  var flat: Finding {
    Finding(kind: .identicalTimeouts, others: servers, count: count, duration: duration)
  }
}

extension EarlyElections: FlatFact {
  var flat: Finding {
    Finding(kind: .timerNotReset, count: count, total: total, duration: silence)
  }
}

extension HeartbeatInterval: FlatFact {
  var flat: Finding {
    Finding(
      kind: .heartbeatTimer, count: count, duration: DurationBounds(exactly: .known(median), clock: server),
      timeout: tooShortTimeout)
  }
}

extension VoteRoundTrip: FlatFact {
  var flat: Finding {
    Finding(
      kind: .roundTrip, count: count, duration: DurationBounds(exactly: .known(median), clock: server),
      timeout: tooShortTimeout)
  }
}

extension LongDelay: FlatFact {
  var flat: Finding {
    Finding(kind: .slowerThanTimer, timeout: timeout, trouble: trouble, longest: length)
  }
}
