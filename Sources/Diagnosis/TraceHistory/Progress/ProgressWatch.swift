package import TraceCore

/// Finds the steps that Raft requires and that did not happen, in the recorded messages of one group.
///
/// Raft guarantees progress only while a majority is connected. So each rule rests either on messages that were delivered, or on
/// a step that needs no network, such as a timeout. Every duration is measured on one server's clock.
package struct ProgressWatch {
  /// So many refused or uncounted votes are reported even if a leader was elected after them.
  private static let habitMinimum = 5

  /// The first line after which messages are missing, so that no absence proves anything.
  package private(set) var firstPartialLine: SourcePosition?
  private var servers: [ServerID: WatchedServer] = [:]
  private var voters: [ServerID] = []
  private var latestLeaderTerm = Term.zero

  package init() {}

  /// Whether a source is a recording of every message, as a test makes it.
  package static func watches(_ dialect: SourceDialect) -> Bool {
    dialect.showsMessages && dialect.coverage == .whole && !dialect.isComplete
  }

  package mutating func consider(_ event: TraceEvent, _ dialect: SourceDialect, _ symbols: TraceSymbols) {
    guard firstPartialLine == nil else { return }
    guard Self.watches(dialect) else { return firstPartialLine = event.position }
    event.forEachConfiguration { voters = symbols[$0].voters }
    if let message = event.message, message.body.isReplication, let term = message.term.value {
      latestLeaderTerm = max(latestLeaderTerm, term)
    }
    servers[event.server, default: WatchedServer(event)].consider(event, voters: voters)
  }

  /// What did not happen: first what lasts to the end of the trace, and within that the earliest.
  package func failures(_ test: TestNotes) -> [ProgressFailure] {
    guard firstPartialLine == nil else { return [] }
    let wait = servers.values.map(\.election.longestWait).max() ?? 0
    let patience = max(Thresholds.idle, 2 * min(wait, .max / 4))
    let all = servers.values.flatMap { $0.failures(patience: patience, voters: voters) }
    var failures = all.compactMap { settled($0, among: all, hasFailed: test.failure != nil) }
    failures = failures.filter { failure in !failures.contains { $0.explains(failure) } }
    func key(_ failure: ProgressFailure) -> (Int, Int, SourcePosition) {
      let isCutOff = !test.reachesMajority(failure.server, of: voters)
      return (failure.lastsToEnd ? 0 : 1, isCutOff ? 1 : 0, failure.lines[0])
    }
    failures.sort { key($0) < key($1) }
    for i in failures.indices { failures[i].rank = i }
    return failures
  }

  /// A failure with what the other servers show; nil if a correct server may have had it by chance.
  private func settled(_ failure: ProgressFailure, among all: [ProgressFailure], hasFailed: Bool)
    -> ProgressFailure?
  {
    var failure = failure
    let alike = all.filter { $0.kind == failure.kind }
    let total = alike.reduce(0) { $0 + $1.count }
    switch failure.kind {
    case .voteRefused, .votesNotRequested, .votesNotCounted:
      failure.lastsToEnd = failure.term > latestLeaderTerm
      let concernsLastElections = failure.lastsToEnd && (total > 1 || failure.duration != nil)
      return concernsLastElections || failure.count >= Self.habitMinimum ? failure : nil
    case .splitVotes, .equalTimeouts: return failure.term > latestLeaderTerm ? failure : nil
    case .timerNotReset: return total > (hasFailed ? 0 : 2) ? failure : nil
    // A busy machine delays a heartbeat now and then.
    case .leaderSilent: return failure.lastsToEnd || total > (hasFailed ? 0 : 2) ? failure : nil
    // The paper allows this, but a tester may not wait for it.
    case .slowBackoff: return hasFailed && failure.lastsToEnd ? failure : nil
    // An election timeout may be this long.
    case .noElection: return hasFailed || failure.duration ?? 0 > 2 * Thresholds.idle ? failure : nil
    case .staleLeader: return failure.lastsToEnd ? failure : nil
    case .unanswered, .nextIndexStuck, .snapshotRepeated, .entriesRejected, .entriesNotSent,
      .commitStalled, .commitNotSent, .commitNotShown, .commitIgnored, .applyStalled:
      return failure
    }
  }
}

extension ProgressFailure {
  /// Whether another failure is only an effect of this one.
  fileprivate func explains(_ other: ProgressFailure) -> Bool {
    switch (kind, other.kind) {
    case (.unanswered, .unanswered): false
    case (.unanswered, _): lastsToEnd && other.server == server
    case (.voteRefused, .splitVotes), (.votesNotCounted, .splitVotes), (.timerNotReset, .leaderSilent): true
    case (.votesNotCounted, .noElection): lastsToEnd && other.server == server
    case (.entriesRejected, .nextIndexStuck), (.entriesRejected, .slowBackoff): other.peer == server
    default: false
    }
  }
}
