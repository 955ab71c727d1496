import LoggedErrors
import TraceEvents
import TraceHistory

extension DiagnosisRule {
  /// If every server ends without a shutdown, and none notices the loss of another, they probably stopped together.
  static let stoppedTogether = DiagnosisRule(name: "StoppedTogether") { seen, ledger in
    guard seen.seesDatedLogs else { return }
    let gaps = ledger.all(.down, .absent).compactMap { seen.silence(before: $0, ledger) }.sorted(
      byTime: \.during.end)
    var covered = WallTime.distantPast
    for first in gaps where first.isShownByStart && first.during.begin > covered {
      let restart = first.during.end
      let launch = first.claim.subject.flatMap {
        seen.errors.lastStart(of: $0, before: restart + Thresholds.step)
      }
      let line = launch.flatMap { $0.time > first.during.begin ? $0.line : nil } ?? first.claim.lines.last
      let servers = (seen.voters(at: restart) ?? seen.group.participants).map(Party.server)
      let own = servers.compactMap { server in
        gaps.first { $0.claim.subject == server && $0.during.contains(restart) }
      }
      guard own.count == servers.count, own.count > 1, let lastLine = own.map(\.during.begin).max() else {
        continue
      }
      covered = restart
      ledger.conclude(
        Proposition(.allStopped, servers), during: Interval(lastLine, restart), from: own.map(\.claim),
        assuming: .logIsWhole, lines: line.asList)
    }
  }
}

extension Observations {
  /// The time from a server's last line to the first sign that its process had ended without a shutdown.
  fileprivate func silence(before claim: Claim, _ ledger: Ledger) -> (
    claim: Claim, during: Interval, isShownByStart: Bool
  )? {
    guard let party = claim.subject, let record = record(of: party) else { return nil }
    let stop = claim.fact as? ProcessStop
    let isSealed = claim.kind == .absent && ledger.reason(for: claim) == Cause.sealed
    let isUnannounced =
      isSealed
      ? !ledger.has(.down, about: party, during: Interval(at: claim.during.begin))
      : (stop?.manner).mayEqual(.killed)
    guard isUnannounced, !mayHideShutdown(of: record.server), claim.kind == .down || isSealed else {
      return nil
    }
    // A line just before a start may be of the new process.
    let limit = claim.during.begin - Thresholds.step
    let place = record.segments.partitioningIndex { time($0.begin, of: record.server) > limit } - 1
    guard place >= 0, case let segment = record.segments[place] else { return nil }
    let times = [segment.begin, segment.last, segment.lastAlive].map { time($0, of: record.server) }
    let lastLine = times.filter { $0 <= limit }.max() ?? limit
    return (
      claim, Interval(lastLine, claim.during.begin), isSealed || stop?.isLastLine == true && !claim.isCurrent
    )
  }
}
