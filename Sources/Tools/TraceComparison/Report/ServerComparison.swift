package import TraceEvents

/// How the events of one server compare.
package struct ServerComparison: Sendable {
  /// The server of each side; nil where a side has none.
  package internal(set) var server: Sides<ServerID?>
  package internal(set) var group: Sides<GroupID?>
  /// The number of events of each side that were compared.
  package internal(set) var eventCount: Sides<Int>
  /// The number of leading events that are equal on both sides.
  package internal(set) var equalCount = 0
  /// The last of these lines on each side.
  package internal(set) var lastEqual: Sides<SourcePosition>?
  /// Where the sides first differ; nil where they never do.
  package internal(set) var divergence: ServerDivergence? {
    get { divergences.first }
    set { divergences = newValue.map { [$0] } ?? [] }
  }
  /// It has at most one element, which is large; most servers of a fleet have none.
  private var divergences: [ServerDivergence] = []
  /// The first few differing ranges, in order.
  package internal(set) var stretches: [DifferingStretch] = []
  package internal(set) var stretchCount = 0
  /// The number of each side's events in all differing ranges.
  package internal(set) var ownCount = Sides(a: 0, b: 0)
  /// Whether a side exceeded the memory limit, so that its end is unknown.
  package internal(set) var isCut = Sides(a: false, b: false)

  init(server: Sides<ServerID?>, group: Sides<GroupID?>, eventCount: Sides<Int>) {
    self.server = server
    self.group = group
    self.eventCount = eventCount
  }

  /// Whether the sides differ only in that one ends where the other continues.
  var isEndOfOneSide: Bool { divergence.map { $0.event.a == nil || $0.event.b == nil } ?? false }

  /// The maximum number of differing ranges kept per server.
  package static let stretchMaximum = 100
}

/// A range of events in which A and B differ; one side may be empty.
package struct DifferingStretch: Sendable {
  /// The number of events of each side; 0 if a side has none here.
  package internal(set) var count: Sides<Int>
  /// The first event of each side; `last` is the position of the last one.
  package internal(set) var first: Sides<TraceEvent?>
  package internal(set) var last: Sides<SourcePosition?>
  /// The number of equal events after them, up to the next differing range or the end.
  package internal(set) var equalBehind: Int
  /// The first line of these on each side.
  package internal(set) var resumesAt: Sides<SourcePosition>?
  /// Whether the sides are equal from there to the end.
  package internal(set) var isLast: Bool
}

/// The first event at which the two sides of a server differ.
package struct ServerDivergence: Sendable {
  /// What each side shows; nil where it has ended.
  package internal(set) var event: Sides<TraceEvent?>
  /// The fields in which two events of one kind differ, with the values of both sides.
  package internal(set) var fields: [FieldDifference]
  /// The server's state on each side before this event; `state` includes the event.
  package internal(set) var stateBefore: Sides<ComparedState>
  package internal(set) var state: Sides<ComparedState>
  /// The columns of the state that both sides know and that differ.
  package internal(set) var differingColumns: [ComparedColumn]
  /// The logical time: the lower term and index of the two sides.
  package internal(set) var time: LogicalTime
  /// Whether a message shows that another server's divergence came first.
  package internal(set) var isCaused = false
}

/// A column of a server's state.
package enum ComparedColumn: String, CaseIterable, Sendable {
  case role, term, votedFor, leader, log, commitIndex
}

/// A field of an event, and what each side shows in it.
package struct FieldDifference: Sendable {
  package let field: ComparedField
  package let values: Sides<ComparedValue>
}

/// A term and an index, the only clock that runs of Raft have in common; unknown values sort last.
package struct LogicalTime: Hashable, Comparable, Sendable {
  package let term: Observed<Term>
  package let index: Observed<LogIndex>

  package static func < (a: LogicalTime, b: LogicalTime) -> Bool {
    let left = a.term.value ?? Term(.max)
    let right = b.term.value ?? Term(.max)
    if left != right { return left < right }
    return (a.index.value ?? LogIndex(.max)) < (b.index.value ?? LogIndex(.max))
  }
}
