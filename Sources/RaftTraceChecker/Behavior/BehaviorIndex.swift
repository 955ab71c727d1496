/// The campaigns, votes, elections, entries and commits of a behavior, each with its step.
///
/// A step is a place in `states`. Step 0 stands for everything that the first state already shows.
struct BehaviorIndex {
  /// A server's part in a step, with the term that it is in afterwards.
  struct Act: Hashable {
    let step: Int
    let server: ServerID
    let term: Term
  }

  let states: [BehaviorState]
  let group: GroupID
  /// By step, the servers that take part in it.
  private(set) var changes: [[ServerChange]] = []
  /// By step, the steps that sent the messages which it receives.
  private(set) var senders: [[Int]] = []
  /// The steps in which servers enter each term.
  private(set) var arrivals: [Term: [Act]] = [:]
  private(set) var votes: [Term: [(act: Act, candidate: ServerID)]] = [:]
  private(set) var elections: [Term: [Act]] = [:]
  /// The steps in which servers store each entry; the first one creates it.
  private(set) var copies: [LogPosition: [Act]] = [:]
  private(set) var firstCommits: [LogPosition: Act] = [:]
  /// The steps in which servers begin to use each configuration.
  private(set) var adoptions: [ConfigurationID: [Act]] = [:]
  /// Whether the states show that a server votes for another.
  private(set) var showsVotes = false
  /// Whether candidates ask themselves for a vote, so that a campaign is no vote yet.
  private(set) var asksItself = false
  /// The first step after states that the input omits.
  let firstGap: Int?
  private var campaigns: [Term: [Act]] = [:]
  private var steps: [SourcePosition: Int] = [:]
  let configurations: [ConfigurationID: Configuration]
  let configurationEntries: [LogPosition: ConfigurationID]
  /// The changes of configuration that leaders begin.
  private(set) var reconfigurations: [Reconfiguration] = []
  /// The first step from which the voters are in doubt.
  let unreadMembership: Int?
  let hasFixedMembers: Bool
  /// Whether servers call each other's functions, which may take several steps, as in FizzBee.
  let hasCalls: Bool
  /// The variable of the roles, or a phrase for it, if its values were not understood.
  let unreadRoles: String?
  /// The variables that were not read, and that seem to hold the log that is on disk.
  let durableCopies: [String]
  private let isExcerpt: Bool

  init(_ behavior: CheckedBehavior, configurations: [ConfigurationID: Configuration]) {
    states = behavior.states
    self.configurations = configurations
    group = behavior.states.lazy.compactMap(\.events.first).first?.group ?? TraceSymbols.defaultGroup
    firstGap = behavior.states.firstIndex(where: \.followsGap)
    configurationEntries = behavior.configurationEntries
    hasFixedMembers = behavior.hasFixedMembers
    unreadMembership = behavior.unreadMembership.flatMap { unread in
      behavior.states.firstIndex { $0.number >= unread.state }
    }
    hasCalls = behavior.checker == "FizzBee"
    isExcerpt = behavior.origin == .excerpt
    unreadRoles = behavior.missingParts.contains("role") ? behavior.usedVariables["role"] ?? "the role" : nil
    durableCopies = behavior.unusedVariables.filter(\.namesDurableLog)
    var sent: [Message: Int] = [:]
    for (step, state) in states.enumerated() {
      steps[state.position] = step
      changes.append(state.servers.compactMap { change(of: $0, in: step) })
      senders.append(changes[step].flatMap(\.received).compactMap { sent[$0] })
      for case .messageSent(let message) in state.events.map(\.kind) {
        sent[message] = step
        if message.destination == .known(message.source) { asksItself = true }
      }
      for change in changes[step] { add(change) }
    }
  }

  private func change(of server: BehaviorState.Server, in step: Int) -> ServerChange? {
    let events = states[step].events.filter { event in
      switch event.kind {
      case .messageDropped, .messageDuplicated: false
      default: event.server == server.id
      }
    }
    let before = (step > 0 ? states[step - 1][server.id] : nil) ?? .init(server.id, Observation())
    guard !events.isEmpty || before != server else { return nil }
    return ServerChange(step: step, before: before, after: server, events: events)
  }

  private mutating func add(_ change: ServerChange) {
    let before = change.before
    let after = change.after
    guard let act = act(of: change) else { return }
    if !change.keepsTerm { arrivals[act.term, default: []].append(act) }
    if change.becomes(.candidate) { campaigns[act.term, default: []].append(act) }
    if change.becomes(.leader) { elections[act.term, default: []].append(act) }
    if let candidate = change.newVote {
      votes[act.term, default: []].append((act, candidate))
      if candidate != change.id { showsVotes = true }
    } else if let candidate = answeredCandidate(in: change) {
      votes[act.term, default: []].append((act, candidate))
    }
    for entry in change.addedEntries.compactMap(\.position.value) { copies[entry, default: []].append(act) }
    if let id = after.observation.configuration.value, before.observation.configuration != .known(id) {
      adoptions[id, default: []].append(act)
    }
    if let begun = reconfiguration(in: change, act) { reconfigurations.append(begun) }
    let initial = change.step == 0 ? after.observation.commitIndex.value : nil
    guard let committed = change.newCommit?.index ?? initial else { return }
    for entry in (after.log ?? []).compactMap(\.position.value)
    where entry.index <= committed && firstCommits[entry] == nil {
      firstCommits[entry] = act
    }
  }

