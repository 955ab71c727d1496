import SafetyRules

/// Chooses the states of a long term that can be dropped without hiding a wrong step.
///
/// Appends, commits and restarts that lose nothing merge into one step, which is wrong if one of them lacks its support for good.
/// Every other step is *open*: only the whole run can judge it, so it stays, together with the states around it.
struct Thinning {
  /// How many steps of a kind are kept as examples, which stories and habits need.
  static let sampleMaximum = 24

  /// By the place in `middle`.
  private(set) var isKept: [Bool]
  private(set) var openCount = 0
  /// The first open step for which there is no room.
  private(set) var firstUnjudged: SourcePosition?
  private let middle: Range<Int>

  /// - Parameters:
  ///   - states: those of one term.
  ///   - middle: the places of those that may be dropped.
  ///   - room: the most open steps.
  ///   - frontier: the indices whose arrivals in the log and in the commit index stay.
  init(_ states: ArraySlice<RecordedState>, within middle: Range<Int>, room: Int, frontier: [LogIndex]) {
    self.middle = middle
    isKept = Array(repeating: false, count: middle.count)
    keepOpenSteps(of: states, room: room)
    keepSamples(of: states)
    for index in Set(frontier) {
      keepArrival(among: states) { $0.log.reach >= index }
      keepArrival(among: states) { $0.commitIndex >= index }
    }
    keepEndsOfMergedSteps(of: states)
  }

  private mutating func keep(_ places: ClosedRange<Int>) {
    for place in places where middle.contains(place) { isKept[place - middle.lowerBound] = true }
  }

  private mutating func keepOpenSteps(of states: ArraySlice<RecordedState>, room: Int) {
    var standing = Standing()
    var open: [Int] = []
    for place in states.indices {
      let isChange = standing.update(to: states[place])
      guard place > states.startIndex else { continue }
      if isChange || states[place].isOpen(after: states[place - 1]) { open.append(place) }
    }
    if open.count > room {
      firstUnjudged = states[open[room / 2]].position
      open = open.ends(room)
    }
    openCount = open.count
    // A start without values takes two states, and the next state tells whether a line was printed late.
    for place in open { keep(place - 2...place + 1) }
  }

  private mutating func keepArrival(
    among states: ArraySlice<RecordedState>, where hasArrived: (RecordedState) -> Bool
  ) {
    guard let first = states.firstIndex(where: hasArrived), first > states.startIndex else { return }
    keep(first - 1...first)
  }

  private mutating func keepSamples(of states: ArraySlice<RecordedState>) {
    let steps = middle.lowerBound...middle.upperBound
    let unusual = steps.filter { !states[$0].isRoutine(after: states[$0 - 1]) }
    let pinned = steps.filter { states[$0].isPinned }
    let lateCommits = steps.filter { states[$0].commitsOlderEntry(after: states[$0 - 1]) }
    for kind in [unusual, pinned, lateCommits] {
      for place in kind.ends(Self.sampleMaximum) { keep(place - 1...place) }
    }
  }

  /// Keeps what the state after some dropped ones would not be judged for.
  private mutating func keepEndsOfMergedSteps(of states: ArraySlice<RecordedState>) {
    var first = middle.lowerBound
    for next in middle.lowerBound...middle.upperBound {
      guard next == middle.upperBound || isKept[next - middle.lowerBound] else { continue }
      let steps = (first..<next).lazy.filter { !states[$0].loadsValues }
      first = next + 1
      guard let last = steps.last else { continue }
      if states[next].loadsValues { keep(last...last) }
      // A restart may have reset the commit index.
      let peak = steps.max { states[$0].commitIndex < states[$1].commitIndex } ?? last
      if states[peak].commitIndex > states[next].commitIndex { keep(peak...peak) }
    }
  }
}

/// The latest values that a server has shown, also before a line that does not show them.
private struct Standing {
  private var vote: Observed<ServerID?> = .unknown
  private var configuration: ConfigurationID?
  private var log = KnownLog.unknown
  private var lastEntryTerm = Term.zero

  /// Returns whether the state does more than to extend the last run of the log.
  mutating func update(to state: RecordedState) -> Bool {
    let changesVote = state.vote.isKnown && state.vote != vote
    let changesMembers = state.configuration != nil && state.configuration != configuration
    vote = state.vote.or(vote)
    configuration = state.configuration ?? configuration
    let changesLog = updateLog(to: state)
    return changesVote || changesMembers || changesLog
  }

  private mutating func updateLog(to state: RecordedState) -> Bool {
    let mayBeCompacted = state.mayHideSnapshot && !state.isRestart
    guard state.log != .unknown, !mayBeCompacted else { return false }
    let isShorter = state.log.end.isKnownBelow(log.reach)
    let losesEntry = isShorter || log.firstEntry(missingFrom: state.log) != nil
    let term = state.log.lastKnown.term
    let beginsRun = term > .zero && term != lastEntryTerm
    log = state.log
    if beginsRun { lastEntryTerm = term }
    return losesEntry || beginsRun
  }
}

extension RecordedState {
  /// Whether its log and commit index come from a disk or a snapshot, so that no rule asks for their support.
  fileprivate var loadsValues: Bool { isRestart || deed == .installs }

  fileprivate func isOpen(after before: RecordedState) -> Bool {
    let followsUnseenSteps = isSummary || deed == .skips || deed == .mayStart
    let changesOffice = term != before.term || leads != before.leads
    let lowersIndex = lowersCommit || lowersApplied
    let leadsOlderCommit = leads && commitsOlderEntry(after: before)
    return isEvidence || followsUnseenSteps || changesOffice || lowersIndex || leadsOlderCommit
  }

  fileprivate func commitsOlderEntry(after before: RecordedState) -> Bool {
    commitIndex > before.commitIndex && log.term(at: commitIndex).isKnownBelow(term)
  }
}

extension [Int] {
  /// At most so many elements, from both ends.
  fileprivate func ends(_ maximum: Int) -> [Int] {
    count <= maximum ? self : Array(prefix(maximum / 2) + suffix(maximum / 2))
  }
}
