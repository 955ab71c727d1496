import TraceEvents
import TraceHistory

extension DiagnosisRule {
  /// Each term began with an election, also if no line shows it.
  static let risingTerms = DiagnosisRule(name: "RisingTerms") { seen, ledger in
    if let last = seen.history.leaderships.last, last.reference.resets != 0 { return }
    func shownTerm(_ segment: Segment) -> (term: Term, line: SourcePosition)? {
      // A new server is in term 0 or 1 until it hears of the cluster's term.
      guard segment.termIsShown, let term = segment.term, term.rawValue > 1 else { return nil }
      return (term, segment.begin.position)
    }
    let firsts = seen.group.servers.compactMap { $0.segments.lazy.compactMap(shownTerm).first }
    let lasts = seen.group.servers.compactMap { $0.segments.reversed().lazy.compactMap(shownTerm).first }
    guard let (low, first) = firsts.min(by: { $0.term < $1.term }),
      let (high, last) = lasts.max(by: { $0.term < $1.term }), low < high,
      case let rise = high.rawValue - low.rawValue, rise >= Thresholds.unshownTerms
    else { return }
    let shown = UInt64(
      Set(seen.group.candidatesByTerm().keys).union(seen.group.leaders.keys).count { $0 > low && $0 <= high })
    guard rise - shown >= Thresholds.unshownTerms, shown * 2 < rise else { return }
    ledger.conclude(
      Proposition(.termRose, term: high, count: Int(clamping: rise)),
      during: Interval(seen.time(first), seen.time(last)), from: [], lines: [first, last])
  }
}
