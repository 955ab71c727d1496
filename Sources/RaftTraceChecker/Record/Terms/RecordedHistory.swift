import SafetyRules

/// The states of one server in one file, of which a bounded number is kept for each term.
///
/// One record may hold several steps, so a history without the states that `Thinning` drops is still a true recording.
struct RecordedHistory: Sendable {
  /// A vote or an acknowledgement that a message shows, and the supporter's own states may not.
  struct Reply: Sendable {
    let term: Term
    let supporter: ServerID
    let receiver: ServerID
    /// Nil for a vote.
    var index: LogIndex?
  }

  /// An applied index below the one that the same process has shown before.
  struct AppliedFall: Sendable {
    let earlier: Cited<LogIndex>
    let index: LogIndex
  }

  private static let termMaximum = 192
  /// How many states are kept at each end of a term.
  private static let edgeLength = 4
  /// How many of the latest states are kept while a term lasts.
  private static let recentLength = 32
  /// A longer history thins each term that ends.
  private static let shortLength = 512
  /// How many open steps all terms may keep together, beyond `Thinning.sampleMaximum` each.
  private static let openMaximum = 4096

  var server: ServerID
  var keepsEveryState = false
  /// The indices at which the logs and the commits of the group end in the latest term.
  ///
  /// A restart may still lose such an entry, and only its arrivals then show which copies its commit relied on.
  var frontier: [LogIndex] = []
  private(set) var states: [RecordedState] = []
  private(set) var replies: [Reply] = []
  /// The requests of earlier terms that the server has accepted, by the line of the reply.
  private(set) var lateRequests: [SourcePosition: Witness] = [:]
  /// The first ones, by their lines; a state for each applied entry would crowd out the others.
  private(set) var appliedFalls: [SourcePosition: AppliedFall] = [:]
  /// The first line that shows a candidate with the vote that it gave to another server in an earlier term.
  var firstOldVoteOfCandidate: SourcePosition?
  /// Whether lines are missing, or open steps were dropped.
  private(set) var hasGap = false
  /// The first open step that was dropped.
  private(set) var firstUnjudged: SourcePosition?
  /// The index whose arrival is to be pinned.
  private var awaited = LogIndex(.max)
  /// The indices whose arrivals in the log and in the commit index are evidence, in ascending order.
  private var awaitedCopies: [LogIndex] = []
  private var awaitedCommits: [LogIndex] = []
  private var termStart = 0
  /// The number of states at which the latest term is thinned next.
  private var termLimit = Self.termMaximum
  /// What the past terms have left of `openMaximum`.
  private var openRoom = Self.openMaximum
  private var hasAmbiguousStates = false

  init(of server: ServerID) { self.server = server }

  mutating func add(_ state: RecordedState) {
    if state.deed == .skips { hasGap = true }
    if state.mayBeLeftover || state.mayPreVote { hasAmbiguousStates = true }
    // A server that loses its term again and again would otherwise add states without limit.
    if termStart < states.count, state.term > states[termStart].term {
      endTerm()
    } else if states.count - termStart >= termLimit {
      thin(keepingLast: Self.recentLength)
      termLimit = max(Self.termMaximum, 2 * (states.count - termStart))
    }
    states.appendSparingly(state, upTo: 2 * Self.edgeLength)
    if awaitedCopies.removeAll(upTo: state.log.reach) { states[states.count - 1].isEvidence = true }
    if awaitedCommits.removeAll(upTo: state.commitIndex) { states[states.count - 1].isEvidence = true }
    guard state.log.reach >= awaited else { return }
    pin(awaiting: LogIndex(.max))
  }

  /// Whether a line that leads to a term may make the history drop states.
  func mayThin(entering term: Term?) -> Bool {
    // A line adds at most two states.
    let count = states.count + 1
    if count - termStart >= termLimit { return true }
    return count > Self.shortLength && termStart < states.count && term.isKnownAbove(states[termStart].term)
  }

