/// Passes the lines of one server to the watches of its duties.
struct WatchedServer {
  private static let endedMaximum = 16
  private static let backoffMaximum = 64
  /// A streak of rejections, of which a leader's watch does not know the follower's log.
  static let rejecting = Stall.Kind.nextIndexStuck(followerEnd: nil)

  private let server: ServerID
  /// The highest term that the server has sent, received or shown.
  private var term = Term.zero
  /// The latest line that shows the process running.
  private var last: SeenLine
  private var hasStarted = false
  private(set) var handlers = HandlerWatch()
  private(set) var election: ElectionWatch
  private var voting = VoterWatch()
  private var following: FollowerWatch
  private var leading: LeaderWatch?
  /// The server's leader as its own lines show it, in a source that may lack the leader's lines.
  private var led: LeaderWatch?
  private var endedRejections: [Finding] = []
  private var shownLastIndex: LogIndex?
  /// The term and the server's last log index at its latest rejection, unless it has accepted a request since.
  private(set) var lastRejection: (term: Term, lastIndex: LogIndex?)?
  /// The stalls of earlier processes and leaderships.
  private var ended: [Finding] = []
  private var endedBackoffs: [Backoff] = []
  private var endedEntry: LatestEntry?
  private(set) var applying = ApplyWatch()
  /// The latest term in which the server has led, or accepted a leader's request.
  private(set) var caughtUpTerm = Term.zero

  init(_ event: TraceEvent) {
    server = event.server
    last = SeenLine(event, in: event.ownTerm ?? .zero)
    election = ElectionWatch(event.server, at: last)
    following = FollowerWatch(server)
  }

  /// - Parameter isWhole: whether the source shows every message.
  mutating func consider(_ event: TraceEvent, voters: [ServerID], isWhole: Bool) {
    let line = SeenLine(event, in: event.ownTerm ?? term)
    switch event.kind {
    // A recorder may notice the end of a process long after it.
    case .stop, .crash: return
    case .start: start(line, voters)
    default: break
    }
    last = line
    // A network layer may record the arrival of a message at a server that has died.
    let isArrival = event.name == .messageReceived
    if !isArrival || event.position.caller != nil {
      handlers.noteRunning(line, showsState: event.observation.currentTerm.isKnown && !isArrival)
    }
    if event.observation.moment == .before { observe(event.observation, line) }
    switch event.kind {
    case .messageSent(let message) where message.source == server: send(message, event.rpc, line, voters)
    case .messageReceived(let message) where message.source != server:
      // A log may show a leader's replies without its requests.
      if !isWhole, message.body.type == .appendEntriesResponse, message.term.value == term {
        lead(term, voters)
        leading?.assumeRequest(to: message.source, rpc: event.rpc, line)
      }
      receive(message, event.rpc, line, voters)
    case .applied(let entry): applying.apply(entry.index, line)
    case .snapshotInstalled(let snapshot): applying.advance(to: snapshot.lastIncludedIndex, line)
    default: break
    }
    if !isWhole, let message = event.message { watchLeader(message, event.rpc, line) }
    if event.observation.moment == .after { observe(event.observation, line) }
  }

  /// - Parameter patience: how long a correct server may be idle.
  func stalls(patience: Duration, voters: [ServerID]) -> [Finding] {
    ended + stallsOfProcess(voters) + idleness(patience: patience, voters: voters).asList
      + election.stalls
      + voting.stall(of: server).asList + following.earlyElections.asList
      + applying.stall(of: server).asList
  }

  func standstills(_ voters: [ServerID]) -> [Finding] {
    let kinds: [Stall.Kind] = [Self.rejecting, .commitStalled, .commitNotShown]
    return (ended + stallsAsLeader(voters)).filter { kinds.contains($0.stall.kind) }
  }

  /// Those of the server's latest leaderships, in no particular order.
  var backoffs: [Backoff] { endedBackoffs + (leading?.backoffs ?? []) }

