import RaftModel
import TraceFormat
import TraceHistory

/// Reads a trace line by line; each line begins a step or joins an earlier step of its server.
///
/// Each `take…` method handles one kind of line and returns the number of its step, or nil if it has none.
/// Each `imply…` method adds steps that the trace has no lines for.
struct ScheduleBuilder {
  /// A line, its index, and the model's number of its server.
  struct Line {
    var event: TraceEvent
    var place: Int
    var server: ServerID
  }

  let trace: RecordedTrace
  let survey: TraceSurvey
  let numbers: ServerNumbers
  /// Whether raft-trace wrote the trace, so that a field which a snapshot omits is really empty.
  let isOwn: Bool
  let initialViews: [ServerView]
  var views: [ServerView]
  var steps: StepDrafts
  var payloads: EntryPayloads
  var network = MessagesInFlight()
  var features = FeatureInference()
  /// The servers that have had a line.
  var seen = ServerSet()
  /// The duplicated messages whose copy has not arrived yet.
  var duplicates: [Message] = []
  /// What each server sent in its latest line.
  var lastSent: [SentMessage?]
  /// The voters that granted each campaign.
  var grants: [Campaign: [ServerID]] = [:]

  struct SentMessage {
    var message: Message
    var packet: Packet
    var step: Int?
    /// Whether the model loses it at once.
    var isLost: Bool
  }

  struct Campaign: Hashable {
    var candidate: ServerID
    var term: Term
    var isPreVote: Bool
  }

  init(
    _ trace: RecordedTrace, _ survey: TraceSurvey, _ numbers: ServerNumbers, _ beginning: ScheduleBeginning
  ) {
    self.trace = trace
    self.survey = survey
    self.numbers = numbers
    views = beginning.views
    initialViews = beginning.views
    steps = StepDrafts(serverCount: numbers.count)
    lastSent = Array(repeating: nil, count: numbers.count)
    payloads = EntryPayloads(serverCount: numbers.count)
    isOwn = Self.isOwn(trace, payloads)
    features.options.appliesSeparately =
      survey.appliesSeparately || survey.waits && survey.events.contains(.applied)
    // The shown configuration is the log's only if configurations apply on append and the trace identifies their entries.
    let showsMembership =
      trace.dialects.allSatisfy { $0.configurationUse == .onAppend }
      && (isOwn || survey.events.contains(.configurationProposed))
    for i in views.indices { views[i].showsMembership = showsMembership }
  }

  private static func isOwn(_ trace: RecordedTrace, _ payloads: EntryPayloads) -> Bool {
    for line in trace.lines {
      guard case .entriesAppended(let batch) = line.event.kind, let entry = batch.entries.first,
        let term = entry.term.value
      else { continue }
      if payloads.recognized(entry, term: term) != nil { return true }
    }
    return false
  }

  subscript(i: ServerID) -> ServerView {
    get { views[Int(i.rawValue)] }
    set { views[Int(i.rawValue)] = newValue }
  }

  /// The term that a line shows, or else the latest term of its server.
  func currentTerm(at line: Line) -> Term {
    line.event.observation.currentTerm.value ?? self[line.server].currentTerm
  }

  func lookahead(_ line: Line) -> Lookahead { Lookahead(from: line.place, in: trace) }

  mutating func read(_ place: Int) {
    let event = trace.lines[place].event
    guard let i = numbers[event.server] else { return }
    let line = Line(event: event, place: place, server: i)
    if event.observation.moment == .before { absorbBefore(event.observation, i) }
    let step = take(line)
    if event.observation.moment == .after { self[i].absorb(event.observation, numbers) }
    seen.insert(i)
    note(event, i)
    if let step { steps.show(self[i].shown, from: step, of: i) }
  }

