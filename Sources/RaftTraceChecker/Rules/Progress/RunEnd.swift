/// Judges the steps that are due when a run ends.
///
/// A server is stuck if it has taken 10 further steps, over 0.5 s if the lines have timestamps. A silent or campaigning one may
/// be down or cut off. If the trace shows replies, as many must have reached the leader.
///
/// A line with a server's state is a step, whether or not the state has changed. Of other lines, a step may have several.
///
/// A program may also record each tick of its timer, even while it is cut off. The steps that it took before the first
/// election then show how many fit into a timeout, and a server must outlast that.
///
/// It takes the `DueSteps` of a group, where a *place* is a server's index, and hands back `Finding`s. `StallTests` tests it.
struct RunEnd {
  /// The steps of a wait that show its value standing still.
  struct Evidence {
    var count = 0
    /// How many of them are known to be whole steps.
    var wholeCount = 0
    /// Nil without timestamps.
    var length: Duration?
    var last: SeenLine?
  }

  typealias Waiting = (place: Int, wait: Wait)

  /// The steps that a server may take before it is stuck.
  static let patience = 10
  /// A step may have several events, and each change of leader costs a follower a few steps.
  static let caution = 3

  /// So many further lines suffice if each states that the applied index is behind.
  private static let statementMinimum = 2

  let steps: DueSteps
  let test: TestNotes
  let numbers: LineNumbers
  /// The steps after which a follower without a leader would have campaigned, and at least `patience`.
  let stepMinimum: Int
  /// The same for the steps that a recorder only counts, which include a test's polling.
  private let skippedMinimum: Int

  var servers: [ServerProgress] { steps.servers }

  init(_ steps: DueSteps, _ test: TestNotes, _ numbers: LineNumbers) {
    self.numbers = numbers
    self.steps = steps
    self.test = test
    // A server that is cut off from the start stays in term 0, so the first to leave it is the measure.
    let started = steps.servers.filter { $0.latest != nil && $0.term > .zero }
    let ticks = started.map(\.stepsInTermZero)
    stepMinimum = max(Self.patience, Self.caution * (ticks.min() ?? 0))
    let skipped = started.map(\.skippedInTermZero).min() ?? 0
    skippedMinimum = Self.caution * Self.caution * max(Self.patience, skipped)

  }

  /// The first step that is missing: a lock's release, an overdue step, or the probable cause of a failed test.
  ///
  /// - Parameter mayGuess: false if the messages say more about a failed test than a step that is merely due.
  func firstStalls(_ outcome: TestResults.Outcome, mayGuess: Bool) -> [Finding] {
    // No tester means a lock to stay held.
    let locks = heldLocks
    guard locks.isEmpty, !outcome.hasPassed else { return locks }
    let lasting = lastingStalls
    guard lasting.isEmpty else { return lasting }
    let mayHaveWaited = outcome.hasFailed && test.mayHaveTimedOut && mayGuess
    return mayHaveWaited ? probableStalls.filter { $0.stall.count > 0 || test.speaksOfWaiting } : []
  }

  /// The first step for which servers have waited too long, once for each of them.
  private var lastingStalls: [Finding] {
    if hasLastingElections, let stall = electionStall { return [stall] }
    if let found = lastingVacancy { return [found] }
    let kinds: [Wait.Kind] = [.copy, .commit, .learn, .apply]
    return kinds.map { lastingStalls(at: $0) }.first { !$0.isEmpty } ?? []
  }

  func lastingStalls(at kind: Wait.Kind) -> [Finding] {
    stalls(waiting(for: kind).compactMap { place, wait in lastingWait(wait, at: place).map { (place, $0) } })
  }

  /// The first step that is due at all, which is the probable cause of a failed test.
  private var probableStalls: [Finding] {
    var found = hasWorkingLeader ? [] : (electionStall ?? probableVacancy).asList
    if found.isEmpty { found = stalls(firstDueWaits) }
    for i in found.indices { found[i].stall.isProbable = true }
    return found
  }

  /// The servers that wait for the earliest stage of replication.
  private var firstDueWaits: [Waiting] {
    let copies = stillWaiting(for: .copy)
    let liveCopies = copies.filter { hasSteps(during: $0.wait, at: $0.place) }
    if !liveCopies.isEmpty { return liveCopies }
    // A follower that takes no step may be down, which does not keep a quorum from going on.
    let later: [Wait.Kind] = [.commit, .learn, .apply]
    let order = hasQuorumWithAllEntries ? later + [.copy] : [.copy] + later
    return order.map(stillWaiting).first { !$0.isEmpty } ?? []
  }

  // MARK: - Who waits

  /// Whether a server runs at the end; a tester may stop all of them as it cleans up.
  func isRunning(_ place: Int) -> Bool {
    guard servers[place].isDown else { return true }
    return servers.allSatisfy { $0.isDown || $0.latest == nil }
  }

