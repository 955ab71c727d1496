import TraceEvents
import TraceHistory

/// The last pass over the ledger: of two claims that cannot both hold, a guess gives way.
///
/// If neither is a guess, a rule is wrong. Both then stay, and the test of excerpts fails.
extension Ledger {
  mutating func withdrawContradictedGuesses() {
    // Certain claims act first, so that a guess which they refute displaces no other.
    for isBetweenGuesses in [false, true] {
      for claim in all(.voters, .down, .noQuorum, .lacksLeader, .leads, .hasLeader, .runs, .acceptsWrites) {
        for rival in rivals(of: claim) where withdrawn.isDisjoint(with: [claim.id, rival.id]) {
          let guesses = [claim, rival].filter(\.isGuess)
          if guesses.count == (isBetweenGuesses ? 2 : 1) { withdraw(guesses[0]) }
        }
      }
    }
  }

  /// The claims that contradict one, and that prevail if both are guesses: good news needs the better evidence.
  private func rivals(of claim: Claim) -> [Claim] {
    let party = claim.subject
    switch claim.kind {
    case .down:
      let signs = party.map { all(.elected, about: $0, during: claim.during) } ?? []
      return signs.filter(claim.surrounds)
    case .noQuorum: return all(.elected).filter(claim.surrounds)
    case _ where !claim.isCurrent: return []
    case .voters: return current(.leads).filter { !$0.says.subjects.allSatisfy(claim.says.subjects.contains) }
    case .leads:
      return current(.noLeader, .noQuorum) + current(.down, .removed, .lacksLeader, about: party)
        + current(.leads).filter { $0.id > claim.id && $0.subject != party }
    case .hasLeader: return current(.noLeader) + current(.down, .lacksLeader, about: party)
    case .runs, .lacksLeader: return current(.down, about: party)
    case .acceptsWrites: return current(.refusesWrites, .noQuorum, .noLeader)
    default: return []
    }
  }
}

extension Claim {
  /// Whether another claim begins within this one's period, by more than the delay of a line.
  fileprivate func surrounds(_ other: Claim) -> Bool {
    during.contains(other.during.begin, slack: -Thresholds.jitter)
  }
}
