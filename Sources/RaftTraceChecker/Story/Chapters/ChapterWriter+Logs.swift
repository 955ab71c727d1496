import SafetyRules

/// The commits, and the followers that drop entries or catch up.
extension ChapterWriter {
  /// A follower that is merely last in each round misses one commit at a time.
  private static let stalledCommits = 2

  /// Takes a state whose server may be the first to commit an entry.
  mutating func commit(by server: ServerID, in state: RecordedState, after before: RecordedState?) {
    guard state.commitIndex > committed.index else { return }
    let earlier = committed
    let entryTerm = state.log.term(at: state.commitIndex)
    if let entryTerm { branches.settle(by: state.log, committingTerm: entryTerm, record) }
    guard let leader, before != nil else {
      committed = CommittedEntry(index: state.commitIndex, term: entryTerm)
      return
    }
    let wasLeader = before?.leads == true && before?.term == state.term
    // A follower, or a new leader, may be the first to show an earlier leader's commit.
    let isOfTerm = state.term == leader.term && (entryTerm == leader.term || committingTerm == leader.term)
    let isOfLeader = isOfTerm && mayReach(state.commitIndex, as: leader.server, in: leader.term)
    if state.leads && wasLeader || isOfLeader { committingTerm = state.term }
    let committers = state.leads && wasLeader ? [server] : isOfLeader ? [leader.server] : []
    if openCommit?.servers != committers { closeCommit() }
    var first = earlier.index.next
    if case .commits(let indices, _)? = openCommit?.kind { first = indices.lowerBound }
    committed = CommittedEntry(index: state.commitIndex, term: entryTerm)
    openCommit = ChapterFact(
      kind: .commits(first...state.commitIndex, holders: holders(besides: committers)), servers: committers,
      line: state.position, order: order)
    awaitsWinner = false
    for number in courses.indices where courses[number].reach < earlier.index {
      courses[number].missedCommits += 1
    }
  }

  /// False if all of a leader's lines show a log that ends before an index, so that none shows it to commit that entry.
  private func mayReach(_ index: LogIndex, as leader: ServerID, in term: Term) -> Bool {
    guard let office = record.office(of: leader, in: term) else { return true }
    return office.commitIndex >= index || record[office.longestLog].log.end.mayBeAtLeast(index)
  }

  /// The other servers that have stored the latest commit by now.
  private func holders(besides committers: [ServerID]) -> [ServerID] {
    committers.isEmpty ? [] : servers.filter { $0 != committers[0] && self[$0].mayHold(committed) }
  }

  /// Adds the fact about the latest commits, with the servers that have stored them by now.
  ///
  /// Copies that follow a commit without a quorum are left out, because they did not support it.
  mutating func closeCommit() {
    guard var fact = openCommit.take(), case .commits(let indices, let timely) = fact.kind else { return }
    let voterCount = members.flatMap { record.configurations[$0]?.voters.count } ?? servers.count
    let isEarly = steps.recording.showsOrder && timely.count + 1 < Quorum.majority(of: voterCount)
    let holders = isEarly && record.kinds.statesShow(.log) ? timely : holders(besides: fact.servers)
    fact.kind = .commits(indices, holders: holders)
    for holder in holders {
      let request = self[holder].takeRequest(through: indices.upperBound)
      if let request, request.sender == fact.servers[0] { fact.requests.append(request) }
    }
    facts.append(fact)
  }

  /// Takes a step of a server that does not seek office.
  mutating func follow(_ server: ServerID, from before: RecordedState, to state: RecordedState) {
    guard state.isStep, state.log != before.log else { return }
    let office = record.offices(in: state.term...state.term).first { $0.server != server }
    let shown = overwrittenEntries(from: before, to: state).flatMap {
      isRuledOut($0, of: before, by: office) ? $0 : nil
    }
    if let dropped = vainEntries(of: before, replacedIn: state) ?? shown {
      drop(dropped, from: server, at: state.position)
    }
    var request = office.flatMap { ImpliedRequest(fromLeader: $0, to: server, from: before, to: state) }
    // Within the leader's term, it has sent whatever takes the place of the dropped entries.
    if let shown, let sent = request?.entries, before.term == state.term,
      shown.indices.lowerBound < sent.lowerBound
    {
      request?.content = .entries(shown.indices.lowerBound...sent.upperBound)
    }
    if self[server].lag == nil, isCatchingUp(server, from: before, to: state) {
      self[server].lag = .init(first: before.log.reach.next, last: committed.index)
    }
    self[server].missedCommits = 0
    if self[server].lag != nil { closeCommit() }
    if let request { self[server].untold = self[server].untold?.followed(by: request) ?? request }
    if let lag = self[server].lag { catchUp(server, after: lag, to: state) }
  }

  /// Notes which committed entries a server lacks when it returns.
  mutating func awaitCatchUp(of server: ServerID) {
    let course = self[server]
    let lacksEntries = course.reach < committed.index && course.state?.log.end != nil
    self[server].lag = lacksEntries ? .init(first: course.reach.next, last: committed.index) : nil
    self[server].missedCommits = 0
  }

