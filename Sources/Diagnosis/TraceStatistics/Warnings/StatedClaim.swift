package import TraceDiagnosis
package import TraceEvents
import TraceHistory

/// A claim as the evidence of a warning, with the lines that it rests on.
package struct StatedClaim: Fact {
  package let claim: Claim
  package var lines: [SourcePosition]

  init(_ claim: Claim, _ ledger: Ledger) {
    let grounds = ledger.derivation(of: [claim]).filter {
      ![.logShows, .clocksAgree, .clockOffset].contains($0.kind)
    }
    self.claim = claim
    lines = grounds.reversed().flatMap(\.lines).uniqued
  }

  package var subject: ServerID? { claim.kind == .noQuorum ? nil : claim.subject?.server }

  package static func == (a: Self, b: Self) -> Bool { a.claim.says == b.claim.says && a.lines == b.lines }

  package func hash(into hasher: inout Hasher) { hasher.combine(lines) }
}
