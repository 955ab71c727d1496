package import TraceEvents

/// The records of each server that only repeat its state.
///
/// They are no events, because no rule learns anything from them. But they show that a server keeps taking steps.
package struct RepeatedRecords: Hashable, Sendable {
  /// Those of one server.
  package struct Series: Hashable, Sendable {
    private static let maximum = 256
    private static let recentCount = 64

    /// The latest lines and ever fewer of the earlier ones, in order and with their times.
    package private(set) var lines: [SourcePosition] = []
    /// The place of each of those among all repetitions.
    package private(set) var numbers: [Int] = []
    package private(set) var countInTermZero = 0

    fileprivate mutating func add(_ line: SourcePosition, isInTermZero: Bool) {
      if lines.count >= Self.maximum { thin() }
      lines.append(line)
      numbers.append((numbers.last ?? 0) + 1)
      if isInTermZero { countInTermZero += 1 }
    }

    /// Keeps the recent lines, and earlier ones at distances of a quarter of their age.
    private mutating func thin() {
      let latest = numbers[numbers.count - 1]
      var kept = [0]
      for i in numbers.indices.dropFirst() {
        let age = latest - numbers[i]
        let distance = numbers[i] - numbers[kept[kept.count - 1]]
        if age < Self.recentCount || distance >= age / 4 { kept.append(i) }
      }
      lines = kept.map { lines[$0] }
      numbers = kept.map { numbers[$0] }
    }
  }

  package private(set) var series: [GroupID: [ServerID: Series]] = [:]

  /// Notes the line of an event that is left out.
  package mutating func add(_ event: TraceEvent, isInTermZero: Bool) {
    var line = event.position
    line.time = event.time.value
    series[event.group, default: [:]][event.server, default: Series()].add(line, isInTermZero: isInTermZero)
  }
}
