/// Finds a server that starts no election, that does not request or count its votes, or whose elections keep ending in a split vote.
///
/// Raft §5.2 and Figure 2 (Followers, Candidates).
///
/// Votes count as split if, since the last leader, another candidate refused a server in seven elections, or in four whose
/// intervals are within 10%. Five of those count even if a later election succeeds.
struct ElectionWatch {
  private struct Campaign {
    var term: Term
    var begin: SeenLine
    var asked: Set<ServerID>
    var grants: Set<ServerID> = []
    var refusals: Set<ServerID> = []
    var rivals: Set<ServerID> = []
    /// The line of the vote that completed a majority.
    var won: SeenLine?
    /// Whether a majority has answered.
    var isHeard = false
    var mayHaveWon = false
    var hasLed = false
    /// Whether a message has shown a leader or a later term.
    var isOver = false

    /// The line from which the server should lead; nil once it does, or the election is over.
    var unusedWin: SeenLine? { hasLed || isOver ? nil : won }
  }

  /// Consecutive elections in which another candidate refused its vote, and the times between them.
  private struct Splits {
    var elections: Streak
    var term: Term
    var rival: ServerID?
    var waits: ClosedRange<Duration>?

    var hasEqualWaits: Bool { waits.map { $0.upperBound / 11 <= $0.lowerBound / 10 } ?? false }

    /// Whether the series is worth reporting if no election ever succeeded after it.
    var isLasting: Bool { elections.count >= (hasEqualWaits ? equalSplitMinimum : splitMinimum) }

    /// Whether it is worth reporting even if a later election succeeds.
    var isBeyondChance: Bool { hasEqualWaits && elections.count >= endedSplitMinimum }

    mutating func add(wait: Duration) {
      let known = waits ?? wait...wait
      waits = min(wait, known.lowerBound)...max(wait, known.upperBound)
    }
  }

  /// Randomized timeouts split so many consecutive elections very rarely; fewer suffice if the timeouts are equal.
  private static let splitMinimum = 7
  private static let equalSplitMinimum = 4
  private static let endedSplitMinimum = 5

  /// The longest time that the server has waited before an election.
  private(set) var longestWait = Duration.zero
  /// The latest line at which the election timer may have been reset.
  private var timerReset: SeenLine
  private var current: Campaign?
  private var splits: Splits?
  /// The first series with equal timeouts that came to an end.
  private var endedSplits: Splits?
  private var uncounted: Finding?
  private var unasked: Finding?
  private let server: ServerID

  init(_ server: ServerID, at line: SeenLine) {
    self.server = server
    timerReset = line
  }

  mutating func resetTimer(_ line: SeenLine) { timerReset = line }

  mutating func restart(at line: SeenLine) {
    endSplits(at: line)
    current?.isOver = true
  }

  private mutating func endSplits(at line: SeenLine) {
    timerReset = line
    guard let ended = splits.take(), ended.isBeyondChance else { return }
    endedSplits = endedSplits ?? ended
  }

  /// Whether the server may be the leader of a term.
  func mayLead(_ term: Term) -> Bool { current.map { $0.term == term && $0.mayHaveWon } ?? false }

  /// Takes in a vote request of the server, and returns whether it begins an election.
  mutating func campaign(in term: Term, asking voter: ServerID, voters: Int, _ line: SeenLine) -> Bool {
    if term == current?.term { current?.asked.insert(voter) }
    guard term > current?.term ?? .zero else { return false }
    longestWait = max(longestWait, timerReset.duration(to: line) ?? .zero)
    if let current { conclude(current, voters: voters, at: line) }
    current = Campaign(term: term, begin: line, asked: [voter])
    timerReset = line
    return true
  }

