import TraceEvents

/// Finds the passages that were pasted from one file of an input into another.
///
/// Such a passage is in both files, timestamps included. It is in the order of time in its own file, and breaks that order in
/// the other. Files that merely overlap have it in order in both, and are left to `FileSeams`.
package enum PastedPassages {
  /// Each file is compared with all others.
  private static let fileMaximum = 64

  fileprivate typealias Line = (time: Int64, fingerprint: UInt64)

  private struct Place {
    let file: Int
    let line: Int
  }

  /// Makes each reader drop the lines that belong to another; call it before their order is restored, which a passage would mislead.
  ///
  /// - Parameter examine: starts the examination of the file with this index, and of some after it.
  package static func drop(from files: [LineReader], examine: (Int) -> Void) {
    guard 2...fileMaximum ~= files.count else { return }
    let logs = files.indices.map { number -> [Line] in
      examine(number)
      guard let result = files[number].examination?.result(), result.timed.logCount == 1,
        !result.plan.reversesInput
      else {
        return []
      }
      return result.timed.lines.compactMap { line in line.time.map { ($0, line.fingerprint) } }
    }
    // A passage begins or ends at a step back or at an end of its file, so only the lines there are looked up.
    let edges = logs.map { log in
      log.indices.filter {
        $0 == 0 || $0 == log.count - 1 || log[$0].time < log[$0 - 1].time || log[$0 + 1].time < log[$0].time
      }
    }
    var places: [UInt64: [Place]] = [:]
    for (log, own) in zip(logs, edges) {
      for line in own { places[log[line].fingerprint] = [] }
    }
    for (file, log) in logs.enumerated() {
      for (number, line) in log.enumerated() where places[line.fingerprint]?.count ?? .max < fileMaximum {
        places[line.fingerprint]?.append(Place(file: file, line: number))
      }
    }
    for (file, log) in logs.enumerated() {
      var foreign: Set<UInt64> = []
      // By the other file and the distance between the equal lines.
      var compared: [[Int]: Range<Int>] = [:]
      for line in edges[file] {
        for other in places[log[line].fingerprint] ?? [] where other.file != file {
          let key = [other.file, other.line - line]
          guard compared[key]?.contains(line) != true else { continue }
          let passage = Passage(around: line, of: log, other.line, of: logs[other.file])
          compared[key] = passage.lines
          if passage.isForeign { foreign.formUnion(log[passage.lines].map(\.fingerprint)) }
        }
      }
      if !foreign.isEmpty, let clock = files[file].examination?.clock {
        files[file].dropCopies(of: foreign, by: clock)
      }
    }
  }
}

/// The equal lines around two equal ones of different logs.
private struct Passage {
  /// Threads log up to this many nanoseconds out of order.
  private static let jitter: Int64 = 50_000_000

  /// In the first log.
  let lines: Range<Int>
  private let log: [PastedPassages.Line]
  /// Whether the logs also share most lines beside it, as two copies of one log do.
  private let sharesNeighbours: Bool
  /// At its start and at its end, the step in time from one line to the next in both logs; nil at an end of a log.
  private let steps: [(own: Int64?, other: Int64?)]

  init(around line: Int, of log: [PastedPassages.Line], _ otherLine: Int, of other: [PastedPassages.Line]) {
    let shift = otherLine - line
    func isEqual(_ i: Int) -> Bool {
      log.indices.contains(i) && other.indices.contains(i + shift)
        && log[i].fingerprint == other[i + shift].fingerprint
    }
    func step(to i: Int, in log: [PastedPassages.Line]) -> Int64? {
      i > 0 && i < log.count ? 0 &- log[i].time.stepBack(from: log[i - 1].time) : nil
    }
    var start = line
    var end = line + 1
    while isEqual(start - 1) { start -= 1 }
    while isEqual(end) { end += 1 }
    lines = start..<end
    self.log = log
    func neighbours(_ run: Range<Int>, in log: [PastedPassages.Line], count: Int) -> [UInt64] {
      (log[..<run.lowerBound].suffix(count) + log[run.upperBound...].prefix(count)).map(\.fingerprint)
    }
    let others = neighbours(start + shift..<end + shift, in: other, count: 64)
    let own = neighbours(start..<end, in: log, count: 8)
    // Two servers that lose the same peer may log a few equal lines in the same milliseconds.
    sharesNeighbours = 2 * own.count(where: others.contains) > own.count
    steps = [start, end].map { (step(to: $0, in: log), step(to: $0 + shift, in: other)) }
  }

  /// Two servers can log the same lines within the same seconds, but hardly with the same fractions.
  private var isDistinctive: Bool {
    log[lines].contains { $0.time % (lines.count > 1 ? .second : 1_000_000) != 0 }
      || lines.count >= 8 && steps.contains { $0.own ?? 0 < -.second }
  }

  /// Whether it is out of place in the first log, and not in the other.
  var isForeign: Bool {
    func fallsFurther(_ a: Int64?, than b: Int64?) -> Bool { a ?? 0 < min(b ?? 0, 0) &- Self.jitter }
    let fallsOnlyInOther = steps.contains {
      fallsFurther($0.other, than: nil) && !fallsFurther($0.own, than: nil)
    }
    guard isDistinctive, !sharesNeighbours, !fallsOnlyInOther else {
      return false
    }
    if steps.contains(where: { fallsFurther($0.own, than: $0.other) }) { return true }
    // Two quiet servers may begin with the same routine lines.
    if steps[0].own == nil, steps[0].other == nil, steps[1].own.mayBeAtLeast(0) { return false }
    // At an end of the first log it may keep the order by chance, but it is further from its neighbour there.
    return [(steps[0], steps[1]), (steps[1], steps[0])].contains { outer, inner in
      guard outer.own == nil, let own = inner.own, let other = inner.other, lines.count > 1 else {
        return false
      }
      return other >= 0 && (own < 0 || own > other &+ (outer.other == nil ? .second : Self.jitter))
    }
  }
}