  /// Whether the tester lets a server talk to the leader; it may cut all links as it cleans up.
  private func reachesLeader(_ place: Int) -> Bool {
    guard let leader = steps.leader, isRunning(leader) else { return false }
    let own = servers[place].server
    let other = servers[leader].server
    let all = servers.map(\.server)
    let isCleanedUp = !all.contains { test.reachesMajority($0, of: all) }
    if isCleanedUp { return true }
    if place == leader { return test.reachesMajority(own, of: all) }
    return test.cutLinks.isDisjoint(with: [
      TestNotes.Link(from: own, to: other), TestNotes.Link(from: other, to: own),
    ])
  }

  private func waiting(for kind: Wait.Kind) -> [Waiting] {
    guard !steps.isTooLarge else { return [] }
    return servers.indices.compactMap { place in
      guard let wait = servers[place].wait(kind), isRunning(place) else { return nil }
      // Only the leader commits, and only applying needs no network.
      if kind == .commit, place != steps.leader { return nil }
      if kind != .apply, !reachesLeader(place) { return nil }
      return (place, wait)
    }
  }

  private func stillWaiting(for kind: Wait.Kind) -> [Waiting] {
    waiting(for: kind).filter { isCurrent($0.wait, at: $0.place) }
  }

  private var hasWorkingLeader: Bool {
    guard let leader = steps.leader, isRunning(leader) else { return false }
    let deserters = servers.count { $0.isVoter && $0.term > servers[leader].term }
    return deserters < steps.quorum
  }

  private var hasQuorumWithAllEntries: Bool {
    let followers = servers.indices.count { steps.follows($0) && servers[$0].wait(.copy) == nil }
    return isQuorum(withFollowers: followers)
  }

  /// The leader counts too.
  private func isQuorum(withFollowers count: Int) -> Bool { count + 1 >= steps.quorum }

  // MARK: - How long

  /// Whether a change of the value would have had a line of its own.
  private func isLogged(_ wait: Wait, at place: Int) -> Bool {
    let logged = place == steps.leader ? steps.loggedByLeaders : steps.loggedByFollowers
    guard logged.contains(wait.kind.value) else { return false }
    guard wait.kind == .apply else { return true }
    // An entry that no server applies may be a no-op that is kept from the state machine.
    let committed = servers[place].commit ?? .zero
    return servers.compactMap(\.applied).contains { $0 > wait.index && $0 <= committed }
  }

  /// Whether the server's latest line shows the value for which it waits.
  private func showsValue(of wait: Wait, at place: Int) -> Bool {
    servers[place].shown.contains(wait.kind.value)
  }

  /// Whether the value is known to stand still when the run ends.
  private func isCurrent(_ wait: Wait, at place: Int) -> Bool {
    if isLogged(wait, at: place) || hasSteps(during: wait, at: place) { return true }
    // A program that prints only in its handlers shows an entry as applied one step later.
    if wait.kind == .apply, !steps.showsApplying { return false }
    return showsValue(of: wait, at: place)
  }

  private func hasSteps(during wait: Wait, at place: Int) -> Bool { evidence(of: wait, at: place).count > 0 }

  /// - Parameter countsAll: whether to count also the steps that do not show the value.
  func evidence(of wait: Wait, at place: Int, countsAll: Bool = false) -> Evidence {
    let countsEveryEvent = countsAll || isLogged(wait, at: place)
    guard let events = countsEveryEvent ? wait.steps : wait.shownSteps else { return Evidence() }
    let last = events.last
    // Another file may have another clock.
    let begin = wait.since.position.file == last.position.file ? wait.since : events.first
    var evidence = Evidence(count: events.count, wholeCount: wait.stateCount, last: last)
    if begin.isTimed, last.isTimed { evidence.length = begin.bounds(to: last).least ?? .zero }
    // No timer of a real server fires so often, so the run has a simulated clock, of which timestamps say nothing.
    let exceedsRealTime = begin.bounds(to: last).most.map { $0 < .milliseconds(wait.skippedSteps) } ?? true
    if wait.skippedSteps >= skippedMinimum, exceedsRealTime {
      evidence.count += wait.skippedSteps
      evidence.length = nil
    }
    return evidence
  }

  func isLasting(_ evidence: Evidence, minimum: Int) -> Bool {
    if let length = evidence.length { return evidence.count >= minimum && length >= Thresholds.stall }
    return evidence.wholeCount >= minimum || evidence.count >= minimum * Self.caution
  }

  /// Whether a follower has kept exchanging messages with its leader, as far as the trace can tell.
  private func keepsFollowing(_ wait: Wait, at place: Int, factor: Int = 1) -> Bool {
    let evidence = evidence(of: wait, at: place, countsAll: wait.kind == .commit)
    guard isLasting(evidence, minimum: stepMinimum * factor) else { return false }
    guard steps.showsReplies else { return true }
    let caution = evidence.length == nil ? Self.caution : 1
    return wait.replies >= Self.patience * factor * caution
  }

