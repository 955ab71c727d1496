package import TraceCore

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

  package func sentence(_ words: any Wording) -> String {
    let end = lastIndex == nil && lastTerm == nil ? "" : " (\(words.logEnd(lastIndex, lastTerm)))"
    let best = "\(words.few(servers)) \(servers.count == 1 ? "has" : "have") the most up-to-date log\(end)"
    let caveat = absent.isEmpty ? "" : " \(words.few(absent)) may hold later entries."
    switch basis {
    case .dataDirectories: return "\(best), as the data directories prove.\(caveat)"
    case .logLines: return "\(best), by the survivors' own lines.\(caveat)"
    case .partial:
      return
        "\(best) that is shown. This is not certain, because the end of the log of \(words.few(uncompared)) is unknown.\(caveat)"
    case .onlySurvivor: return "\(words.few(servers)) is the only known survivor\(end).\(caveat)"
    case .unknown:
      return
        "The logs do not show which of \(words.few(uncompared)) is most up to date. Compare their last terms and indices first."
    }
  }
}
