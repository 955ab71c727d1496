import TraceCore

extension Rule {
  /// Each term began with an election, also if no line shows it.
  static let risingTerms = Rule(name: "RisingTerms") { seen, ledger in
    guard seen.history.leaderships.last?.reference.resets ?? 0 == 0 else { return }
    // A new server is in term 0 or 1 until it hears of the cluster's term.
    func isShown(_ segment: Segment) -> Bool { segment.termIsShown && segment.term?.rawValue ?? 0 > 1 }
    let firsts = seen.group.servers.compactMap { $0.segments.first(where: isShown) }
    let lasts = seen.group.servers.compactMap { $0.segments.last(where: isShown) }
    guard let first = firsts.min(by: { $0.term ?? .zero < $1.term ?? .zero }), let low = first.term,
      let last = lasts.max(by: { $0.term ?? .zero < $1.term ?? .zero }), let high = last.term, low < high,
      case let rise = high.rawValue - low.rawValue, rise >= Thresholds.unshownTerms
    else { return }
    let shown = UInt64(
      Set(seen.group.candidatesByTerm().keys).union(seen.group.leaders.keys).count { $0 > low && $0 <= high })
    guard rise - shown >= Thresholds.unshownTerms, shown * 2 < rise else { return }
    ledger.conclude(
      Proposition(.termRose, term: high, count: Int(clamping: rise)),
      during: Interval(seen.time(first.begin.position), seen.time(last.begin.position)), from: [],
      lines: [first.begin.position, last.begin.position])
  }
}
