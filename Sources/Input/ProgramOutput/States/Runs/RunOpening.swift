import TraceEvents
import TraceReading

/// Reads ahead from a server that starts, to see whether a new cluster starts with it.
///
/// The new cluster may have other servers than the old one, and may elect a leader before its last server starts. Servers
/// of the old one may still print until they are replaced. If a restarted server follows them instead, they are one cluster.
struct RunOpening {
  /// The test whose heading follows the first starts, as in MIT's labs.
  private(set) var heading: String?
  /// Whether a tester's heading follows the first starts.
  var hasHeading: Bool { heading != nil }

  private let run: PrintedRun
  /// Whether a tester's line precedes, so that servers may also start with a prepared state.
  private let isAnnounced: Bool
  /// The servers that have started again.
  private var started: Set<PrintedRun.Member> = []
  /// The servers that have printed, and have not started again.
  private var survivors: Set<PrintedRun.Member> = []
  private var highestCampaign = 0
  private var hasLeader = false
  /// Whether a started server is in a term in which none of them has campaigned.
  private var followsOthers = false
  private var isRefuted = false
  /// Whether a started server has printed again.
  private var hasStep = false
  /// Whether another empty start, or the end of a suite that passed, follows.
  private var isFollowedByEnd = false

  init(after run: PrintedRun, isAnnounced: Bool, _ lines: LinesAhead) {
    self.run = run
    self.isAnnounced = isAnnounced
    var lines = lines
    while !isDecided, let item = lines.next(), take(item) {}
    if lines.showsPassedSuite { isFollowedByEnd = true }
  }

  /// Whether no server of the earlier run goes on.
  var isUnopposed: Bool { survivors.isEmpty && !isRefuted }

  /// Whether the lines show a new cluster.
  var isShown: Bool {
    guard !isRefuted else { return false }
    let isMarked = isAnnounced || hasHeading
    guard survivors.isEmpty else { return isMarked && hasLeader }
    let restartedCount = started.count { run.latest[$0] != nil }
    let isEveryServer = restartedCount == run.latest.count
    if isMarked { return started.count > 1 || isEveryServer || hasLeader }
    let fallenCount = started.count { (run.latest[$0]?.term).isKnownAbove(0) }
    guard run.marksStarts else { return fallenCount > 1 || isEveryServer && started.count > 2 }
    let mayBeFurtherServers = fallenCount == 0 && (started.count == 1 || !run.isInterleaved)
    let isUnitTest = restartedCount > 0 && hasStep && isFollowedByEnd
    return isEveryServer || restartedCount > 2 || hasLeader && !mayBeFurtherServers || isUnitTest
  }

  private var isDecided: Bool {
    isRefuted
      || hasLeader && survivors.isEmpty && (isAnnounced || run.latest.keys.allSatisfy(started.contains))
  }

  /// False if the item belongs to a still later run.
  private mutating func take(_ item: LinesAhead.Item) -> Bool {
    switch item {
    case .boundary(let boundary, let test):
      guard boundary.beginsTest, !hasLeader, heading == nil else { return false }
      heading = test
      return true
    case .state(let state, let member, let isStart):
      guard started.contains(member) else {
        takeFirst(state, of: member, isStart: isStart)
        return true
      }
      let startsAgain = isStart && state.term == 0
      // The heading is that of the starts after it.
      if startsAgain, !hasLeader { heading = nil }
      if startsAgain {
        isFollowedByEnd = true
        return false
      }
      hasStep = true
      takeStep(state)
      return true
    }
  }

  private mutating func takeFirst(_ state: PrintedRun.Standing, of member: PrintedRun.Member, isStart: Bool) {
    let isPrepared = isAnnounced && isStart && !run.isRecovered(state, of: member)
    let hadNothing = !run.marksStarts && (run.latest[member]?.term).mayBeAtMost(0)
    if isPrepared || hadNothing || run.isEmpty(state, of: member, isStart: isStart) {
      started.insert(member)
      survivors.remove(member)
      if isStart { highestCampaign = max(highestCampaign, state.term) }
      return takeStep(state)
    }
    survivors.insert(member)
    if isStart || followsOthers { isRefuted = true }
  }

  private mutating func takeStep(_ state: PrintedRun.Standing) {
    if state.role == .leader { hasLeader = true }
    if state.role == .leader || state.role == .candidate {
      highestCampaign = max(highestCampaign, state.term)
    }
    if state.term > highestCampaign { followsOthers = true }
    if followsOthers, !survivors.isEmpty { isRefuted = true }
  }
}
