import RaftTraceChecker
import TraceFormat

/// The sentences about an incident that endangers the data of a whole cluster.
extension IncidentSentences {
  package static let dataLabel = "Data at risk:"

  /// Which data is at risk, and who holds it; nil for any other incident.
  package var dataAtRisk: String? {
    guard incident.endangersData else { return nil }
    let culprits = words.names(hosts(of: incident.culprits))
    let others = words.names(hosts(of: incident.reporters))
    let isOne = incident.reporters.count == 1
    if incident.impact == .split {
      return "\(culprits) may have writes that \(others) \(isOne ? "lacks" : "lack"), and the reverse."
    }
    if incident.cause == Cause.forcedBesideQuorum {
      return "\(others) may have acknowledged writes that the new cluster lacks."
    }
    guard !incident.holders.isEmpty else { return "Any server may have writes that the others lack." }
    let copy = isOne ? "the only copy" : "the only copies"
    guard let (index, line) = incident.lostCommit else {
      return "\(others) may have \(copy) of what \(culprits) lost."
    }
    let place = LinePlaces(words.sentences.symbols).location(line, isNamed: true)
    return
      "\(others) probably \(isOne ? "has" : "have") \(copy) of the committed entries up to \(index) (\(place))."
  }

  /// What happened to the cluster's data, as a clause; nil for any other incident.
  var effectOnData: String? {
    switch incident.impact {
    case .split:
      "the cluster \(incident.isOngoing ? "is" : "was") \(incident.isEffectGuess ? "probably " : "")split in two"
    case .dataAtRisk where !incident.isAboutLostWrites: "the servers' data may differ"
    case .dataAtRisk where incident.isEffectGuess: "writes may have been lost"
    case .dataAtRisk: "the cluster has lost committed writes"
    default: nil
    }
  }
}
