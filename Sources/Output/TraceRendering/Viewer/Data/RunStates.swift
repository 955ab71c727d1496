import RaftTraceChecker
import TraceFormat

/// The state and the log of a step's server after each step of a run.
struct RunStates {
  struct State: Hashable {
    var view = ShownState()
    /// What is shown in place of the role.
    var condition: ServerCondition?
    /// False if a specification has no vote, which `view` would infer from the role.
    var hasVote = true
  }

  /// A log as two `SharedLists` versions, each a last node and a length: runs of one term, and payloads.
  struct Log: Hashable {
    var segment = -1
    var segmentCount = 0
    var payload = -1
    var payloadCount = 0
    var end: Observed<LogIndex> = .unknown
    var snapshot: Observed<LogIndex> = .unknown
  }

  /// A change of a server's state that none of its kept events causes, for example after omitted events.
  struct Resumption {
    var server: ServerID
    var step: Int
    var state: Int
    var log: Int
  }

  /// What is known of one server after its latest kept step.
  private struct Track {
    var lastStep: Int?
    var eventCount = 0
    var log = ShownLog()
    var segments = SharedLists<ShownLog.Run>.Version()
    var payloads = SharedLists<LogEntry>.Version()
  }

  /// The first state and the first log are unknown in every field.
  private(set) var states = NumberedValues<State>()
  private(set) var logs = NumberedValues<Log>()
  private(set) var segments = SharedLists<ShownLog.Run>()
  private(set) var payloads = SharedLists<LogEntry>()
  private(set) var stateOfStep: [Int] = []
  private(set) var logOfStep: [Int] = []
  private(set) var resumptions: [Resumption] = []

  /// - Parameter finalStates: each server's state after its last event, kept or not.
  init(_ run: ViewerRun, finalStates: [(server: ServerID, state: ViewerRecording.LaneState)]) {
    _ = states.number(State())
    _ = logs.number(Log())
    if let behavior = run.behavior {
      copy(run.states, of: behavior.servers)
      return
    }
    var tracks: [ServerID: Track] = [:]
    for (step, record) in run.steps.enumerated() {
      let server = record.event.server
      var track = tracks.removeValue(forKey: server) ?? Track()
      if let log = record.logBefore { track.log = log }
      // Unequal counts mean that events of this server were omitted since its previous step.
      if record.laneOrdinal != track.eventCount {
        resume(server, &track, as: State(view: record.before), by: step, run)
      }
      track.log = record.logAfter
      stateOfStep.append(states.number(State(view: record.after)))
      logOfStep.append(numberLog(&track))
      track.lastStep = step
      track.eventCount = record.laneOrdinal + 1
      tracks[server] = track
    }
    for (server, state) in finalStates where state.eventCount != tracks[server]?.eventCount {
      var track = tracks[server] ?? Track()
      track.log = state.log
      resume(server, &track, as: State(view: state.view), by: run.steps.count, run)
    }
    let ended = finalStates.filter { $0.state.eventCount == tracks[$0.server]?.eventCount }.map(\.server)
    addConditions(run, ended: Set(ended))
  }

  /// Takes every server's values from the states of a model checker.
  private mutating func copy(_ steps: [DrawnStep], of servers: [ServerID]) {
    var tracks = servers.map { _ in Track() }
    var shown = servers.map { _ in (state: 0, log: 0) }
    for (step, drawn) in steps.enumerated() {
      var own = (state: 0, log: 0)
      for (i, server) in servers.enumerated() {
        let hasVote = drawn.state[server]?.observation.votedFor.isKnown == true
        tracks[i].log = drawn.log(of: server)
        let now = (
          state: states.number(State(view: drawn.view(of: server), hasVote: hasVote)),
          log: numberLog(&tracks[i])
        )
        if server == drawn.event.server {
          own = now
        } else if now != shown[i] {
          resumptions.append(Resumption(server: server, step: step, state: now.state, log: now.log))
        }
        shown[i] = now
      }
      stateOfStep.append(own.state)
      logOfStep.append(own.log)
    }
  }

  /// Gives each state the condition of its server, and adds a resumption wherever that changes between the server's steps.
  ///
  /// - Parameter ended: the servers whose last event is kept.
  private mutating func addConditions(_ run: ViewerRun, ended: Set<ServerID>) {
    var sequels = [SelectedEvent.Sequel](repeating: .more, count: run.steps.count)
    var following: [ServerID: Int] = [:]
    for (step, record) in run.steps.enumerated().reversed() {
      let next = following.updateValue(step, forKey: record.event.server).map { run.steps[$0] }
      let restarts = next?.isRestart == true && next?.laneOrdinal == record.laneOrdinal + 1
      let isLast = next == nil && ended.contains(record.event.server)
      if !record.isComplete { sequels[step] = restarts ? .restart : isLast ? .nothing : .more }
    }
    let changes = run.conditions.changes(along: run.steps.map(\.selected)) { sequels[$0] }
    let afterCuts = Dictionary(grouping: resumptions, by: \.step)
    resumptions = []
    var latest: [ServerID: (state: Int, log: Int)] = [:]
    var conditions: [ServerID: ServerCondition] = [:]
    func shown(_ server: ServerID, isAtOwnStep: Bool = false) -> Int {
      let number = latest[server]?.state ?? 0
      guard let condition = conditions[server] else { return number }
      let view = states.values[number].view
      let isSilent = !isAtOwnStep && condition.state.isUnknown
      return states.number(State(view: isSilent ? view.afterUnseenSteps : view, condition: condition))
    }
    func resume(_ server: ServerID, at step: Int) {
      let state = shown(server)
      resumptions.append(Resumption(server: server, step: step, state: state, log: latest[server]?.log ?? 0))
    }
    for step in changes.indices {
      let server = step < run.steps.count ? run.steps[step].event.server : nil
      for resumption in afterCuts[step] ?? [] {
        latest[resumption.server] = (resumption.state, resumption.log)
        resume(resumption.server, at: step)
      }
      for change in changes[step] {
        conditions[change.server] = change.condition
        if !change.isAtRow || change.server != server { resume(change.server, at: step) }
      }
      guard let server else { break }
      latest[server] = (stateOfStep[step], logOfStep[step])
      let state = shown(server, isAtOwnStep: true)
      stateOfStep[step] = state
    }
  }

  /// Records that the server's state is unknown from the first cut after its last step, and known again from the last cut.
  private mutating func resume(
    _ server: ServerID, _ track: inout Track, as resumed: State, by step: Int, _ run: ViewerRun
  ) {
    let previous = track.lastStep ?? -1
    let cuts = run.cuts.map(\.step).filter { $0 > previous && $0 <= step }
    if cuts.count > 1 { resumptions.append(Resumption(server: server, step: cuts[0], state: 0, log: 0)) }
    let state = states.number(resumed)
    let log = numberLog(&track)
    resumptions.append(
      Resumption(server: server, step: cuts.last ?? (previous < 0 ? 0 : step), state: state, log: log))
  }

  private mutating func numberLog(_ track: inout Track) -> Int {
    let log = track.log
    segments.update(&track.segments, to: log.runs)
    payloads.update(&track.payloads, to: log.entriesWithPayloads)
    return logs.number(
      Log(
        segment: track.segments.head, segmentCount: track.segments.count, payload: track.payloads.head,
        payloadCount: track.payloads.count, end: log.end, snapshot: log.snapshotIndex))
  }
}
