import RaftTraceChecker
package import TraceFormat

/// How much an event helps to understand a report's story; the first case helps most.
enum Relevance: Int, Comparable {
  /// The report cites the event.
  case cited
  /// An election or fault that the story rests on.
  case landmark
  /// A candidacy, a follower's fault, the end of a leader's term, or a leader's step on an entry that the story is about.
  case turn
  /// A vote or entry that leads to a landmark, with its messages.
  case support
  /// A fault, election or client operation that happens during the story.
  case surrounding
  /// Any other step of the protocol.
  case routine
  /// Bookkeeping, such as a server's vote for itself.
  case noise

  static func < (a: Self, b: Self) -> Bool { a.rawValue < b.rawValue }
}

/// Rates events by their relevance to a story.
struct RelevanceRating {
  private let isViolation: Bool
  private let indices: [LogIndex]
  /// The steps of the display order from the first marked event to the last.
  private let span: ClosedRange<Int>
  /// The elections that the story rests on; without a violation, all that were won.
  private var elections: Set<ServerTerm> = []
  /// The ordinals of the requests that a server received just before a marked event.
  private var triggers: Set<Int> = []
  private var keys: [Observed<NameID>] = []

  /// - Parameters:
  ///   - marked: the places of the marked events.
  ///   - steps: the step of each event in the display order, by its place.
  init(_ events: [SelectedEvent], marks: StoryMarks, marked: [Int], steps: [Int]) {
    isViolation = marks.isViolation && !marked.isEmpty
    indices = marks.logIndices
    let markedSteps = marked.map { steps[$0] }
    span = isViolation ? (markedSteps.min() ?? 0)...(markedSteps.max() ?? 0) : 0...events.count
    for place in marked {
      if let election = events[place].election { elections.insert(election) }
      if let operation = events[place].event.kind.operation { keys.append(operation.key) }
      if let trigger = Self.trigger(of: place, in: events) { triggers.insert(trigger.ordinal) }
    }
    let terms = Set(marks.all.flatMap(\.statements).compactMap(\.term))
    for selected in events where selected.becomes(.leader) {
      guard let term = selected.after.term.value, !isViolation || terms.contains(term) else { continue }
      elections.insert(ServerTerm(server: selected.event.server, term: term))
    }
  }

  /// The relevance of an event that is not marked.
  func relevance(of selected: SelectedEvent, step: Int) -> Relevance {
    guard !selected.isBookkeeping else { return .noise }
    guard step <= span.upperBound else { return .routine }
    let isDuring = span.contains(step)
    let isPartOfElection = selected.election.map(elections.contains) ?? false
    if selected.becomes(.leader) { return isPartOfElection ? .landmark : isDuring ? .surrounding : .routine }
    if selected.becomes(.candidate) {
      return isPartOfElection ? .turn : isViolation ? .routine : .surrounding
    }
    if selected.event.kind.countedAs == .lifecycle || selected.isRemoval {
      let endsLeadership = selected.before.role == .known(.leader)
      return !isViolation ? (endsLeadership ? .landmark : .turn) : isDuring ? .surrounding : .routine
    }
    if selected.stepsDown, isDuring {
      return isViolation ? .surrounding : .turn
    }
    if isPartOfElection && selected.event.kind.grantsVote || triggers.contains(selected.ordinal) {
      return .support
    }
    if indices.contains(where: { selected.event.kind.changesEntry(at: $0) }) {
      // An entry is sent many times; the exchanges in which it is stored matter more.
      if selected.event.kind.message != nil { return .surrounding }
      if selected.after.role == .known(.leader) { return .turn }
      return selected.event.kind.countedAs == .commits ? .routine : .support
    }
    if let operation = selected.event.kind.operation, isDuring, keys.contains(operation.key) {
      return .surrounding
    }
    switch selected.event.kind {
    case .configurationProposed, .snapshotInstalled, .logTruncated: return isDuring ? .surrounding : .routine
    case .troubleReported(let report) where report.trouble == .panic: return .surrounding
    default: return .routine
    }
  }

  /// The latest request that the server received in its three events before this one; nil for a leader.
  private static func trigger(of place: Int, in events: [SelectedEvent]) -> SelectedEvent? {
    let event = events[place].event
    guard event.kind.countedAs != .lifecycle, events[place].after.role != .known(.leader) else { return nil }
    // A marked event is often the effect of a request that its server has just received.
    return events[..<place].suffix(100).filter { $0.event.server == event.server }.suffix(3).last {
      guard case .messageReceived(let message) = $0.event.kind else { return false }
      return !message.body.isResponse
    }
  }
}

extension SelectedEvent {
  /// The election that the event is a step of.
  var election: ServerTerm? {
    guard let term = term.value else { return nil }
    switch event.kind {
    case .voteDecided(let vote): return vote.isPreVote ? nil : ServerTerm(server: vote.candidate, term: term)
    case .messageReceived(let message) where message.body.type == .requestVoteResponse:
      return ServerTerm(server: event.server, term: term)
    case .messageSent(let message) where message.body.type == .requestVoteResponse:
      return message.destination.value.map { ServerTerm(server: $0, term: term) }
    default:
      let isStanding = after.role == .known(.leader) || after.role == .known(.candidate)
      return isStanding ? ServerTerm(server: event.server, term: term) : nil
    }
  }

  /// Whether the server takes up a role, or takes it up again in a new term.
  package func becomes(_ role: Role) -> Bool {
    guard after.role == .known(role) else { return false }
    // A leader whose term is shown only by a later line is not elected again.
    return before.role != after.role
      || (before.term != after.term && (role != .leader || before.term.isExact))
  }

  /// Whether the event adds nothing to what the surrounding events show.
  var isBookkeeping: Bool {
    if becomes(.leader) || becomes(.candidate) || stepsDown || isRemoval { return false }
    switch event.kind {
    case .start: return isFirst || isContinuation
    case .stop, .crash: return isContinuation || before.isStopped
    case .roleChanged(let role): return role == .follower || before.role == after.role
    case .voteDecided(let vote): return vote.candidate == event.server
    case .messageSent(let message), .messageReceived(let message), .messageDropped(let message),
      .messageDuplicated(let message):
      return message.destination == .known(message.source)
    case .troubleReported(let report): return report.trouble == .electionTimeout
    case .serverNamed, .campaignStarted, .leaderObserved, .persisted, .applied, .configurationInUse,
      .leaseHeld,
      .observed:
      return true
    case .entriesAppended, .logTruncated, .committed, .snapshotTaken, .snapshotInstalled,
      .configurationProposed, .clientCalled, .clientReturned:
      return false
    }
  }
}

extension EventKind {
  var grantsVote: Bool {
    if case .voteDecided(let vote) = self { return vote.isGranted }
    guard case .requestVoteResponse(let response)? = message?.body else { return false }
    return response.voteGranted == .known(true)
  }
}
