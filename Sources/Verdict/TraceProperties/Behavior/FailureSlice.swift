import TraceCore

/// The steps that produced the values in a failure, found by following Raft's safety argument backwards.
///
/// Raft §5.4.3. In a long behavior nearly every step precedes the failure causally, but few of them decide the elections and
/// the entries that it is about.
struct FailureSlice {
  private typealias Act = BehaviorIndex.Act

  private let index: BehaviorIndex
  /// The step that completes the failure.
  private let end: Int
  /// The steps in which a fault would explain the failure.
  private(set) var deciding: Set<Int> = []
  /// The steps that delete an entry whose absence matters.
  private(set) var losses: Set<Int> = []
  /// Whether the losses leave a committed entry without a quorum.
  private(set) var losesQuorum = false
  /// The steps that change the configuration between two clashing quorums which share no server.
  private(set) var reconfigurations: [Int] = []
  /// The later of those two decisions.
  private(set) var clash: Int?
  /// The steps that a reader needs to see, the most important first.
  private(set) var landmarks: [Int] = []

  /// Begins from a violation of safety, or else from whatever the last step changes.
  init(_ index: BehaviorIndex, outcome: BehaviorFinding?) {
    self.index = index
    end = outcome?.step ?? index.states.count - 1
    mark(end)
    switch outcome?.violation?.clash {
    case .twoLeaders(_, _, let term): followRivals(in: term)
    case .leaderLacksCommitted(let leader, let term, _, let place, _, _):
      let elected = index.election(of: leader, in: term, through: end).flatMap { index[$0] }
      for entry in committedEntries(at: place) where elected?.lacks(entry) != false { followCommitted(entry) }
    case .differentEntriesCommitted(let place, _, _), .committedEntryLost(_, _, let place),
      .entriesDiffer(let place, _):
      for server in (outcome?.violation?.witnesses ?? []).map(\.server).uniqued { follow(place, of: server) }
    case .predecessorsDiffer(let entry, _, _):
      for server in (outcome?.violation?.witnesses ?? []).map(\.server).uniqued {
        follow(entry.index, of: server)
      }
    default: for change in index.changes[end] { follow(change) }
    }
    landmarks += outcome?.evidence ?? []
  }

  private mutating func mark(_ step: Int?, isLandmark: Bool = false) {
    guard let step else { return }
    deciding.formUnion([step] + index.senders[step])
    if isLandmark { landmarks.append(step) }
  }

  private func committedEntries(at place: LogIndex) -> [LogPosition] {
    index.firstCommits.filter { $0.key.index == place && $0.value.step <= end }.keys.sorted()
  }

  private mutating func follow(_ change: ServerChange) {
    if let act = index.act(of: change), index.elections[act.term]?.contains(act) == true {
      followElection(act)
      followRivals(in: act.term)
    }
    let places = [
      change.newCommit?.index, change.removedEntries.first?.index, change.addedEntries.first?.index,
    ]
    for place in places.compactMap(\.self).uniqued { follow(place, of: change.id) }
  }

  /// Follows how a server came to store and to commit what it has at an index.
  private mutating func follow(_ place: LogIndex, of server: ServerID) {
    for entry in committedEntries(at: place) { followCommitted(entry) }
    let commit = index.lastChange(of: server, through: end) {
      $0.newCommit?.index ?? .zero >= place && $0.before.observation.commitIndex.value ?? .zero < place
    }
    mark(commit?.step, isLandmark: true)
    // Accepting the next entry vouches for this one.
    for place in [place, place.next] {
      let write = index.lastChange(of: server, through: end) {
        $0.addedEntries.contains { $0.index == place }
      }
      mark(write?.step)
      if let entry = write?.after.entry(at: place)?.position.value { followCreation(entry) }
    }
    if index.changes[end].contains(where: { !$0.removedEntries.isEmpty }) { losses.insert(end) }
  }

  private mutating func followCreation(_ entry: LogPosition) {
    mark(index.copies[entry]?.first?.step, isLandmark: true)
    followRivals(in: entry.term)
  }

  /// Follows the quorum that committed an entry, and the first later leader that lacks it.
  private mutating func followCommitted(_ entry: LogPosition) {
    guard let commit = index.firstCommits[entry] else { return }
    mark(commit.step, isLandmark: true)
    followCreation(entry)
    let copies = (index.copies[entry] ?? []).filter { $0.step <= commit.step }
    for copy in copies { mark(copy.step) }
    for follower in index.states[commit.step].servers.map(\.id)
    where index[commit]?.matchIndex(of: follower) ?? .zero >= entry.index {
      let acknowledgement = index.lastChange(of: commit.server, through: commit.step) {
        $0.before.matchIndex(of: follower) < entry.index || !$0.before.has(.leader)
      }
      mark(acknowledgement?.step)
    }
    let term = index[commit]?.has(.leader) == true ? commit.term : entry.term
    if term < commit.term {
      landmarks += (index.arrivals[commit.term] ?? []).filter { $0.server == commit.server }.map(\.step)
    }
    let lacking = index.elections.values.joined().filter {
      $0.step <= end && $0.term > term && index[$0]?.lacks(entry) == true
    }
    guard let election = lacking.min(by: { ($0.term, $0.step) < ($1.term, $1.step) }) else {
      let holders = index.states[end].servers.filter { !$0.lacks(entry) }.map(\.id)
      guard index.votersWithoutMajority(holders, for: commit) != nil else { return }
      losesQuorum = true
      for copy in copies where !holders.contains(copy.server) {
        followLoss(of: entry, at: copy.server, through: end)
      }
      return
    }
    followElection(election)
    let holders = copies.filter { $0.term <= commit.term }.map(\.server)
    followMembership(from: commit, by: holders, to: election)
    let votes = index.votes(for: election.server, in: election.term, through: election.step)
    for voter in index.supporters(of: election) {
      let vote = votes.last { $0.server == voter }?.step ?? election.step
      guard index.states[vote][voter]?.lacks(entry) == true else { continue }
      followTermLoss(of: voter, in: election.term)
      followLoss(of: entry, at: voter, through: vote)
    }
  }

