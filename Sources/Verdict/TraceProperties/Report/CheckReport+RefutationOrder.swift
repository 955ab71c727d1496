package import TraceCore
import TraceReplay

extension CheckReport {
  /// Moves the likely root cause to the front of the refutations, for servers whose lines have no common order.
  ///
  /// Among each server's first non-conforming event, the one with the lowest term wins. Within a term, an event that itself
  /// violates a property comes first, because it may have caused the others.
  mutating func leadWithLowestTerm() {
    guard let refutations = conformance?.refutations, refutations.count > 1 else { return }
    let harmful = Set(violations.compactMap(\.firstUnexplained))
    var servers: Set<ServerID> = []
    let firsts = refutations.indices.filter { servers.insert(refutations[$0].server).inserted }
    func key(_ place: Int) -> (Term, Int, Int) {
      let refutation = refutations[place]
      return (refutation.term ?? Term(.max), harmful.contains(refutation.position) ? 0 : 1, place)
    }
    let misstated = Set(
      firsts.filter { refutations[$0].nearMisses.first?.rule.entry == .requestShowsOwnLog }.map {
        refutations[$0].position
      })
    // A vote that rests on a misstated request comes after it.
    let roots = firsts.filter { !refutations[$0].causes.contains { misstated.contains($0.position) } }
    guard let lead = roots.min(by: { key($0) < key($1) }) else { return }
    conformance?.refutations.remove(at: lead)
    conformance?.refutations.insert(refutations[lead], at: 0)
  }

  /// Of several commits of an earlier term, moves the one whose entry is then lost to the front.
  mutating func leadWithHarmfulCommit() {
    guard violations.first?.kind == .commitCurrentTerm else { return }
    let cited = Set(violations.filter { Damage($0) != nil }.flatMap(\.witnesses).map(\.position))
    let harmful = violations.firstIndex {
      $0.kind == .commitCurrentTerm && $0.firstUnexplained.map(cited.contains) == true
    }
    if let harmful { violations.insert(violations.remove(at: harmful), at: 0) }
  }

  /// Moves a loss of committed entries before its effects: a commit index that decreases or exceeds the log.
  mutating func leadWithLoss() {
    guard let first = violations.first, [.commitMonotonic, .commitLeLast].contains(first.kind),
      let line = first.firstUnexplained,
      let loss = violations.firstIndex(where: {
        guard let cut = $0.firstUnexplained, cut.file == line.file else { return false }
        return $0.kind == .committedNeverOverwritten && $0.group == first.group
          && lineOrder.rank(cut) <= lineOrder.rank(line)
      })
    else { return }
    violations.insert(violations.remove(at: loss), at: 0)
  }
}

extension Refutation {
  /// The highest term that the line, or one on which the conclusion rests, shows its server to be in.
  fileprivate var term: Term? {
    let own = causes.filter { $0.server == server }.map(\.statement) + [shown]
    return own.compactMap(\.ownTerm).max()
  }
}

extension Statement {
  /// The term that the line shows its server to be in; nil where it shows none.
  package var ownTerm: Term? {
    switch self {
    case .inTerm(let term), .becameCandidate(let term), .becameLeader(let term), .leads(let term),
      .voted(_, let term), .votedForNobody(let term):
      term
    case .roleIs(_, let term), .votedForIs(_, let term): term.value
    case .started(let recovered): recovered.term.value
    case .followsLeader, .countedVote, .candidateLog, .logEnd, .appended, .entryFollows, .askedToAppend,
      .acknowledged, .verified, .truncated, .committed, .applied, .appliedThrough, .persisted, .stateHash,
      .hearsAcknowledgement, .received, .sent, .commitIs, .tookSnapshot, .installedSnapshot, .configurationIs,
      .stopped, .clientCalled, .clientAnswered:
      nil
    }
  }
}
