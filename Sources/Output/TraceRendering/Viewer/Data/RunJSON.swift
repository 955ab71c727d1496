import RaftTraceChecker
import TraceFormat

/// Writes one run as `RunData` of Sources/Support/ViewerAssets/Page/data.js.
struct RunJSON {
  /// The order of `SYMBOLS` in data.js.
  private enum Symbol: Int { case plain, role, start, stop, crash, loss, trouble, message }

  /// The order of `FATES` in data.js.
  private enum Fate: Int { case delivered, lost, pending, unknown, implied }

  @Indirect private var run: ViewerRun
  private let words: StepSentences
  private let symbols: TraceSymbols
  private let servers: [ServerID]
  private let lanes: [ServerID: Int]
  /// The clients of a history, whose lanes follow those of the servers.
  private let clients: [NameID]
  private let clientLanes: [NameID: Int]
  private let states: RunStates
  private let test: TestNotes

  init(
    _ run: ViewerRun, finalStates: [(server: ServerID, state: ViewerRecording.LaneState)],
    test: TestNotes, words: StepSentences
  ) {
    let symbols = words.sentences.symbols
    let sorted = finalStates.map { (lane: $0, name: words.sentences.name($0.server)) }.sorted { a, b in
      a.name == b.name ? a.lane.server < b.lane.server : NaturalOrder.isBefore(a.name, b.name)
    }.map(\.lane).filter { !symbols.areClients($0.server) }
    clients = run.steps.filter { symbols.areClients($0.event.server) }.compactMap(
      \.event.kind.operation?.client
    )
    .uniqued.sorted { NaturalOrder.isBefore(symbols[$0], symbols[$1]) }
    clientLanes = Dictionary(uniqueKeysWithValues: zip(clients, sorted.count...))
    self.run = run
    self.test = test
    self.words = words
    self.symbols = symbols
    servers = sorted.map(\.server)
    lanes = Dictionary(uniqueKeysWithValues: zip(sorted.map(\.server), 0...))
    states = RunStates(run, finalStates: sorted)
  }

  /// Writes the members of the run's object.
  func write(to json: inout JSONWriter, texts: inout NumberedValues<String>, lines: SourceLines) {
    json.member("group", words.sentences.name(run.group))
    writeLanes(to: &json)
    writeSteps(to: &json, texts: &texts, lines: lines)
    writeStates(to: &json, texts: &texts)
    writeMessages(to: &json, texts: &texts)
    writeOperations(to: &json, texts: &texts)
    if let behavior = run.behavior?.source, behavior.hasNoServers || !behavior.resemblesRaft {
      json.objects("variables", behavior.states) { json, state in
        json.member("number", state.number)
        json.objects("differences", state.differences) { $1.write(to: &$0) }
      }
    }
    json.array("dependencies") { json in
      for (step, earlier) in run.dependencies.enumerated() {
        for other in earlier { json.row([step, other]) }
      }
    }
    json.member("hasConditions", run.conditions.hasPeriods)
    json.member("elections", run.elections)
    json.array("outages") { json in
      for outage in run.outages { json.row([outage.from, outage.to, outage.isGuess ? 1 : 0]) }
    }
    json.member("outline", run.outline)
    if let scene = run.scene {
      let writer = SceneJSON(scene, of: run, words.sentences, lines: lines) { lane($0) }
      json.object("scene") { writer.write(to: &$0) }
    }
    json.objects("networks", ViewerNetwork.changes(in: run, of: servers, by: test, symbols)) { json, change in
      json.member("step", change.step)
      change.network.write(to: &json) { lane($0) }
    }
    json.key("timeline")
    TimelineJSON(run: run).write(to: &json, texts: &texts)
    json.object("overview") { run.overview.write(to: &$0, run: run, lines: lines) }
    json.objects("cuts", run.cuts) { json, cut in
      json.member("step", cut.step)
      json.member("count", cut.count)
    }
  }

  /// The number of the server's lane on the page; -1 if it has none.
  private func lane(_ server: ServerID?) -> Int { server.flatMap { lanes[symbols.canonical($0)] } ?? -1 }

  private func lane(of event: TraceEvent) -> Int {
    guard symbols.areClients(event.server) else { return lane(event.server) }
    return event.kind.operation.flatMap { clientLanes[$0.client] } ?? servers.count
  }

