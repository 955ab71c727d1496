package import TraceEvents
import TraceHistory

/// What a cluster had committed, or may have, and a forced recovery lacks.
package struct RecoveryLoss: ServerFact {
  package var loss: ClusterLifetime.Loss
  /// The server whose line shows what the earlier lifetime had.
  package var server: ServerID
  package var lines: [SourcePosition]

  /// The members that may have brought the missing entries back.
  package var returning: [ServerID]

  init(_ loss: ClusterLifetime.Loss, returning: [ServerID]) {
    self.loss = loss
    self.returning = returning
    switch loss {
    case .entries(_, let line), .terms(_, let line):
      server = line.server
      lines = [line.position]
    }
  }

  package var subject: ServerID? { nil }
}
