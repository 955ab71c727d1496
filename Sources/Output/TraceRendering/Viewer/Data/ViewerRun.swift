import RaftTraceChecker
import TraceFormat

/// The kept events of one Raft group in display order, and how they are linked.
///
/// A step is an event's index in that order, and a window is a range of kept events without omissions. Each
/// window is ordered and paired separately, so that no message is paired across omitted events.
struct ViewerRun {
  typealias Record = ViewerRecording.Record

  /// A client's operation; a step is nil if the trace does not show it.
  struct Operation {
    var called: Int?
    var returned: Int?
  }

  private struct Request: Hashable {
    var file: FileID?
    var client: NameID
    var number: UInt64
  }

  let group: GroupID
  /// The model checker's behavior, if each step is one of its states.
  @Indirect private(set) var behavior: DrawnBehavior?
  /// The messages of a behavior, with the steps at their ends; a step is nil if the page lacks it.
  private(set) var deliveries: [(event: TraceEvent, sent: Int?, ended: Int?, isPending: Bool)] = []
  private(set) var steps: [Record] = []
  /// For each step, the step that sent the message that it receives.
  private(set) var departures: [Int?] = []
  /// For each step, the steps of other lanes that must precede it.
  private(set) var dependencies: [[Int]] = []
  /// The steps before which events were omitted, and how many.
  private(set) var cuts: [(step: Int, count: Int)] = []
  private(set) var operations: [Operation] = []
  /// The steps at which a server became leader, or at which the history first sees a leader.
  private(set) var elections: [Int] = []
  /// The elections and faults.
  private(set) var outline: [Int] = []
  /// The turning points; nil unless the report tells this group's story by them.
  @Indirect private(set) var scene: Scene?
  /// The first and the last step of each period in which the history knows no leader.
  private(set) var outages: [(from: Int, to: Int, isGuess: Bool)] = []
  /// The timelines of the group's clusters, if they have a time scale.
  private(set) var scenes: [GroupLanes] = []
  /// The phases of the cluster, if this is its main group.
  private(set) var phases: [Lane.Bar] = []
  /// Each step's time in nanoseconds, or that of its server's previous step if the timestamp is a stray one.
  private(set) var times: [Int64?] = []
  private(set) var clock = ViewerClock(first: nil)
  @Indirect private(set) var overview: ViewerOverview
  let conditions: ConditionPlacement
  private var stepsOfLines: [SourcePosition: [Int]] = [:]

  /// - Parameters:
  ///   - total: the number of the group's events, including those that were not kept.
  ///   - clusters: the statistics of the group; there are several if the logs are of several clusters.
  init(
    group: GroupID, records: [Record], total: Int, clusters: [StatisticsReport.Group], period: Period?,
    conditions: ConditionPlacement, behavior: DrawnBehavior? = nil, account: ClusterAccount? = nil,
    course: ClusterCourse? = nil, scene: Scene? = nil,
    words: StatisticsSentences
  ) {
    let symbols = words.sentences.symbols
    let clusters = behavior == nil ? clusters : []
    self.group = group
    self.conditions = conditions
    self.behavior = behavior
    self.scene = records.isEmpty ? nil : scene
    overview = ViewerOverview(clusters, account: account, words: words)
    var start = 0
    var expected = 0
    for end in records.indices
    where end == records.count - 1 || records[end + 1].groupOrdinal != records[end].groupOrdinal + 1 {
      if records[start].groupOrdinal > expected {
        cuts.append((steps.count, records[start].groupOrdinal - expected))
      }
      if behavior == nil {
        append(window: Array(records[start...end]), symbols)
      } else {
        steps += records[start...end]
      }
      start = end + 1
      expected = records[end].groupOrdinal + 1
    }
    if let behavior { pairMessages(of: behavior) }
    if total > expected { cuts.append((steps.count, total - expected)) }
    for step in steps.indices { stepsOfLines[steps[step].event.position, default: []].append(step) }
    let firstSeen = clusters.flatMap(\.history.leaderships).map { steps(at: $0.start) }
      .compactMap { line in line.contains { steps[$0].isElection } ? nil : line.last }
    elections = (steps.indices.filter { steps[$0].isElection } + firstSeen).uniqued.sorted()
    times = StrayTimes.repaired(steps.map(\.event.time.value), of: steps.map(\.event.server)).map(
      \.?.nanoseconds)
    clock = ViewerClock(first: times.compactMap { $0 }.min())
    scenes = clusters.map { GroupLanes($0, words: words, period: period, course: course) }.filter {
      $0.scale == .time
    }
    let hasServerLogs = words.recording.hasServerLogs
    if let course = account?.course, course.group.group == group, hasServerLogs, !scenes.isEmpty {
      phases = Lane(phasesOf: course).bars
    }
    findOutages()
    outline = (elections + steps.indices.filter { steps[$0].isFault }).uniqued.sorted()
    pairOperations(symbols)
  }

