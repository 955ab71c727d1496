/// Tracks one server's role and term through lines that often show only one of them.
///
/// A server adopts every higher term that it sees, so its current term is the highest one in its lines.
struct GuessedServer {
  /// What became of one line.
  struct Outcome {
    var events: [LineEvent] = []
    var assumesStart = false
    var ignoresDecrease = false
  }

  var outcome = Outcome()
  var progress = GuessedProgress()
  /// Whether a line has shown a start, so that a restart would have one too.
  var logsStarts: Bool { startLine != nil }
  private var startLine: LineContext?
  private var hasActed = false
  private var hasCommitted = false
  /// The latest vote request, which gives its term to a vote without one.
  var request: (candidate: UInt64?, term: UInt64)?
  /// The sender of the latest AppendEntries request.
  var followed: (leader: UInt64?, term: UInt64)?
  var requests = OpenRequests()
  private(set) var role: Role?
  private(set) var term: UInt64 = 0
  /// The term of the election in progress, if a line has shown it.
  var electionTerm: UInt64? {
    didSet {
      guard let electionTerm, role == .candidate, electionTerm != campaignTerms.latest else { return }
      campaignTerms = (electionTerm, max(campaignTerms.latest, campaignTerms.previous))
    }
  }
  /// The shape of the line that began the election; the next such line begins another.
  private var campaignShape: Int?
  /// The terms of its latest campaign, 0 while that is unknown, and of the one before.
  private var campaignTerms: (latest: UInt64, previous: UInt64) = (0, 0)
  /// The latest term in which it has voted.
  var votedTerm: UInt64 = 0
  /// The last term that the server led.
  private(set) var ledTerm: UInt64 = 0
  /// Whether the server became leader in a line without a term, and no line has shown the term since.
  private(set) var leadsUnknownTerm = false
  /// The first such line whose term no later line has supplied.
  private(set) var lineWithoutTerm: Int?
  private var latestLine = 0
  /// The line in which the server last became leader.
  private var leaderLine = 0
  /// The last term that an event showed.
  private(set) var shownTerm: UInt64 = 0
  /// The last role that a line showed as the server's state.
  private var shownRole: Role?

  mutating func interpret(_ stated: LineEvent, _ line: LineContext) -> Outcome {
    var event = stated
    let logState = event.name == .observed ? [] : event.take(Self.logFields)
    outcome = Outcome()
    latestLine = line.number
    let namesItself = event.name == .leaderObserved && event[.event(.leader)] == line.server
    if event.name == .start {
      start(event, line)
    } else if event.name == .crash {
      // A tester kills each server before it first starts it.
      if hasActed { crash(event) }
    } else if event[.state(.currentTerm, .before)] != nil {
      outcome.events.append(event)
    } else if let new = event.name == .campaignStarted ? .candidate : event.role(.event(.role)) {
      take(new, own: event[.ownTerm], line)
    } else if namesItself {
      if event[.ownTerm].map({ $0 > ledTerm }) ?? (role == .candidate) { lead(event[.ownTerm]) }
    } else {
      observe(event, line)
    }
    if !logState.isEmpty { show(logState, after: event) }
    if outcome.events.contains(where: { ![.start, .observed].contains($0.name) }), term > 0 {
      hasActed = true
    }
    return outcome
  }

  private static let logFields: [MappingField] = [
    .state(.lastLogIndex, .after), .state(.lastLogTerm, .after), .state(.commitIndex, .after),
  ]

  /// Adds what a record shows of the log to the last event of its step.
  private mutating func show(_ logState: [LineFacts.Assignment], after step: LineEvent) {
    // A program may print a start before it has read its state from disk.
    guard let last = outcome.events.indices.last, step.name != .start || step[.ownTerm].isKnownAbove(0) else {
      return
    }
    for assignment in logState {
      let isCommit = assignment.field == .state(.commitIndex, .after)
      if isCommit, !progress.admits(commit: assignment.value) {
        outcome.ignoresDecrease = true
      } else {
        outcome.events[last][assignment.field] = assignment.value
      }
    }
  }