  /// The candidate that probably gets an unread vote; a response with an unread field may be a refusal.
  func answeredCandidate(in change: ServerChange) -> ServerID? {
    states[change.step].differences.contains { $0.part == "messages" } ? change.answeredCandidate : nil
  }

  func act(of change: ServerChange) -> Act? {
    (change.after.shownTerm ?? states[change.step].globalTerm).map {
      Act(step: change.step, server: change.id, term: $0)
    }
  }

  func step(at position: SourcePosition) -> Int? { steps[position] }

  /// The step that a finding is about; the first stands for the states that were dropped.
  func step(of finding: Finding) -> Int { steps[finding.lastLine.position] ?? 0 }

  /// What the step of a finding does to its server.
  func change(of finding: Finding) -> ServerChange? {
    changes[step(of: finding)].first { $0.id == finding.lastLine.server }
  }

  func witness(_ act: Act, _ statement: Statement) -> Witness {
    Witness(position: states[act.step].position, server: act.server, statement: statement)
  }

  /// Cites each step by what a server does in it, or else by the term that a server has.
  func witnesses(at steps: [Int?]) -> [Witness] {
    steps.compactMap(\.self).uniqued.compactMap { step in
      let state = states[step]
      for change in changes[step] {
        if let act = act(of: change), let deed = change.deed(in: act.term) { return witness(act, deed) }
      }
      for server in changes[step].map(\.after) + state.servers {
        guard let term = server.shownTerm ?? state.globalTerm else { continue }
        return Witness(position: state.position, server: server.id, statement: .inTerm(term))
      }
      return nil
    }
  }

  /// Whether the state before a step is known.
  func isExact(_ step: Int) -> Bool {
    // After a state that could not be read, all servers start again.
    let events = states[step].events
    guard step > 0, !states[step].followsGap,
      events.count < 2 || events.contains(where: { $0.kind != .start })
    else { return false }
    return !isExcerpt || states[step - 1].number == states[step].number - 1
  }

  /// The server's variables after its step.
  subscript(act: Act) -> BehaviorState.Server? { states[act.step][act.server] }

  /// The latest change of a server, up to a step, that meets a condition.
  func lastChange(of server: ServerID, through step: Int, where meets: (ServerChange) -> Bool = { _ in true })
    -> ServerChange?
  {
    changes[...step].reversed().lazy.joined().first { $0.id == server && meets($0) }
  }

  func campaigns(of server: ServerID, in term: Term, through step: Int) -> [Act] {
    (campaigns[term] ?? []).filter { $0.server == server && $0.step <= step }
  }

  func election(of server: ServerID, in term: Term, through step: Int) -> Act? {
    elections[term]?.last { $0.server == server && $0.step <= step }
  }

  func votes(for candidate: ServerID, in term: Term, through step: Int) -> [Act] {
    (votes[term] ?? []).filter { $0.candidate == candidate && $0.act.step <= step }.map(\.act)
  }

  /// Whether elections leave a trace in the voters' states.
  var showsVoters: Bool { elections.values.joined().contains { supporters(of: $0).count > 1 } }

  /// Whether the term of an election is one of each server's own, and begins within the behavior.
  func showsCampaign(before election: Act) -> Bool {
    states[election.step].globalTerm == nil && arrivals[election.term]?.first?.step != 0
  }

  /// Whether every server has voted in the term of an election, so that no vote from before the first state is unknown.
  func showsEachVote(before election: Act) -> Bool {
    guard election.step > 0, states[election.step].globalTerm == nil else { return false }
    return states[election.step - 1].servers.allSatisfy {
      $0.shownVote != nil && $0.shownTerm == election.term
    }
  }

  /// Whether a leader moves alone into a term that another server has begun, and still leads.
  func keepsOffice(_ change: ServerChange, _ act: Act) -> Bool {
    let staysLeader = change.before.has(.leader) && change.after.has(.leader)
    guard staysLeader, change.before.shownTerm.isKnownBelow(act.term), changes[act.step].count == 1 else {
      return false
    }
    return arrivals[act.term]?.contains { $0.step < act.step } == true
  }

  /// The servers that may have voted for a new leader: those that it counts, or else those that the states allow.
  func supporters(of election: Act) -> [ServerID] {
    let counted = self[election]?.countedVotes ?? []
    let voters = votes(for: election.server, in: election.term, through: election.step)
    let unknown = (arrivals[election.term] ?? []).filter {
      $0.step <= election.step && mayHideVote(for: election.server, after: $0)
    }
    let others = counted.isEmpty ? (voters + unknown).map(\.server) : counted
    // A candidate that asks itself may have given its vote to a rival.
    let ownVote = self[election]?.shownVote ?? election.server
    return Set(others + (asksItself && ownVote != election.server ? [] : [election.server])).sorted()
  }

  /// Whether a server that has entered a term can vote for a candidate without a change of its state.
  func mayHideVote(for candidate: ServerID, after arrival: Act) -> Bool {
    guard let vote = self[arrival]?.observation.votedFor.value else { return true }
    return vote == candidate || vote == nil && !showsVotes
  }
}

extension String {
  fileprivate var namesDurableLog: Bool {
    let isDurable = mentions("durable", "persist", "fsync", "flush") || lowercased().hasPrefix("stable")
    return isDurable && mentions("log", "entr", "index", "len", "state")
  }

  /// Whether a name from a specification contains one of these lowercase words.
  func mentions(_ words: String...) -> Bool {
    let name = lowercased().filter(\.isLetter)
    return words.contains { word in name.indices.contains { name[$0...].hasPrefix(word) } }
  }
}
