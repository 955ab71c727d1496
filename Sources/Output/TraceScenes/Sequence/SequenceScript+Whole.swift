import RaftTraceChecker
import TraceFormat

/// Scripts that draw every step of a stretch: a causal past, a window, or a whole run.
extension SequenceScript {
  /// More events than this are not expected to fold into a story's rows.
  static let pastMaximum = 1_000

  /// The story with all that its steps depend on, or a correct run as a whole; nil if that does not fit.
  ///
  /// - Parameter isNeeded: narrows the past further.
  func withCausalPast(where isNeeded: (SelectedEvent) -> Bool = { _ in true }) -> SequenceScript? {
    let isCorrect = beats.all.allSatisfy { $0.part == .origin }
    guard let end = isCorrect ? ordered.events.indices.last : beats.all.map(\.place).max(),
      end < Self.pastMaximum,
      ordered.events[..<end].allSatisfy({ $0.knownUntil == nil })
    else { return nil }

    let past = isCorrect ? Array(0...end) : ordered.causalPast(of: beats.all.map(\.place))
    let ends = past.filter { isNeeded(ordered.events[$0]) }.flatMap {
      [$0] + ordered.pairing.departures[$0].asList
    }
    let drawn = exchanged.union(ends)
    let signs = Set(beats.all.map(\.place)).subtracting(drawn)
    let whole = SequenceScript(
      beats, in: ordered, showing: drawn.union(signs), signs: signs, isBrief: true, sentences)
    return whole.rowCount <= Self.rowMaximum ? whole : nil
  }
}

extension OrderedEvents {
  /// The places on which these depend, without the requests that do not arrive among them.
  ///
  /// If no message is seen at both ends, any earlier event may be a cause.
  fileprivate func causalPast(of ends: [Int]) -> [Int] {
    let earlier = 0...(ends.max() ?? 0)
    guard earlier.contains(where: { message(at: $0) != nil && pairing.departures[$0] != nil }) else {
      return Array(earlier)
    }
    let links = CausalLinks(events, pairing: pairing)
    var reach: [ServerID: Int] = [:]
    func include(_ places: [Int]) {
      for place in places {
        reach[events[place].event.server] = max(place, reach[events[place].event.server] ?? 0)
      }
    }
    include(ends)
    var past: Set<Int> = []
    for place in earlier.reversed() where place <= reach[events[place].event.server] ?? -1 {
      let isRequest = events[place].event.departingMessage?.body.isResponse == false
      let isUnheard = isRequest && pairing.arrivals[place].map(past.contains) != true
      guard !isUnheard, events[place].event.kind.name != .messageDropped else { continue }
      past.insert(place)
      include(links.predecessors[place] + links.votesOfElection[place])
    }
    return past.sorted()
  }
}
