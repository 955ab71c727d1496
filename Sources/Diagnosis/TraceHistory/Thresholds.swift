/// Every threshold of the diagnosis, with its reason.
///
/// Durations are in nanoseconds.
///
/// A threshold may decide what is worth showing. If it decides whether a statement is true, that statement is a guess.
package enum Thresholds {
  private static let second = Interval.second

  // MARK: - Time

  /// "When the logs end" means this period before the last line, because servers need as long to notice a change.
  package static let present = 3 * second
  /// Servers log an event and its effects within this time, and related clocks differ by no more.
  package static let reaction = 2 * second
  /// Two lines about one event differ by this much even on one clock, because loggers and networks add delays.
  package static let jitter = second / 2
  /// Both ends log a connection or a vote within this time.
  package static let coincidence = second / 5
  /// Time zones differ by multiples of this.
  package static let zoneStep = 900 * second

  // MARK: - Processes

  /// A process listens within this time of its start.
  package static let startup = 3 * second
  /// A process says within this many lines that it has no stored state.
  package static let startLines: UInt32 = 50
  /// A process that fails to start writes at most this many buffered lines after its error; a real start has a longer banner.
  package static let bufferedLines: UInt32 = 6
  /// A process may go on logging for this long after its shutdown message or its fatal error.
  package static let shutdown = 10 * second
  /// A quiet server is not assumed to run if its log ends this much earlier than the others.
  package static let silence = 600 * second
  /// Supervisors give up on a process that does not become healthy within this time.
  package static let shortProcessLifetime = 600 * second
  /// A shorter stall cannot cost a leader its leadership.
  package static let stall = second / 2

  // MARK: - Errors

  /// Programs report a lasting failure of a peer again within this time.
  ///
  /// A mapping overrides it with `retrySeconds`.
  package static let retry = 20 * second
  /// A server's own errors that are further apart belong to different problems.
  package static let pause = 120 * second
  /// A probe that failed before a recovery may be reported this long after it.
  package static let staleReport = 6 * second
  /// An error that was logged only once has no rate, and is assumed to persist for this long.
  package static let singleReport = 10 * second
  /// Shorter connection failures also occur whenever a peer starts or stops.
  package static let failure = 2 * second
  /// An error that is logged this often did not pass by itself.
  package static let repetitions = 3
  /// Errors about an unidentified peer, and slow operations, are common, so they need this many lines.
  package static let manyRepetitions = 20
  /// A cluster whose configuration is not logged is assumed to have at least this many voters.
  package static let usualVoters = 3
  /// This many terms without any line about their elections are worth a remark.
  package static let unshownTerms: UInt64 = 5

  // MARK: - Limits

  /// The ledger has claims about this many of the latest leaderships, and of each server's latest processes.
  package static let detail = 1000
  /// The clocks of more servers than this are not related, because that takes quadratic time.
  package static let clockServers = 64
  /// The most kinds of events, and events of each kind, by which a server's clock is related to the others.
  package static let clockKeys = 256
  package static let clockEvents = 8
}
