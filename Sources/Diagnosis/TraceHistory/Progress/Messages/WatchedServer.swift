import TraceEvents

/// Passes the lines of one server to the watches of its duties.
struct WatchedServer {
  private static let endedMaximum = 16
  private static let backoffMaximum = 64

  private let server: ServerID
  /// The highest term that the server has sent, received or shown.
  private var term = Term.zero
  /// The latest line that shows the process running.
  private var last: Stamp
  private var hasStarted = false
  private(set) var handlers = HandlerWatch()
  private(set) var election: ElectionWatch
  private var voting = VoterWatch()
  private var following: FollowerWatch
  private var leading: LeaderWatch?
  /// The server's leader as its own lines show it, in a source that may lack the leader's lines.
  private var led: LeaderWatch?
  private var endedRejections: [ProgressFailure] = []
  private var shownLastIndex: LogIndex?
  /// The term and the server's last log index at its latest rejection, unless it has accepted a request since.
  private(set) var lastRejection: (term: Term, lastIndex: LogIndex?)?
  /// The failures of earlier processes and leaderships.
  private var ended: [ProgressFailure] = []
  private var endedBackoffs: [Backoff] = []
  private var endedEntry: LatestEntry?
  private(set) var applying = ApplyWatch()
  /// The latest term in which the server has led, or accepted a leader's request.
  private(set) var caughtUpTerm = Term.zero

  init(_ event: TraceEvent) {
    server = event.server
    last = Stamp(event)
    election = ElectionWatch(event.server, at: Stamp(event))
    following = FollowerWatch(server)
  }

  /// - Parameter isWhole: whether the source shows every message.
  mutating func consider(_ event: TraceEvent, voters: [ServerID], isWhole: Bool, readsStates: Bool) {
    let stamp = Stamp(event)
    switch event.kind {
    // A recorder may notice the end of a process long after it.
    case .stop, .crash: return
    case .start: start(stamp, voters)
    default: break
    }
    last = stamp
    // A network layer may record the arrival of a message at a server that has died.
    let isArrival = event.name == .messageReceived
    if !isArrival || event.position.caller != nil {
      handlers.noteRunning(stamp, showsState: event.observation.currentTerm.isKnown && !isArrival)
    }
    if event.observation.moment == .before { observe(event.observation, stamp) }
    switch event.kind {
    case .messageSent(let message) where message.source == server: send(message, event.rpc, stamp, voters)
    case .messageReceived(let message) where message.source != server:
      // A log may show a leader's replies without its requests.
      if !isWhole, message.body.type == .appendEntriesResponse, message.term.value == term {
        lead(term, voters)
        leading?.assumeRequest(to: message.source, rpc: event.rpc, stamp)
      }
      receive(message, event.rpc, stamp, voters)
    case .applied(let entry): applying.apply(entry.index, stamp)
    case .snapshotInstalled(let snapshot): applying.advance(to: snapshot.lastIncludedIndex, stamp)
    default: break
    }
    if !isWhole, let message = event.message { watchLeader(message, event.rpc, stamp) }
    if event.observation.moment == .after { observe(event.observation, stamp) }
    if let (applied, commit) = event.shownApplication(readsStates: readsStates) {
      applying.show(
        max(applied, event.observation.snapshotIndex.value ?? .zero), behind: commit, in: term, stamp)
    }
  }

  /// - Parameter patience: how long a correct server may be idle.
  func failures(patience: Duration, voters: [ServerID]) -> [ProgressFailure] {
    ended + failuresOfProcess(voters) + idleness(patience: patience, voters: voters).asList
      + election.failures
      + voting.failure(of: server).asList + following.earlyElections.asList
      + applying.failure(of: server).asList
  }

  func standstills(_ voters: [ServerID]) -> [ProgressFailure] {
    let kinds: [ProgressFailure.Kind] = [.nextIndexStuck, .commitStalled, .commitNotShown]
    return (ended + failuresAsLeader(voters)).filter { kinds.contains($0.kind) }
      + applying.longestStall(of: server).asList
  }

  /// Those of the server's latest leaderships, in no particular order.
  var backoffs: [Backoff] { endedBackoffs + (leading?.backoffs ?? []) }

