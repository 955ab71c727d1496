import TraceEvents

/// Tracks one server's role and term through lines that often show only one of them.
///
/// `GuessingLogReader` passes each event as its line states it to `interpret`, and gets the events that may be checked.
/// A server adopts every higher term that it sees, so its current term is the highest one in its lines. A lower term is
/// left out as a late print, unless it shows a restart. `complete` handles votes, messages and commits.
/// Tested by `GuessingLogReaderTests` and `PrintedRecordTests`.
struct GuessedServer {
  /// What became of one line.
  struct Outcome {
    var events: [LineEvent] = []
    var assumesStart = false
    var ignoresDecrease = false
  }

  var outcome = Outcome()
  var progress = GuessedProgress()
  /// The latest vote request, which gives its term to a vote without one.
  var request: (candidate: UInt64?, term: UInt64)?
  /// The sender of the latest AppendEntries request.
  var followed: (leader: UInt64?, term: UInt64)?
  var requests = OpenRequests()
  /// The latest term in which it has voted.
  var votedTerm: UInt64 = 0
  private(set) var role: Role?
  /// The highest term in its lines, which may be that of a message.
  private(set) var term: UInt64 = 0
  /// The last term that an event showed as its own.
  private(set) var shownTerm: UInt64 = 0
  /// The last role that a line showed as the server's state.
  private var shownRole: Role?
  private var campaigns = GuessedCampaigns()
  private var office = GuessedOffice()
  private var startLine: LineContext?
  /// Whether the process has taken a step in a term above 0.
  private var hasActed = false
  private var hasCommitted = false
  private var latestLine = 0

  private static let logFields: [MappingField] = [
    .state(.lastLogIndex, .after), .state(.lastLogTerm, .after), .state(.commitIndex, .after),
  ]

  /// Whether a line has shown a start, so that a restart would have one too.
  var logsStarts: Bool { startLine != nil }
  var ledTerm: UInt64 { office.term }
  var leadsUnknownTerm: Bool { office.lacksTerm }
  var lineWithoutTerm: Int? { office.lineWithoutTerm }
  var electionTerm: UInt64? {
    get { campaigns.electionTerm }
    set { campaigns.setElectionTerm(newValue, isCandidate: role == .candidate) }
  }

  mutating func interpret(_ stated: LineEvent, _ line: LineContext) -> Outcome {
    var event = stated
    let logState = event.name == .observed ? [] : event.take(Self.logFields)
    outcome.events.removeAll(keepingCapacity: true)
    outcome.assumesStart = false
    outcome.ignoresDecrease = false
    latestLine = line.number

    handle(event, line)
    if !logState.isEmpty { show(logState, after: event) }
    if !hasActed, term > 0 {
      hasActed = outcome.events.contains { $0.name != .start && $0.name != .observed }
    }
    return outcome
  }

  /// The term of its campaign that a vote belongs to; nil if the voter may be answering an earlier one.
  func termOfCampaign(votedInBy voter: GuessedServer) -> UInt64? {
    let latest = campaigns.latestTerm
    let previous = campaigns.previousTerm
    guard latest > 0, latest >= voter.term else { return nil }
    let hasLeftPrevious = previous < voter.term
    let hasVotedInPrevious = previous <= max(voter.votedTerm, voter.campaigns.latestTerm)
    guard hasLeftPrevious || hasVotedInPrevious else { return nil }
    return latest
  }

  private mutating func handle(_ event: LineEvent, _ line: LineContext) {
    if event.name == .start { return start(event, line) }
    if event.name == .crash { return crash(event) }
    let showsTermBefore = event[.state(.currentTerm, .before)] != nil
    if showsTermBefore { return outcome.events.append(event) }
    if event.name == .campaignStarted { return take(.candidate, own: event[.ownTerm], line) }
    if let new = event.role(.event(.role)) { return take(new, own: event[.ownTerm], line) }
    let namesItselfAsLeader = event.name == .leaderObserved && event[.event(.leader)] == line.server
    guard namesItselfAsLeader else { return observe(event, line) }
    let own = event[.ownTerm]
    let isNewOffice = if let own { own > ledTerm } else { role == .candidate }
    if isNewOffice { lead(own) }
  }

  private mutating func show(_ event: LineEvent) {
    if let own = event[.ownTerm] { shownTerm = own }
    outcome.events.append(event)
  }