  /// The term of its campaign that a vote belongs to; nil if the voter may be answering an earlier one.
  func termOfCampaign(votedInBy voter: GuessedServer) -> UInt64? {
    let latest = campaignTerms.latest
    let previous = campaignTerms.previous
    let isPastPrevious = previous < voter.term || previous <= max(voter.votedTerm, voter.campaignTerms.latest)
    return latest > 0 && latest >= voter.term && isPastPrevious ? latest : nil
  }

  private mutating func crash(_ event: LineEvent) {
    let earlierStart = startLine
    forgetState()
    startLine = earlierStart
    show(event)
  }

  /// A start takes several lines, of which only the first counts.
  private mutating func start(_ event: LineEvent, _ line: LineContext) {
    let recurs = startLine.map { $0.shape == line.shape && $0.number + 1 < line.number } ?? true
    guard hasActed || recurs else { return }
    forgetState()
    startLine = line
    term = event[.ownTerm] ?? 0
    show(event)
  }

  private mutating func take(_ new: Role, own: UInt64?, _ line: LineContext) {
    let stated = new == .leader ? own ?? line.highestTerm : line.highestTerm
    if let stated, new != .leader { assumeStart(ifBackIn: stated, campaigns: new == .candidate, line) }
    switch new {
    case .leader: lead(stated)
    case .candidate: campaign(stated, line)
    case .follower, .preCandidate, .learner:
      let isNew = role != new || stated.map { $0 != shownTerm } ?? false
      role = new
      electionTerm = nil
      campaignShape = nil
      leadsUnknownTerm = false
      let isLate = stated ?? .max < shownTerm && (stated != own || line.isInTest)
      if isLate { outcome.ignoresDecrease = true } else { term = stated ?? term }
      if isNew { show(LineEvent(role: new, term: isLate ? nil : stated)) }
    }
  }

  /// A server that is back in its first term was probably started again without its state.
  private mutating func assumeStart(ifBackIn stated: UInt64, campaigns: Bool, _ line: LineContext) {
    let firstTerm: UInt64 = campaigns || !line.isRecord ? 1 : 0
    let isEarly =
      campaigns && (line.showsEarlierTerm || role == .candidate) && stated + 1 == shownTerm
    guard stated <= firstTerm, stated < shownTerm, !isEarly, !logsStarts, !line.isInTest else { return }
    assumeStart()
  }

  private mutating func assumeStart() {
    forgetState()
    outcome.assumesStart = true
    show(LineEvent(.start))
  }

  /// Records without starts show one where a follower applies its first entry again.
  private func showsRestart(_ event: LineEvent, _ line: LineContext) -> Bool {
    line.isRecord && !logsStarts && !line.isInTest && role == .follower
      && progress.beginsAgain(with: event, line)
  }

  private mutating func assumeStartInSameTerm() {
    let earlier = self
    assumeStart()
    term = earlier.term
    votedTerm = earlier.votedTerm
    ledTerm = earlier.ledTerm
  }

  private mutating func forgetState() {
    let earlier = self
    self = GuessedServer()
    lineWithoutTerm = earlier.lineWithoutTerm
    latestLine = earlier.latestLine
  }

