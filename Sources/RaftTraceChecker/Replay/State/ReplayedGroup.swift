/// What the lines of all servers show about one Raft group.
struct ReplayedGroup {
  private static let blank = ReplayedGroup()

  var record = GroupTerms()
  var leaders: [RecentLeader] = []
  /// Each server's latest.
  var understated: [ServerID: Understatement] = [:]
  var secondVotes = SecondVotes()
  var appliedCommands = AppliedCommands()
  var unwritten = UnwrittenCommits()
  /// By term; only for servers whose lines may omit messages.
  var claimedMatches: [Term: ClaimedMatches] = [:]
}

extension ReplayedGroup {
  /// Where the rules find each part during an event.
  final class Cells {
    let record = Cell(blank.record)
    let leaders = Cell(blank.leaders)
    let understated = Cell(blank.understated)
    let secondVotes = Cell(blank.secondVotes)
    let appliedCommands = Cell(blank.appliedCommands)
    let unwritten = Cell(blank.unwritten)
    let claimedMatches = Cell(blank.claimedMatches)
  }

  mutating func exchange(with cells: Cells) {
    cells.record.exchange(&record)
    cells.leaders.exchange(&leaders)
    cells.understated.exchange(&understated)
    cells.secondVotes.exchange(&secondVotes)
    cells.appliedCommands.exchange(&appliedCommands)
    cells.unwritten.exchange(&unwritten)
    cells.claimedMatches.exchange(&claimedMatches)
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
