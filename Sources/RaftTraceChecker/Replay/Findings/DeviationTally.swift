/// Collects a replay's deviations: for each rule and dialect parameter, the first lines and the number of all.
struct DeviationTally {
  private struct Entry {
    let rule: Rule
    let parameter: String?
    var lines: [Finding] = []
    var counts: [ServerID: Int] = [:]
    var lastPosition: SourcePosition?
    var hasHarmfulLine = false
  }

  private var entries: [Entry] = []

  /// Counts a line once, however many of its events deviate.
  ///
  /// The first line that may be harmful is always kept, so that a report does not call all lines safe.
  ///
  /// - Parameter parameter: that of the dialect which accepts the line.
  mutating func add(_ line: Finding, at event: TraceEvent, acceptedBy parameter: String? = nil) {
    guard let rule = line.rule else { return }
    let known = entries.firstIndex { $0.rule == rule && $0.parameter == parameter }
    let i = known ?? entries.count
    if known == nil { entries.append(Entry(rule: rule, parameter: parameter)) }
    guard entries[i].lastPosition != event.position else { return }
    entries[i].lastPosition = event.position
    entries[i].counts[event.server, default: 0] += 1
    if line.mayBeHarmful, !entries[i].hasHarmfulLine {
      entries[i].hasHarmfulLine = true
      entries[i].lines = Array(entries[i].lines.prefix(ReplayDeviation.lineMaximum - 1))
    }
    if entries[i].lines.count < ReplayDeviation.lineMaximum { entries[i].lines.append(line) }
  }

  /// The deviations in the order of their first lines.
  ///
  /// - Parameter isExcluded: whether nothing may be concluded from a server's lines.
  func deviations(excluding isExcluded: (ServerID) -> Bool = { _ in false }) -> [ReplayDeviation] {
    entries.compactMap { entry in
      let lines = entry.lines.filter { !isExcluded($0.server) }
      guard !lines.isEmpty else { return nil }
      return ReplayDeviation(
        rule: entry.rule, dialect: entry.parameter.map { "\($0)=true" }, lines: lines,
        count: entry.counts.reduce(0) { isExcluded($1.key) ? $0 : $0 + $1.value })
    }
  }
}
