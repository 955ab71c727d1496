import LoggedErrors
import TraceEvents
import TraceHistory

/// Distinguishes host faults, which affect all peers at once, from network faults, which affect one peer.
///
/// The servers' own reports come first. They are followed by leaders that sent nothing for far longer than usual and lost
/// leadership soon after. Such a silence counts only if the leader logs its heartbeats; a leader that kept its role must have
/// reached its followers. Each duration uses one server's clock.
struct Stalls {
  /// A leader must log this many heartbeats before a silence is significant.
  private static let sendingMinimum = 20
  /// A silence is reported if it is this many times as long as the leader's mean interval.
  private static let factor = 20.0

  let group: GroupRecord

  var answer: StatisticsAnswer {
    let reports = [any Fact](
      joining: group.troubles([.stalled]), group.servers.flatMap { withAll($0) },
      group.troubles([.lateHeartbeat, .peerUnreachable, .misdirected]))
    var findings: [SilentLeader] = []
    var wasShown = !reports.isEmpty
    for history in group.servers {
      for segment in history.segments where segment.leads && segment.heartbeats >= Self.sendingMinimum {
        guard let duration = segment.begin.duration(to: segment.last) else { continue }
        wasShown = true
        let mean = duration / segment.sendings
        guard let silence = segment.silence, mean > .zero, silence.duration / mean >= Self.factor,
          silence.duration >= Thresholds.usualTimeout, segment.end != nil,
          silence.to.duration(to: segment.last).isUnder(Thresholds.step)
        else { continue }
        findings.append(
          SilentLeader(
            server: history.server, term: segment.term, messages: segment.sendings,
            duration: DurationBounds(exactly: silence.duration, clock: history.server),
            lines: [silence.from.position, silence.to.position]))
      }
    }
    guard wasShown else { return .notObservable(.stalls, [.heartbeats, .slowness]) }
    findings.sort { ($0.duration.least ?? .zero) > ($1.duration.least ?? .zero) }
    return StatisticsAnswer(
      .stalls, reports, findings, missing: reports.isEmpty ? [.slowness] : group.missingLogs)
  }

  /// The problems that a server reports about all its peers at once, which point to the server itself.
  private func withAll(_ history: ServerRecord) -> [ProblemWithAllPeers] {
    guard !history.signs.isEmpty else { return [] }
    // Without a known configuration, the destinations of late heartbeats count as peers too.
    let late =
      group.showsMembership ? [] : history.signs.filter { $0.trouble == .lateHeartbeat }.compactMap(\.peer)
    let peers = (group.voters + late).uniqued.filter { $0 != history.server }
    guard peers.count > 1 else { return [] }
    return [Trouble.lateHeartbeat, .peerUnreachable].compactMap { trouble in
      // `open` holds the concurrent reports, one per peer; `times` gains one whenever they cover all peers.
      var times: [Sign] = []
      var open: [Sign] = []
      for sign in history.signs where sign.trouble == trouble && sign.isUnexplainedPeerProblem {
        guard let period = sign.period else { continue }
        open.removeAll {
          $0.peer == sign.peer || !period.overlaps($0.period ?? period, slack: Thresholds.step)
        }
        open.append(sign)
        guard peers.allSatisfy({ peer in open.contains { $0.peer == peer } }) else { continue }
        times.append(sign)
        open = []
      }
      guard let first = times.first, let last = times.last else { return nil }
      return ProblemWithAllPeers(
        server: history.server, trouble: trouble, peers: peers, count: times.count,
        lines: [first.first.position, last.first.position].uniqued)
    }
  }
}

extension Sign {
  /// Errors other than silence or a broken connection, such as certificate errors, have their own cause and do not count.
  fileprivate var isUnexplainedPeerProblem: Bool { peer != nil && [nil, .closed, .silent].contains(symptom) }
}
