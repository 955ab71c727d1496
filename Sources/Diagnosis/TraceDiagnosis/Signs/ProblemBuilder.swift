import LoggedErrors
import TraceEvents
import TraceHistory

/// Folds groups of errors into problems that begin and end.
///
/// A problem ends when a later line shows recovery: the peer is connected again, the server has a leader, or the alarm was cleared.
struct ProblemBuilder {
  private struct Key: Hashable {
    var cause: Cause
    var reporter: Party
    var culprit: Party?
    var isWithinCluster: Bool
  }

  /// A line that may show recovery from a problem.
  private typealias Mark = Coverage.Mark

  private let evidence: GroupEvidence
  private let directory: PeerDirectory
  private let coverage: Coverage
  private var end: WallTime { coverage.end }
  /// Whether the logs have no error at all, as a trace of events has none.
  let isEmpty: Bool
  /// The lines that show a connection working, by the peer.
  private var connections: [Party: [Mark]] = [:]
  /// The server that logged each line about an answer from a peer.
  private var witnesses: [SourcePosition: Party] = [:]
  /// The failed connections to peers, by their reporter.
  private var failedLinks: [Party: [(peer: Party?, during: Interval)]] = [:]
  /// The lines at which a connection was lost, which show that the peer had accepted it.
  private var closings: [Party: [Mark]] = [:]
  /// The agents that forward their requests to a server, and so are no peers.
  private var clients: Set<Party> = []
  /// The lines that show a server with a leader.
  private var leaderMarks: [Party: [Mark]] = [:]
  /// The latest line that announces a leader.
  private(set) var announcedLeader: AnnouncedLeader?
  /// The first lines of processes that start Raft only later.
  private var starts: [Party: [Mark]] = [:]
  /// The lines at which servers finished a defragmentation.
  private(set) var defragmentations: [(party: Party, end: Coverage.Mark)] = []
  /// The times at which the program began to remove a failed server by itself.
  private(set) var evictions: [WallTime] = []
  /// The times of the fatal lines without timestamps, from the lines around them.
  private var exitTimes: [SourcePosition: WallTime] = [:]
  /// The lines that end a latched cause, such as one that clears an alarm.
  private var endings: [Cause: [Mark]] = [:]
  private(set) var problems: [Problem] = []
  private(set) var otherErrors: [Problem] = []
  /// One problem for each wording and peer among the first lines of the logs, with its whole message.
  private(set) var wordings: [Problem] = []
  /// The same for the warnings that healthy servers log too; whoever pastes one may be asking about it.
  private(set) var harmlessWarnings: [Problem] = []
  /// The same for the lines that show a connection or a leader.
  private(set) var signsOfRecovery: [Problem] = []
  /// The bursts of each wording without a cause, until the noise among them is known.
  private var unexplained: [[Party]: [Problem]] = [:]

  init(_ errors: [ErrorGroup], _ evidence: GroupEvidence, _ directory: PeerDirectory, _ coverage: Coverage) {
    self.evidence = evidence
    self.directory = directory
    self.coverage = coverage
    isEmpty = errors.isEmpty
    guard !errors.isEmpty else { return }
    let errors = readAttempts(errors)
    readMarks(errors)
    var bursts: [Key: [Problem]] = [:]
    var keys: [Key] = []
    let troubles = SignKinds.troubles(ofWordings: errors, in: evidence.group)
    for error in errors where !error.isMark {
      let trouble = troubles[Problem.form(of: error.text)]
      let parts = error.bursts.map { problem($0, of: error, mappedTo: trouble) }
      wordings += Self.whole(parts, of: error).asList
      guard let first = parts.first, let cause = first.cause else {
        // `.address` only wraps the wording as part of the key.
        unexplained[[parts[0].reporter, .address(Problem.form(of: error.text))], default: []] += parts
        continue
      }
      let key = Key(
        cause: cause, reporter: first.reporter, culprit: first.culprit, isWithinCluster: first.isWithinCluster
      )
      if bursts[key] == nil { keys.append(key) }
      bursts[key, default: []] += parts
      if first.isFailedLink {
        failedLinks[first.reporter, default: []] += parts.map { ($0.culprit, $0.interval) }
      }
    }
    for error in errors where error.wholeText != nil {
      let isHarmless = error.match?.cause.effect == .harmless && error.level > .routine
      let isRecovery = error.match?.side == .ending || [.connected, .led].contains(error.match?.cause.effect)
      guard isHarmless || isRecovery else { continue }
      var sum = Self.whole(error.bursts.map { problem($0, of: error, mappedTo: nil) }, of: error)
      if isRecovery { signsOfRecovery += sum.asList }
      sum?.cause = nil
      if isHarmless { harmlessWarnings += sum.asList }
    }
    problems = keys.flatMap { fold(bursts[$0, default: []]) }.sorted(byTime: \.interval.begin)
  }

