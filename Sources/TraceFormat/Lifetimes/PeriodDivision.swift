/// Divides the server logs of one cluster into periods, between which the cluster may have been rebuilt unseen.
///
/// This compares the timestamps of different servers, and so may only put a violation in doubt (law 3). Equal names, IDs and
/// leaders do not remove the doubt, because a rebuild from the same configuration repeats them.
///
/// A violation that needs the logs on both sides of a gap stands in these cases:
///
/// - Other logs cover the time in between. Lines that are no events count too.
/// - The gap is at most 10 seconds, and the later log does not begin with a start that shows neither state nor members.
/// - The survivor of a wipe restarts after the gap in the term in which its earlier log ends.
/// - One log shows a survivor of the other's wipe, their votes agree, and a single offset between the clocks fits their
///   common events.
struct PeriodDivision {
  /// The lines of one server in one file.
  private struct Log {
    var first: ServerLine
    var last: ServerLine
    var times: ClosedRange<Int64>
    var mayBeginEmpty: Bool
  }

  /// The nanoseconds by which excerpts of one incident may miss each other, unless the later one begins with a blank start.
  private static let slack: Int64 = 10_000_000_000

  /// The first and the last line of each server log.
  let logEnds: [SourcePosition]
  let symbols: TraceSymbols

  /// The periods in order; empty if all logs belong together.
  ///
  /// - Parameter links: the pairs of lines whose logs belong together, whatever the offset between their clocks.
  func periods(of spans: [ServerSpan], links: [Survivor]) -> [LogPeriods.Period] {
    var periods: [LogPeriods.Period] = []
    for log in logs(spans) {
      guard var period = periods.last, case let end = period.times.upperBound,
        Int128(log.times.lowerBound) - Int128(end)
          <= Int128(log.mayBeginEmpty ? WallTime(nanoseconds: end).uncertainty : Self.slack)
      else {
        periods.append(.init(from: log.first, to: log.last, times: log.times, lifetime: periods.count))
        continue
      }
      period.servers = (period.servers + [log.first.server]).uniqued
      if log.times.upperBound > end {
        period.last = log.last
        period.times = period.times.lowerBound...log.times.upperBound
      }
      periods[periods.count - 1] = period
    }
    var sets = DisjointSets(count: periods.count)
    for link in links {
      guard let a = periods.firstIndex(where: { $0.contains(link.restart) }),
        let b = periods.firstIndex(where: { $0.contains(link.line) })
      else { continue }
      sets.unite(a, b)
    }
    for i in periods.indices { periods[i].lifetime = sets.root(of: i) }
    return periods.allSatisfy { $0.lifetime == periods[0].lifetime } ? [] : periods
  }

  /// The logs that have timestamps, by their beginnings.
  private func logs(_ spans: [ServerSpan]) -> [Log] {
    let files = Dictionary(grouping: spans.filter { !$0.isDurable && !$0.dialect.isOrdered }) {
      symbols.path(of: $0.key.file)
    }
    return files.flatMap { path, spans -> [Log] in
      let mayHaveLifetimes = spans[0].dialect.needs.denies(.oneCluster)
      guard mayHaveLifetimes || !spans[0].dialect.isFromUnknownSystem else { return [] }
      let servers = Dictionary(grouping: spans) { symbols.canonical($0.key.server) }
      let ends = servers.count == 1 ? logEnds.filter { symbols.path(of: $0.file) == path } : []
      return servers.compactMap { log(of: $0.key, $0.value, ends: ends) }
    }.sorted { ($0.times.lowerBound, $0.first.position) < ($1.times.lowerBound, $1.first.position) }
  }

  /// - Parameter ends: lines of the file that need not be events; they count where the server may have been running.
  private func log(of server: ServerID, _ spans: [ServerSpan], ends: [SourcePosition]) -> Log? {
    func timed(_ lines: [SourcePosition]) -> [(time: Int64, line: ServerLine)] {
      lines.compactMap { line in line.time.map { ($0.nanoseconds, ServerLine(server, line)) } }
    }
    let events = timed(spans.flatMap { span in span.extremes.map(span.position(of:)) })
    let all = events + timed(ends)
    let start = spans.first(where: \.hasRun)
    let beginning = start?.beginning ?? .unseen
    let showsState = beginning == .recovered || beginning == .silent && start?.configuration != nil
    guard !events.isEmpty, let first = (beginning == .unseen ? all : events).min(by: { $0.time < $1.time }),
      let last = (spans.last?.hasStopped == true ? events : all).max(by: { $0.time < $1.time })
    else { return nil }
    return Log(
      first: first.line, last: last.line, times: first.time...last.time,
      mayBeginEmpty: beginning != .unseen && !showsState)
  }
}