  private func writeLanes(to json: inout JSONWriter) {
    let partial = Set(run.steps.lazy.filter { !$0.isComplete }.map(\.event.server))
    let hasHistory = run.steps.contains { symbols.areClients($0.event.server) }
    let names = clients.isEmpty && hasHistory ? ["clients"] : clients.map(words.sentences.client)
    let all = servers.map { (words.sentences.name($0), Optional($0)) } + names.map { ($0, nil) }
    json.objects("lanes", all) { json, lane in
      json.member("name", lane.0)
      json.member("isServer", lane.1 != nil)
      json.member("isComplete", lane.1.map { !partial.contains($0) } ?? true)
      json.member("shift", Int(lane.1.map(run.shift) ?? 0) / 1000)
    }
  }

  private func writeSteps(to json: inout JSONWriter, texts: inout NumberedValues<String>, lines: SourceLines)
  {
    let places = run.steps.map { symbols.located($0.event.position) }
    let times = run.steps.map(\.event.time.value?.nanoseconds)
    json.object("steps") { json in
      json.member("lane", run.steps.map { lane(of: $0.event) })
      json.member("kind", run.steps.map(\.event.kind.category.rawValue))
      json.member("symbol", run.steps.map { symbol(of: $0).rawValue })
      let sentences = run.behavior == nil ? run.steps.map(words.sentence) : run.states.map(\.sentence)
      json.member("text", sentences.map { texts.number($0) })
      if run.behavior != nil { json.member("number", run.states.map(\.state.number)) }
      json.member("state", states.stateOfStep)
      json.member("changed", run.steps.map(changes))
      json.member("log", states.logOfStep)
      json.member("file", places.map { lines.number(of: $0.file) })
      json.member("line", places.map { Int($0.line) })
      json.member("part", places.contains { $0.state > 0 } ? places.map { Int($0.state) } : [Int]())
      json.array("time") { json in
        for time in times { if let time { json.value(run.clock.time(time)) } else { json.null() } }
      }
    }
    json.rows("strays", times.indices.filter { times[$0] != run.times[$0] }) { json, step in
      json.value(step)
      json.value(run.clock.time(run.times[step] ?? 0))
    }
    writeDates(of: times.compactMap { $0 }, to: &json)
  }

  /// Writes the dates of the events, and those of the timeline's days.
  private func writeDates(of times: [Int64], to json: inout JSONWriter) {
    let days = run.scenes.flatMap { scene in
      stride(from: scene.range.lowerBound, to: scene.range.upperBound, by: 86_400_000_000_000).prefix(400)
        + [scene.range.upperBound]
    }
    let clock = ClockWords(symbols)
    var seen: Set<Int64> = []
    json.object("dates") { json in
      for time in times + days {
        guard case let day = ViewerClock.day(of: run.clock.time(time)), seen.insert(day).inserted,
          let date = clock.date(WallTime(nanoseconds: time))
        else { continue }
        json.key(text: String(day))
        json.value(date)
      }
    }
  }

  private func symbol(of record: ViewerRun.Record) -> Symbol {
    switch record.event.kind {
    case .start: .start
    case .stop: .stop
    case .crash: .crash
    case .roleChanged: .role
    case .messageDropped: .loss
    case .messageSent, .messageReceived, .messageDuplicated: .message
    case .reported: .trouble
    default: record.isElection ? .role : .plain
    }
  }

  /// One bit for each field of `StateData` that the event changed to a known value.
  private func changes(_ record: ViewerRun.Record) -> Int {
    let before = record.before
    let after = record.after
    let fields = [
      DrawnRole(after) != .unknown && DrawnRole(after) != DrawnRole(before),
      after.term.showsNews(since: before.term),
      after.votedFor.isKnown && after.votedFor != before.votedFor,
      after.lastLogIndex.showsNews(since: before.lastLogIndex),
      after.lastLogTerm.isKnown && after.lastLogTerm != before.lastLogTerm,
      after.commitIndex.showsNews(since: before.commitIndex),
    ]
    return Self.bits(fields)
  }

  private static func bits(_ flags: [Bool]) -> Int { flags.reversed().reduce(0) { $0 * 2 + ($1 ? 1 : 0) } }

