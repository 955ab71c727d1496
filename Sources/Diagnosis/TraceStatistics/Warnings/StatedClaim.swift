import TraceCore

/// A claim as the evidence of a warning, with the lines that it rests on.
struct StatedClaim: Fact {
  let claim: Claim
  var lines: [SourcePosition]

  init(_ claim: Claim, _ ledger: Ledger) {
    let grounds = ledger.derivation(of: [claim]).filter {
      ![.logShows, .clocksAgree, .clockOffset].contains($0.kind)
    }
    (self.claim, lines) = (claim, grounds.reversed().flatMap(\.lines).uniqued)
  }

  var subject: ServerID? { claim.kind == .noQuorum ? nil : claim.subject?.server }

  func sentence(_ words: any Wording) -> String { "When the logs end, \(claim.clause(words))." }

  static func == (a: Self, b: Self) -> Bool { a.claim.says == b.claim.says && a.lines == b.lines }

  func hash(into hasher: inout Hasher) { hasher.combine(lines) }
}
