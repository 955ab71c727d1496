import LoggedErrors
import TraceEvents
import TraceHistory

// A server's processes as the history shows them, corrected by the claims of all rules. `AttemptReportTests` tests them.

extension Observations {
  /// A server's processes as the claims leave them, without those that may belong to another server with its ID.
  func diagnosedProcesses(of server: ServerID, _ ledger: Ledger) -> [ClusterHistory.Process] {
    let logged = attempts(of: .server(server))
    var all: [ClusterHistory.Process] = []
    for (i, attempt) in logged.enumerated() {
      all.append(process(attempt, of: server))
      if mayBeTwoServers(server, attempt, logged.dropFirst(i + 1).first) {
        all[i].end = nil
        return all
      }
    }
    guard let last = logged.last, let line = last.ended?.stamp.position, !isReplaced else { return all }
    let lines = [line] + (last.failure?.lines ?? [])
    let down = ledger.all(.down, about: .server(server)).last { $0.lines.contains(where: lines.contains) }
    // No rule has accepted the end that the peers suggest.
    if down == nil, last.isShownByPeers { all[all.count - 1].end = nil }
    all[all.count - 1].end?.isSeal = (down?.fact as? ProcessStop)?.isSeal == true
    let sign = down.flatMap { ledger.premises(of: $0).first { $0.kind == .runs } }
    return all + sign.map { ClusterHistory.Process(start: $0.lines.first, end: nil) }.asList
  }

  /// An attempt with the doubts about its end.
  private func process(_ attempt: Attempt, of server: ServerID) -> ClusterHistory.Process {
    var process = attempt.process
    if attempt.manner == .killed { process.end?.isGuess = doubtAboutKill(of: attempt, server) != nil }
    if attempt.endedSilently { process.end?.mayBeShutdown = mayHideShutdown(of: server) }
    if attempt.manner == .shutdown {
      process.end?.isSeal = mayOnlyBeSealed(server, at: attempt.ended?.time ?? end)
    }
    return process
  }

  /// A program with a seal logs the same last lines whether or not it also ends, which only an exit or a start shows.
  func mayOnlyBeSealed(_ server: ServerID, at time: WallTime) -> Bool {
    let party = Party.server(server)
    guard coverage.logs[party]?.startsSealed == true else { return false }
    let starts = attempts(of: party)
    let unsealing = starts[starts.partitioningIndex { ($0.start?.time).isAfter(time) }...].first?.start?.time
    let pause = Interval(time, unsealing ?? .distantFuture)
    if let launch = errors.start(of: party, after: time), pause.contains(launch.time) { return false }
    if unsealing != nil { return !exits[party, default: []].contains { pause.contains($0.latestTime) } }
    guard let exit = exits[party]?.last else { return true }
    return exit.restart != nil
  }
}