  /// Marks the noise, and sums the errors without a cause by their reporters and wordings.
  mutating func dismiss(_ noise: Noise) {
    for i in problems.indices { problems[i].isNoise = noise.contains(problems[i]) }
    let all = unexplained.values.compactMap { bursts in
      var sum = Self.merged(bursts)
      sum?.isNoise = bursts.allSatisfy(noise.contains(_:))
      if bursts.allSatisfy(isOfEarlierAttempt) { sum?.status = .ended }
      return sum
    }.sorted { (a: Problem, b: Problem) in (a.level, a.count, b.lines[0]) > (b.level, b.count, a.lines[0]) }
    otherErrors = all.filter { !$0.isNoise }
    unexplained = [:]
    problems += all.filter(\.isNoise)
  }

  /// The lines of other servers that show a party running and answering, in order.
  func contacts(with party: Party) -> [Coverage.Mark] {
    connections[Self.withoutPort(party), default: []].sorted { $0.time < $1.time }
  }

  /// The first line of a party's next process after a time, if that line comes before the start of Raft.
  func start(of party: Party, after time: WallTime) -> Coverage.Mark? {
    starts[party]?.filter { $0.time > time }.min { $0.time < $1.time }
  }

  /// Whether a party's own log shows it with a leader in a period.
  func hadLeader(_ party: Party, in period: some RangeExpression<WallTime>) -> Bool {
    leaderMarks[party]?.contains { period.contains($0.time) } == true
  }

  /// The time of the last line that shows any server with a leader.
  var lastLed: WallTime? { leaderMarks.values.joined().map(\.time).max() }

  /// The last line that shows a party's process starting before it starts Raft.
  func lastStart(of party: Party, before time: WallTime = .distantFuture) -> Coverage.Mark? {
    starts[party]?.filter { $0.time < time }.max { $0.time < $1.time }
  }

  /// One problem for several, with the words of the earliest.
  static func merged(_ problems: [Problem]) -> Problem? {
    let ordered = problems.sorted { ($0.interval.begin, $0.lines[0]) < ($1.interval.begin, $1.lines[0]) }
    return ordered.first.map { first in ordered.dropFirst().reduce(into: first) { $0.absorb($1) } }
  }

  /// One problem for all lines of a wording; nil if its whole message was not kept.
  private static func whole(_ bursts: [Problem], of error: ErrorGroup) -> Problem? {
    guard let text = error.wholeText, var sum = merged(bursts) else { return nil }
    sum.text = text
    sum.lines[0] = error.first.position
    sum.hasEarlierText = false
    return sum
  }

  private func mark(_ line: ErrorGroup.Line, of reporter: Party) -> Mark {
    let time = exitTimes[line.position] ?? evidence.clock.commonTime(of: line, loggedBy: reporter)
    // A line has no time only if it precedes the first timestamp of its log.
    return Mark(time: time ?? coverage.logs[reporter]?.first.time ?? end, line: line.position)
  }

