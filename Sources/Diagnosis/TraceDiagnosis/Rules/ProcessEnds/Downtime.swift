import LoggedErrors
import TraceEvents
import TraceHistory

/// The claims about the end of one process, and about the time until the next one starts.
///
/// It takes two neighboring attempts from the rule `ProcessEnded`. It first observes how the process ended, and then concludes that
/// the server was down, for no longer than the lines show. `AttemptTests` and `RuleTests` test it.
struct Downtime {
  private let server: ServerID
  private let process: Attempt
  private let manner: ClusterHistory.ProcessEnd.Manner
  /// The process had ended by this line, which may be a peer's or the next start.
  private let ended: Sighting
  private let next: Attempt?
  private let seen: Observations
  private let reports: [Report]

  /// When the next process was launched, if that was before a peer noticed the end of this one.
  private let launchBeforeNotice: WallTime?
  /// Whether `ended` gives the time of the end.
  private let isDated: Bool

  init(
    of server: ServerID, after process: Attempt, _ manner: ClusterHistory.ProcessEnd.Manner,
    endedBy ended: Sighting, next: Attempt?, seen: Observations, reports: [Report]
  ) {
    self.server = server
    self.process = process
    self.manner = manner
    self.ended = ended
    self.next = next
    self.seen = seen
    self.reports = reports

    let party = Party.server(server)
    let restart = next?.firstSighting
    // Peers are also refused by a new process that has yet to start Raft.
    let begin = process.start?.time ?? seen.record(of: party)?.first.map { seen.time($0, of: server) }
    let launch = begin.flatMap { seen.errors.start(of: party, after: $0) }?.time
    let isShownByOthers = process.endedSilently && restart != nil
    let isSeenLate = isShownByOthers && launch.isBefore(seen.time(ended))
    launchBeforeNotice = isSeenLate ? launch : nil
    if isSeenLate || ended.stamp == restart?.stamp {
      isDated = false
    } else {
      // A peer's line dates the end only if the two clocks can be compared.
      isDated = seen.areClocksRelated([party, .server(ended.server)])
    }
  }

  private var party: Party { .server(server) }
  private var restart: Sighting? { next?.firstSighting }

  /// The line to cite for the end: the one that dates it, or else the last line of the process.
  private var shown: Sighting {
    if isDated { return ended }
    return process.serving ?? ended
  }

  func add(to ledger: inout Ledger) {
    var stop = ProcessStop(
      server: server, manner: manner, isLastLine: !isDated, isCrash: process.isCrashLogged,
      lines: [shown.stamp.position])
    stop.lastWords = process.failure?.lines ?? []
    let premises = observeEnd(&stop, in: &ledger).asList
    guard let restart else { return addWithoutRestart(stop, from: premises, to: &ledger) }
    guard isNextProcess(at: restart, ledger) else {
      let moment = Interval(at: seen.time(shown))
      ledger.conclude(
        Proposition(.down, [party]), during: moment, from: premises, lines: stop.lines, fact: stop)
      return
    }
    add(stop, until: restart, from: premises, to: &ledger)
  }

  /// The cause of the end, from systemd's exit or the server's own lines; nil if neither shows one.
  private func observeEnd(_ stop: inout ProcessStop, in ledger: inout Ledger) -> Claim? {
    if let exit = process.exit {
      let contradictsShutdown = manner == .shutdown && ![.stopped, .timedOut].contains(exit.manner)
      if !contradictsShutdown {
        return ledger.observe(exit, of: party, since: min(seen.time(ended), seen.end))
      }
    }
    guard !process.endedSilently else { return nil }
    stop.isSeal = seen.mayOnlyBeSealed(server, at: seen.time(ended))
    let own = [process.serving, ended].compactMap { $0 }.filter {
      $0.server == server && $0.stamp != restart?.stamp
    }
    let period = Interval(spanning: own.map(seen.time)) ?? Interval(at: seen.time(ended))
    let says = Proposition(party, suffers: stop.loggedCause)
    return ledger.observe(says, during: period, lines: own.map(\.stamp.position))
  }

  private func addWithoutRestart(_ stop: ProcessStop, from premises: [Claim], to ledger: inout Ledger) {
    // Peers may notice the end long after the fatal line.
    let fatal = reports.last {
      $0.problem.isFatal && $0.problem.lines.last == process.serving?.stamp.position
    }
    var stop = stop
    if let line = fatal?.problem.lines.last { stop.lines = [line] }
    let since = min(fatal?.during.end ?? .distantFuture, seen.time(shown), seen.end)
    let last = LastDowntime(party: party, seen: seen, reports: reports)
    last.add(from: since, [ended.stamp.position], premises, stop, to: &ledger)
  }

  /// Whether no further process can lie between this one and the restart that the log shows next.
  private func isNextProcess(at restart: Sighting, _ ledger: Ledger) -> Bool {
    let file = restart.stamp.position.file
    // A whole process may lie between two files that are not known to continue each other.
    if let last = process.serving, last.server == server, last.stamp.position.file != file { return false }
    // Without routine lines, it may also lie between two fatal errors.
    if next?.start == nil, seen.coverage.logs[party]?.hasRoutineLines != true { return false }
    guard isDated else { return true }
    // An election in its own log shows a process between the two.
    let gap = Interval(seen.time(shown), seen.time(restart))
    let elections = ledger.all(.elected, about: party, during: gap, slack: .nanoseconds(-1))
    return !elections.contains { $0.lines.first?.file == file }
  }

  private func add(_ stop: ProcessStop, until restart: Sighting, from end: [Claim], to ledger: inout Ledger) {
    let shownAt = seen.time(shown)
    var premises =
      end + [ledger.observeStart(of: party, at: seen.time(restart), line: restart.stamp.position)]
    let launch = launchBeforeNotice ?? seen.errors.start(of: party, after: shownAt)?.time
    let begun = min(seen.time(restart), launch ?? .distantFuture)
    // Without a time for the end, the server is only known to have been down just before the next process.
    let isEndTimed = isDated || process.endsAtItsLastLine
    let period = Interval(isEndTimed ? shownAt : begun, begun)
    var says = Proposition(.down, [party])
    if isDated {
      premises += ledger.clocks(of: [party, .server(ended.server)], seen)
      if next?.start != nil { says.duration = period.length }
    }
    ledger.conclude(
      says, during: period, from: premises, lines: [shown.stamp.position, restart.stamp.position], fact: stop)
  }
}

extension Ledger {
  /// Adds the cause that systemd or the kernel gives for the end of a process.
  mutating func observe(_ exit: ProcessExit, of party: Party, since time: WallTime) -> Claim {
    let cause: Cause? =
      switch exit.manner {
      case .stopped: Cause.shutDown
      case .failed: Cause.fatalError
      case .killed: Cause.killed
      case .outOfMemory: Cause.outOfMemory
      case .timedOut: Cause.startTimedOut
      }
    return observe(
      Proposition(party, suffers: cause), during: Interval(at: time),
      lines: [exit.position], fact: LoggedExit(exit, of: party))
  }
}

extension ProcessStop {
  /// The cause that the server's own last lines state.
  fileprivate var loggedCause: Cause? {
    switch manner {
    case .shutdown: isSeal ? Cause.sealedOnRequest : Cause.shutDown
    case .killed: Cause.killed
    default: Cause.fatalError
    }
  }
}

extension Attempt {
  /// Whether its last line is a fatal error or the crash itself.
  fileprivate var endsAtItsLastLine: Bool { manner == .fatalError || isCrashLogged }
}
