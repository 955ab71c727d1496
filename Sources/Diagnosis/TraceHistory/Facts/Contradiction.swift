package import TraceCore
package import TraceEvidence

/// Two guessed events that cannot both be true.
package struct Contradiction: Fact {
  package private(set) var witnesses: [Witness]

  init(_ first: Witness, _ second: Witness) { witnesses = [first, second] }

  /// Pairs each term's first election or vote with the first one that differs from it.
  package static func all(among witnesses: [Witness]) -> [Contradiction] {
    let term = { (witness: Witness) in Contradiction(witness, witness).term }
    var firsts = Dictionary(witnesses.map { (term($0), $0) }) { first, _ in first }
    let all = witnesses.compactMap { witness -> Contradiction? in
      guard let key = term(witness), let first = firsts[key],
        first.server != witness.server || first.statement != witness.statement
      else { return nil }
      firsts[key] = nil
      return Contradiction(first, witness)
    }
    return Array(all.prefix(100))
  }

  package var lines: [SourcePosition] {
    get { witnesses.map(\.position) }
    set { for (i, line) in zip(witnesses.indices, newValue) { witnesses[i].position = line } }
  }

  package var servers: [ServerID] { witnesses.map(\.server) }
  private var first: Statement { witnesses[0].statement }

  package var isBetweenLeaders: Bool { if case .becameLeader = first { true } else { false } }

  package var term: Term? {
    switch first {
    case .becameLeader(let term), .voted(_, let term): term
    default: nil
    }
  }

  package var subject: ServerID? { if case .voted = first { servers[0] } else { nil } }
  package var needsAllLines: Bool { true }
}
