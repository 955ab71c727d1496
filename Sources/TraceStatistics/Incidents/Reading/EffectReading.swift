import LoggedErrors
import TraceCore

/// Finds what Raft did during an episode.
///
/// A long run has tens of thousands of episodes, so their restarts, leaderships and campaigns are looked up in indices.
struct EffectReading {
  private let history: ClusterHistory
  /// All restarts in order; `restartAtLine` maps the line of a start to the index of its last restart.
  private let restarts: [ServerRestart]
  private let restartAtLine: [SourcePosition: Int]
  /// The index of the last leadership that begins at a line.
  private let leadershipAtLine: [SourcePosition: Int]
  private let campaigns: [any Fact]
  /// For each server, the periods of its facts in `campaigns`.
  private let campaignPeriods: [ServerID: IntervalIndex]

  /// - Parameter campaigns: what the candidates' own lines show about their elections.
  init(_ history: ClusterHistory, campaigns: [any Fact], clock: CommonClock) {
    let (restarts, leaderships) = (history.restarts.all(ServerRestart.self), history.leaderships)
    (self.history, self.restarts, self.campaigns) = (history, restarts, campaigns)
    restartAtLine = Dictionary(
      restarts.indices.lazy.map { (restarts[$0].lines[0], $0) }, uniquingKeysWith: max)
    leadershipAtLine = Dictionary(
      leaderships.indices.lazy.map { (leaderships[$0].start, $0) }, uniquingKeysWith: max)
    var numbers: [ServerID: [Int]] = [:]
    for (number, fact) in campaigns.enumerated() {
      if let server = fact.subject { numbers[server, default: []].append(number) }
    }
    campaignPeriods = numbers.mapValues { IntervalIndex($0) { clock.period(of: campaigns[$0]) } }
  }

  /// The episode's effects on Raft, the most informative first.
  ///
  /// - Parameter own: the episode's problems that show its cause.
  func effects(of episode: Episode, _ own: [Problem]) -> [any Fact] {
    let starts = episode.downtimes.compactMap(\.restart?.stamp.position)
    let lastRestart = starts.compactMap { restartAtLine[$0] }.max().map { restarts[$0] }
    let stops = episode.downtimes.map(\.stop).filter {
      ($0.manner != .fatalError || own.isEmpty) && ($0.manner != .shutdown || own.isEmpty)
    }
    let cleared = own.first { $0.cause?.isLatched == true }.flatMap { _ in own.last?.recovery }
    let failovers = episode.leadershipEnds.suffix(1).map { Failover(end: $0, outage: outage(after: $0)) }
    return [any Fact](
      joining: episode.removal.asList, Array(episode.losses.prefix(1)),
      cleared.map { Recovery(lines: [$0]) }.asList,
      failovers, Array(stops.suffix(1)), firstCampaign(in: episode).asList, lastRestart.asList)
  }

  private func outage(after end: ClusterHistory.LeadershipEnd) -> ClusterHistory.Outage? {
    guard let line = end.lines.last, let last = leadershipAtLine[line] else { return nil }
    return history.leaderships[...last].last { $0.reference == end.successor && $0.start == line }?
      .outageBefore
  }

  private func firstCampaign(in episode: Episode) -> (any Fact)? {
    if let isolation = episode.isolations.first { return isolation }
    guard let server = episode.party?.server else { return nil }
    let numbers = campaignPeriods[server]?.numbers(overlapping: episode.interval, slack: EpisodeReading.slack)
    return numbers?.first.map { campaigns[$0] }
  }
}

extension CommonClock {
  /// The period from a fact's earliest line to its latest; unlimited if no line has a time.
  func period(of fact: any Fact) -> Interval {
    let times = fact.lines.compactMap(time)
    return Interval(times.min() ?? .min, times.max() ?? .max)
  }
}