  private mutating func readMarks(_ errors: [ErrorGroup]) {
    for error in errors {
      let reporter = directory.reporter(of: error)
      if error.text.includes("RPC failed to server:") { clients.insert(reporter) }
      if error.match?.cause.effect == .closed, let peer = directory.peer(of: error) {
        closings[peer, default: []] += error.bursts.map { mark($0.first, of: reporter) }
      }
      guard error.isMark, let match = error.match else { continue }
      let marks = error.bursts.flatMap { [$0.first, $0.last] }.map { mark($0, of: reporter) }
      switch match.cause.effect {
      case _ where match.side == .ending: endings[match.cause, default: []] += marks
      case .defragmented: defragmentations += marks.map { (reporter, $0) }
      case .evicts: evictions += marks.map(\.time)
      case .led:
        leaderMarks[reporter, default: []] += marks
        if let name = match.cause.values["leader"], let last = marks.last,
          !(announcedLeader?.time).isAfter(last.time)
        {
          announcedLeader = AnnouncedLeader(
            name: name, server: directory.server(named: name), time: last.time, line: last.line)
        }
      case .connected:
        if let peer = directory.peer(of: error) { connections[Self.withoutPort(peer), default: []] += marks }
      default: break
      }
    }
    for record in evidence.group.servers {
      func mark(_ stamp: Stamp) -> Mark {
        Mark(time: evidence.clock.sighting(stamp, of: record.server).time ?? end, line: stamp.position)
      }
      let led = record.segments.filter { $0.isUp && $0.leader != nil }
      leaderMarks[.server(record.server), default: []] += led.map { mark($0.begin) }
      // A refused vote shows only that the server's timer has not expired since it heard from the leader.
      let refusals = Set(
        record.milestones.compactMap { if case .decided = $0.kind { $0.stamp.position } else { nil } })
      for segment in led where segment.leader != record.server && !refusals.contains(segment.begin.position) {
        if let leader = segment.leader {
          connections[.server(leader), default: []].append(mark(segment.begin))
        }
      }
      for (peer, contact) in record.contacts.answered {
        connections[.server(peer), default: []].append(mark(contact.last))
        witnesses[contact.last.position] = .server(record.server)
      }
      // A leader learns of a higher term from a reply.
      for sign in record.signs where sign.trouble == .laterTerm {
        if let peer = sign.peer { connections[.server(peer), default: []].append(mark(sign.last)) }
      }
    }
  }

  /// Whether the first line of a process is that of a new member in the same log, which logs its ID only later.
  private func isOfSuccessor(_ launch: Stamp, of reporter: Party) -> Bool {
    guard let last = reporter.server.flatMap(evidence.group.history(of:))?.last, last.isBeforeInLog(launch)
    else { return false }
    return evidence.group.servers.contains { other in
      guard let first = other.first, first.position.file == launch.position.file else { return false }
      return launch.isBeforeInLog(first) && launch.duration(to: first).isKnownBelow(Thresholds.slowStart)
    }
  }

  /// Takes the first and the last lines of processes, and returns the errors with each that kept one from starting at level fatal.
  private mutating func readAttempts(_ errors: [ErrorGroup]) -> [ErrorGroup] {
    for (reporter, own) in Dictionary(grouping: errors, by: directory.reporter) {
      let lines = ProcessLines(own)
      starts[reporter] = lines.launches.filter { !isOfSuccessor($0, of: reporter) }.map {
        mark(.init(position: $0.position, time: $0.time.value), of: reporter)
      }
      for (line, time) in lines.timesOfFailures where line.time == nil {
        exitTimes[line] = mark(.init(position: line, time: time), of: reporter).time
      }
    }
    var rejections: Set<SourcePosition> = []
    for attempt in evidence.attempts.values.joined() {
      for line in attempt.failure?.lines ?? [] {
        if attempt.failure?.isFatal == false { rejections.insert(line) }
        guard line.time == nil, attempt.start == nil, let time = attempt.serving?.time else { continue }
        exitTimes[line] = max(time, exitTimes[line] ?? time)
      }
    }
    return errors.map { error in
      var error = error
      if error.bursts.contains(where: { rejections.contains($0.last.position) }) { error.level = .fatal }
      return error
    }
  }

  private static func withoutPort(_ party: Party) -> Party {
    if case .address(let address) = party { .address(PeerDirectory.host(of: address)) } else { party }
  }

