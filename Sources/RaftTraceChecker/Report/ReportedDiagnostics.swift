/// How often servers reported each kind of problem.
///
/// No violation rests on these, but a reader of "conforms" should know of them.
package struct ReportedDiagnostics: Sendable {
  /// The problems that a healthy cluster never has, even during a start, a stop or a leader change; most serious first.
  private static let grave: [Trouble] = [
    .panic, .diskFailed, .logDiscarded, .quorumLost, .quorumMissing, .misdirected, .catchUpFailed,
    .applyBehind, .slowDisk, .stalled, .lateHeartbeat, .clockDifference,
  ]

  private static let secondVoteMaximum = 20

  /// The first lines that seem to show a server's second vote in a term.
  package private(set) var secondVotes: [SourcePosition] = []
  private var counts: [Trouble: Int] = [:]
  /// A line has one report for each voter that it misses.
  private var lastTally: SourcePosition?
  /// The servers that were asked to stop; when all are, the last leader is expected to lose its quorum.
  private var stopping: Set<ServerID> = []

  /// The serious problems that were reported, each with its number of lines.
  package var lines: [(trouble: Trouble, count: Int)] {
    Self.grave.compactMap { trouble in counts[trouble].map { (trouble, $0) } }
  }

  mutating func consider(_ event: TraceEvent) {
    if event.isStart { stopping.remove(event.server) }
    guard case .reported(let report) = event.kind else { return }
    if report.trouble == .quorumMissing, report.peer.isKnown {
      guard event.position != lastTally else { return }
      lastTally = event.position
    }
    if report.trouble == .secondVote, secondVotes.count < Self.secondVoteMaximum {
      secondVotes.append(event.position)
    }
    if report.notice == .stopRequested { stopping.insert(event.server) }
    let isExpected = report.trouble == .quorumLost && stopping.contains(event.server)
    if let trouble = report.trouble, !isExpected { counts[trouble, default: 0] += 1 }
  }
}