  /// The state of each step; empty unless the run is a behavior.
  var states: [DrawnStep] { steps.compactMap { record in record.place.flatMap { behavior?.steps[$0] } } }

  /// The steps that were read from a line.
  func steps(at position: SourcePosition) -> [Int] { stepsOfLines[position] ?? [] }

  /// What is added to a server's timestamps to get the common time, in nanoseconds.
  func shift(of server: ServerID) -> Int64 { scenes.reduce(0) { $0 &+ $1.clock.shift(of: server) } }

  /// Finds the steps during which the timelines show no leader.
  private mutating func findOutages() {
    var latest = Int64.min
    let reached = zip(steps, times).map { record, time in
      latest = max(latest, time.map { $0 &+ shift(of: record.event.server) } ?? latest)
      return latest
    }
    outages = scenes.flatMap(\.outages.bars).filter { $0.style == .outage(isGuess: $0.isGuess) }
      .compactMap { bar in
        let from = reached.partitioningIndex { $0 >= bar.from }
        let to = reached.partitioningIndex { $0 > bar.to } - 1
        return from <= to ? (from, to, bar.isGuess) : nil
      }
  }

  private mutating func append(window: [Record], _ symbols: TraceSymbols) {
    let events = window.map(\.selected)
    let pairing = MessagePairing(Self.pairable(window))
    let links = CausalLinks(events, pairing: pairing)
    let order = Self.interleavingClients(
      DisplayOrder(events, pairing: pairing, byTime: true).places, window, symbols)
    var stepOfPlace = Array(repeating: 0, count: window.count)
    for (offset, place) in order.enumerated() { stepOfPlace[place] = steps.count + offset }
    for place in order {
      steps.append(window[place])
      departures.append(pairing.departures[place].map { stepOfPlace[$0] })
      dependencies.append(links.predecessors[place].map { stepOfPlace[$0] })
    }
  }

  private mutating func pairMessages(of behavior: DrawnBehavior) {
    let stepOfPlace = Dictionary(uniqueKeysWithValues: zip(steps.compactMap(\.place), 0...))
    let ends = behavior.steps.enumerated().flatMap { place, step in
      step.messages.map { (event: $0, step: stepOfPlace[place]) }
    }
    let pairing = MessagePairing(ends.map(\.event))
    let showsArrivals = behavior.source.origin != .excerpt && pairing.departures.contains { $0 != nil }
    var arrivals: [Int: Int] = [:]
    for case (let i, let sent?) in pairing.departures.enumerated() { arrivals[sent] = i }
    dependencies = steps.map { _ in [] }
    for (i, end) in ends.enumerated() {
      guard let step = end.step else { continue }
      if end.event.arrivingMessage != nil {
        let sent = pairing.departures[i].flatMap { ends[$0].step }.flatMap { $0 < step ? $0 : nil }
        deliveries.append((end.event, sent, step, false))
        dependencies[step] += sent.asList
      } else if arrivals[i].flatMap({ ends[$0].step }) == nil {
        deliveries.append((end.event, step, nil, showsArrivals && arrivals[i] == nil))
      }
    }
    // One step can change several servers, although it is drawn on one lane.
    var latest: [ServerID: Int] = [:]
    for (step, drawn) in states.enumerated().dropFirst() {
      for server in ([drawn.event] + drawn.state.events).map(\.server).uniqued {
        guard let earlier = latest.updateValue(step, forKey: server),
          steps[earlier].event.server != drawn.event.server
        else { continue }
        dependencies[step].append(earlier)
      }
    }
  }

