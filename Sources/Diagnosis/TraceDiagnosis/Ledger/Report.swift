import LoggedErrors
import TraceEvents
import TraceHistory

/// A problem as the ledger holds it: the observed lines, and the claim that it persists, if there is one.
struct Report {
  let problem: Problem
  let observed: Claim
  var current: Claim?

  var latest: Claim { current ?? observed }
  var during: Interval { problem.interval }
}

extension Ledger {
  var reports: [Report] {
    var reports: [Report] = []
    var places: [Int: Int] = [:]
    for claim in all(.reported) {
      if let place = claim.premises.first.flatMap({ places[$0] }) {
        reports[place].current = claim
      } else if let problem = claim.fact as? Problem {
        places[claim.id] = reports.count
        reports.append(Report(problem: problem, observed: claim))
      }
    }
    return reports
  }

  /// Adds that the cause of some reports, which is the same for all, holds for the servers that they are about.
  mutating func concludeCause(of reports: [Report]) -> Claim {
    let culprits = reports.compactMap(\.problem.culprit).uniqued
    // An address from which a peer connected is often that of a server that another line names.
    let subjects = culprits.contains { $0.server != nil } ? culprits.filter { $0.server != nil } : culprits
    let reporters = reports.map(\.problem.reporter).uniqued
    let peers = reporters.filter { !subjects.contains($0) }
    let isAboutLink = reports[0].problem.effect.isAboutLink && subjects.count == 1 && !peers.isEmpty
    return conclude(
      Proposition(
        .suffers, subjects, others: isAboutLink ? peers : reporters, cause: reports[0].problem.cause),
      during: reports.period, min(reports.extent, .open), from: reports.map(\.observed))
  }
}

extension [Report] {
  /// From the first line to the last; the list is not empty.
  var period: Interval { dropFirst().reduce(self[0].during) { $0.union($1.during) } }

  var extent: Claim.Extent { map(\.latest.extent).max() ?? .ended }

  /// The premises of a conclusion that lasts as long as the reports.
  ///
  /// One certain claim suffices to reach the end.
  var support: [Claim] {
    let current = compactMap(\.current)
    guard !current.isEmpty else { return map(\.observed) }
    let certain = current.filter { !$0.isGuess }
    return certain.isEmpty ? current : certain
  }

  var mostSpecific: [Report] {
    let best = compactMap(\.problem.cause).min(by: Cause.isMoreSpecific)
    return filter { $0.problem.cause == best }
  }

  /// The reports in groups that have one key and overlap in time, ordered by their beginnings.
  func episodes<Key: Hashable>(by key: (Report) -> Key) -> [(key: Key, reports: [Report])] {
    var episodes: [(key: Key, reports: [Report])] = []
    var latest: [Key: (place: Int, period: Interval)] = [:]
    for report in sorted(by: { ($0.during.begin, $0.observed.id) < ($1.during.begin, $1.observed.id) }) {
      let key = key(report)
      if let known = latest[key], known.period.overlaps(report.during, slack: Thresholds.reaction) {
        episodes[known.place].reports.append(report)
        latest[key] = (known.place, known.period.union(report.during))
      } else {
        latest[key] = (episodes.count, report.during)
        episodes.append((key, [report]))
      }
    }
    return episodes
  }
}