  /// That of the server's latest leadership.
  var latestEntry: LatestEntry? { leading.map(\.latestEntry) ?? endedEntry }

  /// The requests that the server kept rejecting, by its own lines.
  var rejections: [ProgressFailure] {
    endedRejections + (led?.failures([]) ?? []).filter { $0.kind == .nextIndexStuck }
  }

  /// Takes in a request that the server receives, or its reply, as a line of the leader.
  private mutating func watchLeader(_ message: Message, _ rpc: UInt64?, _ stamp: Stamp) {
    let isReply = message.body.type == .appendEntriesResponse && message.source == server
    guard isReply || message.body.isReplication && message.source != server, let sent = message.term.value,
      sent >= led?.term ?? .zero
    else { return }
    if sent != led?.term {
      // A rejection of a former leader carries a term that its receiver does not lead.
      guard !isReply else { return }
      endedRejections = rejections.suffix(Self.endedMaximum)
      led = LeaderWatch(message.source, term: sent)
    }
    if !isReply {
      led?.send(message, to: server, rpc: rpc, [], stamp)
    } else if message.destination.value.mayEqual(led?.server) {
      led?.receive(message, rpc: rpc, stamp, [])
    }
  }

  private mutating func lead(_ term: Term, _ voters: [ServerID]) {
    guard term > leading?.term ?? .zero else { return }
    end(failuresAsLeader(voters))
    endLeadership()
    leading = LeaderWatch(server, term: term)
  }

  private mutating func endLeadership() {
    leading?.depose()
    endedBackoffs = backoffs.sorted { ($0.term, $0.follower) < ($1.term, $1.follower) }.suffix(
      Self.backoffMaximum)
    endedEntry = latestEntry
    leading = nil
  }

  /// The failure of a leader that sends nothing, or of another voter that starts no election.
  private func idleness(patience: Duration, voters: [ServerID]) -> ProgressFailure? {
    if let leading, leading.isInOffice { return leading.silence(until: last, patience: patience) }
    guard voters.contains(server), voters.count > 1 else { return nil }
    return election.idleness(until: last, patience: patience)
  }

  /// Those of the latest leadership of the running process.
  private func failuresAsLeader(_ voters: [ServerID]) -> [ProgressFailure] { leading?.failures(voters) ?? [] }

  private func failuresOfProcess(_ voters: [ServerID]) -> [ProgressFailure] {
    handlers.failure(of: server, until: last).asList + following.failures
      + failuresAsLeader(voters).filter {
        $0.kind != .staleLeader || !handlers.mayHaveWaited($0.duration)
      }
  }

  private mutating func end(_ failures: [ProgressFailure]) {
    for var failure in failures {
      failure.lastsToEnd = false
      if failure.kind == .leaderSilent, let i = ended.firstIndex(where: { $0.kind == .leaderSilent }) {
        ended[i].count += failure.count
      } else if ended.count < Self.endedMaximum {
        ended.append(failure)
      }
    }
  }

  private mutating func start(_ stamp: Stamp, _ voters: [ServerID]) {
    if hasStarted {
      end(failuresOfProcess(voters))
      // It may have voted for itself just before it crashed.
      voting.bind(to: Term(term.rawValue &+ 1))
    }
    following.restart(isFirst: !hasStarted)
    election.restart(at: stamp)
    applying.restart()
    shownLastIndex = nil
    lastRejection = nil
    endLeadership()
    handlers = HandlerWatch()
    hasStarted = true
  }

  private mutating func observe(_ state: Observation, _ stamp: Stamp) {
    shownLastIndex = state.lastLogIndex.value ?? shownLastIndex
    guard let shown = state.currentTerm.value else { return }
    term = max(term, shown)
    leading?.observe(state, in: shown)
    // A leader appends entries without a line, and so may a request that is being handled.
    following.observe(state, isLogSettled: !election.mayLead(shown) && !handlers.isReplicating, stamp)
  }