  private func writeStates(to json: inout JSONWriter, texts: inout NumberedValues<String>) {
    json.rows("states", states.states.values) { json, state in
      let view = state.view
      json.optional(
        state.condition.map { $0.state == .unknown ? nil : $0.state.word } ?? DrawnRole(view).word)
      json.numeral(view.term.informative?.rawValue)
      let vote = state.hasVote ? view.votedFor : .unknown
      json.optional(vote.value.map { vote in vote.map { words.sentences.name($0) } ?? "none" })
      json.numeral(view.lastLogIndex.informative?.rawValue)
      json.numeral(view.lastLogTerm.value?.rawValue)
      json.numeral(view.commitIndex.informative?.rawValue)
      // One bit per field above, set if the value is only a lower bound.
      json.value(
        Self.bits([
          false, !view.term.isExact, false, !view.lastLogIndex.isExact, false, !view.commitIndex.isExact,
        ]))
      json.optional(state.condition.map { $0.isGuess ? "guess" : $0.state.isUnknown ? "unknown" : "fact" })
    }
    json.rows("logs", states.logs.values) { json, log in
      for number in [log.segment, log.segmentCount, log.payload, log.payloadCount] { json.value(number) }
      json.numeral(log.end.value?.rawValue)
      json.numeral(log.snapshot.value?.rawValue)
    }
    json.rows("segments", states.segments.nodes) { json, node in
      json.value(node.previous)
      json.numeral(node.element.indices.lowerBound.rawValue)
      json.numeral(node.element.indices.upperBound.rawValue)
      json.numeral(node.element.term.rawValue)
    }
    json.rows("payloads", states.payloads.nodes) { json, node in
      json.value(node.previous)
      json.numeral(node.element.index.rawValue)
      json.value(texts.number(node.element.payload.value.map { words.sentences.phrase($0) } ?? ""))
    }
    json.array("resumptions") { json in
      for one in states.resumptions where lane(one.server) >= 0 {
        json.row([lane(one.server), one.step, one.state, one.log])
      }
    }
  }

  /// Writes each message once: from its arrival if the trace shows one, and otherwise from its departure.
  private func writeMessages(to json: inout JSONWriter, texts: inout NumberedValues<String>) {
    let arrived = Set(run.departures.compactMap { $0 })
    let lastCut = run.cuts.last?.step ?? 0
    let showsRequests = run.steps.contains {
      guard let type = $0.event.arrivingMessage?.body.type else { return false }
      return type == .requestVoteRequest || type == .preVoteRequest
    }
    json.array("messages") { json in
      func write(_ message: Message, sent: Int?, ended: Int?, _ fate: Fate) {
        let from = lane(message.source)
        let to = lane(message.destination.value)
        guard from != to else { return }
        json.row([
          from, to, sent ?? -1, ended ?? -1, fate.rawValue, message.body.isResponse ? 1 : 0,
          texts.number(words.labels.label(message)), texts.number(words.route(message)),
        ])
      }
      for (event, sent, ended, isPending) in run.deliveries {
        guard let message = event.kind.message else { continue }
        let end: Fate = event.kind == .messageDropped(message) ? .lost : .delivered
        write(message, sent: sent, ended: ended, ended != nil ? end : isPending ? .pending : .unknown)
      }
      for (step, record) in run.steps.enumerated() where run.behavior == nil {
        let event = record.event
        let sent = run.departures[step]
        if var message = event.arrivingMessage ?? sent.flatMap({ run.steps[$0].event.departingMessage }) {
          if case .messageDropped = event.kind {
            write(message, sent: sent, ended: step, .lost)
          } else {
            message.destination = .known(event.server)
            write(message, sent: sent, ended: step, .delivered)
          }
        } else if case .voteDecided(let vote) = event.kind, !showsRequests {
          write(vote.request(to: event.server), sent: run.dependencies[step].first, ended: step, .implied)
        } else if let message = event.departingMessage, !arrived.contains(step) {
          write(
            message, sent: step, ended: nil, record.showsArrivals && step >= lastCut ? .pending : .unknown)
        }
      }
    }
  }

  private func writeOperations(to json: inout JSONWriter, texts: inout NumberedValues<String>) {
    json.rows("operations", run.operations) { json, operation in
      guard let step = operation.returned ?? operation.called,
        let details = run.steps[step].event.kind.operation
      else { return }
      json.value(operation.called ?? -1)
      json.value(operation.returned ?? -1)
      json.value(texts.number(words.sentences.phrase(details.client)))
      json.value(texts.number(words.sentence(run.steps[step])))
      let isOpen = operation.returned == nil || details.outcome == .known(.indefinite)
      json.value(isOpen ? "unknown" : details.outcome == .known(.failed) ? "failed" : "ok")
      json.value(details.action == .known(.read) ? 1 : 0)
      json.value(texts.number(words.label(details)))
      json.value(details.key.value.map { texts.number(words.sentences.phrase($0)) } ?? -1)
    }
  }
}
