extension WarningKind {
  /// The cluster refused writes.
  public static let writesRefused = WarningKind(
    name: "WritesRefused", category: .noProgress,
    summary: "the cluster refused writes",
    meaning: "A server raised an alarm under which the cluster has a leader but accepts no writes.",
    causes: "The usual causes are a database at its quota, and too little free disk space or memory.",
    remedy: "Remove the cause that the incident names, and clear the alarm if it does not clear by itself.",
    holdsForGuess: true, title: Incident.title, outcome: Incident.title,
    rule: { $0.incidents(stating: $0.ledger.all(.refusesWrites)) })
}
