/// The shared thresholds of the diagnosis, with their reasons.
///
/// A threshold may decide what is worth showing. If it decides whether a statement is true, that statement is a guess.
package enum Thresholds {
  // MARK: - Time

  /// "When the logs end" means this period before the last line, because servers need as long to notice a change.
  package static let present = Duration.seconds(3)
  /// Servers log an event and its effects within this time, and related clocks differ by no more.
  package static let reaction = Duration.seconds(2)
  /// Two lines about one event differ by this much even on one clock, because loggers and networks add delays.
  package static let jitter = Duration.milliseconds(500)
  /// Both ends log a connection or a vote within this time.
  package static let coincidence = Duration.milliseconds(200)
  /// A smaller shift of a clock is within the delay of a logger.
  package static let loggerDelay = Duration.milliseconds(1)
  /// Clocks drift, and are stepped, by this much in normal operation.
  package static let drift = Duration.milliseconds(100)
  /// Clocks that differ by more are not synchronized, so that the least shift is no estimate of their offset.
  package static let synchronized = Duration.seconds(1)
  /// Time zones differ by multiples of this.
  package static let zoneStep = Duration.seconds(900)

  // MARK: - Processes

  /// A downtime that is known to one part in this many is given without "at least".
  package static let precision = 20
  /// A process listens within this time of its start.
  package static let startup = Duration.seconds(3)
  /// A process that fails within this time of its start has failed to start, even if it had joined Raft.
  package static let falseStart = Duration.seconds(6)
  /// So has one that fails within this time, if no line shows it ready.
  package static let slowStart = Duration.seconds(20)
  /// A process says within this many lines that it has no stored state.
  package static let startLines: UInt32 = 50
  /// A process that fails to start writes at most this many buffered lines after its error; a real start has a longer banner.
  package static let bufferedLines: UInt32 = 6
  /// A process may go on logging for this long after its shutdown message or its fatal error.
  package static let shutdown = Duration.seconds(10)
  /// A quiet server is not assumed to run if its log ends this much earlier than the others.
  package static let silence = Duration.seconds(600)
  /// Supervisors give up on a process that does not become healthy within this time.
  package static let shortProcessLifetime = Duration.seconds(600)
  /// A shorter stall cannot cost a leader its leadership.
  package static let stall = Duration.milliseconds(500)

  // MARK: - Elections

  /// A server logs the lines of one step, such as a timeout and its campaign, within this time.
  package static let instant = Duration.milliseconds(20)
  /// A vote request may reach the old leader this long after the other votes have decided the election.
  package static let delivery = Duration.milliseconds(150)
  /// A follower that logs this many messages of its leader omits none.
  package static let leaderSigns = 10
  /// No election timeout in use is shorter (Raft §9.3).
  package static let shortestTimeout = Duration.milliseconds(150)
  /// The usual election timeout, within which servers also hear of a new leader.
  package static let usualTimeout = Duration.seconds(1)
  /// No election timeout in use is longer.
  package static let longestTimeout = Duration.seconds(60)
  /// A healthy cluster gets over a restart or a failover within this time.
  package static let settling = Duration.seconds(5)
  /// A follower without a log receives the leader's within this time.
  package static let catchingUp = Duration.seconds(60)
  /// Three failed terms within this time are a storm, unless `--storm-window` is given.
  package static let storm = Duration.seconds(10)
  /// Three unexplained changes of leader within this time are no accident.
  package static let churn = Duration.seconds(3600)

  // MARK: - Progress

  /// A running server handles a message, applies an entry or reports a stall within this time.
  package static let step = Duration.seconds(1)
  /// The election timer of a server in a test fires, and its lease ends, within this time.
  package static let idle = Duration.seconds(3)
  /// A leader's shorter pause is no silence; the paper's election timeouts are 150 to 300 ms.
  package static let missedHeartbeat = Duration.milliseconds(200)
  /// A follower that needs snapshots more often does not catch up.
  package static let snapshotLoop = Duration.seconds(600)

  // MARK: - Errors

  /// Programs report a lasting failure of a peer again within this time.
  ///
  /// A mapping overrides it with `retrySeconds`.
  package static let retry = Duration.seconds(20)
  /// Failed attempts to connect that are further apart may have had a working connection between them.
  package static let redial = Duration.seconds(15)
  /// Peers log a closed connection within this time.
  package static let closing = Duration.milliseconds(250)
  /// A server's own errors that are further apart belong to different problems.
  ///
  /// Twice this is also the longest wait for an error to be repeated.
  package static let pause = Duration.seconds(120)
  /// A probe that failed before a recovery may be reported this long after it.
  package static let staleReport = Duration.seconds(6)
  /// An error that was logged only once has no rate, and is assumed to persist for this long.
  package static let singleReport = Duration.seconds(10)
  /// Shorter connection failures also occur whenever a peer starts or stops.
  package static let failure = Duration.seconds(2)
  /// Faults that are further apart are separate incidents; supervisors restart a process within half of this time.
  package static let recurrence = Duration.seconds(600)
  /// An error that is logged this often did not pass by itself.
  package static let repetitions = 3
  /// Errors about an unidentified peer, and slow operations, are common, so they need this many lines.
  package static let manyRepetitions = 20
  /// A cluster whose configuration is not logged is assumed to have at least this many voters.
  package static let usualVoters = 3
  /// This many terms without any line about their elections are worth a remark.
  package static let unshownTerms: UInt64 = 5

  /// Whoever cuts a log down to this many lines has chosen its errors, so none of them is left out.
  package static let pasteLines: UInt32 = 60

  // MARK: - Limits

  /// The ledger has claims about this many of the latest leaderships, and of each server's latest processes.
  package static let detail = 1000
  /// The clocks of more servers than this are not related, because that takes quadratic time.
  package static let clockServers = 64
  /// The most kinds of events, and events of each kind, by which a server's clock is related to the others.
  package static let clockKeys = 256
  package static let clockEvents = 8
}
