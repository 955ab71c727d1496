import LoggedErrors
import TraceEvents

/// Finds the end of a process whose own lines show none, as after a kill.
///
/// It takes the peers' lost connections, systemd's exit and the next start, and sets `manner`, `serving` and `ended` of an attempt
/// for `AttemptAnalysis`. If none of them shows an end, the process still runs. `AttemptTests` and `IncidentTests` test it.
struct UnloggedEnd {
  let evidence: AttemptEvidence
  /// What systemd or the kernel logged about the process.
  let exit: ProcessExit?
  /// The next start of Raft.
  let next: Stamp?
  /// Whether it is the first process of the log.
  let isFirst: Bool

  /// - Parameters:
  ///   - alive: the server's last line before the next start.
  ///   - failure: the first error that may be that of a later process.
  func infer(of process: inout Attempt, alive: Stamp?, before failure: Attempt.Failure?) {
    if let failure, failure.isFatal || !failure.main.hasOwnTime {
      return infer(of: &process, beforeFailedStart: failure)
    }
    process.serving = alive.map(evidence.sighting)
    infer(of: &process)
  }

  /// The lines of a later process do not show this one alive, and its failure shows that this one had ended.
  private func infer(of process: inout Attempt, beforeFailedStart failure: Attempt.Failure) {
    let line = failure.main.stamp
    let limit = evidence.nextLaunch(after: process, before: line) ?? line
    let last = evidence.record.segments.last { $0.isUp && $0.begin.isBeforeInLog(limit) }
    let sightings = last.map { [$0.begin, $0.last, $0.lastAlive] } ?? []
    process.serving = sightings.last { $0.isBeforeInLog(limit) }.map(evidence.sighting)
    infer(of: &process)

    guard process.endedSilently, failure.isFatal || process.isShownByPeers else { return }
    process.isShownByPeers = false
    let failed = evidence.sighting(line)
    let isNoticedLater =
      failure.main.hasOwnTime && (process.ended?.time).isAfter(failed.time ?? .distantFuture)
    let isShownOnlyByNextStart = process.ended?.stamp == next
    if isNoticedLater || isShownOnlyByNextStart { process.ended = failed }
  }

  /// Each source overrides the one before: the next start, the peers, the exit, and a request to stop.
  private func infer(of process: inout Attempt) {
    let seen = endSeenByPeers(of: process)
    process.ended = seen?.latest ?? next.map(evidence.sighting)
    if let alive = [process.serving, seen?.earliest].compactMap({ $0 }).latest { process.serving = alive }
    if process.ended != nil { process.manner = .killed }
    process.isShownByPeers = next == nil
    if let exit { end(&process, at: exit, isDatedByPeers: seen?.latest != nil) }
    // A process that was asked to stop has shut down, also if it hung or its log lacks the last line.
    if process.manner != nil, let request = requestToStop(of: process) {
      process.manner = .shutdown
      process.serving = evidence.sighting(request)
      process.isShownByPeers = false
    }
  }

  /// Ends a process at its exit; peers often date that more exactly than the journal's whole seconds.
  private func end(_ process: inout Attempt, at exit: ProcessExit, isDatedByPeers: Bool) {
    process.manner = exit.mannerOfEnd
    process.exit = exit
    process.isShownByPeers = false
    let logged = evidence.sighting(exit.stamp)
    // How long before the exit the peers or the next start show the end.
    let lead = process.ended?.time.flatMap { ended in logged.time.map { $0 - ended } }
    if isDatedByPeers, lead.isAtLeast(.zero), lead.isAtMost(Thresholds.shutdown) { return }
    // The next start may be within the same second.
    var time = exit.latestTime
    if !isDatedByPeers, let lead, lead > .zero { time = time - lead }
    let ended = evidence.sighting(Stamp(position: exit.position, time: .known(time)))
    process.ended = ended
    if let end = ended.time, (process.serving?.time ?? .distantFuture) > end { process.serving = ended }
  }

  private func requestToStop(of process: Attempt) -> Stamp? {
    let requests = evidence.record.requestsToStop
    let count = requests.partitioningIndex { !$0.precedes(nextStart: next) }
    guard let request = requests[..<count].last, !process.starts(after: request) else { return nil }
    return request
  }

  // MARK: - What peers saw

  /// When peers saw a process end; nil if it may only not have been listening.
  private func endSeenByPeers(of process: Attempt) -> PeerReports.End? {
    guard process.serving?.time != nil,
      let seen = evidence.endSeenByPeers(after: process.serving, before: next)
    else { return nil }
    let restsOnRefusals = next == nil && seen.earliest == nil
    guard restsOnRefusals else { return seen }
    if isOnlyRefusedAtStart(process) || hasNeverListened(process) { return nil }
    return seen
  }

  /// Whether peers failed to reach a process only while it may not have been listening yet.
  private func isOnlyRefusedAtStart(_ process: Attempt) -> Bool {
    guard let begin = (process.start ?? evidence.record.first.map(evidence.sighting))?.time else {
      return false
    }
    return evidence.peers.about(evidence.record.server, from: begin + Thresholds.startup, until: nil).isEmpty
  }

  /// Whether peers have been refused since the start of a process that went on working, so that refusals do not show its end.
  private func hasNeverListened(_ process: Attempt) -> Bool {
    guard let begin = process.start?.time else { return false }
    let startup = Thresholds.startup * 2
    let hasRejoined = !isFirst && evidence.record.segments.last?.leader != nil
    let outlivesStartup = (process.serving?.time ?? begin) - begin > startup
    let keepsCampaigning = outlivesStartup && evidence.record.segments.last?.isCampaigning == true
    guard hasRejoined || keepsCampaigning else { return false }

    let reports = evidence.peers.about(evidence.record.server, from: begin, until: nil)
    // It has listened if it closed a connection.
    guard !reports.contains(where: { $0.failure.symptom == .closed && $0.begin > begin }) else {
      return false
    }
    let started = begin + startup
    let earlyRefusals = reports.filter { $0.failure.symptom == .refused && $0.begin <= started }
    return earlyRefusals.contains { hasRejoined || $0.last.time.isAfter(started) }
  }
}

extension ProcessExit {
  fileprivate var mannerOfEnd: ClusterHistory.ProcessEnd.Manner {
    if isKill { return .killed }
    return manner == .stopped ? .shutdown : .fatalError
  }
}