  /// The events, without the arrivals of messages that were sent before the window.
  ///
  /// Those would be paired with later messages of the same content, such as heartbeats.
  private static func pairable(_ window: [Record]) -> [TraceEvent] {
    var events = window.map(\.event)
    guard window.allSatisfy({ $0.isOrdered && $0.showsArrivals })
    else { return events }
    var sent = MessageIndex()
    for place in events.indices {
      if let message = events[place].departingMessage { sent.send(message, at: place) }
      if let message = events[place].arrivingMessage, sent.receive(message) == nil {
        events[place].kind = .observed
      }
    }
    return events
  }

  /// Places a separate client history among the servers' events by its timestamps, because it has no terms.
  private static func interleavingClients(_ order: [Int], _ window: [Record], _ symbols: TraceSymbols)
    -> [Int]
  {
    guard let lane = Set(window.map(\.event.server)).first(where: symbols.areClients),
      window.contains(where: { $0.event.position.file != window[0].event.position.file })
    else { return order }
    var clients = order.filter { window[$0].event.server == lane }[...]
    var result: [Int] = []
    for place in order where window[place].event.server != lane {
      while let time = window[place].event.time.value, let next = clients.first,
        let own = window[next].event.time.value, own <= time
      {
        result.append(clients.removeFirst())
      }
      result.append(place)
    }
    return result + clients
  }

  private mutating func pairOperations(_ symbols: TraceSymbols) {
    var open: [Request: Int] = [:]
    for step in steps.indices {
      let event = steps[step].event
      guard let operation = event.kind.operation else { continue }
      // Each history numbers its own requests.
      let request = Request(
        file: symbols.areClients(event.server) ? event.position.file : nil, client: operation.client,
        number: operation.request)
      if case .clientCalled = event.kind {
        open[request] = operations.count
        operations.append(Operation(called: step))
      } else if let number = open.removeValue(forKey: request) {
        operations[number].returned = step
        if let call = operations[number].called.flatMap({ steps[$0].event.kind.operation }) {
          steps[step].event.kind = .clientReturned(operation.completed(by: call))
        }
      } else {
        operations.append(Operation(returned: step))
      }
    }
  }
}

extension ViewerRecording.Record {
  var selected: SelectedEvent {
    SelectedEvent(event: event, ordinal: ordinal, before: before, after: after)
  }

  /// The term that the event is about.
  var term: Observed<Term> { event.term(leaving: after) }

  /// Whether the server is first shown as leader of its term.
  var isElection: Bool {
    after.role == .known(.leader) && selected.becomes(.leader)
  }

  var isRestart: Bool {
    event.kind == .start && !isContinuation && !isFirstStart
      && (before.isRunning.isKnown || before.term != .unknown)
  }

  var isFault: Bool {
    switch event.kind {
    case _ where selected.isRemoval: true
    case .stop, .crash, .logTruncated: !isContinuation
    case .reported(let report): report.trouble == .panic
    default: isRestart
    }
  }
}

extension ClientOperation {
  /// A return with the details of its call, which a trace need not repeat.
  fileprivate func completed(by call: ClientOperation) -> ClientOperation {
    var whole = self
    whole.action = action.or(call.action)
    whole.key = key.or(call.key)
    whole.expected = expected.or(call.expected)
    whole.isAppend = isAppend || call.isAppend
    if whole.action != .known(.read), !value.isKnown {
      whole.value = call.value
      whole.shownValue = call.shownValue
    }
    return whole
  }
}