  /// Adds what a record shows of the log to the last event of its step.
  private mutating func show(_ logState: [LineFacts.Assignment], after step: LineEvent) {
    // A program may print a start before it has read its state from disk.
    let mayPrecedeRecovery = step.name == .start && step[.ownTerm].mayBeAtMost(0)
    guard let last = outcome.events.indices.last, !mayPrecedeRecovery else { return }
    for assignment in logState {
      let isCommit = assignment.field == .state(.commitIndex, .after)
      if isCommit, !progress.admits(commit: assignment.value) {
        outcome.ignoresDecrease = true
      } else {
        outcome.events[last][assignment.field] = assignment.value
      }
    }
  }

  private mutating func crash(_ event: LineEvent) {
    // A tester kills each server before it first starts it.
    guard hasActed else { return }
    let earlierStart = startLine
    forgetState()
    startLine = earlierStart
    show(event)
  }

  private mutating func start(_ event: LineEvent, _ line: LineContext) {
    guard !continuesStart(line) else { return }
    forgetState()
    startLine = line
    term = event[.ownTerm] ?? 0
    show(event)
  }

  /// A start takes several lines, of which only the first counts, until that line recurs after others.
  private func continuesStart(_ line: LineContext) -> Bool {
    guard let first = startLine, !hasActed else { return false }
    let recurs = first.shape == line.shape && first.number + 1 < line.number
    return !recurs
  }

  /// A server that is back in its first term was probably started again without its state.
  private mutating func assumeStart(ifBackIn stated: UInt64, campaigns: Bool, _ line: LineContext) {
    guard !logsStarts, !line.isInTest else { return }
    // A record's term is surely its server's own, so only term 0 is a follower's first.
    let isRecordOfFollower = line.isRecord && !campaigns
    let firstTerm: UInt64 = isRecordOfFollower ? 0 : 1
    guard stated <= firstTerm, stated < shownTerm else { return }
    let mayShowEarlierTerm = line.showsEarlierTerm || role == .candidate
    let showsTermBeforeElection = campaigns && mayShowEarlierTerm && stated + 1 == shownTerm
    if !showsTermBeforeElection { assumeStart() }
  }

  private mutating func assumeStart() {
    forgetState()
    outcome.assumesStart = true
    show(LineEvent(.start))
  }

  /// Assumes a restart that no line states, if the term, the commit index or the applied index begins again.
  private mutating func assumeStart(before event: LineEvent, _ line: LineContext) {
    if line.isRecord, let own = event[.ownTerm] { assumeStart(ifBackIn: own, campaigns: false, line) }
    if let commit = event[.state(.commitIndex, .after)] {
      if commit == 0, hasCommitted, !logsStarts { assumeStart() }
      hasCommitted = commit > 0
    }
    guard line.isRecord, !logsStarts, !line.isInTest, role == .follower else { return }
    guard progress.beginsAgain(with: event, line) else { return }
    // A follower that applies its first entry again has kept its term and its vote.
    let earlier = self
    assumeStart()
    term = earlier.term
    votedTerm = earlier.votedTerm
    office.term = earlier.ledTerm
  }

  /// Also discards the outcome of the line so far.
  private mutating func forgetState() {
    var next = GuessedServer()
    next.office = office.restarted
    next.latestLine = latestLine
    self = next
  }

  /// Handles a line that changes no role, with the role and term that it shows as the server's state.
  private mutating func observe(_ stated: LineEvent, _ line: LineContext) {
    var event = stated
    let own = event[.ownTerm]
    assumeStart(before: event, line)
    observeRole(in: &event, line)
    if leadsUnknownTerm, event.name != .leaderObserved, let own { lead(own) }
    if own.isKnownBelow(shownTerm), Self.mayShowOldTerm(event, line) {
      outcome.ignoresDecrease = true
      event[.ownTerm] = nil
      event[.state(.votedFor, .after)] = nil
    }
    let completed = complete(event, line)
    if let seen = line.highestTerm, seen >= term {
      term = seen
      if concernsOwnElection(event, line) { electionTerm = seen }
    }
    if let completed { show(completed) }
  }

  /// Whether a lower term may be a late print, or that of a leader, an entry or a message, and so no fault.
  private static func mayShowOldTerm(_ event: LineEvent, _ line: LineContext) -> Bool {
    guard line.isRecord, !event.isExact else { return true }
    return [.leaderObserved, .entriesAppended, .logTruncated].contains(event.name)
  }