  /// Follows the changes of configuration that let an election do without the supporters of an earlier decision.
  private mutating func followMembership(from decision: Act, by supporters: [ServerID], to election: Act) {
    let voters = index.supporters(of: election)
    let others = voters.filter { !supporters.contains($0) }
    guard others == voters || index.votersWithoutMajority(others, for: election) == nil else { return }
    let steps = index.reconfigurations(between: decision, and: election).map(\.act.step)
    reconfigurations += steps
    landmarks += steps
    if !steps.isEmpty { clash = min(clash ?? .max, max(decision.step, election.step)) }
  }

  private mutating func followLoss(of entry: LogPosition, at server: ServerID, through step: Int) {
    let loss = index.lastChange(of: server, through: step) {
      $0.removedEntries.contains { $0.position == .known(entry) }
    }
    mark(loss?.step, isLandmark: true)
    guard let loss else { return }
    losses.insert(loss.step)
    mark(index.copies[entry]?.last { $0.server == server && $0.step < loss.step }?.step, isLandmark: true)
  }

  private mutating func followElection(_ election: Act) {
    mark(election.step, isLandmark: true)
    let supporters = index.supporters(of: election)
    mark(index.campaigns(of: election.server, in: election.term, through: election.step).last?.step)
    for vote in index.votes(for: election.server, in: election.term, through: election.step)
    where supporters.contains(vote.server) {
      mark(vote.step)
    }
    for change in index.changes[...election.step].joined()
    where change.id == election.server && change.after.shownTerm == election.term
      && !change.newlyCounted.isEmpty
    {
      mark(change.step)
    }
  }

  /// Follows the elections of a term that has several, and the servers that supported more than one.
  private mutating func followRivals(in term: Term) {
    let rivals = (index.elections[term] ?? []).filter { $0.step <= end }.suffix(2)
    guard rivals.count == 2 else { return }
    for election in rivals { followElection(election) }
    let camps = rivals.map(index.supporters)
    followMembership(from: rivals[rivals.startIndex], by: camps[0], to: rivals[rivals.endIndex - 1])
    for voter in camps[0] where camps[1].contains(voter) {
      followTermLoss(of: voter, in: term)
      let votes = (index.votes[term] ?? []).filter { vote in
        vote.act.server == voter
          && rivals.contains { $0.server == vote.candidate && vote.act.step <= $0.step }
      }
      let turn = zip(votes, votes.dropFirst()).first { $0.candidate != $1.candidate }
      guard let first = turn?.0.act.step, let last = turn?.1.act.step else { continue }
      landmarks += [first, last]
      // The first of these votes may itself follow one that the server forgot.
      let previous = index.votes[term]?.last { $0.act.server == voter && $0.act.step < first }
      let earliest = previous.flatMap { $0.candidate == turn?.0.candidate ? nil : $0.act.step } ?? first
      for change in index.changes[earliest...last].joined()
      where change.id == voter && change.before.shownVote != change.after.shownVote {
        mark(change.step)
      }
    }
  }

  private mutating func followTermLoss(of server: ServerID, in term: Term) {
    let loss = index.lastChange(of: server, through: end) {
      $0.before.shownTerm ?? .zero >= term && $0.after.shownTerm ?? term < term
    }
    // A term that was lost before the server's vote for a leader was no promise.
    let hadVoted = index.elections[term]?.contains { election in
      let votes = index.votes(for: election.server, in: term, through: election.step)
      return votes.last { $0.server == server }?.step ?? election.step < loss?.step ?? 0
    }
    if hadVoted == true { mark(loss?.step) }
  }
}

extension BehaviorIndex {
  /// These steps, and all that happen before them: at the same server, or as the source of a message or a value.
  func causalPast(of steps: some Sequence<Int>) -> Set<Int> {
    var past = Set(steps)
    var servers: Set<ServerID> = []
    for step in states.indices.reversed()
    where past.contains(step) || changes[step].contains(where: { servers.contains($0.id) }) {
      servers.formUnion(changes[step].map(\.id))
      let sources = senders[step].isEmpty ? changes[step].flatMap(sources).map(\.step) : senders[step]
      past.formUnion([step] + sources.filter { $0 < step })
    }
    return past
  }

  /// The steps of other servers whose results a change uses.
  private func sources(of change: ServerChange) -> [Act] {
    guard let act = act(of: change) else { return [] }
    var sources = change.addedEntries.compactMap { $0.position.value.flatMap { copies[$0]?.first } }
    if !change.keepsTerm, !change.after.has(.candidate) { sources += arrivals[act.term]?.prefix(1) ?? [] }
    if let candidate = change.newVote { sources += campaigns(of: candidate, in: act.term, through: act.step) }
    if !change.newlyCounted.isEmpty || elections[act.term]?.contains(act) == true {
      sources += votes(for: act.server, in: act.term, through: act.step)
    }
    if let entry = change.newCommit.flatMap({ change.after.entry(at: $0.index) })?.position.value,
      let first = firstCommits[entry]
    {
      sources += first == act ? copies[entry] ?? [] : [first]
    }
    if let id = change.after.observation.configuration.value { sources += adoptions[id]?.prefix(1) ?? [] }
    return sources
  }
}
