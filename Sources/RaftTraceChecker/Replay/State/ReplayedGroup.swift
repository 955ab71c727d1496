/// What the lines of all servers show about one Raft group.
final class ReplayedGroup {
  var record = GroupTerms()
  var leaders: [RecentLeader] = []
  /// Each server's latest.
  var understated: [ServerID: Understatement] = [:]
  var secondVotes = SecondVotes()
  var appliedCommands = AppliedCommands()
  var unwritten = UnwrittenCommits()
  /// By term; only for servers whose lines may omit messages.
  var claimedMatches: [Term: ClaimedMatches] = [:]

  func copy() -> ReplayedGroup {
    let copy = ReplayedGroup()
    copy.record = record
    copy.leaders = leaders
    copy.understated = understated
    copy.secondVotes = secondVotes
    copy.appliedCommands = appliedCommands
    copy.unwritten = unwritten
    copy.claimedMatches = claimedMatches
    return copy
  }
}

/// One of the latest leaders of a group.
struct RecentLeader {
  static let maximum = 64

  let term: Term
  let slot: Int
  /// Its last log, once it has stopped leading.
  var log: ShownLog?
}

/// A vote request that shows less than its sender's log.
struct Understatement {
  let term: Term
  let request: Finding
}