  /// Handles a line that changes no role, with the role and term that it shows as the server's state.
  private mutating func observe(_ event: LineEvent, _ line: LineContext) {
    var event = event
    let own = event[.ownTerm]
    if line.isRecord, let own { assumeStart(ifBackIn: own, campaigns: false, line) }
    if let commit = event[.state(.commitIndex, .after)] {
      if commit == 0, hasCommitted, !logsStarts { assumeStart() }
      hasCommitted = commit > 0
    }
    if showsRestart(event, line) { assumeStartInSameTerm() }
    if line.isRecord, event.name == .committed || event.name == .applied {
      shownRole = event.role(.shownRole) ?? shownRole
    } else if let shown = event.role(.shownRole) {
      observe(shown, own: own, line)
      event[.shownRole] = nil
      // A higher term alone would say that this leader has stepped down.
      if shown == .leader, role == .leader, own != ledTerm { event[.ownTerm] = nil }
    }
    if leadsUnknownTerm, event.name != .leaderObserved, let own { lead(own) }
    let mayBeOfEntry = [.entriesAppended, .logTruncated].contains(event.name) || event.isExact
    if let own, own < shownTerm, !line.isRecord || event.name == .leaderObserved || mayBeOfEntry {
      outcome.ignoresDecrease = true
      event[.ownTerm] = nil
      event[.state(.votedFor, .after)] = nil
    }
    let completed = complete(event, line)
    if let seen = line.highestTerm, seen >= term {
      term = seen
      let isCampaigning = role == .candidate || line.isAboutElection && role != .leader
      if isCampaigning, !mayConcernOtherCandidate(event, line) { electionTerm = seen }
    }
    if let completed { show(completed) }
  }

  private func mayConcernOtherCandidate(_ event: LineEvent, _ line: LineContext) -> Bool {
    event[.event(.candidate)].map { $0 != line.server } ?? (event.name == .messageReceived && request != nil)
  }

  private mutating func observe(_ shown: Role, own: UInt64?, _ line: LineContext) {
    // A leader that adopts a higher term may print that before it changes its role.
    let isElected =
      (shownRole != .leader || line.isRecord) && own.map { $0 != ledTerm } ?? (role == .candidate)
    let isLate = own ?? .max < shownTerm && !line.isRecord
    let isNew = shown == .leader ? isElected : shown != role && (shown != shownRole || line.isRecord)
    shownRole = shown
    guard isNew, !isLate else { return }
    var state = line
    state.shape = LineContext.shapeOfState
    state.highestTerm = own
    take(shown, own: own, state)
  }

  /// Makes the server leader of the stated term, or else of its election's term.
  mutating func lead(_ stated: UInt64?) {
    let led = (stated ?? electionTerm).flatMap { $0 > 0 ? $0 : nil }
    guard led.map({ $0 != ledTerm }) ?? (role != .leader) else { return }
    role = .leader
    electionTerm = nil
    campaignShape = nil
    if leadsUnknownTerm, lineWithoutTerm == leaderLine { lineWithoutTerm = nil }
    leadsUnknownTerm = led == nil
    leaderLine = latestLine
    shownRole = .leader
    if leadsUnknownTerm { lineWithoutTerm = lineWithoutTerm ?? latestLine }
    // A later term is not that of a leader who has stated term 0.
    if stated == 0 { leadsUnknownTerm = false }
    if let led {
      term = led
      ledTerm = led
    }
    show(LineEvent(role: .leader, term: led))
  }

  /// A line about a new election shows either the term before it or its own; only a higher term must be its own.
  private mutating func campaign(_ printed: UInt64?, _ line: LineContext) {
    let stated = printed.map { line.showsEarlierTerm ? $0 + 1 : $0 }
    let isRepeated = stated != nil && stated == electionTerm
    let begins = role != .candidate || line.shape == campaignShape && !isRepeated
    role = .candidate
    shownRole = .candidate
    leadsUnknownTerm = false
    if begins {
      campaignShape = line.shape
      electionTerm = nil
      campaignTerms = (0, max(campaignTerms.latest, campaignTerms.previous))
    }
    guard let stated, stated > term || line.isRecord && stated < shownTerm else {
      if stated ?? .max < shownTerm, begins { outcome.ignoresDecrease = true }
      if begins { show(LineEvent(.campaignStarted)) }
      return
    }
    term = stated
    electionTerm = stated
    show(LineEvent(role: .candidate, term: stated))
  }

  private mutating func show(_ event: LineEvent) {
    shownTerm = event[.ownTerm] ?? shownTerm
    outcome.events.append(event)
  }
}
