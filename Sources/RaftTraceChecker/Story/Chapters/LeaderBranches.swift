import SafetyRules

/// Finds the entries that a leader appends and that are never committed.
///
/// An entry can no longer be committed once a log without it has a committed entry of a later term (Raft §5.4).
struct LeaderBranches {
  /// A leader's log, and the step at which it last grew.
  private struct Branch {
    let office: TermRecord.Office
    var log: KnownLog
    var line: SourcePosition
    var order: Int
  }

  /// A leader that is cut off may append for as long as it is, but few are at one time.
  private static let openMaximum = 16

  private var open: [Branch] = []
  /// The log that has settled each term, for a leader that appends after that.
  private var verdicts: [Term: KnownLog] = [:]
  private var found: [Term: ChapterFact] = [:]
  /// The order of the latest step in which a leader appended.
  private(set) var latestAppend = -1

  var vainAppends: [ChapterFact] { found.sorted { $0.key < $1.key }.map(\.value) }

  /// The first entry of a term that is never committed.
  func firstInVain(of term: Term) -> LogIndex? {
    guard case .appendsInVain(let entries)? = found[term]?.kind else { return nil }
    return entries.indices.lowerBound
  }

  /// Takes a state of a leader.
  mutating func extend(_ office: TermRecord.Office, by state: RecordedState, at order: Int) {
    guard state.log.lastKnown.term == office.term else { return }
    let branch = Branch(office: office, log: state.log, line: state.position, order: order)
    if let number = open.lastIndex(where: { $0.office.term == office.term }) {
      guard state.log.lastKnown.index > open[number].log.lastKnown.index else { return }
      open[number] = branch
    } else {
      if open.count == Self.openMaximum { verdicts[open.removeFirst().office.term] = nil }
      open.append(branch)
    }
    latestAppend = order
    if let log = verdicts[office.term] { compare(branch, with: log) }
  }

  /// Takes a log that has a committed entry of some term.
  mutating func settle(by log: KnownLog, committingTerm term: Term, _ record: TermRecord) {
    let settled = open.filter { $0.office.term < term && verdicts[$0.office.term] == nil }
    guard !settled.isEmpty else { return }
    let whole = record.impliedLog(of: log)
    for var branch in settled {
      branch.log = record.impliedLog(of: branch.log)
      verdicts[branch.office.term] = whole
      compare(branch, with: whole)
    }
  }

  private mutating func compare(_ branch: Branch, with log: KnownLog) {
    let term = branch.office.term
    let last = branch.log.lastKnown.index
    let shown = branch.log.firstEntry { $0.term == term && log.holds($0) == false }?.index
    guard let first = firstInVain(of: term) ?? shown, first <= last else { return }
    found[term] = ChapterFact(
      kind: .appendsInVain(.init(indices: first...last, term: term)), servers: [branch.office.server],
      line: branch.line, order: branch.order)
  }
}
