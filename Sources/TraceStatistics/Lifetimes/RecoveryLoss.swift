import TraceCore

/// What a cluster had committed, or may have, and a forced recovery lacks.
struct RecoveryLoss: ServerFact {
  var loss: ClusterLifetime.Loss
  /// The server whose line shows what the earlier lifetime had.
  var server: ServerID
  var lines: [SourcePosition]

  init(_ loss: ClusterLifetime.Loss) {
    self.loss = loss
    switch loss {
    case .entries(_, let line), .terms(_, let line): (server, lines) = (line.server, [line.position])
    }
  }

  var subject: ServerID? { nil }

  func sentence(_ words: any Wording) -> String {
    switch loss {
    case .entries(let range, _):
      let entries =
        range.lowerBound == range.upperBound
        ? "entry \(range.lowerBound)" : "entries \(range.lowerBound) to \(range.upperBound)"
      return
        "\(words.name(server)) had committed index \(range.upperBound), so the recovery lost at least \(entries)."
    case .terms(let term, _):
      return
        "Term \(term) had a leader before the recovery, which lost whatever was committed from that term on."
    }
  }
}