  private mutating func conclude(_ campaign: Campaign, voters: Int, at line: SeenLine) {
    if campaign.asked.count + 1 < voters, campaign.won == nil, !campaign.isOver,
      campaign.begin.duration(to: line).isAtLeast(Thresholds.instant)
    {
      var stall = Stall(
        .votesNotRequested, of: server, in: campaign.term, count: (unasked?.stall.count ?? 0) + 1)
      stall.voters = campaign.asked.sorted()
      unasked = Finding(stall, citing: [campaign.begin, line])
    }
    abandon(at: line)
    guard campaign.isHeard, campaign.won == nil,
      let rival = campaign.refusals.intersection(campaign.rivals).min()
    else { return }
    var run = splits ?? Splits(elections: Streak(campaign.begin), term: campaign.term)
    run.elections.add(line)
    run.term = campaign.term
    run.rival = rival
    if let wait = campaign.begin.duration(to: line) { run.add(wait: wait) }
    splits = run
  }

  private func uncounted(_ campaign: Campaign, won: SeenLine, until next: SeenLine, count: Int) -> Finding {
    var stall = Stall(.votesNotCounted, of: server, in: campaign.term, count: count)
    stall.voters = campaign.grants.sorted()
    return Finding(stall, citing: [won, next])
  }

  mutating func noteRival(_ candidate: ServerID, in term: Term) {
    if term == current?.term { current?.rivals.insert(candidate) }
  }

  mutating func count(
    _ vote: RequestVoteResponse, from voter: ServerID, in term: Term, voters: Int, _ line: SeenLine
  ) {
    guard var campaign = current, campaign.term == term else { return }
    if vote.voteGranted == .known(true) {
      campaign.grants.insert(voter)
    } else {
      campaign.refusals.insert(voter)
    }
    let needed = voters > 0 ? Quorum.majority(of: voters) - 1 : .max
    campaign.isHeard = campaign.grants.union(campaign.refusals).count >= needed
    let isOpen = voters == 0 || !vote.voteGranted.isKnown
    if campaign.grants.count >= needed || isOpen && vote.voteGranted != .known(false) {
      campaign.mayHaveWon = true
    }
    if campaign.grants.count >= needed, !campaign.isOver { campaign.won = campaign.won ?? line }
    current = campaign
  }

  mutating func lead(_ term: Term, _ line: SeenLine) {
    if term == current?.term { current?.hasLed = true }
    // The first request of a leader may be logged late.
    if term == uncounted?.stall.term, uncounted?.stall.count == 1 { uncounted = nil }
    endSplits(at: line)
  }

  mutating func follow(_ line: SeenLine) {
    endSplits(at: line)
    abandon(at: line)
  }

  /// Ends the current election.
  mutating func abandon(at line: SeenLine) {
    if let campaign = current, let won = campaign.unusedWin,
      won.duration(to: line).isAtLeast(Thresholds.instant)
    {
      uncounted = uncounted(campaign, won: won, until: line, count: (uncounted?.stall.count ?? 0) + 1)
    }
    current?.isOver = true
  }

  /// The stall of a server that is not a leader and has done nothing for too long.
  func idleness(until last: SeenLine, patience: Duration) -> Finding? {
    guard let silence = timerReset.duration(to: last), silence > patience else { return nil }
    if let current, let won = current.unusedWin {
      var finding = uncounted(current, won: won, until: last, count: 1)
      finding.stall.duration = won.duration(to: last)
      return finding
    }
    return Finding(
      Stall(.noElection, of: server, in: current?.term ?? .zero, duration: silence),
      citing: [timerReset, last])
  }

  var stalls: [Finding] {
    let reported: Splits? = if let splits, splits.isLasting { splits } else { endedSplits }
    return uncounted.asList + unasked.asList + reported.map(stall).asList
  }

  private func stall(_ splits: Splits) -> Finding {
    let kind: Stall.Kind =
      splits.hasEqualWaits
      ? .equalTimeouts(waits: splits.waits, isBeyondChance: splits.isBeyondChance)
      : .splitVotes(waits: splits.waits)
    return Finding(
      Stall(kind, of: server, peer: splits.rival, in: splits.term, count: splits.elections.count),
      citing: splits.elections.ends)
  }
}