  /// The entries that a log has lost between two states.
  static func droppedEntries(from before: RecordedState, to state: RecordedState) -> ChapterFact.Entries? {
    guard !state.mayHideSnapshot, let first = before.log.firstEntry(missingFrom: state.log),
      first.index > before.commitIndex || state.isRestart
    else { return nil }
    let last = before.log.reach
    return .init(
      indices: first.index...last, term: before.log.term(at: last) == first.term ? first.term : nil)
  }

  /// The dropped entries, with those that Log Matching implies where states show only the ends of logs.
  private func overwrittenEntries(from before: RecordedState, to state: RecordedState) -> ChapterFact.Entries?
  {
    let isExtension =
      state.log.lastKnown.term == before.log.lastKnown.term && state.log.reach >= before.log.reach
    guard !isExtension else { return Self.droppedEntries(from: before, to: state) }
    var earlier = before
    var later = state
    earlier.log = record.impliedLog(of: before.log)
    later.log = record.impliedLog(of: state.log)
    guard var entries = Self.droppedEntries(from: earlier, to: later) else { return nil }
    let last = entries.indices.lowerBound.previous
    let isKept = earlier.log.term(at: last) != nil && earlier.log.term(at: last) == later.log.term(at: last)
    entries.mayBeMore = !isKept && last > before.commitIndex && later.log.end != last
    return entries
  }

  /// Tells a truncation, or extends the one that it continues.
  private mutating func drop(_ lost: ChapterFact.Entries, from server: ServerID, at line: SourcePosition) {
    var entries = lost
    let first = entries.indices.lowerBound
    let holdsCommit = committed.term.map {
      self[server].state?.log.holds(LogPosition(term: $0, index: committed.index))
    }
    entries.mayBeCommitted = first <= committed.index && holdsCommit == true
    if let place = self[server].lag?.drop, let earlier = facts[place].loss,
      earlier.indices.lowerBound == entries.indices.upperBound.next
    {
      let term = earlier.term == entries.term ? entries.term : nil
      let dropped = ChapterFact.Entries(indices: first...earlier.indices.upperBound, term: term)
      facts[place].kind = .isRepaired(.init(dropped: dropped))
      facts[place].laterOrder = order
      self[server].lag = .init(first: first, last: first, drop: place)
    } else {
      if self[server].episode == nil { self[server].episode = newEpisode() }
      tell(.isRepaired(.init(dropped: entries)), of: server, at: line)
      self[server].lag = .init(first: first, last: first, drop: facts.count - 1)
    }
    self[server].untold = nil
  }

  /// The entries at the end of a log that are never committed, if a snapshot replaces them and so hides their loss.
  private func vainEntries(of before: RecordedState, replacedIn state: RecordedState) -> ChapterFact.Entries?
  {
    let last = before.log.lastKnown
    guard state.deed == .installs, state.log.lastKnown.term > last.term,
      let first = branches.firstInVain(of: last.term), first <= last.index
    else { return nil }
    return .init(indices: first...last.index, term: last.term)
  }

  /// False if the leader has the entries too, so that the follower only writes them again.
  private func isRuledOut(
    _ entries: ChapterFact.Entries, of before: RecordedState, by office: TermRecord.Office?
  ) -> Bool {
    let index = entries.indices.lowerBound
    guard let office, let term = before.log.term(at: index) else { return true }
    return record[office.longestLog].log.holds(LogPosition(term: term, index: index)) != true
  }

  private func installation(in state: RecordedState) -> ChapterFact.Installation? {
    state.deed == .installs ? .shown : steps.all[order].installation
  }

  /// Whether a follower without a recorded fault gets committed entries that it has missed.
  private func isCatchingUp(_ server: ServerID, from before: RecordedState, to state: RecordedState) -> Bool {
    let next = before.log.reach.next
    guard state.log.reach >= next else { return false }
    if installation(in: state) == .shown { return true }
    guard before.log.end != nil else { return false }
    if installation(in: state) == .probable { return true }
    guard next <= committed.index, !state.followsDropped else { return false }
    let missedTerm = state.log.term(at: next).map { $0 < state.term } == true
    return missedTerm || self[server].missedCommits >= Self.stalledCommits
  }

  private mutating func catchUp(_ server: ServerID, after lag: ServerCourse.Lag, to state: RecordedState) {
    let last = state.log.reach
    let installation = installation(in: state)
    guard last >= lag.first, last >= lag.last || installation != nil else { return }
    let request = self[server].takeRequest(through: last)
    let requests = installation == .probable ? [] : request.asList
    var repair = ChapterFact.Repair(gained: lag.first...last, installation: installation)
    if let place = lag.drop, place == facts.count - 1 {
      repair.dropped = facts[place].loss
      facts.removeLast()
    }
    tell(.isRepaired(repair), of: server, at: state.position, requests: requests)
    self[server].lag = nil
    if !self[server].isCutOff { self[server].episode = nil }
  }
}
