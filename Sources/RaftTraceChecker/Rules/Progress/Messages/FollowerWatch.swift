/// Finds a follower that rejects matching entries, does not commit, or times out although it hears from its leader.
///
/// Raft §5.2, §5.3 and Figure 2 (AppendEntries RPC, All Servers, Followers).
///
/// A timeout is early if the follower requests votes within one heartbeat interval of answering its leader.
struct FollowerWatch {
  /// The requests that the server has answered in its leader's term.
  private struct Contact {
    var leader: ServerID
    var term: Term
    var last: SeenLine
    var isLastEmpty: Bool
    /// The time between the last two; nil after the first.
    var pause: Duration?
  }

  /// Something that has not changed although it should have, with the indices before and after the missing step.
  private struct Standstill {
    var streak: Streak
    var term: Term
    var peer: ServerID?
    var shown: LogIndex
    var due: LogIndex
  }

  private static let intervalMaximum = 32

  /// The last entry of the log; nil if it may have changed since a line showed it.
  private(set) var logEnd: LogPosition?
  private var contact: Contact?
  /// The latest times between two heartbeats.
  private var intervals: [Duration] = []
  private(set) var earlyElections: Finding?
  private var commit: LogIndex?
  private var rejections: Standstill?
  private var commits: Standstill?
  /// `commits` as it was at the latest line that showed the old commit index.
  private var shownCommits: Standstill?
  /// The first such standstill that was long although it ended.
  private var endedCommits: Standstill?
  /// Whether the first process has shown no log and no term yet.
  private var isNew = false
  private let server: ServerID

  init(_ server: ServerID) { self.server = server }

  mutating func restart(isFirst: Bool) {
    logEnd = nil
    contact = nil
    commit = nil
    rejections = nil
    commits = nil
    endedCommits = nil
    shownCommits = nil
    isNew = isFirst
  }

  mutating func forgetLog() {
    logEnd = nil
    isNew = false
  }

  mutating func forgetLeader() { contact = nil }

  /// A server whose first message is of term 1 has an empty log.
  mutating func noteTerm(_ term: Term) {
    if isNew, term == Term(1), logEnd == nil { logEnd = .zero }
    isNew = false
  }

  func hasLeader(at line: SeenLine) -> Bool {
    contact.map { !$0.last.duration(to: line).isAtLeast(Thresholds.idle) } ?? false
  }

  mutating func receive(_ message: Message) {
    guard case .appendEntriesRequest(let request) = message.body else { return forgetLog() }
    // A request that follows the last entry changes the log only if it is accepted.
    if request.prevLog.value != logEnd { forgetLog() }
  }

  mutating func answer(_ request: HandlerWatch.Request, _ response: AppendEntriesResponse, _ line: SeenLine) {
    guard case .appendEntriesRequest(let body) = request.message.body, let term = request.message.term.value
    else {
      return
    }
    let leader = request.message.source
    let isEmpty = body.entries.count == .known(0)
    hear(leader, in: term, isEmpty: isEmpty, line)
    guard response.success == .known(false) else {
      if !isEmpty { forgetLog() }
      if !isEmpty || body.prevLogIndex.value != rejections?.shown { rejections = nil }
      guard let commit, let leaderCommit = body.leaderCommit.value, let reach = body.reach,
        case let due = min(leaderCommit, reach), due > commit
      else { return }
      commits =
        commits
        ?? Standstill(streak: Streak(line), term: term, peer: leader, shown: commit, due: due)
      commits?.streak.add(line)
      return
    }
    guard let logEnd, body.prevLog.value == logEnd else { return }
    rejections =
      rejections
      ?? Standstill(
        streak: Streak(request.line), term: term, peer: leader, shown: logEnd.index,
        due: logEnd.index)
    rejections?.streak.add(line)
  }

  private mutating func hear(_ leader: ServerID, in term: Term, isEmpty: Bool, _ line: SeenLine) {
    let previous = contact.flatMap { $0.term == term ? $0 : nil }
    let pause = previous?.last.duration(to: line)
    if let pause, isEmpty, previous?.isLastEmpty == true {
      intervals = intervals.suffix(Self.intervalMaximum - 1) + [pause]
    }
    contact = Contact(leader: leader, term: term, last: line, isLastEmpty: isEmpty, pause: pause)
  }

  /// Takes in the first vote request of an election.
  mutating func campaign(in term: Term, log: LogPosition?, _ line: SeenLine) {
    defer {
      contact = nil
      logEnd = log
      isNew = false
    }
    // The median is used because lost heartbeats make some intervals longer.
    guard let contact, contact.term.rawValue &+ 1 == term.rawValue, let pause = contact.pause,
      intervals.count > 1,
      let silence = contact.last.duration(to: line),
      case let interval = intervals.sorted()[(intervals.count - 1) / 2], silence <= interval,
      // After a longer pause, the timer may have fired just before the last request arrived.
      pause / 5 <= interval / 4
    else { return }
    guard earlyElections == nil else {
      earlyElections?.stall.count += 1
      return
    }
    var stall = Stall(
      .timerNotReset(heartbeatInterval: interval), of: server, peer: contact.leader, in: contact.term,
      duration: silence)
    stall.lastsToEnd = false
    earlyElections = Finding(stall, citing: [contact.last, line])
  }

  mutating func observe(_ state: Observation, isLogSettled: Bool, _ line: SeenLine) {
    if let last = state.lastLog.value {
      logEnd = isLogSettled ? last : nil
      isNew = false
    }
    guard let shown = state.commitIndex.value else { return }
    if shown != commit {
      if shownCommits?.streak.isLongAlthoughEnded == true { endedCommits = endedCommits ?? shownCommits }
      commits = nil
    }
    shownCommits = commits
    commit = shown
  }

  var stalls: [Finding] {
    func stall(_ kind: Stall.Kind, _ standstill: Standstill?) -> Finding? {
      guard let standstill, standstill.streak.isLasting else { return nil }
      return Finding(
        Stall(kind, of: server, peer: standstill.peer, in: standstill.term), during: standstill.streak,
        indices: [standstill.shown, standstill.due])
    }
    var ended = stall(.commitIgnored, endedCommits)
    ended?.stall.lastsToEnd = false
    let ignored = stall(.commitIgnored, shownCommits) ?? ended
    return stall(.entriesRejected(afterSnapshot: false), rejections).asList + ignored.asList
  }
}
