public import TraceCore

/// How the events of one server compare.
public struct ServerComparison: Sendable {
  /// The server of each side; nil where a side has none.
  public internal(set) var server: Sides<ServerID?>
  public internal(set) var group: Sides<GroupID?>
  /// The number of events of each side that were compared.
  public internal(set) var eventCount: Sides<Int>
  /// The number of leading events that are equal on both sides.
  public internal(set) var equalCount = 0
  /// The last of these lines on each side.
  public internal(set) var lastEqual: Sides<SourcePosition>?
  /// Where the sides first differ; nil where they never do.
  public internal(set) var divergence: ServerDivergence? {
    get { divergences.first }
    set { divergences = newValue.map { [$0] } ?? [] }
  }
  /// It has at most one element, which is large; most servers of a fleet have none.
  private var divergences: [ServerDivergence] = []
  /// The first few differing ranges, in order.
  public internal(set) var stretches: [DifferingStretch] = []
  public internal(set) var stretchCount = 0
  /// The number of each side's events in all differing ranges.
  public internal(set) var ownCount = Sides(a: 0, b: 0)
  /// Whether a side exceeded the memory limit, so that its end is unknown.
  public internal(set) var isCut = Sides(a: false, b: false)

  init(server: Sides<ServerID?>, group: Sides<GroupID?>, eventCount: Sides<Int>) {
    self.server = server
    self.group = group
    self.eventCount = eventCount
  }

  /// Whether the sides differ only in that one ends where the other continues.
  var isEndOfOneSide: Bool { divergence.map { $0.event.a == nil || $0.event.b == nil } ?? false }

  /// The maximum number of differing ranges kept per server.
  public static let stretchMaximum = 100
}

/// A range of events in which A and B differ; one side may be empty.
public struct DifferingStretch: Sendable {
  /// The number of events of each side; 0 if a side has none here.
  public internal(set) var count: Sides<Int>
  /// The first event of each side; `last` is the position of the last one.
  public internal(set) var first: Sides<TraceEvent?>
  public internal(set) var last: Sides<SourcePosition?>
  /// The number of equal events after them, up to the next differing range or the end.
  public internal(set) var equalBehind: Int
  /// The first line of these on each side.
  public internal(set) var resumesAt: Sides<SourcePosition>?
  /// Whether the sides are equal from there to the end.
  public internal(set) var isLast: Bool
}

/// The first event at which the two sides of a server differ.
public struct ServerDivergence: Sendable {
  /// What each side shows; nil where it has ended.
  public internal(set) var event: Sides<TraceEvent?>
  /// The fields in which two events of one kind differ, with the values of both sides.
  public internal(set) var fields: [FieldDifference]
  /// The server's state on each side before this event; `state` includes the event.
  public internal(set) var stateBefore: Sides<ComparedState>
  public internal(set) var state: Sides<ComparedState>
  /// The columns of the state that both sides know and that differ.
  public internal(set) var differingColumns: [ComparedColumn]
  /// The logical time: the lower term and index of the two sides.
  public internal(set) var time: LogicalTime
  /// Whether a message shows that another server's divergence came first.
  public internal(set) var isCaused = false
}

/// A column of a server's state.
public enum ComparedColumn: String, CaseIterable, Sendable {
  case role, term, votedFor, leader, log, commitIndex
}

/// A field of an event, and what each side shows in it.
public struct FieldDifference: Sendable {
  public let field: ComparedField
  public let values: Sides<ComparedValue>
}

/// A term and an index, the only clock that runs of Raft have in common; unknown values sort last.
public struct LogicalTime: Hashable, Comparable, Sendable {
  public let term: Observed<Term>
  public let index: Observed<LogIndex>

  public static func < (a: LogicalTime, b: LogicalTime) -> Bool {
    let left = a.term.value ?? Term(.max)
    let right = b.term.value ?? Term(.max)
    if left != right { return left < right }
    return (a.index.value ?? LogIndex(.max)) < (b.index.value ?? LogIndex(.max))
  }
}
