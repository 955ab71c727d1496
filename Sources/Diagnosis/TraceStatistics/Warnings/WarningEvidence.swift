import TraceDiagnosis
import TraceEvents
import TraceHistory

/// What the rule of a warning may read: the diagnosis of a group, and its facts in the time window by kind.
///
/// Normal operation raises no warning: waiting for peers at startup, one failover, a planned shutdown.
struct WarningEvidence {
  let group: GroupRecord
  let diagnosis: GroupDiagnosis
  let incidents: [Incident]
  private let answers: [StatisticsAnswer]
  /// Where the facts of each type are in `answers`.
  private var places: [ObjectIdentifier: [(answer: Int, fact: Int)]] = [:]

  init(
    _ group: GroupRecord, _ diagnosis: GroupDiagnosis, _ answers: [StatisticsAnswer],
    incidents: [Incident]
  ) {
    self.answers = answers
    self.incidents = incidents
    self.group = group
    self.diagnosis = diagnosis
    for (i, answer) in answers.enumerated() {
      for (j, fact) in answer.facts.enumerated() {
        places[ObjectIdentifier(type(of: fact)), default: []].append((i, j))
      }
    }
  }

  var history: ClusterHistory { diagnosis.history }
  var ledger: Ledger { diagnosis.ledger }

  /// Most serious first.
  var warnings: [ClusterWarning] {
    WarningKind.all.filter { !isGuess || $0.holdsForGuess }.compactMap { kind in
      // A tester's partitions and crashes cause the other warnings on purpose.
      guard !group.isRecordedTest || kind.category == .suspectedViolation else { return nil }
      let claims = kind.claims(self).filter { group.period.overlaps(StatedClaim($0, ledger).lines) }
      var facts = kind.rule(self)
      if facts.isEmpty { facts = claims.map { StatedClaim($0, ledger) } }
      return facts.isEmpty ? nil : ClusterWarning(kind, group: group.group, facts: facts, claims: claims)
    }
  }

  /// Whether any events were guessed from the wording of a log that no mapping describes.
  var isGuess: Bool { group.hasGuesses }

  /// The facts of one kind, each once.
  func all<Kind: Fact>(_ kind: Kind.Type) -> [Kind] { Array(facts(kind)).uniqued }

  private func facts<Kind: Fact>(_ kind: Kind.Type) -> some Sequence<Kind> {
    places[ObjectIdentifier(kind), default: []].lazy.compactMap { [answers] in
      answers[$0.answer].facts[$0.fact] as? Kind
    }
  }

  func reports(_ troubles: Trouble...) -> [ReportedProblem] {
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
      let elected = end.lines.last?.time, let server = history.server(successor.leader)
    else { return false }
    let starts = server.processes.compactMap { $0.start?.time }
    return starts.contains { (.zero...Thresholds.settling).contains(elected - $0) }
  }

  /// The claim behind a final period of the cluster's timeline, if that has a condition.
  ///
  /// A cluster that was shut down, or whose only voter has ended, lacks nothing but that process.
  func claims<Condition>(that period: TimelinePeriod<Condition>?, is condition: Condition) -> [Claim] {
    guard let id = period?.claim, period?.condition == condition, !history.finalState.hasShutDown,
      ledger.claims[id].says.count != 1 || ledger.holds(.lacksLeader)
    else { return [] }
    return [ledger.claims[id]]
  }

  /// The incidents that have one of some claims as an effect.
  func incidents(stating claims: [Claim]) -> [Incident] {
    let ids = Set(claims.map(\.id))
    return incidents.filter {
      !ids.isDisjoint(with: $0.effects.map(\.id) + $0.explanations.flatMap(\.premises))
    }
  }

  /// What shows that servers have no leader when the logs end, or long had none when their own logs end; the longest first.
  var withoutLeader: [any Fact] {
    let facts = ledger.current(.lacksLeader).sorted { $0.during.begin < $1.during.begin }.map {
      $0.fact ?? StatedClaim($0, ledger)
    }.filter { group.period.overlaps($0.datingLines) }
    let elections = all(OngoingElection.self).sorted {
      $0.duration.least ?? .zero > $1.duration.least ?? .zero
    }
    return [any Fact](
      joining: elections, facts.filter { fact in !elections.contains { $0.server == fact.subject } })
  }

  var endsWithoutLeader: Bool {
    !withoutLeader.isEmpty || ledger.all(.elected, .leads, .hasLeader).isEmpty
  }
}