  private func problem(
    _ burst: ErrorGroup.Burst, of error: ErrorGroup, mappedTo trouble: Trouble?
  ) -> Problem {
    let reporter = directory.reporter(of: error)
    let peer = directory.peer(of: error)
    var problem = Problem(
      cause: SignKinds.cause(of: error, mappedTo: trouble), reporter: reporter,
      level: error.level,
      text: error.text, count: burst.count, longest: burst.longest,
      lines: [burst.first.position, burst.last.position].uniqued, isMapped: trouble != nil,
      hasEarlierText: burst.first.position != error.first.position && error.text.contains(where: \.isNumber),
      longestPause: burst.longestPause,
      interval: Interval(mark(burst.first, of: reporter).time, mark(burst.last, of: reporter).time))
    if let longest = burst.longest {
      problem.delays = [Interval(problem.interval.begin - longest, problem.interval.end)]
    }
    // A link error is about the peer and any other about the reporter; a mirrored line reverses that.
    let isAboutPeer = problem.effect.isAboutLink != (error.match?.side == .mirrored)
    problem.culprit =
      if isAboutPeer { peer } else if problem.effect == .blocksWrites {
        directory.firstServer(in: error) ?? reporter
      } else { reporter }
    guard problem.effect.isAboutLink else { return problem }
    let isOfClient = clients.contains(reporter) && !error.text.lowercased().contains("raft")
    guard !isOfClient, !error.text.contains("client endpoint") else {
      // The causes of a failed link, and their advice, are those of a peer.
      problem.cause = nil
      problem.isWithinCluster = false
      return problem
    }
    // Any client may reject a server's certificate.
    problem.isWithinCluster =
      directory.isWithinCluster(error, peer: peer)
      && (isAboutPeer || peer?.server != nil || !evidence.hasAllLogs)
    if isAboutPeer, let address = error.address, !PeerDirectory.isBareID(address) {
      problem.address = address
    }
    if problem.effect.isNetworkFailure, problem.isWithinCluster, error.text.lowercased().contains("raft"),
      error.address.map(directory.isMisplacedLoopback) == true
    {
      problem.cause = .loopbackAddress
    }
    return problem
  }

  /// Whether a contact is between two servers that a third does not reach, and so says nothing about its links.
  private func isOnOtherSide(_ contact: Mark, from reporter: Party) -> Bool {
    guard let witness = witnesses[contact.line], !hadLeader(witness, in: contact.time...) else {
      return false
    }
    return failedLinks[reporter, default: []].contains {
      $0.peer == witness && $0.during.contains(contact.time, slack: Thresholds.retry)
    }
  }

  /// The lines at which a server's processes became ready, apart from those that then failed to start.
  private func readyAttempts(of party: Party) -> [Mark] {
    let attempts = party.server.flatMap { evidence.attempts[$0] } ?? []
    return attempts.filter { !$0.isFailedStart }.compactMap(\.ready).map {
      Mark(time: $0.time ?? end, line: $0.stamp.position)
    }
  }

  /// Whether an error is that of a process before the reporter's last one.
  private func isOfEarlierAttempt(_ problem: Problem) -> Bool {
    let attempts = problem.reporter.server.flatMap { evidence.attempts[$0] } ?? []
    guard let line = problem.lines.last, let last = attempts.last, let start = last.start else {
      return false
    }
    // The lines just before a start of Raft may be those of the same process, which may be stuck.
    guard last.ready != nil || attempts.dropLast().last?.failure != nil else { return false }
    return Stamp(position: line, time: .known(problem.interval.end)).isBeforeInLog(start.stamp)
  }

  /// The lines that would end a problem, in order.
  private func marks(for problem: Problem) -> [Mark] {
    guard let cause = problem.cause else { return [] }
    if cause.isLatched { return endings[cause, default: []].sorted { $0.time < $1.time } }
    var marks: [Mark] = []
    switch cause.effect {
    case .cuts, .refused, .silent, .closed:
      guard let culprit = problem.culprit else {
        return leaderMarks[problem.reporter, default: []].sorted(byTime: \.time)
      }
      marks = connections[Self.withoutPort(culprit), default: []].filter {
        !isOnOtherSide($0, from: problem.reporter)
      }
      marks += leaderMarks[culprit, default: []]
    case .stops, .excludes, .empty, .symptom:
      if let culprit = problem.culprit { marks = leaderMarks[culprit, default: []] }
      if problem.isFatal { marks += readyAttempts(of: problem.reporter) }
    case .noLeader:
      marks = leaderMarks[problem.reporter, default: []] + connections[problem.reporter, default: []]
    default: return []
    }
    // A restart ends a problem; if it is still there, the new process has one of its own.
    if cause.effect != .stops, let server = problem.culprit?.server {
      let starts = evidence.attempts[server, default: []].compactMap(\.start)
      marks += starts.map { Mark(time: $0.time ?? end, line: $0.stamp.position) }
    }
    return marks.sorted { $0.time < $1.time }
  }

