import RaftTraceChecker
import TraceFormat

/// What an event of the past cost, the worst first.
///
/// A screen without room for all events keeps the worst.
enum Harm: Comparable {
  /// Data was lost or truncated, or may have been.
  case lostData
  /// The cluster took no writes.
  case lostQuorum
  /// The logs show what happened and why.
  case known
  /// The cause is unknown, or only probable.
  case guessed

  init(_ incident: Incident) {
    let hasShortage = !incident.evidence.all(ClusterHistory.VoterShortage.self).isEmpty
    if [.split, .dataAtRisk, .lostState].contains(incident.impact) || incident.cause == Cause.truncatedLog {
      self = .lostData
    } else if [.noLeader, .refusesWrites].contains(incident.impact) || hasShortage {
      self = .lostQuorum
    } else if incident.impact == .none {
      self = .guessed
    } else {
      self = incident.cause == nil || incident.isGuess ? .guessed : .known
    }
  }
}
