import TraceFormat

/// The state and the log of a step's server after each step of a run.
struct RunStates {
  struct State: Hashable {
    var view = ServerView()
    /// The values that may have changed since the trace showed them.
    var outdated: Set<StateColumn> = []
    /// Whether the server's next event is a restart, and the trace does not show when it stopped.
    var isSilent = false
  }

  /// A log as two lists of `SharedLists`.
  struct Log: Hashable {
    var segment = -1
    var segmentCount = 0
    var payload = -1
    var payloadCount = 0
    var end: Observed<LogIndex> = .unknown
    var snapshot: Observed<LogIndex> = .unknown
  }

  /// A server's state from a step on, which none of its kept events leads to.
  struct Resumption {
    var server: ServerID
    var step: Int
    var state: Int
    var log: Int
  }

  private struct Track {
    var lastStep: Int?
    var eventCount = 0
    var log = KnownLog()
    var segments = SharedLists<KnownLog.Run>.Version()
    var payloads = SharedLists<LogEntry>.Version()
  }

  /// The first state and the first log are unknown in every field.
  private(set) var states = NumberedValues<State>()
  private(set) var logs = NumberedValues<Log>()
  private(set) var segments = SharedLists<KnownLog.Run>()
  private(set) var payloads = SharedLists<LogEntry>()
  private(set) var stateOfStep: [Int] = []
  private(set) var logOfStep: [Int] = []
  private(set) var resumptions: [Resumption] = []

  /// - Parameter finalStates: each server's state after its last event, kept or not.
  init(_ run: ViewerRun, finalStates: [(server: ServerID, state: ViewerRecording.LaneState)]) {
    _ = states.number(State())
    _ = logs.number(Log())
    var tracks: [ServerID: Track] = [:]
    for (step, record) in run.steps.enumerated() {
      let server = record.event.server
      var track = tracks.removeValue(forKey: server) ?? Track()
      if let log = record.logBefore { track.log = log }
      var before = State(view: record.before, outdated: record.outdated.before)
      if record.laneOrdinal != track.eventCount {
        resume(server, &track, as: before, by: step, run)
      } else if record.isRestart, !record.isComplete, record.before.isUp != .known(false),
        let last = track.lastStep
      {
        before.isSilent = true
        let state = states.number(before)
        resumptions.append(Resumption(server: server, step: last + 1, state: state, log: logOfStep[last]))
      }
      track.log.follow(record.event)
      stateOfStep.append(states.number(State(view: record.after, outdated: record.outdated.after)))
      logOfStep.append(numberLog(&track))
      (track.lastStep, track.eventCount) = (step, record.laneOrdinal + 1)
      tracks[server] = track
    }
    for (server, state) in finalStates where state.eventCount != tracks[server]?.eventCount {
      var track = tracks[server] ?? Track()
      track.log = state.log
      resume(server, &track, as: State(view: state.view, outdated: state.outdated), by: run.steps.count, run)
    }
  }

  /// Records that the server's state is unknown from the first cut after its last step, and known again from the last cut.
  private mutating func resume(
    _ server: ServerID, _ track: inout Track, as resumed: State, by step: Int, _ run: ViewerRun
  ) {
    let previous = track.lastStep ?? -1
    let cuts = run.cuts.map(\.step).filter { $0 > previous && $0 <= step }
    if cuts.count > 1 { resumptions.append(Resumption(server: server, step: cuts[0], state: 0, log: 0)) }
    let (state, log) = (states.number(resumed), numberLog(&track))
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
