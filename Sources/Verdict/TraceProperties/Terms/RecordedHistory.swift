import SafetyRules
import TraceCore

/// The states of one server in one file, of which a bounded number is kept for each term.
///
/// One record may hold several steps, so a history without some routine states is still a true recording.
struct RecordedHistory: Sendable {
  /// A vote or an acknowledgement that a message shows, and the supporter's own states may not.
  struct Reply: Sendable {
    let term: Term
    let supporter: ServerID
    let receiver: ServerID
    /// Nil for a vote.
    var index: LogIndex?
  }

  private static let termMaximum = 192
  /// How many states are kept at each end of a term, and how many notable ones between them.
  private static let edgeLength = 4
  private static let notableMaximum = 24
  /// A longer history keeps no more than that of its past terms.
  private static let shortLength = 512

  var server: ServerID
  var keepsEveryState = false
  private(set) var states: [RecordedState] = []
  private(set) var replies: [Reply] = []
  /// The requests of earlier terms that the server has accepted, by the line of the reply.
  private(set) var lateRequests: [SourcePosition: Witness] = [:]
  /// Whether lines are missing, or states other than routine ones were dropped.
  private(set) var hasGap = false
  /// The index whose arrival is to be pinned.
  private var awaited = LogIndex(.max)
  private var termStart = 0
  private var hasWithheldVotes = false

  init(of server: ServerID) { self.server = server }

  mutating func add(_ state: RecordedState) {
    if state.deed == .skips { hasGap = true }
    if state.isVoteWithheld { hasWithheldVotes = true }
    // A server that loses its term again and again would otherwise add states without limit.
    if !states.isEmpty, state.term > states[termStart].term {
      if states.count > Self.shortLength { thin() }
      termStart = states.count
      awaited = LogIndex(.max)
    } else if states.count - termStart >= Self.termMaximum {
      thin()
    }
    states.appendSparingly(state, upTo: 2 * Self.edgeLength)
    guard state.log.reach >= awaited else { return }
    pin(awaiting: LogIndex(.max))
  }

  /// The latest state, if a line has raised the commit index to it.
  func commit(at line: SourcePosition) -> RecordedState? {
    let last = states.count - 1
    guard last > 0, states[last].position == line, states[last].commitIndex > states[last - 1].commitIndex
    else { return nil }
    return states[last]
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
    if lateRequests.count < Self.notableMaximum { lateRequests[line] = request }
  }

  /// Gives each server the one name that it has when the input ends.
  mutating func rename(_ canonical: (ServerID) -> ServerID) {
    server = canonical(server)
    for place in states.indices {
      states[place].vote = states[place].vote.map { $0.map(canonical) }
      states[place].withheldVote = states[place].withheldVote.map { $0.map(canonical) }
    }
    replies = replies.map {
      Reply(
        term: $0.term, supporter: canonical($0.supporter), receiver: canonical($0.receiver), index: $0.index)
    }
  }

  /// Takes the withheld votes for what they seem to be, except those that may be left over from an earlier term.
  ///
  /// Among events, a line need not show the term that a vote belongs to, so no repeated vote counts there.
  mutating func settleVotes(by habits: Habits, hasOnlyStates: Bool) {
    guard hasWithheldVotes else { return }
    let mayKeepVotes = !hasOnlyStates || !habits.isRuledOut(.keepsVoteInNewTerm)
    var termWithLeftover: Term?
    for place in states.indices {
      if states[place].mayBeLeftover, mayKeepVotes {
        termWithLeftover = states[place].term
        states[place].withheldVote = .unknown
        states[place].mayBeLeftover = false
      }
      states[place].vote = states[place].printedVote
      if states[place].term == termWithLeftover { states[place].hidesVote = true }
    }
  }

  /// Drops states from the middle of the latest term.
  private mutating func thin() {
    guard !keepsEveryState, states.count - termStart > 2 * Self.edgeLength else { return }
    let middle = termStart + Self.edgeLength..<states.count - Self.edgeLength
    let judged = middle.lowerBound...middle.upperBound
    let unusual = judged.filter { !states[$0].isRoutine(after: states[$0 - 1]) }
    var isKept = [Bool](repeating: false, count: middle.count)
    for notable in [unusual, judged.filter { states[$0].isPinned }, judged.filter(commitsOlderEntry)] {
      for place in notable.prefix(Self.notableMaximum / 2) + notable.suffix(Self.notableMaximum / 2) {
        for kept in place - 1...place where middle.contains(kept) { isKept[kept - middle.lowerBound] = true }
      }
    }
    if unusual.count > Self.notableMaximum { hasGap = true }
    var free = middle.lowerBound
    for place in middle {
      if isKept[place - middle.lowerBound] {
        states.swapAt(free, place)
        free += 1
      } else {
        states[place + 1].followsDropped = true
      }
    }
    states.removeSubrange(free..<middle.upperBound)
  }

  private func commitsOlderEntry(at place: Int) -> Bool {
    let index = states[place].commitIndex
    guard index > states[place - 1].commitIndex, let term = states[place].log.term(at: index) else {
      return false
    }
    return term < states[place].term
  }
}