  private mutating func send(_ message: Message, _ rpc: UInt64?, _ stamp: Stamp, _ voters: [ServerID]) {
    guard let peer = message.destination.value else { return }
    let request = message.body.isResponse ? handlers.answer(message, rpc: rpc, stamp) : nil
    // Some handlers leave the term of a response unset.
    let sent = message.term.value ?? .zero
    if !message.body.isResponse { handlers.noteSending(stamp) }
    leading?.noteOwnTerm(sent)
    switch message.body {
    case .preVoteRequest: return election.resetTimer(stamp)
    case .preVoteResponse: return
    case .requestVoteRequest(let request):
      voting.bind(to: sent)
      guard election.campaign(in: sent, asking: peer, voters: voters.count, stamp) else { break }
      leading?.depose()
      following.campaign(in: sent, log: request.lastLog.value, stamp)
    case .requestVoteResponse(let response):
      guard let request, let asked = request.message.term.value else { break }
      if response.voteGranted != .known(false) {
        voting.bind(to: asked)
        election.resetTimer(stamp)
      } else if asked == term, sent == asked || sent < asked && !hasLeader(at: stamp),
        let log = following.logEnd
      {
        voting.refuse(request, ownLog: log, stamp)
      }
    case .appendEntriesRequest, .installSnapshotRequest:
      // A follower may pass on a snapshot.
      if message.body.type == .installSnapshotRequest, sent != leading?.term, !election.mayLead(sent) {
        break
      }
      if sent >= term { lead(sent, voters) }
      caughtUpTerm = max(caughtUpTerm, sent)
      applying.commit(by: message, isOwn: true, stamp)
      election.lead(sent, stamp)
      following.forgetLog()
      if sent == leading?.term { leading?.send(message, to: peer, rpc: rpc, voters, stamp) }
    case .appendEntriesResponse(let response):
      // Accepted entries change the log.
      if response.success != .known(false) { shownLastIndex = nil }
      lastRejection = response.success == .known(false) ? (sent, shownLastIndex) : nil
      guard let request,
        response.success != .known(false) || request.message.term.value == message.term.value ?? term
      else { break }
      election.follow(stamp)
      following.answer(request, response, stamp)
      if response.success != .known(false) {
        caughtUpTerm = max(caughtUpTerm, request.message.term.value ?? term)
      }
      if response.success == .known(true) { applying.commit(by: request.message, isOwn: false, stamp) }
    case .installSnapshotResponse(let response):
      caughtUpTerm = max(caughtUpTerm, request?.message.term.value ?? term)
      if request != nil, response.success == .known(true) { election.follow(stamp) }
    default: break
    }
    term = max(term, sent)
  }

  /// Whether the server may refuse a vote because it has a leader (dissertation §4.2.3).
  private func hasLeader(at stamp: Stamp) -> Bool {
    leading?.isRecent(at: stamp) == true || following.hasLeader(at: stamp)
  }

  private mutating func receive(_ message: Message, _ rpc: UInt64?, _ stamp: Stamp, _ voters: [ServerID]) {
    let received = message.term.value ?? .zero
    following.noteTerm(received)
    switch message.body {
    case .preVoteRequest, .preVoteResponse, .readIndexRequest, .readIndexResponse: return
    case .timeoutNow: following.forgetLeader()
    case .requestVoteRequest:
      handlers.open(message, rpc: rpc, isDue: received >= term && !hasLeader(at: stamp), stamp)
      election.noteRival(message.source, in: received)
    case .appendEntriesRequest, .installSnapshotRequest:
      handlers.open(message, rpc: rpc, isDue: received >= term, stamp)
      following.receive(message)
      applying.receive(message)
      guard received >= term else { break }
      voting.noteLeader(in: received)
      election.follow(stamp)
    case .requestVoteResponse(let response):
      guard voters.isEmpty || voters.contains(message.source) else { break }
      election.count(response, from: message.source, in: received, voters: voters.count, stamp)
      // A leader appends entries without a line. A vote of another term may have been counted too.
      if response.voteGranted != .known(false), received != term || election.mayLead(term) {
        following.forgetLog()
      }
    case .appendEntriesResponse, .installSnapshotResponse: break
    }
    // The timer of a former leader starts now.
    if leading?.isInOffice == true { election.resetTimer(stamp) }
    leading?.receive(message, rpc: rpc, stamp, voters)
    if received > term { election.abandon(at: stamp) }
    term = max(term, received)
  }
}