  /// Where the log and the commit index end, by the last state in or before a term.
  func ends(upTo term: Term) -> [LogIndex] {
    let place = states.partitioningIndex { $0.term > term } - 1
    return place < 0 ? [] : [states[place].log.reach, states[place].commitIndex]
  }

  /// Whether the latest line has changed the state.
  func hasStep(at line: SourcePosition) -> Bool {
    states.count > 1 && states[states.count - 1].position == line
  }

  /// The latest state, if a line has raised the commit index to it.
  func commit(at line: SourcePosition) -> RecordedState? {
    let last = states.count - 1
    guard last > 0, states[last].position == line, states[last].commitIndex > states[last - 1].commitIndex
    else { return nil }
    return states[last]
  }

  /// The former end of the log, if a line has just shown a shorter one.
  func lostIndex(at line: SourcePosition) -> LogIndex? {
    let last = states.count - 1
    guard last > 0, states[last].position == line, !states[last].mayHideSnapshot else { return nil }
    let followsBareStart = last > 1 && states[last - 1].isRestart && !states[last - 1].statesLog
    let reach = states[followsBareStart ? last - 2 : last - 1].log.reach
    return states[last].log.end.isKnownBelow(reach) ? reach : nil
  }

  /// Notes that an earlier line has shown a part of the step at this one.
  mutating func date(stateAt line: SourcePosition, from rank: UInt64) {
    guard let last = states.indices.last, states[last].position == line else { return }
    states[last].announcedRank = rank
  }

  /// The latest states, as far as the next one may stand for them.
  var partsOfStep: ArraySlice<RecordedState> {
    states[(states.lastIndex { !$0.isPartOfStep }.map { $0 + 1 } ?? 0)...]
  }

  /// Makes them steps of their own.
  mutating func keepPartsOfStep() {
    for place in partsOfStep.indices { states[place].isPartOfStep = false }
  }

  /// Removes them, before the state that stands for them is added.
  mutating func removePartsOfStep() -> [RecordedState] {
    let parts = Array(partsOfStep)
    states.removeLast(parts.count)
    termStart = min(termStart, states.count)
    return parts
  }

  /// Notes a line that changes nothing.
  mutating func confirm(by state: RecordedState) {
    guard state.isTermExact else { return }
    let last = states.count - 1
    states[last].isTermExact = true
    if state.statesLog || !states[last].statesLog { states[last].lastRank = state.rank }
  }

  /// Keeps the latest state, and the first that reaches an index.
  mutating func pin(awaiting index: LogIndex) {
    guard !states.isEmpty else { return }
    states[states.count - 1].isPinned = true
    let isWaiting = states[states.count - 1].log.reach < awaited
    awaited = isWaiting ? min(awaited, index) : index
  }

  /// Makes evidence of the latest state, and of those in which the log and the commit index reach an index.
  mutating func markArrivals(at index: LogIndex) {
    guard !states.isEmpty else { return }
    states[states.count - 1].isEvidence = true
    if !markArrival(where: { $0.log.reach >= index }) { awaitedCopies.add(index, upTo: Self.openMaximum) }
    if !markArrival(where: { $0.commitIndex >= index }) { awaitedCommits.add(index, upTo: Self.openMaximum) }
  }

  /// Returns false if the arrival is still to come.
  private mutating func markArrival(where hasArrived: (RecordedState) -> Bool) -> Bool {
    let first = (termStart..<states.count).last { !hasArrived(states[$0]) }.map { $0 + 1 } ?? termStart
    guard first < states.count else { return false }
    states[first].isEvidence = true
    return true
  }

  mutating func markStartAsAssumed() { states[states.count - 1].deed = .mayStart }

  mutating func add(_ reply: Reply) {
    var place = replies.count
    while place > 0, replies[place - 1].term >= reply.term {
      place -= 1
      let known = replies[place]
      let isSame =
        known.term == reply.term && known.supporter == reply.supporter && known.receiver == reply.receiver
      guard isSame, (known.index == nil) == (reply.index == nil) else { continue }
      return replies[place].index = reply.index.map { max($0, known.index ?? $0) }
    }
    replies.insert(reply, at: place)
  }