  /// The wait that shows a server stuck; nil if it may only be late.
  ///
  /// Here c is stuck at entry 1 if its line appears 12 times, and only late if it appears 3 times:
  ///
  ///     node=a term=1 role=leader voted_for=a commit_index=2 last_applied=2 log=[1,1]
  ///     node=c term=1 role=follower voted_for=a commit_index=1 last_applied=1 log=[1]
  private func lastingWait(_ wait: Wait, at place: Int) -> Wait? {
    switch wait.kind {
    // No single server shows that, so `lastingVacancy` judges them together.
    case .elect: return nil
    case .copy, .copyFromAnyLeader:
      guard isKnownToFollow(wait, at: place) else { return nil }
      if keepsFollowing(wait, at: place) { return wait }
      // Each change of leader begins a new wait, so a follower that is alive is also judged across them.
      guard let whole = servers[place].wait(.copyFromAnyLeader), hasSteps(during: wait, at: place) else {
        return nil
      }
      return keepsFollowing(whole, at: place, factor: Self.caution) ? whole : nil
    case .commit: return isCommitOverdue(wait, at: place) ? wait : nil
    case .learn: return keepsFollowing(wait, at: place) ? wait : nil
    case .apply: return isApplyOverdue(wait, at: place) ? wait : nil
    }
  }

  /// Whether a follower's steps are known to follow the leader's entry, which separate files without timestamps leave open.
  private func isKnownToFollow(_ wait: Wait, at place: Int) -> Bool {
    guard let leader = steps.leader, let own = servers[place].latest, let other = servers[leader].latest
    else {
      return false
    }
    if own.file == other.file { return true }
    if own.isTimed, other.isTimed { return true }
    return servers[leader].indexAtChange.isKnownAbove(wait.index)
  }

  /// A leader takes a step for each of its followers in one round of heartbeats.
  private var stepsPerRound: Int { max(servers.count - 1, 1) }

  /// Whether the leader's matchIndex shows a quorum for an uncommitted entry; nil if it is not printed.
  var isQuorumMatched: Bool? {
    let followers = servers.indices.filter { $0 != steps.leader && steps.isHolder($0) }
    let matches = followers.compactMap { place in
      servers[place].progress?.matchIndex.value.map { servers[place].lastIndex.mayBeAtMost($0) }
    }
    guard !matches.isEmpty else { return nil }
    return isQuorum(withFollowers: matches.count { $0 })
  }

  /// A leader may have been cut off before the acknowledgements arrived, unless it has them or its followers still hear it.
  private func isCommitOverdue(_ wait: Wait, at place: Int) -> Bool {
    let own = evidence(of: wait, at: place)
    if isQuorumMatched == true, isLasting(own, minimum: stepMinimum * stepsPerRound) { return true }
    let followers = servers.indices.count { other in
      guard other != place, let wait = servers[other].wait(.commit) else { return false }
      return keepsFollowing(wait, at: other)
    }
    return isLasting(own, minimum: stepMinimum) && isQuorum(withFollowers: followers)
  }

  /// Applying needs no network, so time alone decides; without timestamps, the lags that the run has repaired are the measure.
  private func isApplyOverdue(_ wait: Wait, at place: Int) -> Bool {
    let evidence = evidence(of: wait, at: place)
    if let length = evidence.length {
      let isStated = wait.shownSteps != nil
      let minimum = isStated ? Self.statementMinimum : Self.patience
      return length >= Thresholds.step && evidence.count >= minimum
    }
    let factor = servers[place].role == .leader ? stepsPerRound : 1
    let exceedsRepairedLags = evidence.count > 2 * steps.longestApplyLag
    return exceedsRepairedLags && isLasting(evidence, minimum: stepMinimum * factor)
  }

  /// The servers that should hear each other's vote requests, although no line shows one arriving.
  ///
  /// Either the tester has recorded a partition that leaves them together, or the run has never had a leader to cut off.
  private var possibleRivals: [ServerID] {
    let all = servers.map(\.server)
    if test.cutLinks.isEmpty { return steps.elections.ledTerm == .zero ? all : [] }
    guard !test.isUnreliable, let first = steps.elections.lines?.first.position,
      let change = test.linkChanges.last?.event, change.file == first.file, change < first
    else { return [] }
    let voters = servers.filter(\.isVoter).map(\.server)
    let connected = voters.filter { test.reachesMajority($0, of: voters) }
    let hasCutLink = connected.contains { server in
      connected.contains { test.cutLinks.contains(TestNotes.Link(from: server, to: $0)) }
    }
    return hasCutLink ? [] : connected
  }

  /// Whether elections keep failing among servers that reach each other, or a quorum of rivals keeps campaigning.
  private var hasLastingElections: Bool {
    guard !steps.isTooLarge else { return false }
    let elections = steps.elections
    var count = elections.count(reaching: steps.quorum)
    let showsNetwork = steps.showsMessages || elections.showsReplies
    if !showsNetwork { count = max(count, elections.count(contestedBy: steps.quorum, among: possibleRivals)) }
    // A simulator that delivers messages at random also fires timers at random.
    let evidence = Evidence(
      count: count, wholeCount: showsNetwork ? 0 : count, length: elections.lines?.length)
    return isLasting(evidence, minimum: Self.patience)
  }
}
