// TraceEvents is the vocabulary that the other targets share, and it depends on nothing. Readers create
// `TraceEvent` values, and every analysis consumes them. Start with that type, then read `EventKind` (what
// happened), `Observation` (what the line shows of its server), `SourceDialect` (what a source promises about
// its lines) and `TraceSymbols` (the names behind an event's numbers).

/// One event of a trace: its server, its line, what happened, and what it shows of the server's state.
///
/// An event is cheap to copy. Setting its `kind`, `observation` or `clock` allocates memory.
public struct TraceEvent: Hashable, Sendable {
  public var group: GroupID
  public var server: ServerID
  public var position: SourcePosition
  public var time: Observed<WallTime>
  /// The steps that the process logs without exception, from this line until it ends.
  ///
  /// The declaration belongs to a line because a line reveals the log level and the version of its process.
  package var alwaysLogs = LoggedSteps()
  /// The removed steps that this observation stands for; nil unless it is a summary in an excerpt.
  package var summarizes: RemovedSteps?
  /// `kind.name`, which is cheaper to test than `kind`, because matching a kind copies its values.
  package private(set) var name: EventName
  /// The type of the message that is sent, received, dropped or duplicated; cheap to test, like `name`.
  package private(set) var messageType: MessageType?
  /// The steps since the server's previous line that changed nothing and have no line; larger counts are cut.
  package var skippedSteps: UInt16 = 0
  private var rpcNumber = UInt32.max
  @usableFromInline var content: EventContent
  /// The scope of the event, if lines do not prove that it belongs with the other events of its group.
  package var scope: GroupID?

  /// The scope of an event that can be compared with no other.
  package static let noScope = GroupID(.max)

  /// The number that a request shares with its response in the lines of this server; only its low 31 bits are kept.
  package var rpc: UInt64? {
    get { rpcNumber == .max ? nil : UInt64(rpcNumber) }
    set { rpcNumber = newValue.map { UInt32($0 & 0x7fff_ffff) } ?? .max }
  }

  public var kind: EventKind {
    @inlinable @inline(__always) get { content.kind }
    set { setContent(newValue, content.observation, content.extras) }
  }

  public var observation: Observation {
    @inlinable @inline(__always) get { content.observation }
    set { content = EventContent(content.kind, newValue, content.extras) }
  }

  package var clock: Observed<VectorClock> {
    get { content.extras?.clock ?? .unknown }
    set { setExtras(clock: newValue, volatileState, observedLog) }
  }

  /// What a leader or a candidate knows about the other servers after the event; nil if the event does not show it.
  package var volatileState: VolatileState? {
    get { content.extras?.volatileState }
    set { setExtras(clock: clock, newValue, observedLog) }
  }

  /// The server's log at `observation.moment`; nil if the event does not list it.
  package var observedLog: ObservedLog? {
    get { content.extras?.observedLog }
    set { setExtras(clock: clock, volatileState, newValue) }
  }

  /// Replaces what the event shows at the cost of setting one property.
  package mutating func show(_ kind: EventKind, _ observation: Observation, log: ObservedLog?) {
    setContent(kind, observation, EventContent.Extras.make(clock: clock, volatileState, log))
  }

  private mutating func setContent(
    _ kind: EventKind, _ observation: Observation, _ extras: EventContent.Extras?
  ) {
    name = kind.name
    messageType = kind.message?.body.type
    content = EventContent(kind, observation, extras)
  }

  private mutating func setExtras(clock: Observed<VectorClock>, _ state: VolatileState?, _ log: ObservedLog?)
  {
    content = EventContent(kind, observation, EventContent.Extras.make(clock: clock, state, log))
  }

  public init(
    group: GroupID = GroupID(0), server: ServerID, position: SourcePosition, kind: EventKind,
    observation: Observation = Observation(), time: Observed<WallTime> = .unknown
  ) {
    self.init(
      group: group, server: server, position: position, kind: kind, observation: observation, time: time,
      clock: .unknown)
  }

  package init(
    group: GroupID = GroupID(0), server: ServerID, position: SourcePosition, kind: EventKind,
    observation: Observation = Observation(), time: Observed<WallTime> = .unknown,
    clock: Observed<VectorClock>
  ) {
    self.group = group
    self.server = server
    self.position = position
    self.time = time
    name = kind.name
    messageType = kind.message?.body.type
    content = EventContent(kind, observation, EventContent.Extras.make(clock: clock, nil, nil))
  }
}
