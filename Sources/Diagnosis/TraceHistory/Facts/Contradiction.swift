package import TraceCore
package import TraceEvidence

/// Two guessed events that cannot both be true.
package struct Contradiction: Fact {
  package var first: Statement
  package var firstServer: ServerID
  package var second: Statement
  package var secondServer: ServerID
  package var lines: [SourcePosition] = []

  init(_ first: Witness, _ second: Witness) {
    (self.first, firstServer) = (first.statement, first.server)
    (self.second, secondServer) = (second.statement, second.server)
    lines = [first.position, second.position]
  }

  /// Pairs each term's first election or vote with the first one that differs from it.
  package static func all(among witnesses: [Witness]) -> [Contradiction] {
    // An entry becomes nil once its term has a contradiction.
    var firsts: [Term: Witness?] = [:]
    let all = witnesses.compactMap { witness -> Contradiction? in
      guard let term = Contradiction(witness, witness).term else { return nil }
      guard let known = firsts[term] else {
        firsts[term] = witness
        return nil
      }
      guard let first = known, first.server != witness.server || first.statement != witness.statement else {
        return nil
      }
      firsts[term] = .some(nil)
      return Contradiction(first, witness)
    }
    return Array(all.prefix(100))
  }

  package var witnesses: [Witness] {
    [
      Witness(position: lines[0], server: firstServer, statement: first),
      Witness(position: lines[1], server: secondServer, statement: second),
    ]
  }

  package var isBetweenLeaders: Bool { if case .becameLeader = first { true } else { false } }

  package var term: Term? {
    switch first {
    case .becameLeader(let term), .voted(_, let term): term
    default: nil
    }
  }

  package var subject: ServerID? { if case .voted = first { firstServer } else { nil } }
  package var needsAllLines: Bool { true }

  package func sentence(_ words: any Wording) -> String {
    witnesses.map { words.sentence($0) }.joined(separator: ", and ") + "."
  }
}
