import TraceCore

/// One process of a server whose source logs only some of its steps.
///
/// Between two lines the server may take any steps, except those that it always logs. A fact therefore lasts until a line
/// changes it only if every step that could change it was being logged when the fact was shown.
struct PartialServer {
  /// A value that a line showed.
  struct Fact<Value> {
    var value: Value
    var witness: Witness
    /// The steps that have had a line, without exception, since the value was shown.
    var logged: LoggedSteps
  }

  /// A vote, or a request for one.
  struct Ballot {
    var term: Term
    /// Nil if the server has not voted.
    var candidate: ServerID?
  }

  /// The steps that the process is known to log.
  var logged = LoggedSteps()
  /// The term that was shown last; the current term is not lower.
  var term: Fact<Term>?
  var role: Fact<Role>?
  var vote: Fact<Ballot>?
  /// The vote request that arrived last.
  var request: Fact<Ballot>?
  /// The term of the election that the server has started, and the lines in which its votes arrived.
  var election: Fact<Term>?
  var votes: [Supporter] = []
  var configuration: Fact<ConfigurationID>?
  /// The line of the process's start; nil once the process may have been leader.
  var startWithoutLeadership: Witness?
  /// The roles that the process has entered in a line that declares logged steps.
  var declaredRoles: [Role] = []

  /// The current term, if no step without a line can have changed it.
  var exactTerm: Term? { term?.logged.contains(.termChange) == true ? term?.value : nil }

  /// Takes in the next event of the server.
  mutating func replay(_ event: TraceEvent, _ check: inout LineCheck) {
    logged.formUnion(event.alwaysLogs)
    if event.observation.moment == .before { observe(event, &check) }
    carryOut(event, &check)
    if event.observation.moment == .after { observe(event, &check) }
  }

  /// Rejects a line, and forgets what the missing step may have changed so that one gap is reported once.
  mutating func reject(
    _ shown: Statement, _ nearMiss: NearMiss, lacking step: MissingStep, because causes: [Witness],
    _ check: inout LineCheck
  ) {
    let rejection = (shown, nearMiss, step, causes)
    let isDeviation = check.isWhole && nearMiss.isHarmless
    if isDeviation {
      check.deviations.append(rejection)
    } else if check.rejection == nil {
      check.rejection = rejection
    }
    term?.logged = LoggedSteps()
    vote?.logged = LoggedSteps()
    // No line is missing at a deviation, so the role is still known and can expose a later violation.
    if !isDeviation { (role, election, startWithoutLeadership) = (nil, nil, nil) }
  }

  func fact<Value>(_ value: Value, _ statement: Statement, _ event: TraceEvent) -> Fact<Value> {
    Fact(value: value, witness: event.witness(statement), logged: logged)
  }

  private mutating func observe(_ event: TraceEvent, _ check: inout LineCheck) {
    // A change of role takes in its own new term.
    if let term = event.observation.currentTerm.value, !event.isRoleChange || event.termAfter == nil {
      observe(term: term, event, &check)
    }
    if let role = event.observation.role.value { observe(role: role, event, &check) }
    if case .known(let candidate) = event.observation.votedFor { observe(vote: candidate, event, &check) }
    if let shown = event.observation.configuration.value { use(shown, event) }
  }

  private mutating func carryOut(_ event: TraceEvent, _ check: inout LineCheck) {
    switch event.kind {
    case .start: start(event)
    case .roleChanged(let role): change(to: role, event, &check)
    case .campaignStarted: startCampaign(event, &check)
    case .voteDecided(let decision): decide(decision, event, &check)
    case .leaderObserved(let leader): follow(leader, event, &check)
    case .messageSent(let message): send(message, event, &check)
    case .messageReceived(let message): receive(message, event)
    case .logTruncated(let index): truncate(from: index, event, &check)
    case .configurationInUse(let change): use(change.configuration, event)
    case .stop, .crash, .serverNamed, .messageDropped, .messageDuplicated, .entriesAppended, .persisted,
      .committed, .applied, .snapshotTaken, .snapshotInstalled, .configurationProposed, .clientCalled,
      .clientReturned, .leaseHeld, .troubleReported, .observed:
      break
    }
  }

  private mutating func use(_ shown: ConfigurationID, _ event: TraceEvent) {
    configuration = fact(shown, .configurationIs(shown), event)
  }
}

/// The context and the outcome of replaying one event.
struct LineCheck {
  let symbols: TraceSymbols
  let divergences: DivergenceSet
  /// Whether no line of the input is missing.
  let isWhole: Bool
  /// The number of requirements that were tested.
  var facts = 0
  var backing: Backing?
  /// The first requirement that failed, other than a deviation.
  var rejection: Rejection?
  /// The harmless failures in a whole input.
  var deviations: [Rejection] = []

  typealias Rejection = (shown: Statement, nearMiss: NearMiss, step: MissingStep, causes: [Witness])

  func areOne(_ a: ServerID, _ b: ServerID) -> Bool { symbols.canonical(a) == symbols.canonical(b) }

  /// Whether a server that has voted may show this vote in the same term; false if it shows no vote.
  func mayVote(for candidate: ServerID?, votedFor: ServerID) -> Bool {
    guard let candidate else { return false }
    return RaftCondition.mayVote(for: symbols.canonical(candidate), votedFor: symbols.canonical(votedFor))
  }
}