  /// Whether the term of a line is that of the server's own election, as in the second of these lines.
  ///
  ///     S0 became candidate
  ///     S0 requests votes, term=2
  ///     S0 became leader
  private func concernsOwnElection(_ event: LineEvent, _ line: LineContext) -> Bool {
    let mayCampaign = line.isAboutElection && role != .leader
    guard role == .candidate || mayCampaign else { return false }
    if let candidate = event[.event(.candidate)] { return candidate == line.server }
    let isRequestOfRival = event.name == .messageReceived && request != nil
    return !isRequestOfRival
  }

  /// Turns the role that a line shows as the server's state into a change of role, if it is one.
  private mutating func observeRole(in event: inout LineEvent, _ line: LineContext) {
    guard let shown = event.role(.shownRole) else { return }
    let isAboutProgress = event.name == .committed || event.name == .applied
    if line.isRecord, isAboutProgress {
      shownRole = shown
      return
    }
    let own = event[.ownTerm]
    let isLate = own.isKnownBelow(shownTerm) && !line.isRecord
    let isNew = isNew(shown, own: own, line)
    shownRole = shown
    if isNew, !isLate {
      var state = line
      state.shape = LineContext.shapeOfState
      state.highestTerm = own
      take(shown, own: own, state)
    }
    event[.shownRole] = nil
    // A higher term alone would say that this leader has stepped down.
    if shown == .leader, role == .leader, own != ledTerm { event[.ownTerm] = nil }
  }

  /// Whether a role that is shown as the state is a change; a sentence may still show the old one in a new term.
  ///
  ///     S1(1,Leader) becomes follower
  ///     S1(2,Leader) reset vote
  private func isNew(_ shown: Role, own: UInt64?, _ line: LineContext) -> Bool {
    let mayBeStale = shown == shownRole && !line.isRecord
    guard !mayBeStale else { return false }
    guard shown == .leader else { return shown != role }
    guard let own else { return role == .candidate }
    return own != ledTerm
  }

  /// - Parameter own: the term that the line gives as the server's own.
  private mutating func take(_ new: Role, own: UInt64?, _ line: LineContext) {
    guard new != .leader else { return lead(own ?? line.highestTerm) }
    if let stated = line.highestTerm { assumeStart(ifBackIn: stated, campaigns: new == .candidate, line) }
    guard new != .candidate else { return campaign(line) }

    let stated = line.highestTerm
    let isNew = role != new || stated.isKnownToDiffer(from: shownTerm)
    // Only outside a test is a lower term of the server's own taken at its word.
    let mayBeLate = stated != own || line.isInTest
    let isLate = mayBeLate && stated.isKnownBelow(shownTerm)
    role = new
    campaigns.end()
    office.lacksTerm = false
    if isLate {
      outcome.ignoresDecrease = true
    } else if let stated {
      term = stated
    }
    if isNew { show(LineEvent(role: new, term: isLate ? nil : stated)) }
  }

  /// Makes the server leader of the stated term, or else of its election's term.
  mutating func lead(_ stated: UInt64?) {
    var led = stated ?? electionTerm
    if led == 0 { led = nil }
    let isNew = if let led { led != ledTerm } else { role != .leader }
    guard isNew else { return }
    role = .leader
    shownRole = .leader
    campaigns.end()
    office.begin(term: led, at: latestLine)
    // A later term is not that of a leader who has stated term 0.
    if stated == 0 { office.lacksTerm = false }
    if let led { term = led }
    show(LineEvent(role: .leader, term: led))
  }

  /// A line about a new election shows either the term before it or its own; only a higher term must be its own.
  private mutating func campaign(_ line: LineContext) {
    let stated = line.highestTerm.map { line.showsEarlierTerm ? $0 + 1 : $0 }
    let repeatsTerm = stated != nil && stated == electionTerm
    let beginsAgain = line.shape == campaigns.shape && !repeatsTerm
    let begins = role != .candidate || beginsAgain
    role = .candidate
    shownRole = .candidate
    office.lacksTerm = false
    if begins { campaigns.begin(withShape: line.shape) }

    let falls = stated.isKnownBelow(shownTerm)
    let fallsInRecord = falls && line.isRecord
    if let stated, stated > term || fallsInRecord {
      term = stated
      electionTerm = stated
      show(LineEvent(role: .candidate, term: stated))
    } else if begins {
      if falls { outcome.ignoresDecrease = true }
      show(LineEvent(.campaignStarted))
    }
  }
}
