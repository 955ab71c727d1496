package import TraceEvents

/// How two traces compare.
package struct ComparisonReport: Sendable {
  package enum Verdict: String, Sendable {
    /// No server differs, in what was compared.
    case same
    case differ
    /// There was nothing that both traces show.
    case notComparable
  }

  package internal(set) var verdict: Verdict = .notComparable
  /// All servers of both sides, in the natural order of their names.
  package internal(set) var servers: [ServerComparison] = []
  /// The indices in `servers` of the divergences that no other is known to precede.
  ///
  /// No message orders them, so they are sorted by term and index; see `DivergenceOrder`.
  package internal(set) var first: [Int] = []
  /// The number of events of each side, and how many of them exceeded the memory limit.
  package internal(set) var eventCount = Sides(a: 0, b: 0)
  package internal(set) var eventsWithoutRoom = Sides(a: 0, b: 0)
  /// What was not compared, because one side alone shows it or because the user said so.
  package internal(set) var leftOut: [LeftOut] = []
  /// The fields that only one side shows anywhere, by their names.
  package internal(set) var ownFields = Sides<[String]>(a: [], b: [])
  /// The fields that both sides show, but not in each pair of equal events; empty if the sides differ.
  package internal(set) var partlyComparedFields: [String] = []
  /// The fields that a side shows, and that the user has left out.
  package internal(set) var ignoredFields: [String] = []
  /// The compared kinds of events that only one side shows; the other source may be unable to show them.
  package internal(set) var ownEvents = Sides<[EventName]>(a: [], b: [])
  package internal(set) var payloadsAreCompared = false
  /// Whether both sides show payloads, or other values that each run generates.
  package internal(set) var payloadsAreShown = false
  /// Whether servers without a common name were paired in the order of their names.
  package internal(set) var isPairedByOrder = false

  package init() {}

  /// Events of one kind at one server that were not compared line by line.
  package struct LeftOut: Hashable, Sendable {
    package enum Reason: String, Sendable {
      /// The other side shows none of these at this server.
      case onlyOneSide
      /// The other side shows only their results, in its states, and those were compared.
      case shownByStates
      case ignored
    }

    package var reason: Reason
    package var event: EventName
    /// The number of the server in `servers`.
    package var server: Int
    package var count: Sides<Int>
  }

  /// The indices in `servers` of the servers that diverge.
  package var divergences: [Int] { servers.indices.filter { servers[$0].divergence != nil } }
}
