import TraceFormat

/// The wrong step of a trace, its damage, and all steps that support them.
///
/// The slice is computed, not searched for. `SliceSearch` adds to it only if its check does not show the same failure
/// (`Documentation/Contributing/Decisions/0009`).
struct Slice {
  let trace: RecordedTrace
  let states: OriginalStates
  let supports: LineSupports
  let summaries: Summaries
  /// The lines that reports and pictures show, at which every server's state must be current.
  let storyPlaces: Set<Int>
  let places: Set<Int>
  let wrongPlaces: [Int]
  /// All lines of the original's story, including those that only show a state or rule out a habit.
  let citedPlaces: [Int]
  let writesSummaries: Bool
  /// Whether the wrong step needs the state of every server, even of one that takes no step.
  let countsServers: Bool
  /// For each server, the lines that give its name.
  let namings: [ServerID: [Int]]

  /// - Parameter states: those of the trace as it was recorded, even if `trace` claims less.
  init(
    of trace: RecordedTrace, _ failure: KeptFailure, _ states: OriginalStates, _ report: CheckReport,
    writesSummaries: Bool, _ symbols: TraceSymbols
  ) {
    let supports = LineSupports(trace, in: failure.group, states, symbols)
    self.trace = trace
    self.states = states
    self.supports = supports
    summaries = Summaries(
      trace: trace, states: states, changes: report.recording.changes,
      recordsTerms: supports.steps.recordsTerms,
      recordsCommits: trace.lines.contains { $0.event.kind.name == .committed })
    self.writesSummaries = writesSummaries
    countsServers = failure.countsServers
    wrongPlaces = failure.wrongLines.flatMap(supports.places)
    let told = failure.storyLines.flatMap(supports.places)
    let answers = Set(report.faultySteps.flatMap(\.circumstances.answers).map(\.line))
    citedPlaces = told + trace.lines.indices.filter { answers.contains(trace.lines[$0].event.position) }
    let decisive = writesSummaries ? failure.decisiveLines.flatMap(supports.places) : told
    // A read is wrong only beside every write that could explain it.
    let history = failure.damage.flatMap { HistoryMinimization(trace, symbols: symbols, target: $0) }
    let operations = history?.run(report) { _ in true }?.result.lines.map(\.event.line) ?? []
    let origins = (failure.origins(supports.steps) + operations).flatMap(supports.places)
    storyPlaces = Set(decisive + origins)
    let replies = failure.acceptingLines.flatMap(supports.places).compactMap { place in
      states.histories.lines(after: place).first { trace.lines[$0].event.answers(trace.lines[place].event) }
    }
    let decisions = decisive + replies + decisive.compactMap(supports.learnedCommit)
    places = supports.closure(of: storyPlaces.union(decisions + decisions.flatMap(supports.needs)))
    let naming = trace.lines.indices.filter { place in
      guard case .serverNamed(let name) = trace.lines[place].event.kind else { return false }
      return symbols[name] == symbols.displayName(trace.lines[place].event.server)
    }
    namings = Dictionary(grouping: naming) { trace.lines[$0].event.server }
  }

  /// The cited lines, and those of the same servers within a distance of some others.
  ///
  /// - Parameter includesPeers: whether the nearby lines of other servers count too.
  func surroundings(of centers: some Sequence<Int>, within distance: Int, includesPeers: Bool) -> [Int] {
    var isNear = [Bool](repeating: false, count: trace.lines.count)
    for place in citedPlaces { isNear[place] = true }
    for place in centers {
      for other in states.histories.lines(before: place).suffix(distance) { isNear[other] = true }
      for other in states.histories.lines(after: place).prefix(distance) { isNear[other] = true }
      guard includesPeers else { continue }
      for other in (place - distance..<place + distance + 1).clamped(to: isNear.indices) {
        isNear[other] = true
      }
    }
    return isNear.indices.filter { isNear[$0] && !places.contains($0) }
  }
}

extension TraceEvent {
  /// Whether this line sends a reply of the kind, and to the server, that a received request asks for.
  fileprivate func answers(_ other: TraceEvent) -> Bool {
    guard case .messageSent(let reply) = kind, case .messageReceived(let request) = other.kind else {
      return false
    }
    return reply.body.type == request.body.replyType && reply.destination == .known(request.source)
  }
}
