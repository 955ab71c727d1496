import TraceFormat

/// The ways in which specifications compute each variable and message of a step, Raft's own first.
///
/// An assignment explains a printed step if it leaves that step as it is.
enum Assignments {
  typealias Assignment = (inout SpecStep) -> Void

  /// The alternatives for each variable; an assignment may use the new values of the variables before it.
  static func all(for step: SpecStep) -> [[Assignment]] {
    [
      term, role(step), vote, leader, votes, log, match, next, step.after.leads ? leaderCommit : commit,
      applied,
    ]
      + (step.sent.first.map { [receivers(of: $0), sentTerm] + contents(of: $0) } ?? [])
  }

  private static func assign<Value>(
    _ variable: WritableKeyPath<SpecNode, Value>, _ formulas: [(SpecStep) -> Value]
  ) -> [Assignment] {
    formulas.map { formula in { step in step.after[keyPath: variable] = formula(step) } }
  }

  private static var term: [Assignment] {
    assign(
      \.term,
      [
        { max($0.before.term, $0.message?.term.number ?? 0) }, { $0.before.term },
        { $0.before.term + 1 }, { $0.message?.term.number ?? 0 }, { $0.kind == .restart ? 1 : 0 },
      ])
  }

  private static func role(_ printed: SpecStep) -> [Assignment] {
    let isKept = printed.kind == .drop || printed.kind == .duplicate
    return assign(
      \.shown.role, (isKept ? [] : [{ _ in printed.after.shown.role }]) + [{ $0.before.shown.role }])
  }

  private static var vote: [Assignment] { server(\.shown.votedFor) }
  private static var leader: [Assignment] { server(\.shown.leader) }

  private static func server(_ variable: WritableKeyPath<SpecNode, Observed<ServerID?>>) -> [Assignment] {
    assign(
      variable,
      [
        { $0.before.term == $0.after.term ? $0.before[keyPath: variable] : .known(nil) },
        { _ in .known(nil) }, { .known($0.message?.source ?? $0.before.id) }, { .known($0.before.id) },
        { $0.before[keyPath: variable] },
      ])
  }

  private static var votes: [Assignment] {
    assign(
      \.votes,
      [
        { step in
          if step.kind == .restart || step.kind == .local && step.before.term != step.after.term { return [] }
          let isVote = step.kind == .receive && step.message?.body.type == .requestVoteResponse
          guard isVote, let vote = step.message, vote.agrees == true, vote.term.number == step.before.term
          else { return step.before.votes }
          return step.before.votes?.union([vote.source])
        },
        { $0.kind == .local ? [$0.before.id] : $0.before.votes }, { $0.before.votes },
        { $0.before.votes?.union([$0.message?.source ?? $0.before.id]) }, { _ in [] },
      ])
  }

  private static var log: [Assignment] {
    func taking(_ formula: @escaping ([LogEntry], Int, [LogEntry]) -> [LogEntry]) -> (SpecStep) -> [LogEntry]
    {
      { step in
        guard let request = step.request else { return step.before.log }
        return formula(step.before.log, request.previous, request.entries.entries).enumerated().map {
          LogEntry(index: LogIndex(UInt64($0 + 1)), term: $1.term, payload: $1.payload)
        }
      }
    }
    func appending(_ step: SpecStep) -> [LogEntry] {
      let index = LogIndex(UInt64(step.before.log.count + 1))
      let entry = LogEntry(index: index, term: .term(step.after.term), payload: step.payload)
      return step.before.log + (step.after.leads ? [entry] : [])
    }
    return assign(
      \.log,
      [
        { $0.before.log }, appending, taking { log, previous, new in Array(log.prefix(previous)) + new },
        taking { log, _, _ in Array(log.dropLast()) },
        taking { log, previous, _ in Array(log.prefix(previous)) },
        taking { log, _, new in log + new },
        { $0.kind == .restart ? Array($0.before.log.dropLast()) : $0.before.log },
        { $0.kind == .restart ? Array($0.before.log.prefix($0.before.commit ?? 0)) : $0.before.log },
        { $0.kind == .restart ? [] : $0.before.log },
      ])
  }

  /// Assignments to the peer's element of a table, or to all elements in an election or a restart.
  private static func table(
    _ variable: WritableKeyPath<SpecNode, [ServerID: Int]>, reset: [(SpecStep) -> Int],
    _ formulas: [(SpecStep, Int) -> Int]
  ) -> [Assignment] {
    let updates = formulas.map { formula in
      { (step: SpecStep) -> [ServerID: Int] in
        var table = step.before[keyPath: variable]
        if step.isElection || step.kind == .restart { return table.mapValues { _ in reset[0](step) } }
        if let peer = step.peer, let old = table[peer] { table[peer] = formula(step, old) }
        return table
      }
    }
    let resets = reset.map { formula in
      { (step: SpecStep) in step.before[keyPath: variable].mapValues { _ in formula(step) } }
    }
    return assign(variable, updates + resets + [{ $0.before[keyPath: variable] }])
  }

  private static var match: [Assignment] {
    table(
      \.match, reset: [{ _ in 0 }, { $0.before.log.count }],
      [
        { $0.isAcknowledgement ? max($1, $0.acknowledged ?? 0) : $1 }, { _, old in old },
        { max($1, $0.acknowledged ?? 0) }, { $0.acknowledged ?? $1 }, { step, _ in step.before.log.count },
      ])
  }

