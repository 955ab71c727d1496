package import RaftTraceChecker
import TraceFormat
package import TraceWording

/// Collects, in one pass, the attempts with which a stuck test fails to make progress.
package struct LoopRecorder {
  /// A message as the blamed server sends or receives it.
  package struct Line {
    package let message: Message
    package let position: SourcePosition
    let rpc: UInt64?
  }

  /// One round of the loop.
  package struct Attempt {
    /// The server on whose lane it is marked.
    package let server: ServerID
    package let time: WallTime?
    /// The request comes first.
    package var lines: [Line]

    package var request: Message { lines[0].message }
    package var position: SourcePosition { lines[0].position }
  }

  /// What counts as an attempt.
  package enum Pattern: Equatable {
    case refusedVotes
    case campaigns
    /// The blamed server's requests, to one server or to all.
    case sent(to: ServerID?, MessageType?)
    case rejectedBy(ServerID)
    case accepted
    case unanswered
    /// The server does nothing at all.
    case silence
  }

  private static let attemptMaximum = 5_000
  private static let campaignLineMaximum = 64

  package let story: RunStory
  package let group: GroupID
  /// Nil if the test failed without a step that is known to be missing.
  package let failure: Stall?
  /// The line from which that step was due, and the last one that shows it missing.
  package let lines: [SourcePosition]
  /// The lines of all facts of the warning.
  package let cited: [SourcePosition]
  /// The message on the first cited line, from which the step was due.
  package private(set) var opening: Line?
  /// Whether there were more attempts than are kept.
  package private(set) var isPartial = false
  /// The server of each line that the story's steps cite.
  package private(set) var writers: [SourcePosition: ServerID] = [:]
  private var all: [Attempt] = []
  private var received: [ServerID: PendingRequests<Line>] = [:]
  /// The places in `all` of the requests without a reply, by their receivers.
  private var awaited: [ServerID: PendingRequests<Int>] = [:]
  private var latestLedTerm: Term?
  private var isOver = false
  private let symbols: TraceSymbols

  /// Nil unless the run is a test that fails or makes no progress, and no step is blamed.
  package init?(_ result: CheckResult) {
    guard result.diagnosis.story == nil, let story = Headline(result).story, story.blamed == nil,
      story.warning != nil || !story.failures.isEmpty, let first = result.diagnosis.statistics?.groups.first
    else { return nil }
    let failed = result.diagnosis.warnings.first { $0.kind == .testFailed }?.group
    let known = result.diagnosis.statistics?.groups.first { $0.group == story.warning?.group ?? failed }
    self.story = story
    group = (known ?? first).group
    symbols = result.symbols
    failure = story.warning?.missingStep
    lines = story.warning?.stallFinding?.lines ?? []
    let kind = story.warning?.missingStep?.kind.name
    let findings = story.warning?.facts.all(Finding.self) ?? []
    cited = findings.filter { !$0.stall.isStandstill && $0.stall.kind.name == kind }.flatMap(\.lines)
  }

  package var pattern: Pattern {
    guard let failure else { return .silence }
    return switch failure.kind {
    case .voteRefused, .splitVotes, .equalTimeouts: .refusedVotes
    case .votesNotRequested, .votesNotCounted, .timerNotReset: .campaigns
    case .staleLeader, .commitStalled, .commitNotSent, .commitNotShown: .sent(to: nil, nil)
    case .entriesNotSent: .sent(to: failure.peer, nil)
    case .snapshotRepeated: .sent(to: failure.peer, .installSnapshotRequest)
    case .nextIndexStuck, .slowBackoff: .rejectedBy(failure.peer ?? failure.server)
    case .entriesRejected: .rejectedBy(failure.server)
    case .commitIgnored: .accepted
    case .entryNotApplied: failure.peer == nil ? .sent(to: nil, nil) : .accepted
    case .unanswered: .unanswered
    case .noElection, .noElectionStarted, .leaderSilent, .applyStalled, .lockHeld: .silence
    case .noLeaderElected, .entryNotCopied, .entryNotCommitted, .commitNotLearned: .silence
    }
  }

  /// In order.
  package var attempts: [Attempt] { pattern == .unanswered ? all.filter { $0.lines.count == 1 } : all }

  /// Adds the next event, in reading order.
  package mutating func add(_ event: TraceEvent) {
    if story.steps.contains(where: { $0.line == event.position }) {
      writers[event.position] = symbols.canonical(event.server)
    }
    guard let failure, event.group == group, !isOver, let first = lines.min(), let last = cited.max()
    else { return }
    let event = event.withCanonicalServers(symbols)
    guard let message = event.arrivingMessage ?? event.departingMessage, event.kind.name != .messageDropped
    else { return }
    let line = Line(message: message, position: event.position, rpc: event.rpc)
    let isSent = event.departingMessage != nil
    if event.position == first { opening = line }
    if !isSent, !message.body.isResponse {
      received[event.server, default: PendingRequests()].add(message, rpc: line.rpc, line)
    }
    let request = isSent ? latestRequest(answeredBy: line, at: event.server) : nil
    let isWithin = event.position >= first && event.position <= lines.max() ?? last
    let isOwn = event.server == failure.server
    switch pattern {
    case .refusedVotes:
      if isSent, message.body.comesFromLeader {
        noteLeader(of: message, at: event.position, between: first, and: last)
      }
      guard let request, message.isRefusal, message.body.type == .requestVoteResponse else { return }
      keep(Attempt(server: request.message.source, time: event.time.value, lines: [request, line]))
    case .campaigns: if isOwn { addToCampaign(line, isSent: isSent, event) }
    case .rejectedBy(let follower):
      guard event.server == follower, let request, message.isRefusal,
        message.body.type == .appendEntriesResponse, isWithin
      else { return }
      keep(Attempt(server: follower, time: event.time.value, lines: [request, line]))
    case .accepted:
      guard isOwn, isWithin, let request, message.body.type == .appendEntriesResponse, !message.isRefusal
      else { return }
      keep(Attempt(server: event.server, time: event.time.value, lines: [request, line]))
    case .sent(let peer, let type):
      guard isOwn else { return }
      if !isSent { return attach(reply: line) }
      let isWanted =
        message.body.comesFromLeader && type.mayEqual(message.body.type)
        && message.term.agrees(with: .known(failure.term))
      guard isWithin, isWanted, peer == nil || message.destination.value == peer else { return }
      keep(Attempt(server: event.server, time: event.time.value, lines: [line]))
    case .unanswered:
      guard isOwn else { return }
      if isSent { return attach(reply: line) }
      if event.position >= first, !message.body.isResponse {
        keep(Attempt(server: event.server, time: event.time.value, lines: [line]))
      }
    case .silence: break
    }
  }

  private func latestRequest(answeredBy reply: Line, at server: ServerID) -> Line? {
    guard let pending = received[server] else { return nil }
    let requests = pending.places(answeredBy: reply.message, rpc: reply.rpc).map { pending.open[$0].value }
    return requests.last { $0.message.body.replyType == reply.message.body.type }
  }

  private mutating func keep(_ attempt: Attempt) {
    guard all.count < Self.attemptMaximum else { return isPartial = true }
    if let line = attempt.lines.sole, let receiver = line.message.destination.value {
      awaited[receiver, default: PendingRequests()].add(line.message, rpc: line.rpc, all.count)
    }
    all.append(attempt)
  }

  /// The loop of failed elections lies between the last election that was won before it, and the next one.
  private mutating func noteLeader(
    of message: Message, at position: SourcePosition, between first: SourcePosition, and last: SourcePosition
  ) {
    guard let term = message.term.value, latestLedTerm.map({ term > $0 }) ?? true else { return }
    latestLedTerm = term
    if position < cited.min() ?? first {
      all = []
      isPartial = false
    }
    isOver = position > last
  }

  private mutating func attach(reply: Line) {
    guard reply.message.body.isResponse,
      let request = awaited[reply.message.source]?.answerOldest(with: reply.message, rpc: reply.rpc)
    else { return }
    all[request.value].lines.append(reply)
  }

  private mutating func addToCampaign(_ line: Line, isSent: Bool, _ event: TraceEvent) {
    guard line.message.body.type == (isSent ? .requestVoteRequest : .requestVoteResponse) else { return }
    if all.last?.request.term == line.message.term {
      if all[all.count - 1].lines.count < Self.campaignLineMaximum { all[all.count - 1].lines.append(line) }
    } else if isSent {
      keep(Attempt(server: event.server, time: event.time.value, lines: [line]))
    }
  }
}

extension Message {
  /// Whether it refuses a vote, or rejects entries.
  var isRefusal: Bool {
    switch body {
    case .requestVoteResponse(let response): response.voteGranted == .known(false)
    case .appendEntriesResponse(let response): response.success == .known(false)
    default: false
    }
  }

  package var appendRequest: AppendEntriesRequest? {
    if case .appendEntriesRequest(let request) = body { request } else { nil }
  }
}
