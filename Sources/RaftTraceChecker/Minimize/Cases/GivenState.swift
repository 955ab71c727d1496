import TraceFormat

/// The "Given" of a failing case: the values that the report lists, and the only ones that the model gets.
package struct GivenState {
  /// A long log is given by its last runs of equal terms, and by those that the inputs refer to.
  private static let runMaximum = 6

  package let server: ServerID
  package let known: KnownState
  /// The line after which the state holds; nil if the server has no earlier line.
  package let line: SourcePosition?
  package private(set) var term: ShownNumber<Term>
  package let runs: [ShownLog.Run]
  /// Whether the log is taken to end at its last known entry, although no line shows that.
  package internal(set) var assumesLogEnd = false
  /// The entry that the process applied last, unless a snapshot has followed.
  package private(set) var lastApplied: LogIndex?

  package let configuration: Configuration?
  /// The entry that carries the configuration.
  package private(set) var configurationIndex: LogIndex?
  /// The configuration before that entry.
  package private(set) var previousConfiguration: Configuration?
  /// The servers that are taken for the voters if the configuration is unknown, and how many voters there are.
  let shownServers: [ServerID]
  package let voterCount: Int

  /// What the server has promised and counted in its latest term.
  package private(set) var acknowledged: LogIndex?
  package private(set) var voters: [ServerID] = []
  package private(set) var matches: [ServerID: LogIndex] = [:]

  /// The state before the event at a place.
  init(before first: Int, _ record: StepRecord, inputs: [CaseInput]) {
    let place = Self.clearestPlace(before: first, record)
    server = record.step.server
    known = place.map { record.states[$0] } ?? (ShownState(), ShownLog())
    line = place.map { record.events[$0].position }
    term = known.state.term
    runs = Self.runs(of: known.log, for: inputs, record)
    configuration = known.state.configuration.value.map { record.symbols[$0] }
    shownServers = record.servers
    voterCount = max(record.servers.count, record.voterCount ?? 0)
    guard let lowest = term.lowerBound else { return }
    let keepsTerm = record.result.state.term.value == lowest && !inputs.contains(where: \.isRestart)
    if keepsTerm { term = .exactly(lowest) }
    count(record, before: first, in: lowest)
    follow(record.events[..<first])
    guard configurationIndex ?? .zero > known.state.commitIndex.lowerBound ?? .zero else { return }
    let earlier = record.states[..<first].compactMap(\.state.configuration.value)
    previousConfiguration = earlier.last { .known($0) != known.state.configuration }.map {
      record.symbols[$0]
    }
  }

  package var snapshotIndex: LogIndex { known.log.snapshotIndex.value ?? .zero }

  /// The last entry that the log is known to have.
  package var lastKnownIndex: LogIndex {
    known.state.lastLogIndex.value
      ?? max(
        runs.last?.indices.upperBound ?? .zero, snapshotIndex, known.state.commitIndex.lowerBound ?? .zero)
  }

  package var logEnd: LogIndex? { known.state.lastLogIndex.isExact || assumesLogEnd ? lastKnownIndex : nil }

  /// Whether a line has shown the log, which may have grown since.
  var mayHaveLongerLog: Bool { logEnd == nil && !runs.isEmpty }

  func term(at index: LogIndex) -> Term? { runs.first { $0.indices.contains(index) }?.term }

  /// Sending and stopping change no state, but their lines may show less of it than the line before.
  private static func clearestPlace(before first: Int, _ record: StepRecord) -> Int? {
    (0..<first).last { place in
      let event = record.events[place]
      if event.kind == .stop || event.kind == .crash { return false }
      guard place > 0, event.observation.isEmpty, event.receivedMessage == nil else { return true }
      let earlier = record.states[place - 1]
      let later = record.states[place]
      let confirmsTerm = later.state.term.isExact && !earlier.state.term.isExact
      return confirmsTerm || later.state.showsNews(since: earlier.state) || later.log != earlier.log
    }
  }

  private static func runs(of log: ShownLog, for inputs: [CaseInput], _ record: StepRecord) -> [ShownLog.Run]
  {
    let requests = inputs.flatMap(\.messages).filter(\.isLogRequest)
    let starts = requests.compactMap { $0.appendEntries?.previousIndex }
    let ends = requests.compactMap(\.body.reachedIndex)
    let named = starts + starts.map(\.next) + ends + record.step.statement.commitIndex.asList
    let latest = log.runs.suffix(runMaximum)
    return log.runs.filter { run in latest.contains(run) || named.contains { run.indices.contains($0) } }
  }

  private mutating func count(_ record: StepRecord, before first: Int, in term: Term) {
    let requests = record.inputs.requestPlaces
    for (place, event) in record.events[..<first].enumerated() {
      guard let reply = event.message, reply.term == .known(term), reply.body.isPositive == true else {
        continue
      }
      switch (event.kind.name, reply.body.type) {
      case (.messageReceived, .requestVoteResponse): voters = (voters + [reply.source]).uniqued
      case (.messageReceived, .appendEntriesResponse), (.messageReceived, .installSnapshotResponse):
        let index = reply.body.reachedIndex ?? record.inputs.request(answeredAt: place)?.body.reachedIndex
        if let index, index > matches[reply.source] ?? .zero { matches[reply.source] = index }
      case (.messageSent, .appendEntriesResponse):
        let request = event.rpc == nil ? nil : requests[place].flatMap { record.events[$0].message }
        let index = reply.body.reachedIndex ?? request?.body.reachedIndex
        if let index, index > acknowledged ?? .zero { acknowledged = index }
      default: break
      }
    }
    if !known.state.isCampaigning { voters = [] }
    if known.state.role != .known(.leader) { matches = [:] }
  }

  private mutating func follow(_ events: ArraySlice<TraceEvent>) {
    for event in events {
      if event.isStart || event.kind.name == .snapshotInstalled { lastApplied = nil }
      if case .applied(let entry) = event.kind { lastApplied = entry.index }
      if event.observation.moment == .after {
        lastApplied = event.observation.lastApplied.value ?? lastApplied
      }
      switch event.kind {
      case .configurationInUse(let change), .configurationProposed(let change):
        guard known.state.configuration == .known(change.configuration) else { continue }
        configurationIndex = change.index.value ?? configurationIndex
      default: break
      }
    }
  }
}
