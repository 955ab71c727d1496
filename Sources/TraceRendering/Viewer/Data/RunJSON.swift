import RaftTraceChecker
import TraceFormat

/// Writes one run as `RunData` of Sources/ViewerAssets/Page/data.js.
struct RunJSON {
  /// The order of `SYMBOLS` in data.js.
  private enum Symbol: Int { case plain, role, start, stop, crash, loss, trouble, message }

  /// The order of `FATES` in data.js.
  private enum Fate: Int { case delivered, lost, pending, unknown, implied }

  private static let microsecondsPerDay: Int64 = 86_400_000_000

  private let run: ViewerRun
  private let words: StepSentences
  private let symbols: TraceSymbols
  private let servers: [ServerID]
  private let lanes: [ServerID: Int]
  private let states: RunStates

  init(
    _ run: ViewerRun, finalStates: [(server: ServerID, state: ViewerRecording.LaneState)],
    words: StepSentences
  ) {
    let symbols = words.sentences.symbols
    let sorted = finalStates.map { (lane: $0, name: words.sentences.name($0.server)) }.sorted { a, b in
      let (isClient, isOtherClient) = (symbols.areClients(a.lane.server), symbols.areClients(b.lane.server))
      if isClient != isOtherClient { return isOtherClient }
      return a.name == b.name ? a.lane.server < b.lane.server : NaturalOrder.isBefore(a.name, b.name)
    }.map(\.lane)
    self.run = run
    self.words = words
    self.symbols = symbols
    servers = sorted.map(\.server)
    lanes = Dictionary(uniqueKeysWithValues: zip(sorted.map(\.server), 0...))
    states = RunStates(run, finalStates: sorted)
  }

  /// Writes the members of the run's object.
  func write(to json: inout JSONWriter, texts: inout NumberedValues<String>, lines: SourceLines) {
    json.member("group", words.sentences.name(run.group))
    let partial = Set(run.steps.lazy.filter { !$0.isComplete }.map(\.event.server))
    json.objects("lanes", servers) { json, server in
      json.member("name", symbols.areClients(server) ? "clients" : words.sentences.name(server))
      json.member("isServer", !symbols.areClients(server))
      json.member("isComplete", !partial.contains(server))
    }
    writeSteps(to: &json, texts: &texts, lines: lines)
    writeStates(to: &json, texts: &texts)
    writeMessages(to: &json, texts: &texts)
    writeOperations(to: &json, texts: &texts)
    json.array("dependencies") { json in
      for (step, earlier) in run.dependencies.enumerated() {
        for other in earlier { json.row([step, other]) }
      }
    }
    json.member("elections", run.elections)
    json.array("outages") { json in for outage in run.outages { json.row([outage.from, outage.to]) } }
    json.member("outline", run.outline)
    json.objects("cuts", run.cuts) { json, cut in
      json.member("step", cut.step)
      json.member("count", cut.count)
    }
  }

  private func lane(_ server: ServerID?) -> Int { server.flatMap { lanes[symbols.canonical($0)] } ?? -1 }

  private func writeSteps(to json: inout JSONWriter, texts: inout NumberedValues<String>, lines: SourceLines)
  {
    let places = run.steps.map { symbols.located($0.event.position) }
    let times = run.steps.map { $0.event.time.value.map { $0.nanoseconds / 1000 } }
    let day = Self.microsecondsPerDay
    let firstDay = times.compactMap { $0 }.min().map { $0 / day - ($0 % day < 0 ? 1 : 0) } ?? 0
    json.object("steps") { json in
      json.member("lane", run.steps.map { lane($0.event.server) })
      json.member("kind", run.steps.map(\.event.kind.category.rawValue))
      json.member("symbol", run.steps.map { symbol(of: $0).rawValue })
      json.member("text", run.steps.map { texts.number(words.sentence($0)) })
      json.member("state", states.stateOfStep)
      json.member("changed", run.steps.map(changes))
      json.member("log", states.logOfStep)
      json.member("file", places.map { lines.number(of: $0.file) })
      json.member("line", places.map { Int($0.line) })
      json.member("part", places.contains { $0.state > 0 } ? places.map { Int($0.state) } : [Int]())
      json.array("time") { json in
        for time in times { if let time { json.value(time - firstDay * day) } else { json.null() } }
      }
    }
    let clock = ClockWords(symbols)
    var seen: Set<Int64> = []
    json.object("dates") { json in
      for (record, time) in zip(run.steps, times) {
        guard let time, case let number = (time - firstDay * day) / day, seen.insert(number).inserted,
          let date = record.event.time.value.flatMap(clock.date)
        else { continue }
        json.key(text: String(number))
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
    case .troubleReported: .trouble
    default: record.isElection ? .role : .plain
    }
  }

  /// One bit for each field of `StateData` that the event changed to a known value.
  private func changes(_ record: ViewerRun.Record) -> Int {
    let (before, after) = (record.before, record.after)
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
      json.optional(state.isSilent ? "silent" : DrawnRole(view).word)
      json.numeral(view.term.informative?.rawValue)
      json.optional(view.votedFor.value.map { vote in vote.map { words.sentences.name($0) } ?? "none" })
      json.numeral(view.lastLogIndex.informative?.rawValue)
      json.numeral(view.lastLogTerm.value?.rawValue)
      json.numeral(view.commitIndex.informative?.rawValue)
      json.value(
        Self.bits([
          false, !view.term.isExact, false, !view.lastLogIndex.isExact, false, !view.commitIndex.isExact,
        ]))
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
      for one in states.resumptions { json.row([lane(one.server), one.step, one.state, one.log]) }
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
        let (from, to) = (lane(message.source), lane(message.destination.value))
        guard from != to else { return }
        json.row([
          from, to, sent ?? -1, ended ?? -1, fate.rawValue, message.body.isResponse ? 1 : 0,
          texts.number(words.labels.label(message)), texts.number(words.route(message)),
        ])
      }
      for (step, record) in run.steps.enumerated() {
        let (event, sent) = (record.event, run.departures[step])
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
    }
  }
}
