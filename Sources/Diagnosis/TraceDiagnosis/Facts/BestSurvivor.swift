package import TraceEvents
import TraceHistory

/// Of the servers that are left, the one with the most up-to-date log (Raft §5.4.1).
package struct BestSurvivor: Fact {
  /// How the ends of the logs are known.
  package enum Basis: String, Sendable {
    case dataDirectories
    /// Each survivor logged the end of its log, and no line suggests that it grew afterwards.
    case logLines
    /// The end of some log is unknown or may be out of date.
    case partial
    case onlySurvivor
    /// No line shows the end of any log.
    case unknown
  }

  /// The survivors that share the most up-to-date log; empty if that is unknown.
  package var servers: [ServerID]
  package var lastIndex: LogIndex?
  package var lastTerm: Term?
  package var basis: Basis
  /// The survivors whose logs could not be compared.
  package var uncompared: [ServerID] = []
  /// The voters that are down or have no log, and so may hold later entries.
  package var absent: [ServerID] = []
  package var lines: [SourcePosition] = []

  package var subject: ServerID? { servers.first }
}
