import TraceEvents

/// The place of a log line in the course of a process and a term, as far as the line shows it by itself.
struct LineStep {
  /// The steps in the order in which a server usually takes them: those of one term lie between `start` and `end`.
  enum Kind: Comparable {
    /// A line that announces a new process before its start line.
    case opening
    case start
    case stopRequest, diagnostic
    /// The first step of a term that the server enters by campaigning.
    case candidate
    /// A line without events, which may set variables for later lines.
    case remark
    case voteRequest, voteResponse
    /// A line that shows only state, such as the term of an election that was won.
    case state
    case leader, follower, vote, leaderObserved, configuration, other
    case campaign, preCandidate, preVote
    /// The server learns of a higher term.
    case higherTerm
    case stop, end

    /// Whether only a candidate or a leader takes the step, so that a restarted server cannot take it in its recovered term.
    var isPartOfElection: Bool { [.candidate, .voteRequest, .voteResponse, .leader].contains(self) }
    /// Whether the step leads to the next term.
    var isCampaignStep: Bool { (.campaign ... .preVote).contains(self) }
    /// Whether the step is an event of a running Raft server.
    var isRaftEvent: Bool { (.candidate ... .higherTerm).contains(self) && self != .remark }
  }

  /// The line's index in its instant.
  let line: Int
  let rule: Int
  let group: GroupID?
  private(set) var kind = Kind.remark
  /// The server's term, if the line itself shows it.
  private(set) var term: UInt64?
  /// The indexes and counts in the line, which usually rise from one line of a rule to the next.
  private(set) var numbers: [UInt64] = []
  let members: MemberLists
  let mayPrecedeStart: Bool
  let ownerFollows: Bool
  /// The number that the process gave the line.
  let sequence: UInt64?
  let process: LoggedProcessID?
  /// The index of the last entry that the server has applied.
  private(set) var applied: UInt64?
  /// The variables that the line sets, and those that its events take from earlier lines.
  let writes: [Int]
  private(set) var reads: [Int] = []

  init(line: Int, _ facts: LineFacts, rule number: Int, _ mapping: LogMapping, _ symbols: TraceSymbols) {
    let rule = mapping.rules[number]
    self.line = line
    self.rule = number
    members = facts.members
    mayPrecedeStart = rule.mayPrecedeStart
    group =
      rule.group.map { symbols.group($0) } ?? facts.value(of: .event(.group)).map { GroupID(UInt32($0)) }
    ownerFollows = rule.ownerFollows
    sequence = facts.sequence
    process = facts.processID?.isPerGroup == false ? facts.processID : nil
    writes = facts.variables.map(\.number) + rule.keeps.map(\.variable)
    let owner = LineOwner(server: ServerID(0), group: GroupID(0))
    var own = CarriedValues(variableCount: mapping.variables.count)
    for variable in facts.variables + facts.equals {
      own.set(variable.number, to: variable.value, of: owner, at: 0)
    }
    var kinds: [Kind] = []
    for event in rule.events {
      var draft = EventDraft()
      for assignment in facts.assignments { draft.set(assignment.field, to: assignment.value) }
      for setting in event.settings {
        if let value = own.value(of: setting.source, for: owner) {
          draft.set(setting.field, to: value)
        } else if case .sum(let terms, _) = setting.source {
          reads += terms.map(\.variable)
        }
      }
      let kind = Self.kind(of: event.name, draft)
      kinds.append(kind)
      let shown = draft.observation.currentTerm.or(kind.isPartOfElection ? draft.message.term : .unknown)
      term = shown.value?.rawValue ?? term
      let state = draft.observation
      applied = (event.name == .applied ? draft.index : state.lastApplied).value?.rawValue ?? applied
      numbers += [draft.index, state.commitIndex, state.lastApplied, state.lastLogIndex].compactMap {
        $0.value?.rawValue
      }
    }
    numbers += facts.variables.map(\.value)
    kind =
      kinds.first { $0 == .start } ?? kinds.first { $0 >= .stop }
      ?? kinds.first { $0.isPartOfElection && $0 != .voteResponse || $0 == .follower }
      ?? kinds.first { $0.isRaftEvent && $0 != .state } ?? kinds.first ?? .remark
    if kind != .start, rule.ownerFollows || rule.beginsProcess || rule.beginsCluster { kind = .opening }
  }

  private static func kind(of event: EventName, _ draft: EventDraft) -> Kind {
    switch event {
    case .start: return .start
    case .stop: return .stop
    case .crash: return .end
    case .troubleReported:
      return draft.topic == .known(.trouble(.panic))
        ? .end : draft.topic == .known(.notice(.stopRequested)) ? .stopRequest : .diagnostic
    case .serverNamed: return .other
    case .roleChanged:
      switch draft.role.value {
      case .candidate: return .candidate
      case .preCandidate: return .preCandidate
      case .leader: return .leader
      case .follower, .learner, nil: return .follower
      }
    case .campaignStarted: return .campaign
    case .voteGranted, .voteRefused, .preVoteGranted, .preVoteRefused: return .vote
    case .leaderObserved: return .leaderObserved
    case .configurationInUse: return .configuration
    case .observed: return .state
    case .messageSent, .messageReceived:
      if let own = draft.observation.currentTerm.value, let other = draft.message.term.value, other > own,
        draft.observation.moment == .before
      {
        return .higherTerm
      }
      switch (draft.message.type, event == .messageSent) {
      case (.requestVoteRequest, true): return .voteRequest
      case (.requestVoteResponse, false): return .voteResponse
      case (.preVoteRequest, true), (.preVoteResponse, false): return .preVote
      default: return .other
      }
    case .messageDropped, .messageDuplicated, .entriesAppended, .logTruncated, .persisted, .committed,
      .applied, .snapshotTaken, .snapshotInstalled, .configurationProposed, .clientCalled, .clientReturned,
      .leaseHeld:
      return .other
    }
  }
}