  /// Joins the bursts of one cause, reporter and culprit, unless recovery or a long pause separates them.
  private func fold(_ bursts: [Problem]) -> [Problem] {
    let ordered = bursts.sorted { ($0.interval.begin, $0.lines[0]) < ($1.interval.begin, $1.lines[0]) }
    let marks = marks(for: ordered[0])
    // Refusals before a lost connection and after it have different causes.
    var losses: [Mark] = []
    if ordered[0].effect == .refused, let peer = ordered[0].culprit { losses = closings[peer, default: []] }
    func recovery(of problem: Problem) -> Mark? {
      let last = problem.lines[problem.lines.count - 1]
      return marks[marks.partitioningIndex { $0.time >= problem.interval.end }...].first { sign in
        sign.time > problem.interval.end || sign.line.file == last.file && sign.line > last
      }
    }
    let pause =
      ordered[0].effect.isNetworkFailure ? coverage.retry(of: ordered[0].reporter) : Thresholds.pause
    func continues(_ last: Problem, with burst: Problem) -> Bool {
      guard last.isContinuous == burst.isContinuous else { return false }
      if let recovery = recovery(of: last), recovery.time <= burst.interval.begin { return false }
      guard last.hasLatchedCause || last.interval.overlaps(burst.interval, slack: pause) else { return false }
      if last.interval.length > Thresholds.failure { return true }
      return !losses.contains { $0.time > last.interval.end && $0.time <= burst.interval.begin }
    }
    var result: [Problem] = []
    for var burst in ordered {
      // The limit on memory joins old bursts, which may hide a recovery.
      if burst.longestPause > ErrorGroup.pause, !burst.hasLatchedCause {
        let next = marks[marks.partitioningIndex { $0.time > burst.interval.begin }...].first
        let hidesRecovery = (next?.time).isBefore(burst.interval.end)
        burst.isContinuous = burst.longestPause <= pause && !hidesRecovery
      }
      if let last = result.last, continues(last, with: burst) {
        result[result.count - 1].absorb(burst)
      } else {
        result.append(burst)
      }
    }
    for i in result.indices {
      if let sign = recovery(of: result[i]) {
        result[i].status = .ended
        result[i].recovery = sign.line
        if result[i].hasLatchedCause { result[i].interval.end = sign.time }
      } else if i > 0, isStale(result[i], after: recovery(of: result[i - 1])) {
        result[i].status = .ended
        result[i].recovery = result[i - 1].recovery
      } else if i == 0, let sign = reconnection(before: result[i]), isStale(result[i], after: sign) {
        result[i].status = .ended
        result[i].recovery = sign.line
      } else if result[i].hasLatchedCause
        || i == result.count - 1 && isRepeatedToTheEnd(result[i])
      {
        result[i].status = .ongoing
      }
    }
    return result
  }

  /// The reporter's latest connection to a peer that then seems to fail, if that was a recovery and no line shows it lost.
  private func reconnection(before failure: Problem) -> Mark? {
    let line = failure.lines[0]
    guard let peer = failure.culprit,
      let last = contacts(with: peer).last(where: { $0.line.file == line.file && $0.line < line }),
      !closings[peer, default: []].contains(where: { $0.time >= last.time })
    else { return nil }
    if failure.effect == .refused, coverage.logs[failure.reporter]?.habits.logsReconnections == true {
      return last
    }
    // A request that was sent during an earlier failure, of whatever kind, may time out after it.
    let followsFailure = failedLinks[failure.reporter, default: []].contains {
      $0.peer == peer && (.zero...Thresholds.staleReport).contains(last.time - $0.during.end)
    }
    return failure.effect == .silent && followsFailure && failure.count < Thresholds.repetitions ? last : nil
  }

  /// Whether the lines may report requests or probes that failed before the peer recovered.
  private func isStale(_ problem: Problem, after recovery: Mark?) -> Bool {
    guard let recovery, problem.isFailedLink else { return false }
    guard problem.cause?.isNoticeOfMonitor(problem.text) != true else { return false }
    return problem.interval.end - recovery.time <= Thresholds.staleReport
      && problem.interval.length <= problem.longestPause * 2 + Thresholds.jitter
  }

  /// Whether the logs end before the error would be due again.
  private func isRepeatedToTheEnd(_ problem: Problem) -> Bool {
    let usual = max(min(problem.longestPause, Thresholds.pause) * 2, Thresholds.present)
    return coverage.isNearEnd(
      problem.interval.end, within: problem.count == 1 ? Thresholds.singleReport : usual)
  }
}

extension ErrorGroup {
  /// Whether its lines are no problem, but show an event such as a start, a connection or the end of an alarm.
  fileprivate var isMark: Bool {
    guard let match else { return false }
    return match.side == .ending || !match.cause.isProblem
  }
}
