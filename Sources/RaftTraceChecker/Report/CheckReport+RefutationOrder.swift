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
      firsts.filter { refutations[$0].rule == .requestShowsOwnLog }.map {
        refutations[$0].position
      })
    // A vote that rests on a misstated request comes after it.
    let roots = firsts.filter { !refutations[$0].causes.contains { misstated.contains($0.position) } }
    guard let lead = roots.min(by: { key($0) < key($1) }) else { return }
    conformance?.refutations.remove(at: lead)
    conformance?.refutations.insert(refutations[lead], at: 0)
  }

  /// Moves the falling term of a running server before the vote that it loses with that term.
  mutating func leadWithFallingTerm() {
    guard let first = violations.first, first.property == .voteDurable, first.firstUnexplained != nil,
      !first.witnesses.contains(where: \.statement.isStart)
    else { return }
    let fall = violations.firstIndex {
      $0.property == .termMonotonic && $0.firstUnexplained == first.firstUnexplained
    }
    if let fall { violations.insert(violations.remove(at: fall), at: 0) }
  }

  /// Moves a loss of committed entries before its effects: a commit index that decreases or exceeds the log.
  mutating func leadWithLoss() {
    guard let first = violations.first, first.property == .commitMonotonic || first.property == .commitLeLast,
      let line = first.firstUnexplained,
      let loss = violations.firstIndex(where: {
        guard let cut = $0.firstUnexplained, cut.file == line.file else { return false }
        return $0.property == .committedNeverOverwritten && $0.group == first.group
          && lineOrder.rank(cut) <= lineOrder.rank(line)
      })
    else { return }
    violations.insert(violations.remove(at: loss), at: 0)
  }
}

extension Finding {
  /// The highest term that the line, or one on which the conclusion rests, shows its server to be in.
  fileprivate var term: Term? {
    let own = causes.filter { $0.server == server }.map(\.statement) + [shown]
    return own.compactMap(\.ownTerm).max()
  }
}
