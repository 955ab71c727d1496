import SafetyRules

/// Goes through the steps of a run in order, and finds the facts of each chapter.
struct ChapterWriter {
  let supports: StepSupports
  let steps: RunSteps
  let symbols: TraceSymbols
  /// In the order of `servers`.
  var courses: [ServerCourse]
  var facts: [ChapterFact] = []
  /// For each chapter, the order of the first step after it.
  private(set) var ends: [Int] = []
  /// The order of the current step.
  private(set) var order = 0
  private(set) var leader: TermRecord.Office?
  var committed = CommittedEntry()
  /// The latest term whose leader is known to have committed.
  var committingTerm: Term?
  /// The commits since the latest fact.
  var openCommit: ChapterFact?
  var branches = LeaderBranches()
  var episodeCount = 0
  var network = TestNetwork()
  /// One fact for each term that nobody wins, with its votes.
  private(set) var failedRounds: [ChapterFact] = []
  let servers: [ServerID]

  private let numbers: [ServerID: Int]
  /// Whether a candidacy that will be won has begun since the latest fact.
  var awaitsWinner = false
  /// The place of this chapter's fact about failed elections.
  private var failure: Int?
  private(set) var members: ConfigurationID?

  var record: TermRecord { supports.record }

  init(_ supports: StepSupports, _ steps: RunSteps, _ symbols: TraceSymbols) {
    self.symbols = symbols
    self.supports = supports
    self.steps = steps
    servers = supports.record.servers
    numbers = Dictionary(uniqueKeysWithValues: zip(servers, 0...))
    courses = Array(repeating: ServerCourse(), count: servers.count)
    let lateLines = supports.record.lateLines
    for (order, step) in steps.all.enumerated() {
      self.order = order
      if let state = steps.state(of: step), lateLines.contains(state.position) { continue }
      take(step)
    }
    order = steps.all.count
    closeCommit()
    if leader != nil { ends.append(order) }
    facts += branches.vainAppends
    facts.sort { $0.order < $1.order }
  }

  subscript(server: ServerID) -> ServerCourse {
    _read { yield courses[numbers[server] ?? 0] }
    _modify { yield &courses[numbers[server] ?? 0] }
  }

  /// Adds a fact after the commits so far.
  mutating func tell(
    _ kind: ChapterFact.Kind, of server: ServerID, at line: SourcePosition, requests: [ImpliedRequest] = []
  ) {
    closeCommit()
    var fact = ChapterFact(kind: kind, servers: [server], line: line, requests: requests, order: order)
    if fact.fault != nil || fact.isReturn || fact.repair != nil { fact.episode = self[server].episode }
    facts.append(fact)
    awaitsWinner = false
  }

  private mutating func take(_ step: RunSteps.Step) {
    switch step.kind {
    case .stop(let line, let isCrash): stop(step.server, by: isCrash ? .crash : .stop, at: line)
    case .link(let line, let changes, _):
      record.recording.test.apply(changes: changes, to: &network.cutLinks)
      findPartitions(at: line)
    case .recorded, .kept:
      guard let state = steps.state(of: step), state.deed != .skips else { return }
      take(state, of: step.server)
    }
  }

  private mutating func take(_ state: RecordedState, of server: ServerID) {
    let before = self[server].state
    if state.isRestart || self[server].isDown {
      start(server, in: state)
      return findPartitions(at: state.position)
    }
    tellPartition(of: server, at: state.position)
    let isNewStanding = state.term != before?.term || state.role != before?.role
    if isNewStanding { changeStanding(of: server, to: state) }
    countFailedVote(of: server, in: state)
    if let before, !state.seeksOffice {
      // Without a common order, a follower may be the first to show the commit with which it catches up.
      var learned = state
      if state.deed == .installs { learned.commitIndex = max(state.commitIndex, state.log.reach) }
      if !steps.recording.showsOrder { commit(by: server, in: learned, after: before) }
      follow(server, from: before, to: state)
    }
    self[server].state = state
    self[server].commitIndex = max(self[server].commitIndex, state.commitIndex)
    if state.leads, let office = record.office(of: server, in: state.term) {
      branches.extend(office, by: state, at: order)
    }
    changeMembers(of: server, to: state, wasLeader: !isNewStanding)
    commit(by: server, in: state, after: before)
  }

  private mutating func changeStanding(of server: ServerID, to state: RecordedState) {
    let office = record.office(of: server, in: state.term)
    if let office, state.leads {
      if office.term != leader?.term { elect(office, at: state.position) }
    } else if office != nil, state.seeksOffice {
      beginWinningCandidacy(of: server, in: state)
    } else if state.seeksOffice, record.offices(in: state.term...state.term).isEmpty {
      failElection(of: server, in: state)
    } else if state.role == .follower, self[server].state?.leads == true {
      let hasSuccessor = server != leader?.server
      let isDeposedByWinner = !hasSuccessor && state.term > leader?.term ?? .zero && awaitsWinner
      if !isDeposedByWinner { tell(.stepsDown, of: server, at: state.position) }
    }
  }

