import TraceCore

/// What the rule of a warning may read: the history of a group, and its facts in the time window by kind.
///
/// Normal operation raises no warning: waiting for peers at startup, one failover, a planned shutdown.
struct WarningEvidence {
  let group: GroupRecord
  let history: ClusterHistory
  /// The pairs of guessed events that apply different commands at one index.
  let divergences: [Contradiction]
  let incidents: [Incident]
  private let answers: [StatisticsAnswer]
  /// Where the facts of each type are in `answers`.
  private var places: [ObjectIdentifier: [(answer: Int, fact: Int)]] = [:]

  init(
    _ group: GroupRecord, _ history: ClusterHistory, _ answers: [StatisticsAnswer],
    incidents: [Incident], divergences: [Contradiction]
  ) {
    (self.answers, self.incidents) = (answers, incidents)
    (self.group, self.history, self.divergences) = (group, history, divergences)
    for (i, answer) in answers.enumerated() {
      for (j, fact) in answer.facts.enumerated() {
        places[ObjectIdentifier(type(of: fact)), default: []].append((i, j))
      }
    }
  }

  /// Most serious first.
  var warnings: [ClusterWarning] {
    WarningKind.all.filter { !isGuess || $0.holdsForGuess }.compactMap { kind in
      // A tester's partitions and crashes cause the other warnings on purpose.
      guard group.progress == nil || kind.category == .suspectedViolation else { return nil }
      let facts = kind.rule(self)
      return facts.isEmpty ? nil : ClusterWarning(kind, group: group.group, facts: facts)
    }
  }

  /// Whether any events were guessed from the wording of a log that no mapping describes.
  var isGuess: Bool { group.symbols.hasGuesses }

  /// The facts of one kind, each once.
  func all<Kind: Fact>(_ kind: Kind.Type) -> [Kind] { Array(facts(kind)).uniqued }

  private func facts<Kind: Fact>(_ kind: Kind.Type) -> some Sequence<Kind> {
    (places[ObjectIdentifier(kind)] ?? []).lazy.compactMap { [answers] in
      answers[$0.answer].facts[$0.fact] as? Kind
    }
  }

  func reports(_ troubles: TroubleReport.Trouble...) -> [ReportedProblem] {
    let all = all(ReportedProblem.self)
    return troubles.flatMap { trouble in all.filter { $0.trouble == trouble } }
  }

  func ends(_ reasons: EndReason...) -> some Sequence<ClusterHistory.LeadershipEnd> {
    facts(ClusterHistory.LeadershipEnd.self).lazy.filter { reasons.contains($0.reason) }
  }

  func unplacedLeaders(_ reason: EndReason) -> [UnplacedLeader] {
    all(UnplacedLeader.self).filter { $0.reason == reason }
  }

  /// Whether the server that made a leader step down had started seconds before, and succeeded it at once.
  func isTakeoverAtRestart(_ end: ClusterHistory.LeadershipEnd) -> Bool {
    guard let successor = end.successor, successor.leader == end.disruptor?.server,
      let elected = end.lines.last?.time
    else { return false }
    return history.server(successor.leader)?.processes.contains { process in
      process.start?.time.map { (0...5_000_000_000).contains(elected.nanoseconds &- $0.nanoseconds) } ?? false
    } ?? false
  }

  var endsWithoutLeader: Bool {
    !all(OngoingElection.self).isEmpty
      || group.servers.allSatisfy { $0.segments.allSatisfy { $0.leader == nil } }
  }

  /// Whether a fact lies between its server's first start and its first leader, when its peers may not be up yet.
  func isDuringStartup(_ fact: any Fact) -> Bool {
    guard let record = fact.subject.flatMap(group.history), record.milestones.contains(where: \.isStart),
      let line = fact.lines.last
    else { return false }
    if let joined = record.segments.first(where: { $0.leader != nil })?.begin.position,
      joined.file == line.file, line <= joined
    {
      // A follower need not name its leader, so it may have had one before.
      guard let first = history.leaderships.first, first.isFirstOfCluster, let elected = first.start.time,
        let begin = fact.lines.first?.time,
        record.clusterBegin(before: .zero)?.time.value.map({ $0 < elected }) == true
      else { return true }
      return begin <= elected
    }
    guard let first = history.leaderships.first, first.isFirstOfCluster, let elected = first.start.time,
      let time = line.time
    else { return false }
    return time.nanoseconds &- elected.nanoseconds <= ServerRecord.awakening
  }

  /// Whether a fact is about the last minute of a cluster whose servers all shut down.
  func isDuringShutdown(_ fact: any Fact) -> Bool {
    guard group.servers.allSatisfy({ $0.segments.last?.isUp != true }), let begin = fact.lines.first?.time
    else { return false }
    let records = fact.subject.flatMap(group.history).map { [$0] } ?? group.servers
    return records.compactMap { $0.segments.last?.begin.time.value }.max().map {
      $0.nanoseconds &- begin.nanoseconds <= ServerRecord.pauseMaximum
    } ?? false
  }
}
