import TraceCore

/// What a cluster had committed, or may have, and a forced recovery lacks.
struct RecoveryLoss: ServerFact {
  var loss: ClusterLifetime.Loss
  /// The server whose line shows what the earlier lifetime had.
  var server: ServerID
  var lines: [SourcePosition]

  /// The members that may have brought the missing entries back.
  var returning: [ServerID]

  init(_ loss: ClusterLifetime.Loss, returning: [ServerID]) {
    (self.loss, self.returning) = (loss, returning)
    switch loss {
    case .entries(_, let line), .terms(_, let line): (server, lines) = (line.server, [line.position])
    }
  }

  var subject: ServerID? { nil }

  func sentence(_ words: any Wording) -> String {
    let effect = returning.isEmpty ? "the recovery lost" : "the recovered log lacked"
    let risk =
      returning.isEmpty
      ? "" : " If \(words.list(returning.map(words.name), "or")) kept its data, the replicas may differ."
    switch loss {
    case .entries(let range, _):
      let entries =
        range.lowerBound == range.upperBound
        ? "entry \(range.lowerBound)" : "entries \(range.lowerBound) to \(range.upperBound)"
      return
        "\(words.name(server)) had committed index \(range.upperBound), so \(effect) at least \(entries).\(risk)"
    case .terms(let term, _):
      return
        "Term \(term) already had a leader, so \(effect) whatever was committed from that term on.\(risk)"
    }
  }
}
