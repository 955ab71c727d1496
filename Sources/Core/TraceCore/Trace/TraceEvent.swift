// TraceCore is the vocabulary that the other targets share, and it depends on nothing. Readers create
// `TraceEvent` values, and every analysis consumes them. Start with that type, then read `EventKind` (what
// happened), `Observation` (what the line shows of its server), `SourceDialect` (what a source promises about
// its lines) and `TraceSymbols` (the names behind an event's numbers).

/// One event of a trace: its server, its line, what happened, and what it shows of the server's state.
public struct TraceEvent: Hashable, Sendable {
  public var group: GroupID
  public var server: ServerID
  public var position: SourcePosition
  public var kind: EventKind
  public var observation: Observation
  public var time: Observed<WallTime>
  public var clock: Observed<VectorClock>
  /// The steps that the process logs without exception, from this line until it ends.
  ///
  /// The declaration belongs to a line because a line reveals the log level and the version of its process.
  public var alwaysLogs = LoggedSteps()
  /// The removed steps that this observation stands for; nil unless it is a summary in an excerpt.
  package var summarizes: RemovedSteps?
  private var rpcNumber = UInt32.max
  private var boxedState: Box?
  /// The scope of the event, if lines do not prove that it belongs with the other events of its group.
  package var scope: GroupID?

  /// The scope of an event that can be compared with no other.
  package static let noScope = GroupID(.max)

  /// The number that a request shares with its response in the lines of this server; only its low 31 bits are kept.
  package var rpc: UInt64? {
    get { rpcNumber == .max ? nil : UInt64(rpcNumber) }
    set { rpcNumber = newValue.map { UInt32($0 & 0x7fff_ffff) } ?? .max }
  }

  /// Keeps rare, large values out of line, because every event is copied many times.
  private enum Box: Hashable, Sendable {
    indirect case state(VolatileState?, ObservedLog?)

    /// Nil if both are absent, so that equal events have equal boxes.
    init?(_ state: VolatileState?, _ log: ObservedLog?) {
      guard state != nil || log != nil else { return nil }
      self = .state(state, log)
    }
  }

  /// What a leader or a candidate knows about the other servers after the event; nil if the event does not show it.
  public var volatileState: VolatileState? {
    get { if case .state(let state, _)? = boxedState { state } else { nil } }
    set { boxedState = Box(newValue, observedLog) }
  }

  /// The server's log at `observation.moment`; nil if the event does not list it.
  package var observedLog: ObservedLog? {
    get { if case .state(_, let log)? = boxedState { log } else { nil } }
    set { boxedState = Box(volatileState, newValue) }
  }

  public init(
    group: GroupID = GroupID(0), server: ServerID, position: SourcePosition, kind: EventKind,
    observation: Observation = Observation(), time: Observed<WallTime> = .unknown,
    clock: Observed<VectorClock> = .unknown
  ) {
    self.group = group
    self.server = server
    self.position = position
    self.kind = kind
    self.observation = observation
    self.time = time
    self.clock = clock
  }
}