  /// Treats the state before a line as the outcome of the previous step, if the trace is complete.
  private mutating func absorbBefore(_ shown: Observation, _ i: ServerID) {
    self[i].absorb(shown, numbers)
    if survey.isComplete, let step = steps.latest(of: i) { steps[step].shown = self[i].shown }
  }

  private mutating func note(_ event: TraceEvent, _ i: ServerID) {
    if let role = event.observation.role.value { features.note(role) }
    if self[i].role == .leader { payloads.note(leader: i, of: self[i].currentTerm) }
    if case .known(let leader?) = event.observation.leader, let j = numbers[leader] {
      payloads.note(leader: j, of: self[i].currentTerm)
    }
    if case .messageSent = event.kind { return }
    lastSent[Int(i.rawValue)] = nil
  }

  /// Begins a step and returns its number; `line` is nil for an implicit step.
  @discardableResult
  mutating func begin(_ action: Action, at i: ServerID, _ line: Line?) -> Int {
    let place = line?.place ?? 0
    var draft = StepDraft(action: action, server: i, lines: place..<(line == nil ? place : place + 1))
    draft.termBefore = self[i].currentTerm
    return steps.begin(draft)
  }

  /// Adds a line that begins no step to its server's open step (`StepDrafts.open(of:)`).
  mutating func join(_ line: Line) -> Int? { join(line, steps.open(of: line.server)) }

  mutating func join(_ line: Line, _ step: Int?) -> Int? {
    if let step { steps[step].add(line: line.place) }
    return step
  }

  /// - Returns: the step that the line belongs to; nil for none.
  private mutating func take(_ line: Line) -> Int? {
    switch line.event.kind {
    case .start: takeStart(line)
    case .stop, .crash: takeCrash(line)
    case .roleChanged(let role): takeRole(role, line)
    case .campaignStarted: takeCampaign(line)
    case .voteDecided(let vote): takeVote(vote, line)
    case .messageSent(let message): takeSent(message, line)
    case .messageReceived(let message): takeReceived(message, line)
    case .messageDropped(let message): takeDropped(message, line)
    case .messageDuplicated(let message): takeDuplicated(message)
    case .entriesAppended(let batch): takeEntries(batch, line)
    case .logTruncated(let index): takeTruncation(index, line)
    case .committed(let advance): takeCommit(advance, line)
    case .applied(let entry): takeApplied(entry, line)
    case .snapshotTaken(let snapshot): takeSnapshotTaken(snapshot, line)
    case .snapshotInstalled(let snapshot): takeSnapshotInstalled(snapshot, line)
    case .configurationProposed(let change): takeProposal(change, line)
    case .configurationInUse(let change): takeConfigurationInUse(change, line)
    case .clientCalled(let operation): takeCall(operation, line)
    case .leaderObserved(let leader): takeLeader(leader, line)
    case .observed: takeObserved(line)
    case .clientReturned, .leaseHeld, .reported, .persisted, .serverNamed: join(line)
    }
  }

  /// The schedule that was read.
  func finish() -> Schedule {
    // If the trace shows appends, a client call that never got its entry was no step.
    var schedule = Schedule(
      servers: numbers.servers, initialState: initialState, options: features.finalOptions,
      steps: steps.all.filter { !$0.awaitsEntry || !survey.events.contains(.entriesAppended) }.map(scheduled))
    schedule.refusalsHint = survey.refusalsHint && !isOwn
    return schedule
  }

  private var initialState: ClusterState {
    var state = ClusterState(serverCount: numbers.count, membership: .none)
    for i in numbers.all { state[i] = initialViews[Int(i.rawValue)].shown.state }
    return state
  }

  private func scheduled(_ draft: StepDraft) -> ScheduledStep {
    let showsSent = !draft.sendsMore && !draft.lines.isEmpty && !survey.sent.isEmpty
    return ScheduledStep(
      draft.action, shown: draft.lines.isEmpty ? nil : draft.shown, sent: showsSent ? draft.sent : nil,
      lines: draft.lines)
  }
}