  private mutating func beginWinningCandidacy(of server: ServerID, in state: RecordedState) {
    guard let leader, !awaitsWinner else { return }
    let course = self[leader.server]
    let showsNoFault = course.state?.leads == true && !course.isDown && !course.isCutOff
    if showsNoFault, failure == nil {
      tell(.startsElection, of: server, at: state.position)
      self[server].state = state
    }
    closeCommit()
    awaitsWinner = true
  }

  private mutating func failElection(of server: ServerID, in state: RecordedState) {
    guard let failure, case .failsElections(let terms) = facts[failure].kind else {
      tell(.failsElections(state.term...state.term), of: server, at: state.position)
      self.failure = facts.count - 1
      return
    }
    facts[failure].kind = .failsElections(
      min(terms.lowerBound, state.term)...max(terms.upperBound, state.term))
    if !facts[failure].servers.contains(server) { facts[failure].servers.append(server) }
  }

  /// Adds a candidacy or a vote to the latest failed election, unless a fact has been told since.
  private mutating func countFailedVote(of server: ServerID, in state: RecordedState) {
    guard let candidate = state.role == .candidate ? server : state.votedFor else { return }
    let before = self[server].state
    let isNew = state.term != before?.term || state.vote != before?.vote || state.role != before?.role
    guard isNew, record.offices(in: state.term...state.term).isEmpty else { return }
    let kind = ChapterFact.Kind.failsElections(state.term...state.term)
    let latestFact = facts.last { !$0.isCommit && !$0.isFailedElection }
    let isOpen = failedRounds.last.map { $0.kind == kind && $0.order > latestFact?.order ?? -1 } == true
    if !isOpen {
      guard state.role == .candidate else { return addLateVote(of: server, for: candidate, in: kind) }
      failedRounds.append(ChapterFact(kind: kind, servers: [], line: state.position, order: order))
    }
    failedRounds[failedRounds.count - 1].count(
      voteOf: server, for: candidate, at: state.position, order: order)
  }

  /// Counts a vote without prolonging its election beyond the facts in between.
  private mutating func addLateVote(
    of voter: ServerID, for candidate: ServerID, in election: ChapterFact.Kind
  ) {
    let recent = failedRounds.indices.suffix(servers.count)
    guard
      let place = recent.last(where: {
        failedRounds[$0].kind == election && failedRounds[$0].servers.contains(candidate)
      })
    else { return }
    let round = failedRounds[place]
    failedRounds[place].count(voteOf: voter, for: candidate, at: round.line, order: round.order)
  }

  private mutating func elect(_ office: TermRecord.Office, at line: SourcePosition) {
    closeCommit()
    if leader != nil { ends.append(order) }
    leader = office
    failure = nil
    let voters = voters(of: office)
    let requests = voters.map {
      ImpliedRequest(sender: office.server, receiver: $0, term: office.term, content: .vote)
    }
    tell(.isElected(office.term, voters: voters), of: office.server, at: line, requests: requests)
  }

  /// The other servers whose votes precede an election; all that are shown if those are too few.
  private func voters(of office: TermRecord.Office) -> [ServerID] {
    var early: [ServerID] = []
    var late: [ServerID] = []
    for voter in servers where voter != office.server {
      guard let place = record.vote(of: voter, for: office.server, in: office.term) else {
        if record.hasReply(of: voter, to: office.server, in: office.term) { early.append(voter) }
        continue
      }
      guard ImpliedRequest(forVoteOf: voter, from: supports.state(before: place), to: record[place]) != nil
      else { continue }
      let isEarly = !steps.recording.showsOrder || supports.mayPrecede(place, office.election)
      if isEarly { early.append(voter) } else { late.append(voter) }
    }
    let configuration = record[office.election].configuration.flatMap { record.configurations[$0] }
    let isMajority = 2 * (early.count + 1) > configuration?.voters.count ?? servers.count
    return isMajority ? early : early + late
  }

  private mutating func changeMembers(of server: ServerID, to state: RecordedState, wasLeader: Bool) {
    let former = self[server].members.follow(state)
    guard state.leads, server == leader?.server, let current = self[server].members.current else { return }
    members = current
    guard wasLeader, let former, let old = record.configurations[former],
      let new = record.configurations[current], old.voters != new.voters || old.learners != new.learners
    else { return }
    tell(.changesMembers(from: former, to: current), of: server, at: state.position)
  }
}

extension ChapterFact {
  fileprivate mutating func count(
    voteOf voter: ServerID, for candidate: ServerID, at position: SourcePosition, order: Int
  ) {
    if voter == candidate, !servers.contains(candidate) {
      servers.append(candidate)
      ballots.append(Ballot(candidate: candidate))
    } else if voter != candidate, let place = servers.firstIndex(of: candidate),
      !ballots[place].voters.contains(voter)
    {
      ballots[place].voters.append(voter)
    } else {
      return
    }
    line = position
    self.order = order
  }
}
