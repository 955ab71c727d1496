/// What the replay of a trace against Raft's rules found.
///
/// A refutation makes the verdict `violates`. A deviation is only a warning.
package struct ConformanceResult: Sendable {
  package var status: ConformanceStatus
  /// The number of events that were compared with Raft's rules.
  package var replayedEvents = 0
  /// The number of requirements that were tested.
  package var facts = 0
  /// The events that no step of Raft explains, in the order of reading.
  ///
  /// At most `refutationMaximum`. Where the lines of different servers have no common order, the one of the lowest term comes first.
  package var refutations: [Finding] = []
  package var refutationCount = 0
  /// The steps that differ from the paper but are not proven unsafe; they do not affect `status`.
  package var deviations: [ReplayDeviation] = []
  /// The parts of the trace that the replay could not check, and why.
  package var limits: [ReplayLimit] = []
  /// The replay of the sources that log only some of their steps; nil if there are none.
  package var partial: PartialReplayResult?
  /// The number of message events that were checked without their server's state.
  package internal(set) var checkedMessages = 0
  /// Whether some lines between those messages show a server's state.
  package internal(set) var showsStates = false
  /// The first printed vote that counts as sent, although its server restarted before any line showed that.
  package internal(set) var voteAssumedSent: SourcePosition?
  /// A declared divergence because of which a recording of every message was not replayed.
  package internal(set) var unsupportedDivergence: Divergence?

  /// The steps that a correct server may also take, but that would explain a test's failure; at most one for each rule.
  package internal(set) var suspects: [Finding] = []

  package internal(set) var unusedEvidence: [UnusedEvidence] = []

  /// The most refutations that a report lists.
  package static let refutationMaximum = 20

  package init(status: ConformanceStatus) { self.status = status }

  /// The number of events from sources that log every step.
  package var completeEvents: Int { replayedEvents - (partial?.events ?? 0) }

  /// Whether all events come from sources that log only some of their steps.
  package var isPartial: Bool { partial != nil && completeEvents == 0 }

  /// The number of times that a line deviates from a rule.
  package var deviationCount: Int { deviations.reduce(0) { $0 + $1.count } }

  /// The listed lines that break a rule: first the violations, then the deviations.
  package var departures: [Finding] { refutations + deviations.flatMap(\.lines) }

  /// Removes the deviations that the recording explains; if no listed line remains, the unlisted ones are dropped too.
  package mutating func removeDeviations(where isExplained: (Finding) -> Bool) {
    for i in deviations.indices {
      let listed = deviations[i].lines.count
      deviations[i].lines.removeAll(where: isExplained)
      deviations[i].count -= listed - deviations[i].lines.count
    }
    deviations.removeAll(where: \.lines.isEmpty)
  }

  /// Derives the count and the status from all refutations and the number of tested requirements.
  package mutating func settleStatus() {
    refutationCount = refutations.totalCount
    let isExplained = facts > 0 && (partial?.unexplainedCount).mayEqual(0)
    status = refutationCount > 0 ? .violates : isExplained ? .conforms : .inconclusive
  }

  /// Whether it tested at least one requirement and rejected nothing.
  package var decidesConformity: Bool { status == .conforms && facts > 0 }
}

/// How the replay ended.
package enum ConformanceStatus: String, Sendable {
  /// Some behavior of Raft shows what the trace shows, as far as it shows anything, apart from deviations.
  case conforms
  /// No behavior of Raft shows what the trace shows.
  case violates
  /// No requirement could be tested, or an event is explained only if a line is missing.
  case inconclusive
}

/// Why a part of the trace was not checked by the replay.
package enum ReplayLimit: Hashable, Sendable {
  /// This many events come from sources that may leave out lines.
  ///
  /// The checker does not report this limit, because it replays such sources too: see `ConformanceResult.partial`.
  case incompleteSource(events: Int)
  /// A server's log has more changes of term than are kept; the oldest were forgotten.
  case logRuns(maximum: Int)
}