  private static var next: [Assignment] {
    table(
      \.next,
      reset: [{ $0.isElection ? $0.before.log.count + 1 : 1 }, { $0.after.log.count + 1 }, { _ in 1 }],
      [
        { $0.isAcknowledgement ? ($0.acknowledged ?? 0) + 1 : $1 }, { _, old in old }, { max($1 - 1, 1) },
        { step, _ in (step.acknowledged ?? 0) + 1 }, { min($1, $0.before.log.count) + 1 },
        { step, _ in step.before.log.count + 1 },
      ])
  }

  private static var leaderCommit: [Assignment] {
    var formulas: [(SpecStep) -> Int?] = [{ $0.before.commit }]
    for (missing, needsOwnTerm) in [(0, true), (0, false), (1, true), (2, true)] {
      formulas.append { step in
        let quorum = Quorum.majority(of: step.others.count + 1) - missing
        let index = (0...step.after.log.count).last {
          step.holders(of: $0) >= quorum && (!needsOwnTerm || step.after.term(at: $0) == step.after.term)
        }
        return step.before.commit.map { max($0, index ?? 0) }
      }
    }
    return assign(\.commit, formulas + [{ $0.before.commit.map { $0 + 1 } }])
  }

  private static var commit: [Assignment] {
    func taking(_ formula: @escaping (_ own: Int, _ told: Int, _ last: Int, _ end: Int) -> Int)
      -> (SpecStep) -> Int?
    {
      { step in
        guard let request = step.request, let told = request.leaderCommit.number else {
          return step.before.commit
        }
        return step.before.commit.map { formula($0, told, request.last, step.after.log.count) }
      }
    }
    return assign(
      \.commit,
      [
        { $0.kind == .restart ? 0 : $0.before.commit }, { $0.before.commit },
        taking { own, told, last, _ in max(own, min(told, last)) }, taking { _, told, _, _ in told },
        taking { _, told, last, _ in min(told, last) }, taking { own, told, _, _ in max(own, told) },
        taking { own, told, _, end in max(own, min(told, end)) }, taking { _, _, _, end in end },
      ])
  }

  private static var applied: [Assignment] {
    assign(\.shown.lastApplied, [{ $0.before.shown.lastApplied }, { .index($0.after.commit) }])
  }

  /// Addresses copies of a printed message, unless the step already has messages to these servers.
  private static func receivers(of printed: Message) -> [Assignment] {
    let groups: [(SpecStep) -> [ServerID]] = [
      { $0.peer.map { [$0] } ?? [] }, { $0.others }, { ($0.others + [$0.before.id]).sorted() },
    ]
    return groups.map { group in
      { step in
        let receivers = group(step)
        let source = step.before.id
        guard step.sent.map(\.destination.value) != receivers else { return }
        step.sent = receivers.map {
          Message(source: source, destination: .known($0), term: printed.term, body: printed.body)
        }
      }
    }
  }

  private static func eachSent(_ change: @escaping (SpecStep, inout Message) -> Void) -> Assignment {
    { step in
      let known = step
      for k in step.sent.indices { change(known, &step.sent[k]) }
    }
  }

  private static var sentTerm: [Assignment] {
    [eachSent { $1.term = .term($0.after.term) }, eachSent { $1.term = $0.message?.term ?? .unknown }]
  }

  private static func contents(of printed: Message) -> [[Assignment]] {
    switch printed.body {
    case .requestVoteRequest(let request): [[voteRequest(like: request)]]
    case .requestVoteResponse: []
    case .appendEntriesRequest: [appendedEntries, toldCommit]
    case .appendEntriesResponse(let response): [acknowledgements(like: response)]
    default: [[]]
    }
  }

  private static func voteRequest(like printed: RequestVoteRequest) -> Assignment {
    eachSent { step, message in
      var request = printed
      let end = step.after.log.count
      if request.lastLogIndex.isKnown { request.lastLogIndex = .index(end) }
      if request.lastLogTerm.isKnown { request.lastLogTerm = .term(step.after.term(at: end)) }
      message.body = .requestVoteRequest(request)
    }
  }

  private static var appendedEntries: [Assignment] {
    [1, Int.max, 0].map { limit in
      eachSent { step, message in
        guard case .appendEntriesRequest(var request) = message.body else { return }
        let next = message.destination.value.flatMap { (step.isElection ? step.after : step.before).next[$0] }
        let previous = max(0, (next ?? 1) - 1)
        request.prevLogIndex = .index(previous)
        request.prevLogTerm = .term(step.after.term(at: previous))
        request.entries = EntryBatch(Array(step.after.log.dropFirst(previous).prefix(limit)))
        message.body = .appendEntriesRequest(request)
      }
    }
  }

  private static var toldCommit: [Assignment] {
    [false, true].map { isBounded in
      eachSent { step, message in
        guard case .appendEntriesRequest(var request) = message.body, request.leaderCommit.isKnown else {
          return
        }
        request.leaderCommit = .index(step.after.commit.map { isBounded ? min($0, request.last) : $0 })
        message.body = .appendEntriesRequest(request)
      }
    }
  }

  private static func acknowledgements(like printed: AppendEntriesResponse) -> [Assignment] {
    let indices: [(SpecStep) -> Int?] = [
      { printed.success == .known(true) ? $0.request?.last : 0 }, { $0.request?.last },
      { $0.after.log.count }, { _ in nil },
    ]
    return indices.map { index in
      eachSent {
        $1.body = .appendEntriesResponse(
          AppendEntriesResponse(success: printed.success, matchIndex: .index(index($0))))
      }
    }
  }
}

extension SpecStep {
  fileprivate var isAcknowledgement: Bool {
    kind == .receive && acknowledged != nil && message?.agrees == true && message?.term.number == before.term
  }
}