  mutating func add(lateRequest request: Witness, answeredAt line: SourcePosition) {
    if lateRequests.count < Thinning.sampleMaximum { lateRequests[line] = request }
  }

  /// Returns false if there is no room for it.
  mutating func add(_ fall: AppliedFall, at line: SourcePosition) -> Bool {
    guard appliedFalls.count < Thinning.sampleMaximum else { return false }
    appliedFalls[line] = fall
    return true
  }

  /// Gives each server the one name that it has when the input ends.
  mutating func rename(_ canonical: (ServerID) -> ServerID) {
    server = canonical(server)
    for place in states.indices {
      states[place].vote = states[place].vote.map { $0.map(canonical) }
    }
    replies = replies.map {
      Reply(
        term: $0.term, supporter: canonical($0.supporter), receiver: canonical($0.receiver), index: $0.index)
    }
  }

  /// Makes the votes and the roles unknown to which a habit of the program may give another meaning.
  ///
  /// - Parameter wins: whether a server leads a term.
  mutating func allow(for habits: Habits, wins: (ServerID, Term) -> Bool) {
    guard hasAmbiguousStates else { return }
    let hasPreCandidates = habits.isShown(.callsPreCandidateCandidate)
    var termWithLeftover: Term?
    for place in states.indices {
      let state = states[place]
      if state.mayPreVote, hasPreCandidates { states[place].role = nil }
      // Among events, a line need not show the term that a vote belongs to.
      let isOfItsTerm = state.isState && habits.isRuledOut(.keepsVoteInNewTerm)
      if state.mayBeLeftover, !isOfItsTerm {
        termWithLeftover = state.term
        // A repeated vote for the winner stays, for a rule that disregards habits.
        let mayElect = state.isState && !habits.isShown(.keepsVoteInNewTerm)
        let isForWinner = mayElect && state.votedFor.map { wins($0, state.term) } == true
        states[place].mayBeLeftover = isForWinner
        if !isForWinner { states[place].vote = .unknown }
      }
      if state.term == termWithLeftover { states[place].hidesVote = true }
    }
  }

  private mutating func endTerm() {
    if states.count > Self.shortLength {
      let openCount = thin(keepingLast: Self.edgeLength)
      openRoom -= max(0, openCount - Thinning.sampleMaximum)
    }
    termStart = states.count
    termLimit = Self.termMaximum
    awaited = LogIndex(.max)
    awaitedCopies = []
    awaitedCommits = []
  }

  /// Drops states from the middle of the latest term, and returns the number of open steps that remain.
  @discardableResult
  private mutating func thin(keepingLast count: Int) -> Int {
    guard !keepsEveryState, states.count - termStart > Self.edgeLength + count else { return 0 }
    let middle = termStart + Self.edgeLength..<states.count - count
    let thinning = Thinning(
      states[termStart...], within: middle, room: Thinning.sampleMaximum + openRoom, frontier: frontier)
    firstUnjudged = firstUnjudged ?? thinning.firstUnjudged
    if firstUnjudged != nil { hasGap = true }
    var free = middle.lowerBound
    for place in middle {
      if thinning.isKept[place - middle.lowerBound] {
        states.swapAt(free, place)
        free += 1
      } else {
        states[place + 1].followsDropped = true
      }
    }
    states.removeSubrange(free..<middle.upperBound)
    return thinning.openCount
  }
}

/// For indices in ascending order.
extension [LogIndex] {
  fileprivate mutating func add(_ index: LogIndex, upTo maximum: Int) {
    if count < maximum { insert(index, at: partitioningIndex { $0 > index }) }
  }

  /// Returns whether there were any.
  fileprivate mutating func removeAll(upTo index: LogIndex) -> Bool {
    guard let first, first <= index else { return false }
    removeFirst(partitioningIndex { $0 > index })
    return true
  }
}