  /// That of the server's latest leadership.
  var latestEntry: LatestEntry? { leading.map(\.latestEntry) ?? endedEntry }

  /// The requests that the server kept rejecting, by its own lines.
  var rejections: [Finding] {
    endedRejections + (led?.stalls([]) ?? []).filter { $0.stall.kind == Self.rejecting }
  }

  /// Takes in a request that the server receives, or its reply, as a line of the leader.
  private mutating func watchLeader(_ message: Message, _ rpc: UInt64?, _ line: SeenLine) {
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
      led?.send(message, to: server, rpc: rpc, [], line)
    } else if message.destination.value.mayEqual(led?.server) {
      led?.receive(message, rpc: rpc, line, [])
    }
  }

  private mutating func lead(_ term: Term, _ voters: [ServerID]) {
    guard term > leading?.term ?? .zero else { return }
    end(stallsAsLeader(voters))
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

  /// The stall of a leader that sends nothing, or of another voter that starts no election.
  private func idleness(patience: Duration, voters: [ServerID]) -> Finding? {
    if let leading, leading.isInOffice { return leading.silence(until: last, patience: patience) }
    guard voters.contains(server), voters.count > 1 else { return nil }
    return election.idleness(until: last, patience: patience)
  }

  /// Those of the latest leadership of the running process.
  private func stallsAsLeader(_ voters: [ServerID]) -> [Finding] { leading?.stalls(voters) ?? [] }

  private func stallsOfProcess(_ voters: [ServerID]) -> [Finding] {
    handlers.stall(of: server, until: last).asList + following.stalls
      + stallsAsLeader(voters).filter {
        $0.stall.warningKind != .staleLeader || !handlers.mayHaveWaited($0.stall.duration)
      }
  }

  private mutating func end(_ findings: [Finding]) {
    for var finding in findings {
      finding.stall.lastsToEnd = false
      if finding.stall.kind == .leaderSilent,
        let i = ended.firstIndex(where: { $0.stall.kind == .leaderSilent })
      {
        ended[i].stall.count += finding.stall.count
      } else if ended.count < Self.endedMaximum {
        ended.append(finding)
      }
    }
  }

  private mutating func start(_ line: SeenLine, _ voters: [ServerID]) {
    if hasStarted {
      end(stallsOfProcess(voters))
      // It may have voted for itself just before it crashed.
      voting.bind(to: Term(term.rawValue &+ 1))
    }
    following.restart(isFirst: !hasStarted)
    election.restart(at: line)
    applying.restart()
    shownLastIndex = nil
    lastRejection = nil
    endLeadership()
    handlers = HandlerWatch()
    hasStarted = true
  }

  private mutating func observe(_ state: Observation, _ line: SeenLine) {
    shownLastIndex = state.lastLogIndex.value ?? shownLastIndex
    guard let shown = state.currentTerm.value else { return }
    term = max(term, shown)
    leading?.observe(state, in: shown)
    // A leader appends entries without a line, and so may a request that is being handled.
    following.observe(state, isLogSettled: !election.mayLead(shown) && !handlers.isReplicating, line)
  }

  private mutating func send(_ message: Message, _ rpc: UInt64?, _ line: SeenLine, _ voters: [ServerID]) {
    guard let peer = message.destination.value else { return }
    let request = message.body.isResponse ? handlers.answer(message, rpc: rpc, line) : nil
    // Some handlers leave the term of a response unset.
    let sent = message.term.value ?? .zero
    if !message.body.isResponse { handlers.noteSending(line) }
    leading?.noteOwnTerm(sent)
    switch message.body {
    case .preVoteRequest: return election.resetTimer(line)
    case .preVoteResponse: return
    case .requestVoteRequest(let request):
      voting.bind(to: sent)
      guard election.campaign(in: sent, asking: peer, voters: voters.count, line) else { break }
      leading?.depose()
      following.campaign(in: sent, log: request.lastLog.value, line)
    case .requestVoteResponse(let response):
      guard let request, let asked = request.message.term.value else { break }
      if response.voteGranted != .known(false) {
        voting.bind(to: asked)
        election.resetTimer(line)
      } else if asked == term, sent == asked || sent < asked && !hasLeader(at: line),
        let log = following.logEnd
      {
        voting.refuse(request, ownLog: log, line)
      }
    case .appendEntriesRequest, .installSnapshotRequest:
      // A follower may pass on a snapshot.
      if message.body.type == .installSnapshotRequest, sent != leading?.term, !election.mayLead(sent) {
        break
      }
      if sent >= term { lead(sent, voters) }
      caughtUpTerm = max(caughtUpTerm, sent)
      applying.commit(by: message, isOwn: true, line)
      election.lead(sent, line)
      following.forgetLog()
      if sent == leading?.term { leading?.send(message, to: peer, rpc: rpc, voters, line) }
    case .appendEntriesResponse(let response):
      // Accepted entries change the log.
      if response.success != .known(false) { shownLastIndex = nil }
      lastRejection = response.success == .known(false) ? (sent, shownLastIndex) : nil
      guard let request,
        response.success != .known(false) || request.message.term.value == message.term.value ?? term
      else { break }
      election.follow(line)
      following.answer(request, response, line)
      if response.success != .known(false) {
        caughtUpTerm = max(caughtUpTerm, request.message.term.value ?? term)
      }
      if response.success == .known(true) { applying.commit(by: request.message, isOwn: false, line) }
    case .installSnapshotResponse(let response):
      caughtUpTerm = max(caughtUpTerm, request?.message.term.value ?? term)
      if request != nil, response.success == .known(true) { election.follow(line) }
    default: break
    }
    term = max(term, sent)
  }

  /// Whether the server may refuse a vote because it has a leader (dissertation §4.2.3).
  private func hasLeader(at line: SeenLine) -> Bool {
    leading?.isRecent(at: line) == true || following.hasLeader(at: line)
  }

  private mutating func receive(_ message: Message, _ rpc: UInt64?, _ line: SeenLine, _ voters: [ServerID]) {
    let received = message.term.value ?? .zero
    following.noteTerm(received)
    switch message.body {
    case .preVoteRequest, .preVoteResponse, .readIndexRequest, .readIndexResponse: return
    case .timeoutNow: following.forgetLeader()
    case .requestVoteRequest:
      handlers.open(message, rpc: rpc, isDue: received >= term && !hasLeader(at: line), line)
      election.noteRival(message.source, in: received)
    case .appendEntriesRequest, .installSnapshotRequest:
      handlers.open(message, rpc: rpc, isDue: received >= term, line)
      following.receive(message)
      applying.receive(message)
      guard received >= term else { break }
      voting.noteLeader(in: received)
      election.follow(line)
    case .requestVoteResponse(let response):
      guard voters.isEmpty || voters.contains(message.source) else { break }
      election.count(response, from: message.source, in: received, voters: voters.count, line)
      // A leader appends entries without a line. A vote of another term may have been counted too.
      if response.voteGranted != .known(false), received != term || election.mayLead(term) {
        following.forgetLog()
      }
    case .appendEntriesResponse, .installSnapshotResponse: break
    }
    // The timer of a former leader starts now.
    if leading?.isInOffice == true { election.resetTimer(line) }
    leading?.receive(message, rpc: rpc, line, voters)
    if received > term { election.abandon(at: line) }
    term = max(term, received)
  }
}

extension TraceEvent {
  /// The term that the line shows its server in, by its state or by a message that it sends.
  fileprivate var ownTerm: Term? {
    let sendsOwnTerm =
      name == .messageSent && messageType != .preVoteRequest && messageType != .preVoteResponse
    return observation.currentTerm.value ?? (sendsOwnTerm ? messageTerm : nil)
  }
}
