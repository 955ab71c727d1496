import TraceFormat

/// One server's step in a specification of raft.tla's family.
struct SpecStep: Equatable {
  /// What a step does, apart from servers and numbers.
  struct Outline: Hashable {
    enum Kind: Hashable {
      case local, restart
      /// The server reads a message that stays in flight, as `UpdateTerm` does.
      case read
      case receive, drop, duplicate
    }

    var kind: Kind
    var action: String?
    var sent: [MessageType]
    var agrees: [Bool?]
    /// Which variables change; the conditions of a step with a message decide that instead.
    var changes: [Bool]
  }

  var kind = Outline.Kind.local
  var action: BehaviorState.Action?
  var before: SpecNode
  var after: SpecNode
  /// All other servers.
  var others: [ServerID]
  var message: Message?
  /// The sender of `message`, or else the receiver of the only message that is sent.
  var peer: ServerID?
  var sent: [Message] = []
  /// The command, if a leader appends one.
  var payload = Observed<PayloadHash>.unknown

  var outline: Outline {
    let changes = [
      before.term != after.term, before.log != after.log, before.commit != after.commit, isElection,
      before.term == after.term && before.shown.votedFor != after.shown.votedFor,
    ]
    return Outline(
      kind: kind, action: action?.name, sent: sent.map(\.body.type), agrees: sent.map(\.agrees),
      changes: kind == .local ? changes : [])
  }

  var isElection: Bool { !before.leads && after.leads }
  var onlyAdoptsTerm: Bool { kind == .read && before.term != after.term }

  var request: AppendEntriesRequest? {
    if case .appendEntriesRequest(let request)? = message?.body { request } else { nil }
  }

  /// The index that the step's message acknowledges.
  var acknowledged: Int? {
    guard case .appendEntriesResponse(let response)? = message?.body else { return nil }
    return response.matchIndex.number
  }

  /// The number of servers that the leader believes to have an index.
  func holders(of index: Int) -> Int { 1 + others.count { after.match[$0] ?? 0 >= index } }
}

/// A server's variables in a form that a step can compute with.
struct SpecNode: Equatable {
  let id: ServerID
  /// The variables that have no property of their own.
  var shown: Observation
  var term: Int
  var commit: Int?
  var log: [LogEntry]
  var votes: Set<ServerID>?
  var next: [ServerID: Int] = [:]
  var match: [ServerID: Int] = [:]
  let hasLog: Bool
  private let isDurable: Bool

  /// Nil if the term is unknown, or the log is compacted.
  init?(_ server: BehaviorState.Server) {
    id = server.id
    shown = server.observation
    log = server.log ?? []
    hasLog = server.log != nil
    guard let term = shown.currentTerm.number, shown.lastLogIndex.number ?? 0 == log.count else { return nil }
    self.term = term
    commit = shown.commitIndex.number
    isDurable = shown.durableIndex.isKnown
    votes = server.volatile?.votesGranted.value.map(Set.init)
    for progress in server.volatile?.progress ?? [] {
      next[progress.follower] = progress.nextIndex.number
      match[progress.follower] = progress.matchIndex.number
    }
    shown.currentTerm = .unknown
    shown.commitIndex = .unknown
    shown.lastLogIndex = .unknown
    shown.lastLogTerm = .unknown
    shown.durableIndex = .unknown
  }

  var server: BehaviorState.Server {
    var shown = shown
    shown.currentTerm = .term(term)
    shown.commitIndex = .index(commit)
    if hasLog {
      shown.lastLogIndex = .index(log.count)
      shown.durableIndex = .index(isDurable ? log.count : nil)
      shown.lastLogTerm = .term(term(at: log.count))
    }
    let progress = match.map {
      FollowerProgress(follower: $0.key, nextIndex: .index(next[$0.key]), matchIndex: .index($0.value))
    }
    return BehaviorState.Server(
      id, shown, log: hasLog ? log : nil,
      volatile: VolatileState(progress: progress, votesGranted: Observed(votes?.sorted())))
  }

  var leads: Bool { shown.role == .known(.leader) }

  func term(at index: Int) -> Int? {
    index == 0 ? 0 : log.indices.contains(index - 1) ? log[index - 1].term.number : nil
  }
}

extension Message {
  /// Whether a response grants the vote or accepts the entries.
  var agrees: Bool? {
    switch body {
    case .requestVoteResponse(let response): response.voteGranted.value
    case .appendEntriesResponse(let response): response.success.value
    default: nil
    }
  }
}

extension AppendEntriesRequest {
  var previous: Int { prevLogIndex.number ?? 0 }
  var last: Int { previous + entries.entries.count }
}

// A number beyond 32 bits counts as unknown, so that no sum overflows.
extension Observed<LogIndex> {
  var number: Int? { value.flatMap { Int32(exactly: $0.rawValue) }.map(Int.init) }
  static func index(_ number: Int?) -> Self { Observed(number.map { LogIndex(UInt64(clamping: $0)) }) }
}

extension Observed<Term> {
  var number: Int? { value.flatMap { Int32(exactly: $0.rawValue) }.map(Int.init) }
  static func term(_ number: Int?) -> Self { Observed(number.map { Term(UInt64(clamping: $0)) }) }
}
